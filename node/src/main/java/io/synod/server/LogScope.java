// SPDX-License-Identifier: Apache-2.0
package io.synod.server;

import io.synod.Caller;
import io.synod.transport.keys.Party;
import io.synod.transport.keys.Party.Right;

/** Which log a {@link RightsCheck} guards, and what a client's credentials allow there. */
public final class LogScope
{
    /** The main log (log 0). Every client may connect to it and ask for its status, which lists the nodes. */
    public static final LogScope DEFAULT = new LogScope("");

    /**
     * The catalog. Every client of named logs may send it queries and commands, and its state machine checks the
     * client's grants. To read or administer the catalog's log itself, a client needs the same right on all logs.
     */
    public static final LogScope CATALOG = new LogScope("");

    private final String name;

    private LogScope(final String name)
    {
        this.name = name;
    }

    /** Any named log except the catalog. */
    public static LogScope named(final String name)
    {
        return new LogScope(name);
    }

    /** Whether a client may connect. */
    boolean admits(final Party party)
    {
        return this == DEFAULT || (this == CATALOG ? party.grants().reachNamedLogs() : party.reaches(name));
    }

    /** Whether a client that is admitted may send commands, send queries, or administer. */
    boolean allows(final Party party, final Right right)
    {
        return hasFull(party, right) ||
            right != Right.ADMINISTER && (this == CATALOG || isNamed() && party.grants().haveGroupIn(name));
    }

    boolean isNamed()
    {
        return this != DEFAULT && this != CATALOG;
    }

    /** Whether a client that is admitted may see everything that is stored. */
    public boolean mayReadLog(final Party party)
    {
        return hasFull(party, Right.READ) && !hasKeyPrefix(party);
    }

    /** Whether the client is restricted to store keys with a prefix. Such a prefix applies only to the main log. */
    boolean hasKeyPrefix(final Party party)
    {
        return this == DEFAULT && !party.prefix().isEmpty();
    }

    private boolean hasFull(final Party party, final Right right)
    {
        return this == DEFAULT ? party.may(right) && !party.isLimitedToLogs() :
            this == CATALOG ? party.grants().allowEverywhere(right) : party.grants().allow(right, name);
    }

    /** The caller's identity and rights, as the state machine sees them. */
    Caller callerOf(final Sender sender, final boolean isCommand)
    {
        return this == DEFAULT ? sender.caller() :
            this == CATALOG ? sender.catalogCaller() : sender.callerOn(name, isCommand);
    }

    @Override
    public String toString()
    {
        return this == DEFAULT ? "the default log" : this == CATALOG ? "the catalog" : "log '" + name + "'";
    }
}
