// SPDX-License-Identifier: Apache-2.0
package io.synod.replica;

import io.synod.protocol.Ballot;
import io.synod.protocol.MemberSet;
import io.synod.protocol.Slot;

/**
 * Lets a follower decide without the leader's decision, if their two votes are a phase-2 quorum (protocol.md 4.10 and
 * 4.11). The follower may then know of a decision before the leader does, which {@link ReplicaReads} allows for.
 *
 * <pre>
 *   leader    --- accept --- fsync --- leaderVote ---------------- decides
 *                    \                      \                   /
 *   follower          +------- fsync --------+-- decides, accepted
 * </pre>
 */
final class EarlyDecisions extends ReplicaPart
{
    private boolean isEnabled;
    /** The latest vote that a leader has announced to this member. */
    private long leaderBallot = Ballot.NONE;
    private long leaderThrough = Slot.NONE;

    EarlyDecisions(final ReplicaPart replica)
    {
        super(replica);
    }

    void enable()
    {
        isEnabled = true;
    }

    /** Whether this leader may announce its vote to a peer now. */
    boolean checkMayAnnounce(final int peer)
    {
        return isUsed(memberId, peer) && !lease.checkWaiting(step.nowNs());
    }

    /** Whether this follower can expect its leader's votes. */
    boolean isExpected()
    {
        final long ballot = elector.followedBallot();
        return ballot != Ballot.NONE && isUsed(Ballot.memberId(ballot), memberId) && canCount() &&
            links.decisionDelayNs(Ballot.memberId(ballot)) == 0;
    }

    /**
     * Reads wait for announced slots. So none is announced with leases, whose purpose is that reads do not wait, or
     * while a voter is full, because the slot might then stay undecided.
     */
    private boolean isUsed(final int leader, final int follower)
    {
        return lease.durationNs() == 0 && (links.withoutSpace() & membership.voters()) == MemberSet.EMPTY &&
            areQuorum(leader, follower) && isEnabled;
    }

    void onLeaderVote(final long ballot, final long through)
    {
        if (ballot > leaderBallot || ballot == leaderBallot && through > leaderThrough)
        {
            leaderBallot = ballot;
            leaderThrough = through;
        }
        decide();
    }

    /**
     * Decides the slots that both the leader and this follower have durably accepted at one ballot. A candidate or
     * leader decides nothing here, because it has promised a higher ballot.
     */
    void decide()
    {
        final long through = Math.min(leaderThrough, log.gate.acceptedThrough());
        if (through > log.decidedThrough() && log.gate.acceptedBallot() == leaderBallot &&
            log.acceptor.promisedBallot() == leaderBallot &&
            canCount() && areQuorum(Ballot.memberId(leaderBallot), memberId))
        {
            log.learner.advanceBeforeMembership(log.learner.provedBy(log.acceptor, leaderBallot, through));
        }
    }

    /** Whether the current membership is the one that decides the next slot, and names this incarnation. */
    private boolean canCount()
    {
        return log.hasReachedMembership() && !removal.isRemoved();
    }

    private boolean areQuorum(final int leader, final int follower)
    {
        return membership.get().countVoters(MemberSet.with(MemberSet.of(leader), follower)) >=
            membership.quorum().phase2();
    }
}
