// SPDX-License-Identifier: Apache-2.0
package io.synod.branches;

import java.util.Objects;

import io.synod.support.Names;

/**
 * The store keys under which one application records its XA transactions. A branch is one database's part of a
 * transaction, and its owner is the process that began it. See {@code docs/internals/xa.md}.
 */
public record BranchKeys(String application)
{
    /** The key prefix that all applications share. */
    public static final String ROOT = "xa/";

    public BranchKeys
    {
        checkName("application", application);
    }

    /** Whether an application or a resource may have this name. */
    public static boolean isName(final String name)
    {
        return Names.isWord(name);
    }

    /** Returns the name if it is valid. */
    public static String checkName(final String what, final String name)
    {
        if (!isName(Objects.requireNonNull(name, what + " must not be null")))
        {
            throw new IllegalArgumentException(what + " '" + name + "' must be 1 to 64 letters, digits, '.', '_' or " +
                "'-', and start with a letter or digit");
        }
        return name;
    }

    /**
     * The key that stores the application's random id. Every Xid includes the id, so that recovery can skip the
     * branches of other applications and clusters.
     */
    public String id()
    {
        return ROOT + application + "/id";
    }

    /** The key that stores the highest creation revision among the finished branch records purged so far. */
    public String purged()
    {
        return table() + "purged";
    }

    /** The key that stores the next sequence that a consumer reads. */
    public String offset(final String consumer)
    {
        return ROOT + application + "/offsets/" + consumer;
    }

    /**
     * The key that stores a consumer's {@link #offset} as a {@code LogPosition}. Its value is valid only while this key
     * and the offset's key have the same revision.
     */
    public String position(final String consumer)
    {
        return ROOT + application + "/positions/" + consumer;
    }

    /** The key that permanently records a branch's commit after the branch's record has been purged. */
    public String committed(final String id)
    {
        return ROOT + application + "/committed/" + id;
    }

    /** The key prefix of the committed commands that wait to be appended to a log. */
    public String outbox(final String log)
    {
        return ROOT + application + "/outbox/" + log + "/";
    }

    /** The leased key that exists while a process relays a log's {@link #outbox} to that log. */
    public String relay(final String log)
    {
        return ROOT + application + "/relay/" + log;
    }

    /** The prefix of all keys that recovery must read at one revision. */
    public String table()
    {
        return ROOT + application + "/tx/";
    }

    /** The leased key that exists while the named process may record commit decisions. It is never created twice. */
    public String owner(final String name)
    {
        return table() + "owner/" + name;
    }

    public String branch(final String id)
    {
        return table() + "branch/" + id;
    }

    /** The key for a branch that another application or cluster began. */
    public String foreign(final String id)
    {
        return table() + "foreign/" + id;
    }

    public String of(final BranchRecord record)
    {
        return record.isForeign() ? foreign(record.id()) : branch(record.id());
    }
}
