// SPDX-License-Identifier: Apache-2.0
package io.synod.role;

import io.synod.annotation.Internal;

/**
 * The time that a leader writes into its entries: its wall clock, but never earlier than the last entry. Where the log
 * is ahead of the clock, time goes on at half its pace until the clock has caught up. If it stood still, no timer of a
 * state machine would be due until then, and that may be a year.
 */
@Internal
public final class ReplicatedClock
{
    private boolean isAhead;
    /** Where time began to go at half its pace. */
    private long fromNowNs;
    private long fromTimeNs;

    /**
     * The time in nanoseconds since 1970, from a wall clock that may step. It is never before {@code lastTimeNs}, that
     * of the last decided entry. It may fall otherwise: no entry has that time yet.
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
