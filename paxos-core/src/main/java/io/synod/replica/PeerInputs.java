// SPDX-License-Identifier: Apache-2.0
package io.synod.replica;

import io.synod.port.Inbox;
import io.synod.protocol.Ballot;
import io.synod.protocol.Entry;
import io.synod.protocol.Heartbeat;
import io.synod.protocol.MemberSet;
import io.synod.protocol.PromisePart;
import io.synod.protocol.Role;
import io.synod.role.FillSource;

/**
 * Dispatches messages from peers. Each method first proposes the batch of commands that the leader is filling, if any.
 * It then passes the message to the appropriate role, or counts and drops it if the sender is not entitled to send it.
 */
final class PeerInputs extends ReplicaPart implements Inbox
{
    private final FillSource fillSource;
    private final EntryRepair repair;
    private final MemberRole memberRole;
    private final Follower follower;
    private final Candidate candidate;
    private final Leader leader;
    private final EarlyDecisions early;
    private final Heartbeats heartbeats;

    PeerInputs(
        final ReplicaPart replica,
        final FillSource fillSource,
        final EntryRepair repair,
        final MemberRole memberRole,
        final Follower follower,
        final Candidate candidate,
        final Leader leader,
        final EarlyDecisions early,
        final Heartbeats heartbeats)
    {
        super(replica);
        this.fillSource = fillSource;
        this.repair = repair;
        this.memberRole = memberRole;
        this.follower = follower;
        this.candidate = candidate;
        this.leader = leader;
        this.early = early;
        this.heartbeats = heartbeats;
    }

    @Override
    public void onPrepare(final int from, final long ballot, final long fromSlot)
    {
        leader.beginInput();
        if (!ignoresProposer(from, ballot) && !follower.nacks(from, ballot) && !leader.abstention.isActive())
        {
            memberRole.onHigherBallot(ballot);
            follower.onPrepare(ballot, fromSlot);
        }
        step.end();
    }

    @Override
    public void onPromise(final int from, final long ballot, final PromisePart part)
    {
        leader.beginInput();
        if (!ignoresStranger(from))
        {
            candidate.onPromise(from, ballot, part);
        }
        step.end();
    }

    @Override
    public void onAccept(
        final int from,
        final long ballot,
        final long chainFrom,
        final long recoveryEnd,
        final long decidedThrough,
        final Entry entry)
    {
        leader.beginInput();
        follower.onAnyAccept(from);
        candidate.onAnyAccept(from);
        if (!ignoresProposer(from, ballot) && !follower.nacks(from, ballot))
        {
            memberRole.onHigherBallot(ballot);
            follower.onAccept(chainFrom, recoveryEnd, decidedThrough, entry.ballot(ballot));
        }
        step.end();
    }

    @Override
    public void onReAccept(
        final int from,
        final long ballot,
        final long chainFrom,
        final long recoveryEnd,
        final long decidedThrough,
        final Entry entry)
    {
        leader.beginInput();
        if (!ignoresProposer(from, ballot) && !follower.nacks(from, ballot))
        {
            memberRole.onHigherBallot(ballot);
            follower.onReAccept(chainFrom, recoveryEnd, decidedThrough, entry.ballot(ballot));
        }
        step.end();
    }

    @Override
    public void onAccepted(final int from, final long ballot, final long acceptedThrough)
    {
        leader.beginInput();
        if (!ignoresStranger(from) && leadsAt(ballot))
        {
            leader.onAccepted(from, acceptedThrough);
        }
        step.end();
    }

    @Override
    public void onLeaderVote(final int from, final long ballot, final long acceptedThrough)
    {
        leader.beginInput();
        if (!ignoresProposer(from, ballot))
        {
            early.onLeaderVote(ballot, acceptedThrough);
        }
        step.end();
    }

    @Override
    public void onGap(final int from, final long ballot, final long expectedSlot, final boolean isReport)
    {
        leader.beginInput();
        if (!ignoresStranger(from) && leadsAt(ballot))
        {
            leader.onGap(from, expectedSlot, isReport);
        }
        step.end();
    }

