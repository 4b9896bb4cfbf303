// SPDX-License-Identifier: Apache-2.0
package io.synod.transport.client;

import io.synod.annotation.Internal;

/**
 * The sequences (positions in the log's order of commands) assigned to a session's acknowledged requests. They are
 * encoded as runs, within which request id and sequence both increase by one. The request ids have no gaps, even
 * between runs. Mutable and reusable; stores up to {@link #MAX_RUNS} runs.
 */
@Internal
public final class AckRuns
{
    /** Greatest number of runs in one message. */
    public static final int MAX_RUNS = 64;

    private final long[] firstRequestIds = new long[MAX_RUNS];
    private final long[] firstSequences = new long[MAX_RUNS];
    private final int[] requests = new int[MAX_RUNS];
    private long sessionId;
    private int durability;
    private int size;

    /**
     * Removes all runs and begins a new message for a session. The durability is 1 if the commands are flushed to disk,
     * and 2 if they are only written.
     */
    public AckRuns start(final long newSessionId, final int newDurability)
    {
        sessionId = newSessionId;
        durability = newDurability;
        size = 0;
        return this;
    }

    /** Adds a run of at least one request. Returns false if there are already {@link #MAX_RUNS} runs. */
    public boolean addRun(final long firstRequestId, final long firstSequence, final int count)
    {
        if (size == MAX_RUNS)
        {
            return false;
        }
        firstRequestIds[size] = firstRequestId;
        firstSequences[size] = firstSequence;
        requests[size] = count;
        size++;
        return true;
    }

    public long sessionId()
    {
        return sessionId;
    }

    public int durability()
    {
        return durability;
    }

    public int size()
    {
        return size;
    }

    public long firstRequestId(final int run)
    {
        return firstRequestIds[run];
    }

    public long firstSequence(final int run)
    {
        return firstSequences[run];
    }

    public int requests(final int run)
    {
        return requests[run];
    }

    /** The id of the last request that was added; 0 if there is none. */
    public long lastRequestId()
    {
        return size == 0 ? 0 : firstRequestIds[size - 1] + requests[size - 1] - 1;
    }
}
