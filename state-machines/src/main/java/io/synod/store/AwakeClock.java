// SPDX-License-Identifier: Apache-2.0
package io.synod.store;

import org.agrona.concurrent.NanoClock;

/**
 * Monotonic time that keeps running while the machine is suspended. {@code System.nanoTime} stands still then, so the
 * holder of a lock would carry on although others have had the lock since. Therefore a jump of the wall clock by more
 * than a second is added. If the clock was merely set, leases end early, which is harmless.
 */
final class AwakeClock implements NanoClock
{
    private static final long MAX_DRIFT_NS = 1_000_000_000L;
    /** Clocks are compared anew after this, so that small differences do not add up. */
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
