// SPDX-License-Identifier: Apache-2.0
package io.synod.replica;

import io.synod.protocol.MemberSet;

/**
 * Keeps all messages from a restarted replica until every peer has reported what it knows of its journal, or until the
 * others have had time to do so (rule 14.3). {@link HistoryCheck} judges the reports.
 */
final class StartupHold
{
    /** How long the first peers that report wait for the others, one of which may be the only one that knows. */
    private static final long HOLD_NS = 250_000_000L;
    private static final long NOT_YET = Long.MAX_VALUE;

    /** The {@link MemberSet} of the peers that have sent a report. */
    private long reported;
    private long endNs = NOT_YET;
    private boolean isOn;

    /** Call this at a restart. A new journal needs no hold, because no peer can know anything of it. */
    void begin()
    {
        isOn = true;
    }

    boolean isOn()
    {
        return isOn;
    }

    long reported()
    {
        return reported;
    }

    /** Returns whether this report has ended the hold, as the last one of these peers. */
    boolean onReport(final int from, final long peers)
    {
        reported = MemberSet.with(reported, from);
        return endIf((peers & ~reported) == MemberSet.EMPTY);
    }

    /** Returns whether the hold has ended in this call. Its time runs once a peer has reported, or is to be queried. */
    boolean onTime(final long nowNs, final long toQuery)
    {
        if (!isOn || (reported | toQuery) == MemberSet.EMPTY)
        {
            return false;
        }
        endNs = Math.min(endNs, nowNs + HOLD_NS);
        return endIf(nowNs >= endNs);
    }

    /** The time until {@link #onTime} can let a peer's messages pass. */
    long restNs(final long nowNs)
    {
        return isOn && endNs != NOT_YET && reported != MemberSet.EMPTY ? endNs - nowNs : Replica.UNTIL_WOKEN;
    }

    private boolean endIf(final boolean isOver)
    {
        final boolean ends = isOn && isOver;
        isOn &= !isOver;
        return ends;
    }
}
