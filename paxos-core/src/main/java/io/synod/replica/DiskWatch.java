// SPDX-License-Identifier: Apache-2.0
package io.synod.replica;

/**
 * Detects a stalled disk: records are waiting to become durable, and the durable position has not moved for too long. A
 * member with a stalled disk can neither promise nor accept, and must not lead. Times are nanoseconds on one monotonic
 * clock.
 */
final class DiskWatch
{
    private final long limitNs;
    private long durablePosition;
    private long sinceNs;
    private boolean hasDiscountedPause;

    DiskWatch(final long limitNs)
    {
        this.limitNs = limitNs;
    }

    void watch(final long durablePositionNow, final boolean isWaiting, final long nowNs)
    {
        if (durablePositionNow != durablePosition || !isWaiting)
        {
            durablePosition = durablePositionNow;
            sinceNs = nowNs;
            hasDiscountedPause = false;
        }
    }

    /**
     * Excludes a pause of the process from the stall time, because the pause may have delayed the fsync too. Only one
     * pause is excluded until the disk makes progress. Otherwise repeated pauses would hide a stalled disk.
     */
    void onPause(final long pauseNs)
    {
        if (!hasDiscountedPause)
        {
            sinceNs += pauseNs;
            hasDiscountedPause = true;
        }
    }

    boolean isStalled(final long nowNs)
    {
        return nowNs - sinceNs >= limitNs;
    }
}
