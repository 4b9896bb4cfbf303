// SPDX-License-Identifier: Apache-2.0
package io.synod.role;

import io.synod.annotation.Internal;
import io.synod.protocol.Ballot;
import io.synod.protocol.MemberSet;
import io.synod.quorum.Group;

/**
 * Lets a leader that was confirmed by a quorum answer reads for a while without asking again. Whoever is elected after
 * that holds back for as long: it proposes and replicates, but decides nothing yet
 * ({@code docs/internals/protocol-reads.md} 12). So no member has to withhold its vote, and a restart forgets nothing.
 */
@Internal
public final class ReadLease
{
    /** The clocks of two members may differ by one part in this many. */
    private static final int DRIFT_PARTS = 16;

    private static final long NOT_YET = Long.MIN_VALUE;

    private final int memberId;
    private final Group group;
    private final Links links;
    private long durationNs;
    private long grantedBallot = Ballot.NONE;
    private int grantedEpoch;
    private long fromNs;
    private long untilNs;
    private long holdNs;
    private long electedNs;
    private long heldFromNs;

    public ReadLease(final int memberId, final Group group, final Links links)
    {
        this.memberId = memberId;
        this.group = group;
        this.links = links;
    }

    /** Sets for how long this member holds back when it is elected; 0 makes leaders ask for each read. */
    public void duration(final long newDurationNs)
    {
        durationNs = newDurationNs;
    }

    public long durationNs()
    {
        return durationNs;
    }

    /** This member has won a ballot. The time is the last one that it knows: the promises may have come long after. */
    public void onElected(final long nowNs)
    {
        // An earlier leader may have heard of an option that this member has no longer. Whoever confirmed its lease has
        // also voted here, and has said since for how long it would hold back.
        holdNs = durationNs;
        final long others = MemberSet.without(group.voters(), memberId);
        for (int id = MemberSet.first(others); id != MemberSet.NOBODY; id = MemberSet.next(others, id))
        {
            holdNs = Math.max(holdNs, links.holdsBackNs(id));
        }
        if (others == MemberSet.EMPTY)
        {
            holdNs = 0;
        }
        electedNs = nowNs;
        heldFromNs = NOT_YET;
    }

    /** Whether a leader before this one may still answer reads, so that nothing new may be decided. */
    public boolean checkHolding(final long nowNs)
    {
        if (holdNs > 0)
        {
            if (heldFromNs == NOT_YET && nowNs > electedNs)
            {
                heldFromNs = nowNs;
            }
            if (heldFromNs != NOT_YET && nowNs - heldFromNs >= holdNs)
            {
                holdNs = 0;
            }
        }
        return holdNs > 0;
    }

    /**
     * A quorum has confirmed that this member led at a ballot. {@code askedNs} is a time before it began to ask: the
     * answers say nothing of any later time.
     */
    void grant(final long ballot, final long askedNs)
    {
        long leastNs = durationNs;
        final long others = MemberSet.without(group.voters(), memberId);
        for (int id = MemberSet.first(others); id != MemberSet.NOBODY; id = MemberSet.next(others, id))
        {
            leastNs = Math.min(leastNs, links.holdsBackNs(id));
        }
        grantedBallot = ballot;
        grantedEpoch = group.epoch();
        fromNs = askedNs;
        untilNs = askedNs + leastNs - leastNs / DRIFT_PARTS;
    }

    /**
     * Whether nobody but this leader of a ballot can have decided anything up to now. If not, a quorum has to be asked.
     */
    public boolean covers(final long ballot, final long nowNs)
    {
        return nowNs < untilNs && ballot == grantedBallot && grantedEpoch == group.epoch();
    }

    /** Whether it is time to ask again, so that the next reads need not wait. */
    boolean isHalfOver(final long nowNs)
    {
        return nowNs - fromNs >= (untilNs - fromNs) / 2;
    }
}
