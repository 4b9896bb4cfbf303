// SPDX-License-Identifier: Apache-2.0
package io.synod.member.metrics;

import java.util.concurrent.TimeUnit;

import io.synod.protocol.Ballot;
import io.synod.protocol.MemberSet;
import io.synod.protocol.Role;
import io.synod.replica.Replica;
import io.synod.replica.ReplicaView;
import io.synod.replica.RoleCause;

/**
 * Describes why the leader changed, as far as this member knows. Only the replica thread updates it; any thread may
 * read the descriptions.
 */
public final class ElectionCauses
{
    private static final long NEVER_HEARD_NS = TimeUnit.DAYS.toNanos(1);

    private final MemberMetrics metrics;
    private Metric campaign = Metric.ELECTIONS_NO_LEADER;
    private volatile String ofElection = "";
    private volatile String ofEnd = "";
    private long lastLeader = Ballot.NONE;

    /** {@code metrics} receives the number of elections won, by cause. */
    ElectionCauses(final MemberMetrics metrics)
    {
        this.metrics = metrics;
    }

    /** Why the current leader was elected; empty if this member does not know. */
    public String ofElection()
    {
        return ofElection;
    }

    /** Why this member stopped leading; empty if it has not led since startup. */
    public String ofEnd()
    {
        return ofEnd;
    }

    /** Called when this member's role changes. */
    public void onRole(final Role before, final Replica replica)
    {
        if (before == Role.LEADER)
        {
            ofEnd = describeStepDown(replica);
        }
        if (replica.role() == Role.CANDIDATE)
        {
            ofElection = describeCampaign(replica);
            campaign = metricOfCampaign(replica);
        }
        else if (replica.role() == Role.LEADER)
        {
            metrics.increment(campaign);
        }
    }

    /** Called while there is a live leader. */
    public void onLeader(final long ballot, final Replica replica)
    {
        if (ballot != lastLeader)
        {
            if (Ballot.memberId(ballot) != replica.memberId())
            {
                ofElection = lastLeader == Ballot.NONE ? "" : describeLoss(lastLeader, replica);
            }
            lastLeader = ballot;
        }
    }

    private static String describeStepDown(final Replica replica)
    {
        final ReplicaView view = replica.view();
        final boolean isOtherKnown = view.promisedBallot() > view.ledBallot();
        final String other = "member " + Ballot.memberId(view.promisedBallot());
        return switch (replica.roleCause())
        {
            case DISK_STALLED -> "its disk has made no progress for longer than timing.diskStallLimit";
            case NO_QUORUM -> MemberSet.contains(view.currentMembership().voters(), replica.memberId()) ?
                "it could not reach a majority for longer than timing.leaderTimeout" : "it is no longer a voter";
            case HANDED_OVER -> "it has handed over" + (isOtherKnown ? " to " + other : "");
            default -> isOtherKnown ? other + " has started a higher ballot, " +
                Ballot.toString(view.promisedBallot()) :
                "a member has promised a higher ballot to another candidate";
        };
    }

    private static Metric metricOfCampaign(final Replica replica)
    {
        final long followed = replica.leaderBallot();
        if (replica.roleCause() == RoleCause.HANDED_OVER)
        {
            return Metric.ELECTIONS_HANDED_OVER;
        }
        return followed == Ballot.NONE ? Metric.ELECTIONS_NO_LEADER :
            replica.view().isHeard(Ballot.memberId(followed)) ? Metric.ELECTIONS_STEPPED_DOWN :
                Metric.ELECTIONS_SILENT;
    }

    private static String describeCampaign(final Replica replica)
    {
        final long followed = replica.leaderBallot();
        return switch (replica.roleCause())
        {
            case HANDED_OVER -> "member " + Ballot.memberId(followed) + " has handed over to it";
            case ORDERED -> "it was asked to start an election";
            default -> followed == Ballot.NONE ? describeNoLeader(replica) : describeLoss(followed, replica);
        };
    }

    private static String describeNoLeader(final Replica replica)
    {
        if (replica.view().ledBallot() != Ballot.NONE)
        {
            return "it was the previous leader, and had stepped down";
        }
        return replica.view().acceptedThrough() == 0 ? "the first election of this cluster" :
            "it has seen no leader since startup";
    }

    private static String describeLoss(final long ballot, final Replica replica)
    {
        final int leader = Ballot.memberId(ballot);
        if (leader == replica.memberId())
        {
            return "this member was the previous leader";
        }
        final ReplicaView view = replica.view();
        final String who = "member " + leader + ", the previous leader, ";
        if (view.isHeard(leader))
        {
            if (view.leaderBallotOf(leader) != ballot)
            {
                return who + "is running but has stepped down: see its log";
            }
            // In a handover, a follower can learn of the new leader before the old one's next heartbeat.
            return who + (replica.role() == Role.CANDIDATE ? "cannot reach a majority" : "is running: see its log");
        }
        final long silenceNs = view.silenceNs(leader);
        return who + (silenceNs > NEVER_HEARD_NS ? "has not been heard" :
            "has been silent for " + TimeUnit.NANOSECONDS.toMillis(silenceNs) + " ms");
    }
}
