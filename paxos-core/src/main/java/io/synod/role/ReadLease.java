// SPDX-License-Identifier: Apache-2.0
package io.synod.role;

import io.synod.protocol.Ballot;
import io.synod.protocol.MemberSet;
import io.synod.quorum.CurrentMembership;

/**
 * A lease with which a leader serves reads for a limited time after a quorum has confirmed its leadership, without
 * asking again. A newly elected leader waits until its predecessor's lease has expired: it proposes and replicates, but
 * decides nothing yet (section 12, in {@code docs/internals/protocol-reads.md}). So no member has to withhold its vote,
 * and no lease state has to survive a restart.
 * <p>
 * A lease must be valid on the monotonic clock, which stops while a machine is suspended, and on the wall clock, which
 * can be set back.
 */
public final class ReadLease
{
    /** The clock rates of two members may differ by one part in this many. */
    private static final int DRIFT_PARTS = 16;

    private static final long NOT_YET = Long.MIN_VALUE;

    private final int memberId;
    private final CurrentMembership membership;
    private final Links links;
    private long durationNs;
    private long grantedBallot = Ballot.NONE;
    private int grantedEpoch;
    private long fromNs;
    private long untilNs;
    private long wallNs;
    private long untilWallNs;
    private long delayNs;
    private long electedNs;
    private long delayFromNs;

    public ReadLease(final int memberId, final CurrentMembership membership, final Links links)
    {
        this.memberId = memberId;
        this.membership = membership;
        this.links = links;
    }

    /** Sets how long this member delays decisions once elected. With 0, leaders ask a quorum for each read. */
    public void duration(final long newDurationNs)
    {
        durationNs = newDurationNs;
    }

    public long durationNs()
    {
        return durationNs;
    }

    /** Sets the latest reading of the wall clock. */
    public void wallClock(final long newWallNs)
    {
        wallNs = newWallNs;
    }

    long wallNs()
    {
        return wallNs;
    }

    /**
     * Called when this member wins an election. {@code nowNs} may be stale, so the delay starts only when {@link
     * #checkWaiting} sees a later time.
     */
    public void onElected(final long nowNs)
    {
        // Wait for the longest duration of any voter, because this member's own duration may have been lowered since an
        // earlier leader got its lease. At least one voter that confirmed that lease has also voted in this election,
        // and has reported its own duration since.
        delayNs = durationNs;
        final long others = MemberSet.without(membership.voters(), memberId);
        for (int id = MemberSet.first(others); id != MemberSet.NOBODY; id = MemberSet.next(others, id))
        {
            delayNs = Math.max(delayNs, links.decisionDelayNs(id));
        }
        if (others == MemberSet.EMPTY)
        {
            delayNs = 0;
        }
        electedNs = nowNs;
        delayFromNs = NOT_YET;
    }

    /** Whether an earlier leader may still be serving reads, so that nothing new may be decided. */
    public boolean checkWaiting(final long nowNs)
    {
        if (delayNs > 0)
        {
            if (delayFromNs == NOT_YET && nowNs > electedNs)
            {
                delayFromNs = nowNs;
            }
            if (delayFromNs != NOT_YET && nowNs - delayFromNs >= delayNs)
            {
                delayNs = 0;
            }
        }
        return delayNs > 0;
    }

    /**
     * Starts a lease after a quorum has confirmed this leader. The lease runs from readings of both clocks from before
     * the leader asked for that confirmation, because the responses prove nothing about any later time.
     */
    void grant(final long ballot, final long askedNs, final long askedWallNs)
    {
        long leastNs = durationNs;
        final long others = MemberSet.without(membership.voters(), memberId);
        for (int id = MemberSet.first(others); id != MemberSet.NOBODY; id = MemberSet.next(others, id))
        {
            leastNs = Math.min(leastNs, links.decisionDelayNs(id));
        }
        grantedBallot = ballot;
        grantedEpoch = membership.epoch();
        fromNs = askedNs;
        untilNs = askedNs + leastNs - leastNs / DRIFT_PARTS;
        untilWallNs = askedWallNs + untilNs - askedNs;
    }

    /** Whether the lease is valid, so that no other leader can have decided anything and no quorum need be asked. */
    public boolean covers(final long ballot, final long nowNs)
    {
        return nowNs < untilNs && wallNs < untilWallNs && ballot == grantedBallot && grantedEpoch == membership.epoch();
    }

    /** Whether it is time to renew the lease, so that later reads need not wait. */
    boolean isHalfOver(final long nowNs)
    {
        return nowNs - fromNs >= (untilNs - fromNs) / 2;
    }
}
