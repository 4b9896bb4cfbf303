// SPDX-License-Identifier: Apache-2.0
package io.synod.replica;

import io.synod.protocol.Ballot;
import io.synod.protocol.MemberSet;
import io.synod.protocol.Role;
import io.synod.role.Acceptor;
import io.synod.role.Elector;

/**
 * This member's current role. All role transitions happen here.
 *
 * <pre>
 *   FOLLOWER --- the leader is lost ---&gt; CANDIDATE --- all recovered values stored ---&gt; LEADER
 *      ^  ^                                  |                                              |
 *      |  +--- no progress, higher ballot ---+                                              |
 *      +------ no quorum, stalled disk, damaged entry, higher ballot -----------------------+
 * </pre>
 */
final class MemberRole extends ReplicaPart
{
    private final Follower follower;
    private final Candidate candidate;
    private final Leader leader;
    private final EntryRepair repair;
    private final DiskWatch diskWatch;
    private Role role = Role.FOLLOWER;
    private RoleCause cause = RoleCause.NONE;
    /** Whether an operator asked for the last campaign. */
    private boolean isOperatorsChoice;
    private long electedNs;
    /** See {@link Replica#timeSettled}. */
    boolean isTimeSettled = true;

    MemberRole(
        final ReplicaPart replica,
        final Follower follower,
        final Candidate candidate,
        final Leader leader,
        final EntryRepair repair)
    {
        super(replica);
        this.follower = follower;
        this.candidate = candidate;
        this.leader = leader;
        this.repair = repair;
        diskWatch = new DiskWatch(config.timing().diskStallLimitNs());
    }

    Role role()
    {
        return role;
    }

    /** The cause of the last campaign, or of the end of leadership if that was later. */
    RoleCause cause()
    {
        return cause;
    }

    boolean isLeader()
    {
        return role == Role.LEADER;
    }

    boolean isDiskStalled()
    {
        // An overload delays the thread that syncs, too.
        return diskWatch.isStalled(step.nowNs()) &&
            diskWatch.isStalled(step.nowNs() - links.graceNs(membership.voters()));
    }

    /**
     * Starts a campaign. Returns false if this member is not a follower, if its time is not settled, if its journal is
     * full, or if its log has not reached the entry that established its membership. In the last case a campaign would
     * be unsafe: that membership's quorums might not know what earlier memberships decided.
     */
    boolean campaign(final RoleCause newCause)
    {
        if (role != Role.FOLLOWER || !isTimeSettled || !log.hasReachedMembership() || !candidate.start())
        {
            return false;
        }
        follower.end();
        role = Role.CANDIDATE;
        cause = newCause;
        isOperatorsChoice = newCause == RoleCause.ORDERED;
        return true;
    }

    /** Handles the leader's request that this member take over. */
    void onHandOver(final long ballot, final boolean isAutomatic)
    {
        if (role == Role.FOLLOWER && ballot == elector.followedBallot() &&
            elector.isQuorumConnectedCandidate(step.nowNs()))
        {
            isOperatorsChoice = campaign(RoleCause.HANDED_OVER) && !isAutomatic;
        }
        else
        {
            step.ignore(Ignored.UNWANTED_HAND_OVER);
        }
    }

    /** Ends any leadership or campaign below {@code ballot}. Called before this member promises or accepts at it. */
    void onHigherBallot(final long ballot)
    {
        candidate.noteBallot(ballot);
        if (role == Role.LEADER && ballot > leader.ballot())
        {
            stepDown(leader.isHandingOver() ? RoleCause.HANDED_OVER : RoleCause.HIGHER_BALLOT);
        }
        else if (role == Role.CANDIDATE && ballot > candidate.ballot())
        {
            failCampaign();
        }
    }

