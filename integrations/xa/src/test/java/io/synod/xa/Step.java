// SPDX-License-Identifier: Apache-2.0
package io.synod.xa;

/** The points of two-phase commit at which a {@link Teller} can hold a transaction. */
enum Step
{
    BEFORE_PREPARE,
    ONE_PREPARED,
    BOTH_PREPARED,
    /** The process has checked its lease, and is about to send the decision. */
    DECISION_UNSENT,
    DECISION_SENT,
    DECIDED,
    ONE_COMMITTED,
    BOTH_COMMITTED;

    /** Each step has two accounts, one for each order of the databases. */
    static final int ACCOUNTS = 2 * values().length;

    static Step ofAccount(final int offset)
    {
        return values()[offset / 2];
    }

    /** Whether the transaction must commit, whatever happens next. */
    boolean isDecided()
    {
        return compareTo(DECIDED) >= 0;
    }

    /** Whether the transaction must roll back if the process loses its lease here. */
    boolean isUndecided()
    {
        return compareTo(DECISION_UNSENT) <= 0;
    }
}
