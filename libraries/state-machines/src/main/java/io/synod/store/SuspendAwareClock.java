// SPDX-License-Identifier: Apache-2.0
package io.synod.store;

import org.agrona.concurrent.NanoClock;

/**
 * A monotonic clock that also counts time during which the machine is suspended. {@code System.nanoTime} stops during a
 * suspension, so a process could wake up believing that it holds a lock that another has since taken. This clock
 * therefore adds every forward jump of the wall clock of more than one second to its time. If someone merely adjusted
 * the wall clock, leases end early, which is safe.
 */
final class SuspendAwareClock implements NanoClock
{
    private static final long MAX_DRIFT_NS = 1_000_000_000L;
    /** The clocks are resynchronized at this interval, so that small drift does not accumulate. */
    private static final long COMPARE_NS = 10_000_000_000L;
    private static final long NS_PER_MS = 1_000_000L;

    private long lastNs = System.nanoTime();
    private long lastWallMs = System.currentTimeMillis();
    private long suspendedNs;

    @Override
    public synchronized long nanoTime()
    {
        final long nowNs = System.nanoTime();
        final long wallMs = System.currentTimeMillis();
        final long aheadNs = (wallMs - lastWallMs) * NS_PER_MS - (nowNs - lastNs);
        if (Math.abs(aheadNs) > MAX_DRIFT_NS || nowNs - lastNs > COMPARE_NS)
        {
            suspendedNs += aheadNs > MAX_DRIFT_NS ? aheadNs : 0;
            lastNs = nowNs;
            lastWallMs = wallMs;
        }
        return nowNs + suspendedNs;
    }
}
