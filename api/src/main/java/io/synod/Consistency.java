// SPDX-License-Identifier: Apache-2.0
package io.synod;

/** How up to date the state must be that serves an {@link OrderedLog#query}. */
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
     * Any member whose state includes the given command serves the query. Use this to read your own writes. Discard
     * saved sequences when the cluster is restored from a backup, or the query waits until the new cluster has as many
     * commands.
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
     * Returns the sequence of the command that the state must include.
     *
     * @return 0 for {@link #LOCAL}, and -1 for {@link #LINEARIZABLE}.
     */
    public long leastSequence()
    {
        return leastSequence;
    }
}