    @Override
    public void onNack(final int from, final long ballot, final long promisedBallot)
    {
        leader.beginInput();
        if (!ignoresStranger(from) && promisedBallot > ballot)
        {
            memberRole.onNack(ballot, promisedBallot);
        }
        step.end();
    }

    @Override
    public void onHeartbeat(final int from, final Heartbeat heartbeat)
    {
        leader.beginInput();
        if (!ignoresStranger(from))
        {
            if (memberRole.role() == Role.FOLLOWER)
            {
                follower.deferToSuccessor(from, heartbeat);
            }
            links.onHeartbeat(from, heartbeat, step.nowNs());
            times.onHeartbeat(from, heartbeat);
            heartbeats.onHeartbeat(from, heartbeat);
            onLeaderReport(from, heartbeat.leaderBallot(), heartbeat.decidedThrough());
        }
        step.end();
    }

    /**
     * Treats each pulse (a node's periodic message on behalf of all its logs) as a duplicate of that peer's last
     * heartbeat. This is safe, because the network may duplicate heartbeats too.
     */
    void takePulses()
    {
        final long peers = heartbeats.takePulses();
        for (int peer = MemberSet.first(peers); peer != MemberSet.NOBODY; peer = MemberSet.next(peers, peer))
        {
            if (links.isHeard(peer, step.nowNs()))
            {
                onLeaderReport(peer, links.leaderBallot(peer), links.decidedThrough(peer));
            }
        }
    }

    private void onLeaderReport(final int from, final long ballot, final long decidedThrough)
    {
        if (ballot != Ballot.NONE && Ballot.memberId(ballot) == from && !follower.nacks(from, ballot))
        {
            memberRole.onHigherBallot(ballot);
            follower.onLeader(ballot, decidedThrough);
        }
    }

    @Override
    public void onFetch(final int from, final long fromSlot, final long slotLimit)
    {
        leader.beginInput();
        if (!ignoresStranger(from))
        {
            fillSource.onFetch(from, fromSlot, slotLimit);
            follower.onFetch(from);
        }
        step.end();
    }

    @Override
    public void onFill(final int from, final long decidedThrough, final Entry entry)
    {
        leader.beginInput();
        if (!ignoresStranger(from) && !repair.onFill(decidedThrough, entry))
        {
            if (memberRole.role() == Role.CANDIDATE)
            {
                candidate.onFill(from, entry);
            }
            else if (memberRole.role() == Role.FOLLOWER && entry.slot() <= decidedThrough)
            {
                follower.onDecidedEntry(from, entry);
            }
            else
            {
                step.ignore(Ignored.UNWANTED_FILL);
            }
        }
        step.end();
    }

    @Override
    public void onHandOver(final int from, final long ballot, final boolean isAutomatic)
    {
        leader.beginInput();
        if (!ignoresProposer(from, ballot))
        {
            memberRole.onHandOver(ballot, isAutomatic);
        }
        step.end();
    }

    private boolean leadsAt(final long ballot)
    {
        if (memberRole.isLeader() && ballot == leader.ballot())
        {
            return true;
        }
        step.ignore(Ignored.OTHER_BALLOT);
        return false;
    }

    private boolean ignoresStranger(final int from)
    {
        if (MemberSet.contains(membership.peersOf(memberId), from))
        {
            return false;
        }
        step.ignore(Ignored.STRANGER);
        return true;
    }

    /** Returns true if the sender may not prepare or propose at a ballot. Only the voter that owns the ballot may. */
    private boolean ignoresProposer(final int from, final long ballot)
    {
        if (ignoresStranger(from))
        {
            return true;
        }
        if (Ballot.memberId(ballot) == from && membership.isVoter(from))
        {
            return false;
        }
        step.ignore(Ignored.FOREIGN_BALLOT);
        return true;
    }
}
