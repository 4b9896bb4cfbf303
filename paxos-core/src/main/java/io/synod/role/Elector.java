// SPDX-License-Identifier: Apache-2.0
package io.synod.role;

import io.synod.protocol.Ballot;
import io.synod.protocol.MemberSet;
import io.synod.quorum.CurrentMembership;

/**
 * Decides whether the leader is alive, and if not, when to campaign (section 6 of {@code docs/internals/protocol.md}).
 * A member campaigns only when a phase-1 quorum of voters with good (two-way) links has lost the leader too. Heartbeats
 * carry that information, so no pre-vote round is needed. A random delay before each campaign makes competing campaigns
 * rare.
 */
public final class Elector
{
    /** What a member should do now. */
    public enum Advice
    {
        NOTHING,
        CAMPAIGN,
        STEP_DOWN
    }

    private static final long NOT_DUE = Long.MAX_VALUE;
    private static final int MAX_BACKOFF = 2;
    /**
     * The extra election delay, in leader timeouts, of a member with a full journal. It exceeds all other delays
     * together, except those for the least preferred priorities.
     */
    private static final int TIMEOUTS_WITHOUT_SPACE = 2;

    private final int memberId;
    private final CurrentMembership membership;
    private final long leaderTimeoutNs;
    private final int priority;
    private final Links links;
    private final LinkTimes times;
    private final JournalSpace space;
    private final Jitter jitter;

    private long followedBallot = Ballot.NONE;
    private long dueNs = NOT_DUE;
    private long lostSinceNs = NOT_DUE;
    private long deferredUntilNs = Long.MIN_VALUE / 2;
    /**
     * The candidates for which this member delays its own campaign. {@code deferredRoundTripNs} is the longest round
     * trip to them, which is included in {@link #deferredUntilNs}.
     */
    private long deferredTo;
    private long deferredRoundTripNs;
    /** How far this member's log is behind: 1 if it has a hole, plus 1 if a peer's log is more up to date. */
    private int lag;
    private int failedCampaigns;
    private boolean isAtOnce;

    /**
     * Creates an elector that follows no leader yet. A higher {@code priority} number delays campaigns; a priority
     * assigned in the membership overrides it. The jitter's seed must differ between members.
     */
    public Elector(
        final int memberId,
        final CurrentMembership membership,
        final Timing timing,
        final int priority,
        final Links links,
        final LinkTimes times,
        final JournalSpace space,
        final Jitter jitter)
    {
        this.memberId = memberId;
        this.membership = membership;
        this.leaderTimeoutNs = timing.leaderTimeoutNs();
        this.priority = priority;
        this.links = links;
        this.times = times;
        this.space = space;
        this.jitter = jitter;
    }

    /** Follows a ballot if it exceeds the current one. Called for a leader's messages, and when this member wins. */
    public void follow(final long ballot)
    {
        if (ballot > followedBallot)
        {
            followedBallot = ballot;
            isAtOnce = false;
            lostSinceNs = NOT_DUE;
        }
    }

    /** Called when this member steps down. */
    public void unfollow()
    {
        followedBallot = Ballot.NONE;
        dueNs = NOT_DUE;
        lostSinceNs = NOT_DUE;
    }

    /** Doubles the range of the next random delay, up to a limit. */
    public void onCampaignFailed()
    {
        failedCampaigns = Math.min(failedCampaigns + 1, MAX_BACKOFF);
        dueNs = NOT_DUE;
    }

    /**
     * Delays this member's campaign, so that another candidate can finish. {@code candidates} is the {@link MemberSet}
     * of members that may be that candidate. The delay is a leader timeout plus a round trip. The round trip is added
     * because the candidate's next message cannot arrive sooner.
     */
    public void deferToCandidate(final long nowNs, final long candidates)
    {
        deferredTo = candidates;
        deferredRoundTripNs = times.longestRoundTripNs(candidates);
        deferredUntilNs = nowNs + leaderTimeoutNs + deferredRoundTripNs;
        dueNs = NOT_DUE;
    }

