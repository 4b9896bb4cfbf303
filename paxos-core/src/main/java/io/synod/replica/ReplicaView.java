// SPDX-License-Identifier: Apache-2.0
package io.synod.replica;

import io.synod.protocol.MemberSet;
import io.synod.quorum.CurrentMembership;
import io.synod.quorum.Membership;
import io.synod.role.Acceptor;

/**
 * A replica's state for metrics, tools and checkers. Use only on the replica thread. A <em>chain</em> is the
 * consecutive slots accepted at one ballot; {@link Acceptor} explains chains, staged slots and holes.
 */
public final class ReplicaView extends ReplicaPart
{
    private final Acceptor acceptor;
    private final Leader leader;

    ReplicaView(final ReplicaPart replica, final Leader leader)
    {
        super(replica);
        this.acceptor = log.acceptor;
        this.leader = leader;
    }

    public long promisedBallot()
    {
        return acceptor.promisedBallot();
    }

    public long chainBallot()
    {
        return acceptor.chainBallot();
    }

    public long chainFrom()
    {
        return acceptor.chainFrom();
    }

    public long acceptedThrough()
    {
        return acceptor.acceptedThrough();
    }

    public long stagedBallot()
    {
        return acceptor.stagedBallot();
    }

    public long stagedThrough()
    {
        return acceptor.stagedThrough();
    }

    public boolean hasHole()
    {
        return log.hasHole();
    }

    /** The ballot at which this member leads, or last led; {@code Ballot.NONE} if it has not led since startup. */
    public long ledBallot()
    {
        return leader.ballot();
    }

    public long leaderChainFrom()
    {
        return leader.pipeline.chainFrom();
    }

    public long leaderRecoveryEnd()
    {
        return leader.pipeline.recoveryEnd();
    }

    public long proposedThrough()
    {
        return leader.pipeline.proposedThrough();
    }

    /** The last slot that a voter has acknowledged to this leader. */
    public long ackedThroughOf(final int peer)
    {
        return leader.pipeline.acceptedThrough(peer);
    }

    /** Whether this leader's log has any command, decided or not. */
    public boolean hasLeaderCommands()
    {
        return leader.hasCommands();
    }

    public boolean hasDecidedOwn()
    {
        return leader.pipeline.hasDecidedOwn();
    }

    public long campaignBallot()
    {
        return campaign.ballot();
    }

    public boolean isLeaderAlive()
    {
        return elector.isLeaderAlive(step.nowNs());
    }

    /** The last slot that the journal marks as decided. A restart resumes there. */
    public long markedThrough()
    {
        return log.marks.markedThrough();
    }

    /**
     * The end position of the journal record that set {@link #markedThrough}. A restart resumes at that slot only once
     * the record is durable.
     */
    public long markPosition()
    {
        return log.marks.markPosition();
    }

    public long durablePosition()
    {
        return log.gate.durablePosition();
    }

    /** The replicated time of the last decided entry. */
    public long decidedTimeNs()
    {
        return log.learner.lastTimeNs();
    }

    public Membership membership()
    {
        return membership.get();
    }

    /** Whether this member knows that it was removed, or replaced by another incarnation (data directory). */
    public boolean isRemoved()
    {
        return removal.isRemoved();
    }

    /** Whether this member was removed and the others no longer need it, so that it may stop permanently. */
    public boolean checkMayShutDown()
    {
        return removal.checkMayShutDown();
    }

    /** The current membership, with incarnations and addresses. Read-only. */
    public CurrentMembership currentMembership()
    {
        return membership;
    }

    /** Whether a heartbeat from the peer arrived within the leader timeout. */
    public boolean isHeard(final int peer)
    {
        return links.isHeard(peer, step.nowNs());
    }

    /** The time since the peer's last heartbeat; very long if there has been none since startup. */
    public long silenceNs(final int peer)
    {
        return links.silenceNs(peer, step.nowNs());
    }

    /** The round trip to a peer as heartbeats measure it; 0 if it is unknown. */
    public long roundTripNs(final int peer)
    {
        return times.roundTripNs(peer);
    }

    /** The priority of a voter that is ready to lead; {@code Heartbeat.NOT_READY} for any other peer. */
    public int priorityOf(final int peer)
    {
        return leader.preference.priorityOf(peer);
    }

    /** The {@link io.synod.protocol.MemberSet} of members that a peer hears, according to its last heartbeat. */
    public long heardBy(final int peer)
    {
        return links.heardBy(peer);
    }

    /** The ballot of the leader that a peer follows, according to its last heartbeat, or {@code Ballot.NONE}. */
    public long leaderBallotOf(final int peer)
    {
        return links.leaderBallot(peer);
    }

    /** The last slot of a peer's chain, according to its last heartbeat. */
    public long acceptedThroughOf(final int peer)
    {
        return links.acceptedThrough(peer);
    }

    /** The voters that lack decided slots and have no space for them, according to their last heartbeats. */
    public long stranded()
    {
        long stranded = MemberSet.EMPTY;
        final long full = links.withoutSpace() & membership.voters();
        for (int peer = MemberSet.first(full); peer != MemberSet.NOBODY; peer = MemberSet.next(full, peer))
        {
            stranded |= links.decidedThrough(peer) < log.decidedThrough() ? MemberSet.of(peer) : MemberSet.EMPTY;
        }
        return stranded;
    }

    /** The last slot up to which a peer has all decided entries, according to its last heartbeat. */
    public long decidedThroughOf(final int peer)
    {
        return links.decidedThrough(peer);
    }

    /**
     * Describes the election state for diagnostics: the voters with good links as a bit mask, how many of them have
     * lost the leader, and the campaign's stage.
     */
    public String describeElection()
    {
        final long good = links.goodVoters(step.nowNs());
        return "good links " + Long.toBinaryString(good) + ", lost " + elector.countLeaderLost(good) +
            ", campaign " + campaign.stage();
    }
}
