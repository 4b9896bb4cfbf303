// SPDX-License-Identifier: Apache-2.0
package io.synod;

import io.synod.annotation.Internal;

/** How fresh the result of an {@link OrderedLog#query} must be. */
public final class Consistency
{
    /**
     * The state includes every command that was acknowledged to any client before the query. Only the leader serves
     * such a query, after a quorum has confirmed its leadership. The confirmation writes nothing to the log, and one
     * round serves all waiting queries.
     */
    public static final Consistency LINEARIZABLE = new Consistency(-1);

    /** Any member serves the query from its current state, which may be stale. */
    public static final Consistency LOCAL = new Consistency(0);

    private final long leastSequence;

    private Consistency(final long leastSequence)
    {
        this.leastSequence = leastSequence;
    }

    /**
     * The query is served by any member that has applied the given command. Use this to read your own writes. Discard
     * saved sequences when the cluster is restored from a backup. Otherwise, the query waits until the restored log
     * reaches that sequence.
     *
     * @param sequence the command's sequence, at least 1.
     */
    public static Consistency atLeast(final long sequence)
    {
        if (sequence < 1)
        {
            throw new IllegalArgumentException("sequence=" + sequence + " must be >= 1");
        }
        return new Consistency(sequence);
    }

    /**
     * Like {@link #LOCAL}, for data that only some members have. The query goes first to one of the members that the
     * client is connected to.
     *
     * @param rank the member's place among those, from 0; a higher rank starts over at the first. The {@link
     *             #leastSequence} is {@code -2 - rank}.
     */
    @Internal
    public static Consistency localAt(final int rank)
    {
        return new Consistency(-2L - rank);
    }

    /**
     * Returns the sequence of the command that the state must include.
     *
     * @return 0 for {@link #LOCAL}, and -1 for {@link #LINEARIZABLE}.
     */
    public long leastSequence()
    {
        return leastSequence;
    }
}
