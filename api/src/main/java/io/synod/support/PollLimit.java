// SPDX-License-Identifier: Apache-2.0
package io.synod.support;

/**
 * Adapts the number of records that a listener requests per poll. Positions are saved and partitions move only between
 * polls, so a slow handler gets fewer records per poll.
 */
public final class PollLimit
{
    private static final int MAX_LIMIT = 1024;
    private static final long SLOW_POLL_NS = 10_000_000L;

    private PollLimit()
    {
    }

    /** Returns the next poll's limit, given the last poll's limit, number of records and duration. */
    public static int next(final int limit, final int delivered, final long durationNs)
    {
        return durationNs > SLOW_POLL_NS ? 1 : delivered == limit ? Math.min(2 * limit, MAX_LIMIT) : limit;
    }
}
