// SPDX-License-Identifier: Apache-2.0
package io.synod.member;

import io.synod.applier.MachinePort;
import io.synod.member.config.MemberConfig;
import io.synod.member.membership.MembershipManager;
import io.synod.member.metrics.MemberMetrics;
import io.synod.member.metrics.Metric;
import io.synod.protocol.Ballot;
import io.synod.protocol.MemberSet;
import io.synod.protocol.Slot;
import io.synod.replica.Replica;
import io.synod.replica.ReplicaView;

/**
 * Detects when this member has caught up after startup. Only then is it safe to stop another member, as in a rolling
 * restart. This member must have received and applied the leader's log. If it is a learner that is to become a voter,
 * it must have been promoted. It also needs a two-way link to every running voter: after an address change, the leader
 * may reach this member long before other followers do.
 */
final class CaughtUp
{
    private static final long NOT_KNOWN = -1;

    private final int memberId;
    private final long windowSlots;
    private final Replica replica;
    private final MembershipManager membership;
    private final MemberMetrics metrics;
    private final MachinePort machine;
    private long leaderBallot = Ballot.NONE;
    /** The leader's last slot when this member first heard from it. */
    private long leadersSlot = Slot.NONE;
    /** The sequence that the state machine must have applied. */
    private long sequence = NOT_KNOWN;
    private boolean hasLog;
    private boolean isDone;

    CaughtUp(
        final MemberConfig config,
        final MachinePort machine,
        final Replica replica,
        final MembershipManager membership,
        final MemberMetrics metrics)
    {
        memberId = config.memberId();
        windowSlots = config.replica().limits().windowSlots();
        this.replica = replica;
        this.membership = membership;
        this.metrics = metrics;
        this.machine = machine;
        sequence = machine.isHosted() ? NOT_KNOWN : 0;
        machine.memberReady(false);
    }

    /** Call this often, with the ballot of a live leader or {@link Ballot#NONE}. */
    void check(final long ballot)
    {
        if (isDone || ballot == Ballot.NONE)
        {
            return;
        }
        // Publish AWAITED_LINKS before CAUGHT_UP, so that a thread that sees CAUGHT_UP cannot read the initial value of
        // AWAITED_LINKS as "none awaited".
        final long awaited = awaitedLinks();
        metrics.set(Metric.AWAITED_LINKS, awaited);
        if (!hasLog && hasReachedLeader(ballot))
        {
            sequence = sequence == NOT_KNOWN ? replica.decidedSequence() : sequence;
            if (metrics.get(Metric.APPLIED_SEQUENCE) >= sequence && machine.isCompared() &&
                !membership.isNextVoter())
            {
                hasLog = true;
                machine.memberReady(true);
                metrics.set(Metric.CAUGHT_UP, 1);
            }
        }
        isDone = hasLog && awaited == MemberSet.EMPTY;
    }

    /** The voters that this member or a peer hears from, but that have no two-way link with this member. */
    private long awaitedLinks()
    {
        final ReplicaView view = replica.view();
        final long peers = view.currentMembership().peersOf(memberId);
        long running = MemberSet.EMPTY;
        long linked = MemberSet.of(memberId);
        for (int peer = MemberSet.first(peers); peer != MemberSet.NOBODY; peer = MemberSet.next(peers, peer))
        {
            if (view.isHeard(peer))
            {
                running |= MemberSet.with(view.heardBy(peer), peer);
                linked |= MemberSet.contains(view.heardBy(peer), memberId) ? MemberSet.of(peer) : MemberSet.EMPTY;
            }
        }
        return running & view.currentMembership().voters() & ~linked;
    }

    /** Returns whether this member has decided the slots that the leader had at first contact. */
    private boolean hasReachedLeader(final long ballot)
    {
        final int leader = Ballot.memberId(ballot);
        final boolean isLeading = leader == memberId;
        if (!isLeading && !replica.view().isHeard(leader))
        {
            return false;
        }
        if (ballot != leaderBallot)
        {
            // Reset the target: slots that only an earlier leader had may never be decided.
            leaderBallot = ballot;
            leadersSlot = isLeading ? replica.view().acceptedThrough() : replica.view().acceptedThroughOf(leader);
        }
        // If catching up took long, the leader has moved on, so the current lag must be small too.
        return replica.decidedThrough() >= leadersSlot &&
            (isLeading || replica.decidedThrough() + windowSlots >= replica.view().decidedThroughOf(leader));
    }
}