    /** Called when a peer rejects one of this member's ballots, because it has promised a higher one. */
    void onNack(final long ballot, final long promisedBallot)
    {
        candidate.noteBallot(promisedBallot);
        if (role == Role.LEADER && ballot == leader.ballot())
        {
            // During a transfer, the higher ballot is the successor's, and this member must not campaign against it.
            final boolean isWanted = leader.isHandingOver();
            stepDown(isWanted ? RoleCause.HANDED_OVER : RoleCause.HIGHER_BALLOT);
            if (!isWanted)
            {
                onDeposedBy(Ballot.memberId(promisedBallot));
            }
        }
        else if (role == Role.CANDIDATE && ballot == candidate.ballot())
        {
            failCampaign();
        }
        else
        {
            step.ignore(Ignored.OTHER_BALLOT);
        }
    }

    /**
     * Reacts to being deposed. An established leader campaigns again immediately, because its rival has usually failed.
     * A newly elected leader lets its rival win instead. If the two are far apart, they would otherwise keep deposing
     * each other before either heard of the other's election.
     */
    private void onDeposedBy(final int rival)
    {
        final long roundTripNs = times.roundTripNs(rival);
        if (times.isMeasured(rival) && step.nowNs() - electedNs < config.timing().leaderTimeoutNs() + roundTripNs)
        {
            elector.deferToCandidate(step.nowNs(), MemberSet.of(rival));
        }
        else
        {
            elector.campaignAtOnce();
        }
    }

    void onPause(final long pauseNs)
    {
        diskWatch.onPause(pauseNs);
    }

    /**
     * Does the current role's work. If {@code mayCampaign} is false, a follower whose election delay has passed starts
     * another delay instead of a campaign.
     */
    int work(final boolean mayCampaign)
    {
        diskWatch.watch(log.gate.durablePosition(), log.gate.isWaiting(), step.nowNs());
        return switch (role)
        {
            case CANDIDATE -> workCandidate();
            case LEADER -> workLeader();
            default -> workFollower(mayCampaign);
        };
    }

    private int workFollower(final boolean mayCampaign)
    {
        if (isDiskStalled() || leader.abstention.isActive())
        {
            return 0;
        }
        final Acceptor acceptor = log.acceptor;
        final Elector.Advice advice = elector.adviseFollower(
            step.nowNs(), acceptor.chainBallot(), acceptor.acceptedThrough(), follower.hasFillableHole());
        return mayCampaign && advice == Elector.Advice.CAMPAIGN && campaign(RoleCause.LEADER_LOST) ? 1 : 0;
    }

    private int workCandidate()
    {
        int workCount = candidate.work();
        if (candidate.hasWon() && !candidate.canReadRecovered())
        {
            failCampaign();
        }
        else if (candidate.hasWon())
        {
            lead();
            workCount++;
        }
        else if (candidate.hasFailed())
        {
            failCampaign();
            if (candidate.hasFoundMembership())
            {
                elector.campaignAtOnce();
            }
        }
        return workCount;
    }

    private int workLeader()
    {
        final boolean isDiskStalled = isDiskStalled();
        if (isDiskStalled || elector.adviseLeader(step.nowNs()) == Elector.Advice.STEP_DOWN ||
            leader.checkBlocksChange())
        {
            stepDown(isDiskStalled ? RoleCause.DISK_STALLED : RoleCause.NO_QUORUM);
            return 1;
        }
        if (repair.isAnyDamaged(log.decidedThrough() + 1, leader.pipeline.proposedThrough()))
        {
            // This may have been the only copy. The next campaign recovers the value, or proves it undecided.
            stepDown(RoleCause.DAMAGED_ENTRY);
            return 1;
        }
        return leader.work();
    }

    private void lead()
    {
        candidate.end();
        role = Role.LEADER;
        electedNs = step.nowNs();
        elector.follow(candidate.ballot());
        leader.start(isOperatorsChoice);
    }

    private void failCampaign()
    {
        candidate.end();
        role = Role.FOLLOWER;
        elector.onCampaignFailed();
    }

    private void stepDown(final RoleCause newCause)
    {
        cause = newCause;
        leader.end();
        role = Role.FOLLOWER;
        elector.unfollow();
    }
}
