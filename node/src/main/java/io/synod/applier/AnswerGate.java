// SPDX-License-Identifier: Apache-2.0
package io.synod.applier;

import io.synod.protocol.Ballot;
import io.synod.protocol.MemberSet;
import io.synod.replica.Replica;
import io.synod.replica.ReplicaView;

/**
 * Keeps a state machine from answering clients after a restart or a snapshot transfer, until its state has been
 * compared with the peers' states. The gate opens once so many peers agree that no majority can outvote this member.
 * It also opens if they do not agree in time, because peers that are down must not stop this member. Runs on the
 * replica thread.
 */
final class AnswerGate
{
    /** How long a state machine that has applied the log waits for its peers' samples. */
    static final long WAIT_NS = 2_000_000_000L;

    private static final long REST_NS = 100_000_000L;
    /** At most this much of the time between two calls counts, because the whole process may have been paused. */
    private static final long MAX_STEP_NS = 300_000_000L;

    private final ApplierMailbox mailbox;
    private final MachineHealth health;
    private final Replica replica;
    private final ReplicaView view;
    private long stateId;
    /** The end of the leader's log when this member first heard from a leader. */
    private long leadersSlot;
    /** Null until this member has decided {@link #leadersSlot}. */
    private MachineHealth.CatchUpPoint caughtUp;
    private long waitingSinceNs;
    private long workedNs;
    private boolean isSettled;

    AnswerGate(final ApplierMailbox mailbox, final Replica replica)
    {
        this.mailbox = mailbox;
        this.replica = replica;
        health = mailbox.health();
        view = replica.view();
    }

    /** Whether the gate is open, and stays open until a snapshot replaces the state. */
    boolean isSettled()
    {
        return isSettled && stateId == health.stateId && !health.isOutvoted;
    }

    int work(final long nowNs)
    {
        if (!health.mayAnswer())
        {
            waitingSinceNs += Math.max(0, nowNs - workedNs - MAX_STEP_NS);
        }
        workedNs = nowNs;
        if (stateId != health.stateId)
        {
            stateId = health.stateId;
            leadersSlot = Long.MAX_VALUE;
            caughtUp = null;
            waitingSinceNs = nowNs;
            isSettled = false;
        }
        if (isSettled || stateId == 0)
        {
            return 0;
        }
        if (caughtUp == null)
        {
            findCatchUpPoint(nowNs);
        }
        if (mailbox.snapshots().appliedThrough() < (caughtUp == null ? replica.decidedThrough() : caughtUp.slot()))
        {
            waitingSinceNs = nowNs;
        }
        final int peers = MemberSet.size(MemberSet.without(view.membership().members(), replica.memberId()));
        final int majority = MemberSet.size(view.membership().members()) / 2 + 1;
        final boolean isEmpty = (caughtUp == null ? replica.decidedSequence() : caughtUp.sequence()) == 0;
        final boolean isOpen = isEmpty || peers - health.agreeing < majority || nowNs - waitingSinceNs >= WAIT_NS;
        // Without a leader, the gate opens only for the time being, so that an isolated member can serve stale reads.
        isSettled = isOpen && caughtUp != null;
        return setOpen(isOpen) || isSettled ? 1 : 0;
    }

    private void findCatchUpPoint(final long nowNs)
    {
        if (!view.isLeaderAlive())
        {
            return;
        }
        // A later leader may lack slots that an earlier one had accepted.
        final int leader = Ballot.memberId(replica.leaderBallot());
        leadersSlot = Math.min(
            leadersSlot, leader == replica.memberId() ? view.acceptedThrough() : view.acceptedThroughOf(leader));
        if (replica.decidedThrough() >= leadersSlot)
        {
            caughtUp = new MachineHealth.CatchUpPoint(stateId, replica.decidedThrough(), replica.decidedSequence());
            waitingSinceNs = nowNs;
            health.caughtUp = caughtUp;
            mailbox.applier().wake();
        }
        else
        {
            waitingSinceNs = nowNs;
        }
    }

    /** Returns whether that is a change. */
    private boolean setOpen(final boolean isOpen)
    {
        final long answering = isOpen ? stateId : 0;
        if (answering == health.answeringStateId)
        {
            return false;
        }
        health.answeringStateId = answering;
        mailbox.applier().wake();
        return true;
    }

    /** See {@link Replica#restNs}. */
    long restNs()
    {
        return health.mayAnswer() ? Replica.UNTIL_WOKEN : REST_NS;
    }
}
