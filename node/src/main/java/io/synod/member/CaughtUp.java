// SPDX-License-Identifier: Apache-2.0
package io.synod.member;

import io.synod.protocol.Ballot;
import io.synod.protocol.Slot;
import io.synod.replica.Replica;

/**
 * Finds out when this member has had, since its start, what its leader had: its log, the state of its machine, and its
 * vote. Only then may another member be stopped.
 */
final class CaughtUp
{
    private static final long NOT_KNOWN = -1;

    private final int memberId;
    private final long windowSlots;
    private final Replica replica;
    private final MembershipManager membership;
    private final MemberMetrics metrics;
    private long leaderBallot = Ballot.NONE;
    /** The last slot that the leader had when it was met. */
    private long leadersSlot = Slot.NONE;
    /** What the state machine must have applied. */
    private long sequence = NOT_KNOWN;
    private boolean isDone;

    CaughtUp(
        final MemberConfig config,
        final boolean isMachineHosted,
        final Replica replica,
        final MembershipManager membership,
        final MemberMetrics metrics)
    {
        memberId = config.memberId();
        windowSlots = config.replica().limits().windowSlots();
        this.replica = replica;
        this.membership = membership;
        this.metrics = metrics;
        sequence = isMachineHosted ? NOT_KNOWN : 0;
    }

    /** Call this often, with the ballot of a live leader or {@link Ballot#NONE}. */
    void look(final long ballot)
    {
        if (isDone || ballot == Ballot.NONE || !compareWithLeader(ballot))
        {
            return;
        }
        if (sequence == NOT_KNOWN)
        {
            sequence = replica.decidedSequence();
        }
        if (metrics.get(Metric.APPLIED_SEQUENCE) >= sequence && !membership.isNextVoter())
        {
            isDone = true;
            metrics.set(Metric.CAUGHT_UP, 1);
        }
    }

    /** Returns whether this member has what the leader had when it was first heard. */
    private boolean compareWithLeader(final long ballot)
    {
        final int leader = Ballot.memberId(ballot);
        final boolean isLeading = leader == memberId;
        if (!isLeading && !replica.view().isHeard(leader))
        {
            return false;
        }
        if (ballot != leaderBallot)
        {
            // What only an earlier leader had may never be decided.
            leaderBallot = ballot;
            leadersSlot = isLeading ? replica.view().acceptedThrough() : replica.view().acceptedThroughOf(leader);
        }
        // After a long time the leader has much more than then.
        return replica.decidedThrough() >= leadersSlot &&
            (isLeading || replica.decidedThrough() + windowSlots >= replica.view().decidedThroughOf(leader));
    }
}
