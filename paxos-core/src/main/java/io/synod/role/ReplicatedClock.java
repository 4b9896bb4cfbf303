// SPDX-License-Identifier: Apache-2.0
package io.synod.role;

/**
 * The time that a leader writes into its entries: its wall clock, but never earlier than the last entry. If the log is
 * ahead of the clock, time advances at half speed until the clock catches up. If time stood still instead, no state
 * machine timer would fire until the clock caught up. That could take a year, if an earlier leader's clock was a year
 * ahead.
 */
public final class ReplicatedClock
{
    private boolean isAhead;
    /** When half speed began, on the monotonic clock. {@code fromTimeNs} is the replicated time at that moment. */
    private long fromNowNs;
    private long fromTimeNs;

    /**
     * Returns the replicated time in nanoseconds since 1970, given a wall clock that may jump. The result is at least
     * {@code lastTimeNs}, the time of the last decided entry. It may be below an earlier result, if no entry has used
     * that result.
     */
    public long timeNs(final long nowNs, final long wallNs, final long lastTimeNs)
    {
        final long slowNs = isAhead ? Math.max(lastTimeNs, fromTimeNs + (nowNs - fromNowNs) / 2) : lastTimeNs;
        if (wallNs >= slowNs)
        {
            isAhead = false;
            return wallNs;
        }
        if (!isAhead || slowNs == lastTimeNs)
        {
            isAhead = true;
            fromNowNs = nowNs;
            fromTimeNs = slowNs;
        }
        return slowNs;
    }
}
