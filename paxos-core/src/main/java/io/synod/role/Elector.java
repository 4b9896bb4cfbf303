// SPDX-License-Identifier: Apache-2.0
package io.synod.role;

import io.synod.annotation.Internal;
import io.synod.protocol.Ballot;
import io.synod.protocol.MemberSet;
import io.synod.quorum.Group;

/**
 * Decides whether the leader is alive, and if not, when to campaign ({@code docs/internals/protocol.md} 6). A member
 * campaigns only when a phase-1 quorum of voters with good links has lost the leader too. Heartbeats say so, which
 * saves a pre-vote. Before a campaign it waits a random time, so that members seldom campaign against each other.
 */
@Internal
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
    /** More than all other reasons to wait together, but for low priorities. */
    private static final int TIMEOUTS_WITHOUT_ROOM = 2;

    private final int memberId;
    private final Group group;
    private final long leaderTimeoutNs;
    private final int priority;
    private final Links links;
    private final LinkTimes times;
    private final JournalRoom room;
    private final Jitter jitter;

    private long followedBallot = Ballot.NONE;
    private long dueNs = NOT_DUE;
    private long lostSinceNs = NOT_DUE;
    private long deferredUntilNs = Long.MIN_VALUE / 2;
    /** The peers whose longest round trip is part of {@link #deferredUntilNs}, and that part. */
    private long deferredTo;
    private long deferredRoundTripNs;
    private int lag;
    private int failedCampaigns;
    private boolean isAtOnce;

    /**
     * A member that follows no leader yet. Each step of the priority, from 0, makes it wait longer before it campaigns;
     * a priority in the membership comes first. No other member may have the jitter's seed.
     */
    public Elector(
        final int memberId,
        final Group group,
        final Timing timing,
        final int priority,
        final Links links,
        final LinkTimes times,
        final JournalRoom room,
        final Jitter jitter)
    {
        this.memberId = memberId;
        this.group = group;
        this.leaderTimeoutNs = timing.leaderTimeoutNs();
        this.priority = priority;
        this.links = links;
        this.times = times;
        this.room = room;
        this.jitter = jitter;
    }

    /**
     * The leader of a ballot was heard, or this member leads at it. It is followed if it is higher than the last one.
     */
    public void follow(final long ballot)
    {
        if (ballot > followedBallot)
        {
            followedBallot = ballot;
            isAtOnce = false;
            lostSinceNs = NOT_DUE;
        }
    }

    /** This member has ended its own leadership. */
    public void unfollow()
    {
        followedBallot = Ballot.NONE;
        dueNs = NOT_DUE;
        lostSinceNs = NOT_DUE;
    }

    /** A campaign of this member has failed: the next random wait can be twice as long. */
    public void onCampaignFailed()
    {
        failedCampaigns = Math.min(failedCampaigns + 1, MAX_BACKOFF);
        dueNs = NOT_DUE;
    }

    /**
     * This member gives way to a candidate, which is one of a {@link MemberSet}. It does not campaign for a leader
     * timeout and a round trip, because the candidate's next message cannot arrive sooner than that round trip.
     */
    public void deferToCandidate(final long nowNs, final long candidates)
    {
        deferredTo = candidates;
        deferredRoundTripNs = times.longestRoundTripNs(candidates);
        deferredUntilNs = nowNs + leaderTimeoutNs + deferredRoundTripNs;
        dueNs = NOT_DUE;
    }

    /**
     * Shortens a deferral if the round trip turns out shorter, or the candidate falls silent. One late heartbeat can
     * make the estimate many timeouts long, and peers may be unable to elect anybody while this member defers.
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
     * A leader had to step down only because a peer has promised a higher ballot: it campaigns without a random wait.
     */
    public void campaignAtOnce()
    {
        isAtOnce = true;
    }

    /**
     * Whether there is a leader that can decide: its heartbeats come, and say that it still leads and reaches a quorum.
     */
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
        // One that has lost its vote may not know that yet. Nobody takes its entries, so it would lead for ever.
        return group.isVoter(leader) &&
            links.isHeard(leader, nowNs) &&
            links.leaderBallot(leader) == followedBallot &&
            links.saysQuorumConnected(leader);
    }

    /**
     * Whether this member has helped a candidate within half a leader timeout. It then tells its peers that it has not
     * lost its leader. Otherwise two candidates that do not hear each other would depose each other again and again by
     * a voter that hears both. The time is only half as long as this member's own wait, so that others soon replace a
     * candidate that dies.
     */
    public boolean hasJustHelped(final long nowNs)
    {
        return nowNs < deferredUntilNs - leaderTimeoutNs / 2;
    }

    /**
     * Whether this member could decide as leader. That takes good links to a phase-2 quorum only, which may be the
     * smaller one.
     */
    public boolean isQuorumConnectedLeader(final long nowNs)
    {
        return MemberSet.size(useful(nowNs)) >= group.quorum().phase2();
    }

    /**
     * Whether this member could win a campaign and then decide: it votes, and has good links to quorums of both phases.
     */
    public boolean isQuorumConnectedCandidate(final long nowNs)
    {
        return group.isVoter(memberId) &&
            MemberSet.size(useful(nowNs)) >= group.quorum().both();
    }

    /**
     * The voters that count for this member as a leader: all that it has good links to. But those without room for
     * entries count only if nobody else, whom one of them hears, reaches enough that have room.
     */
    private long useful(final long nowNs)
    {
        final long good = links.goodVoters(nowNs);
        final long full = room.isLacking() ? MemberSet.with(links.lackRoom(), memberId) : links.lackRoom();
        final long withRoom = good & ~full;
        final int needed = group.quorum().phase2();
        if (withRoom == good || MemberSet.size(withRoom) >= needed)
        {
            return good;
        }
        for (int peer = MemberSet.first(good); peer != MemberSet.NOBODY; peer = MemberSet.next(good, peer))
        {
            if (peer != memberId && MemberSet.size(links.heardBy(peer) & group.voters() & ~full) >= needed)
            {
                return withRoom;
            }
        }
        return good;
    }

    /**
     * What a leader should do now: step down after a leader timeout without a quorum, or if it does not vote any more.
     */
    public Advice adviseLeader(final long nowNs)
    {
        failedCampaigns = 0;
        if (!group.isVoter(memberId))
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
     * What a follower should do now: campaign when its wait is over. It waits longer if it has a hole, that is, if it
     * lacks decided slots that a peer can send.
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
        if (countLeaderLost(good) < group.quorum().phase1())
        {
            dueNs = NOT_DUE;
            return Advice.NOTHING;
        }
        final boolean isAtOnceNow = isAtOnce && !leavesItToOthers(nowNs);
        isAtOnce = false;
        if (isAtOnceNow)
        {
            // Only the wait is left out. The checks above are not: another leader may be at work by now.
            return Advice.CAMPAIGN;
        }
        if (nowNs < deferredUntilNs)
        {
            dueNs = NOT_DUE;
            return Advice.NOTHING;
        }
        if (dueNs == NOT_DUE)
        {
            lag = (hasHole ? 1 : 0) + (links.anyBetterLog(good, chainBallot, acceptedThrough) ? 1 : 0);
            dueNs = nowNs + waitNs() + (leavesItToOthers(nowNs) ? TIMEOUTS_WITHOUT_ROOM * leaderTimeoutNs : 0);
        }
        // Time for the prepare of a better candidate to arrive, by the newest estimate.
        if (nowNs < dueNs + lag * times.longestRoundTripNs(good))
        {
            return Advice.NOTHING;
        }
        dueNs = NOT_DUE;
        return Advice.CAMPAIGN;
    }

    /** Whether a follower that has lost its leader campaigns when its wait is over, unless new messages arrive. */
    public boolean mayCampaign(final long nowNs)
    {
        return isQuorumConnectedCandidate(nowNs) && countLeaderLost(links.goodVoters(nowNs)) >= group.quorum().phase1();
    }

    /**
     * The {@link MemberSet} of other voters that have room for commands and could lead; empty if those with room are
     * too few to decide anything.
     */
    public long successors(final long nowNs)
    {
        final long withRoom = links.withRoom(nowNs);
        return MemberSet.size(withRoom) >= group.quorum().phase2() ?
            withRoom & links.quorumConnected() : MemberSet.EMPTY;
    }

    /** A leader without room is of no use to clients. */
    private boolean leavesItToOthers(final long nowNs)
    {
        return room.isFull() && successors(nowNs) != MemberSet.EMPTY;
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
            count += links.saysLeaderAlive(peer) ? 0 : 1;
        }
        return count;
    }

    private long waitNs()
    {
        // Short at first: if two candidates meet, the higher ballot wins at once and little time is lost.
        final long rangeNs = (leaderTimeoutNs / 4) << failedCampaigns;
        return jitter.below(rangeNs) + lag * (leaderTimeoutNs / 2) +
            group.priority(memberId, priority) * (leaderTimeoutNs / 4);
    }
}