    /**
     * Shortens a deferral if the round trip estimate drops or the candidate goes silent. One late heartbeat can inflate
     * the estimate to many timeouts, and peers may be unable to elect a leader while this member defers.
     */
    public void reviewDeferral(final long nowNs)
    {
        if (nowNs < deferredUntilNs)
        {
            final long roundTripNs =
                Math.min(deferredRoundTripNs, times.longestRoundTripNs(deferredTo & links.heard(nowNs)));
            deferredUntilNs -= deferredRoundTripNs - roundTripNs;
            deferredRoundTripNs = roundTripNs;
        }
    }

    /**
     * Skips the next campaign's delay. Used, for example, when a leader has stepped down only because a peer promised a
     * higher ballot.
     */
    public void campaignAtOnce()
    {
        isAtOnce = true;
    }

    /** Whether the leader's heartbeats arrive, and report that it still leads and reaches a quorum. */
    public boolean isLeaderAlive(final long nowNs)
    {
        if (followedBallot == Ballot.NONE)
        {
            return false;
        }
        final int leader = Ballot.memberId(followedBallot);
        if (leader == memberId)
        {
            return isQuorumConnectedLeader(nowNs);
        }
        // A leader that is no longer a voter may not know it yet. Treat it as dead, or it would keep leading forever
        // while its entries are ignored.
        return membership.isVoter(leader) &&
            links.isHeard(leader, nowNs) &&
            links.leaderBallot(leader) == followedBallot &&
            links.reportsQuorumConnected(leader);
    }

    /**
     * Whether this member has deferred to a candidate within the last half leader timeout. Its heartbeats then report
     * that it has not lost its leader. Otherwise, two candidates that cannot reach each other would keep deposing each
     * other through a voter that reaches both. This report ends half a leader timeout before the deferral does, so that
     * other members soon replace a candidate that dies.
     */
    public boolean hasJustDeferred(final long nowNs)
    {
        return nowNs < deferredUntilNs - leaderTimeoutNs / 2;
    }

    /**
     * Whether this member could decide entries as the leader. That needs good links only to a phase-2 quorum, which may
     * be smaller than a phase-1 quorum.
     */
    public boolean isQuorumConnectedLeader(final long nowNs)
    {
        return MemberSet.size(useful(nowNs)) >= membership.quorum().phase2();
    }

    /** Whether this member could win a campaign and then decide: it votes, and has good links to both quorums. */
    public boolean isQuorumConnectedCandidate(final long nowNs)
    {
        return membership.isVoter(memberId) &&
            MemberSet.size(useful(nowNs)) >= membership.quorum().both();
    }

    /**
     * Returns the voters that count toward this member's quorum connectivity: those with good links to it. Voters with
     * full journals are left out in one case: this member reaches no phase-2 quorum of voters that have space, but a
     * peer hears such a quorum. That peer is then better placed to lead.
     */
    private long useful(final long nowNs)
    {
        final long good = links.goodVoters(nowNs);
        final long full = space.isLacking() ? MemberSet.with(links.withoutSpace(), memberId) : links.withoutSpace();
        final long withSpace = good & ~full;
        final int needed = membership.quorum().phase2();
        if (withSpace == good || MemberSet.size(withSpace) >= needed)
        {
            return good;
        }
        for (int peer = MemberSet.first(good); peer != MemberSet.NOBODY; peer = MemberSet.next(good, peer))
        {
            if (peer != memberId && MemberSet.size(links.heardBy(peer) & membership.voters() & ~full) >= needed)
            {
                return withSpace;
            }
        }
        return good;
    }

    /** Advises a leader to step down after a leader timeout without a quorum, or if it is no longer a voter. */
    public Advice adviseLeader(final long nowNs)
    {
        failedCampaigns = 0;
        if (!membership.isVoter(memberId))
        {
            return Advice.STEP_DOWN;
        }
        if (isQuorumConnectedLeader(nowNs))
        {
            lostSinceNs = NOT_DUE;
            return Advice.NOTHING;
        }
        if (lostSinceNs == NOT_DUE)
        {
            lostSinceNs = nowNs;
        }
        return nowNs - lostSinceNs >= leaderTimeoutNs ? Advice.STEP_DOWN : Advice.NOTHING;
    }

