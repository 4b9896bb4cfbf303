// SPDX-License-Identifier: Apache-2.0
package io.synod.support;

/**
 * How many records a listener takes per poll. Positions are saved and partitions move only between polls, so a slow
 * handler gets fewer.
 */
public final class PollLimit
{
    private static final int MAX_LIMIT = 1024;
    private static final long SLOW_POLL_NS = 10_000_000L;

    private PollLimit()
    {
    }

    /** The limit after a poll that had this limit, delivered this many records, and took this long. */
    public static int next(final int limit, final int delivered, final long durationNs)
    {
        return durationNs > SLOW_POLL_NS ? 1 : delivered == limit ? Math.min(2 * limit, MAX_LIMIT) : limit;
    }
}
