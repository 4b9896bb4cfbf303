// SPDX-License-Identifier: Apache-2.0
package io.synod.replica;

import io.synod.protocol.Ballot;
import io.synod.protocol.MemberSet;
import io.synod.protocol.Role;

/**
 * Computes how long an idle replica can sleep. While it sleeps, its node's <em>pulses</em> (periodic messages on behalf
 * of all logs) replace its heartbeats. The decision is local, so peers need not agree. Any input, or a change in a
 * node's pulses, wakes the replica ({@code docs/internals/idle-logs.md}).
 */
final class IdleDeadline extends ReplicaPart
{
    private final MemberRole memberRole;
    private final Leader leader;
    private final Heartbeats heartbeats;

    IdleDeadline(
        final ReplicaPart replica, final MemberRole memberRole, final Leader leader, final Heartbeats heartbeats)
    {
        super(replica);
        this.memberRole = memberRole;
        this.leader = leader;
        this.heartbeats = heartbeats;
    }

    long restNs()
    {
        if (isLogBusy() || isElecting() || removal.isRemoved())
        {
            return 0;
        }
        final long roleNs = memberRole.isLeader() ? leader.restNs() : followerRestNs();
        if (roleNs == 0)
        {
            return 0;
        }
        final boolean isUnmarked = log.marks.markedThrough() < log.decidedThrough() || isCheckpointDue();
        final long logNs = isUnmarked || space.isFull() ? config.timing().leaderTimeoutNs() : Replica.UNTIL_WOKEN;
        return Math.min(Math.min(roleNs, logNs), heartbeats.restNs());
    }

    /** A file that is to be closed early, so that it can be deleted, stays open until a checkpoint is written. */
    private boolean isCheckpointDue()
    {
        return journal.isStateDue() && !journal.isNearlyFull() && log.acceptor.stagedBallot() == Ballot.NONE;
    }

    private boolean isLogBusy()
    {
        final boolean isBehind = links.ahead(log.decidedThrough(), step.nowNs()) != MemberSet.EMPTY;
        return log.gate.isWaiting() || (space.isLacking() ? !space.isFull() : isBehind);
    }

    private boolean isElecting()
    {
        final long nowNs = step.nowNs();
        return memberRole.role() == Role.CANDIDATE || elector.hasJustDeferred(nowNs) || hearsOutdatedLeader() ||
            memberRole.isLeader() && !elector.isLeaderAlive(nowNs);
    }

    /**
     * Returns how long a follower can sleep. A node limits how many of its logs campaign at once. A follower that waits
     * because of this limit sleeps, to leave the CPU to the running campaigns.
     */
    private long followerRestNs()
    {
        if (elector.isLeaderAlive(step.nowNs()) || !elector.mayCampaign(step.nowNs()))
        {
            return Replica.UNTIL_WOKEN;
        }
        return heartbeats.isCampaignLimitReached() ? config.timing().leaderTimeoutNs() / 2 : 0;
    }

    /**
     * Whether a peer still leads at a ballot below this member's promise. This member then stays awake, and answers
     * that peer's pulses with nacks until the peer steps down.
     */
    private boolean hearsOutdatedLeader()
    {
        final long peers = MemberSet.without(links.heard(step.nowNs()), memberId);
        for (int peer = MemberSet.first(peers); peer != MemberSet.NOBODY; peer = MemberSet.next(peers, peer))
        {
            final long ballot = links.leaderBallot(peer);
            if (ballot != Ballot.NONE && Ballot.memberId(ballot) == peer && ballot < log.acceptor.promisedBallot())
            {
                return true;
            }
        }
        return false;
    }
}
