// SPDX-License-Identifier: Apache-2.0
package io.synod.process;

import java.util.concurrent.TimeUnit;

/**
 * Measures for how long a counter has not moved while the process was running. A pause of the whole process stops the
 * counter too, but says nothing about the disk.
 */
final class StallTimer
{
    /** Of a longer time between two observations, the rest is taken to be a pause. */
    private static final long MAX_INTERVAL_NS = TimeUnit.MILLISECONDS.toNanos(200);

    private long counter;
    private long observedNs;
    private volatile long sinceNs;

    StallTimer(final long nowNs)
    {
        observedNs = nowNs;
        sinceNs = nowNs;
    }

    /** Call this often. {@code isIdle} is whether the counter has no reason to move. */
    void observe(final long counterNow, final boolean isIdle, final long nowNs)
    {
        final long pauseNs = Math.max(0, nowNs - observedNs - MAX_INTERVAL_NS);
        final long stalledSinceNs = sinceNs + pauseNs;
        sinceNs = counterNow != counter || isIdle ? nowNs : stalledSinceNs;
        counter = counterNow;
        observedNs = nowNs;
    }

    /** Any thread may call this. */
    long stalledNs(final long nowNs)
    {
        return nowNs - sinceNs;
    }
}
