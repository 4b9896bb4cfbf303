// SPDX-License-Identifier: Apache-2.0
package io.synod.client;

/** Tells a core when to free its buffers: once a counter of its progress has not changed for a whole interval. */
final class IdleTimer
{
    static final long INTERVAL_NS = 1_000_000_000L;

    private long seenProgress = -1;
    private long sinceNs;

    /** Returns true once per interval, for as long as there is no progress. */
    boolean poll(final long progress, final long nowNs)
    {
        final boolean isDue = progress == seenProgress && nowNs - sinceNs >= INTERVAL_NS;
        if (isDue || progress != seenProgress)
        {
            seenProgress = progress;
            sinceNs = nowNs;
        }
        return isDue;
    }
}