    /**
     * Advises a follower to campaign once its delay has passed. The delay is longer if the follower has a
     * <em>hole</em>: it lacks decided slots that a peer can send.
     */
    public Advice adviseFollower(
        final long nowNs, final long chainBallot, final long acceptedThrough, final boolean hasHole)
    {
        final long good = links.goodVoters(nowNs);
        if (isLeaderAlive(nowNs))
        {
            failedCampaigns = 0;
            dueNs = NOT_DUE;
            return Advice.NOTHING;
        }
        if (!isQuorumConnectedCandidate(nowNs))
        {
            dueNs = NOT_DUE;
            return Advice.NOTHING;
        }
        if (countLeaderLost(good) < membership.quorum().phase1())
        {
            dueNs = NOT_DUE;
            return Advice.NOTHING;
        }
        final boolean isAtOnceNow = isAtOnce && !shouldLetOthersLead(nowNs);
        isAtOnce = false;
        if (isAtOnceNow)
        {
            // Skip only the delay, not the checks above: another leader may have been elected by now.
            return Advice.CAMPAIGN;
        }
        if (nowNs < deferredUntilNs + links.graceNs(deferredTo))
        {
            dueNs = NOT_DUE;
            return Advice.NOTHING;
        }
        if (dueNs == NOT_DUE)
        {
            lag = (hasHole ? 1 : 0) + (links.anyBetterLog(good, chainBallot, acceptedThrough) ? 1 : 0);
            dueNs = nowNs + waitNs() + (shouldLetOthersLead(nowNs) ? TIMEOUTS_WITHOUT_SPACE * leaderTimeoutNs : 0);
        }
        // Allow time for a better candidate's prepare to arrive, using the latest round trip estimate.
        if (nowNs < dueNs + lag * times.longestRoundTripNs(good))
        {
            return Advice.NOTHING;
        }
        dueNs = NOT_DUE;
        return Advice.CAMPAIGN;
    }

    /** Whether a follower that has lost its leader will campaign after its delay, unless new messages arrive. */
    public boolean mayCampaign(final long nowNs)
    {
        return isQuorumConnectedCandidate(nowNs) &&
            countLeaderLost(links.goodVoters(nowNs)) >= membership.quorum().phase1();
    }

    /**
     * Returns the {@link MemberSet} of other voters that have journal space and could lead. It is empty if fewer than a
     * phase-2 quorum of the other voters have space.
     */
    public long successors(final long nowNs)
    {
        final long withSpace = links.withSpace(nowNs);
        return MemberSet.size(withSpace) >= membership.quorum().phase2() ?
            withSpace & links.quorumConnected() : MemberSet.EMPTY;
    }

    /** Whether this member's journal is too full to take commands, while another voter could lead. */
    private boolean shouldLetOthersLead(final long nowNs)
    {
        return space.isFull() && successors(nowNs) != MemberSet.EMPTY;
    }

    public long followedBallot()
    {
        return followedBallot;
    }

    /** How many of the voters with good links have lost the leader. This member always counts. */
    public int countLeaderLost(final long good)
    {
        int count = 1;
        final long others = MemberSet.without(good, memberId);
        for (int peer = MemberSet.first(others); peer != MemberSet.NOBODY; peer = MemberSet.next(others, peer))
        {
            count += links.reportsLeaderAlive(peer) ? 0 : 1;
        }
        return count;
    }

    private long waitNs()
    {
        // The random delay starts with a short range. If two candidates collide, the higher ballot wins at once and
        // little time is lost.
        final long rangeNs = (leaderTimeoutNs / 4) << failedCampaigns;
        return jitter.below(rangeNs) + lag * (leaderTimeoutNs / 2) +
            membership.priority(memberId, priority) * (leaderTimeoutNs / 4);
    }
}
