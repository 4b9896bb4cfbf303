// SPDX-License-Identifier: Apache-2.0
package io.synod.simulator.check;

import java.util.function.BiConsumer;

import org.agrona.collections.Long2LongHashMap;

import io.synod.memory.MemoryJournal;
import io.synod.memory.MemoryRecord;
import io.synod.port.Journal;
import io.synod.protocol.EntryKind;
import io.synod.protocol.PromisePart;
import io.synod.protocol.Role;
import io.synod.replica.Replica;
import io.synod.replica.ReplicaView;

/**
 * Checks one member's invariants, across all its restarts. A chain is the range of consecutive slots that a member has
 * accepted at one ballot.
 */
public final class MemberChecker
{
    /** An upper bound on the number of times that a member starts. */
    private static final long MAX_RUNS = 1 << 20;

    /** Receives the id and the state of a member that has just become leader. */
    private final BiConsumer<Integer, ReplicaView> leads;
    private final int memberId;
    private final ChosenLog chosen;
    private final ReadChecker reads;
    private final OrderChecker order;
    private final Long2LongHashMap runOfBallot;
    private final DurableMirror mirror;
    private final long digest;
    private long run;
    private long promisedBefore;
    private long acknowledgedPromise;
    private long decidedBefore;
    private Role roleBefore = Role.FOLLOWER;
    private long ledBefore;

    /**
     * Creates a checker for a member that has not started yet. {@code incarnation} is the number of earlier members
     * with this id. {@code digest} identifies this incarnation, and 0 matches any. All members share {@code
     * runOfBallot}, which maps each ballot to the run that used it. A run is one member's life from a start to a crash.
     */
    public MemberChecker(
        final int memberId,
        final int incarnation,
        final long digest,
        final ChosenLog chosen,
        final OrderChecker order,
        final Long2LongHashMap runOfBallot,
        final BiConsumer<Integer, ReplicaView> leads)
    {
        run = incarnation * MAX_RUNS;
        this.digest = digest;
        this.leads = leads;
        this.memberId = memberId;
        this.chosen = chosen;
        reads = new ReadChecker(memberId, chosen);
        this.order = order;
        this.runOfBallot = runOfBallot;
        mirror = new DurableMirror(
            memberId, (voter, ballot, slot, origin) -> chosen.onVote(voter, digest, ballot, slot, origin));
    }

    public void onAppend(final MemoryRecord record)
    {
        if (record.type() == MemoryRecord.Type.ACCEPT || record.type() == MemoryRecord.Type.RE_ACCEPT)
        {
            Violation.check(record.ballot() >= mirror.promisedBallot(), "I3",
                "member {} accepted an entry at ballot {}, below its durable promise {}", memberId, record.ballot(),
                mirror.promisedBallot());
            Violation.check(
                record.slot() > decidedBefore || record.originBallot() == chosen.chosenOrigin(record.slot()), "I9",
                "member {} accepted a different value at ballot {} for slot {}, which it had already decided", memberId,
                record.ballot(), record.slot());
            chosen.onAccept(record.ballot(), record.slot(), record.originBallot());
            if (record.kind() == EntryKind.MEMBERSHIP && record.body() != null)
            {
                chosen.onMembership(record.slot(), record.originBallot(), record.body());
            }
        }
    }

    public void onDurable(final MemoryRecord record)
    {
        mirror.onDurable(record);
    }

    /** Checks the member's linearizable reads after a step, if it leads. */
    public void read(final Replica replica)
    {
        reads.work(replica);
    }

    /**
     * Checks the member's state after a restart. All records on its disk must have been passed to {@link #onDurable}.
     * If the member completed an interrupted snapshot installation at startup, {@code installed} is that snapshot's
     * record. Otherwise it is null.
     */
    public void onStart(final Replica replica, final MemoryRecord installed)
    {
        final ReplicaView view = replica.view();
        final long snapshotSlot = installed == null ? 0 : installed.slot();
        final long promised = Math.max(mirror.promisedBallot(), installed == null ? 0 : installed.ballot());
        run++;
        reads.onStart();
        Violation.check(view.promisedBallot() == promised, "I11",
            "member {} has the promise {} after a restart, but its surviving records give {}", memberId,
            view.promisedBallot(), promised);
        Violation.check(view.promisedBallot() >= acknowledgedPromise, "I2",
            "member {} has the promise {} after a restart, but had acknowledged {}", memberId, view.promisedBallot(),
            acknowledgedPromise);
        Violation.check(
            view.chainBallot() == mirror.chainBallot() &&
                view.chainFrom() == Math.max(mirror.chainFrom(), snapshotSlot + 1) &&
                view.acceptedThrough() == Math.max(mirror.acceptedThrough(), snapshotSlot),
            "I11",
            "the chain of member {} after a restart differs from its surviving records: ballot {} (expected {}), " +
            "from {} (expected {}), through {} (expected {})", memberId, view.chainBallot(), mirror.chainBallot(),
            view.chainFrom(), mirror.chainFrom(), view.acceptedThrough(), mirror.acceptedThrough());
        promisedBefore = view.promisedBallot();
        decidedBefore = 0;
        roleBefore = Role.FOLLOWER;
        ledBefore = 0;
    }

    /** Checks the member's state after each step. */
    public void onStep(final Replica replica, final MemoryJournal journal)
    {
        final ReplicaView view = replica.view();
        Violation.check(view.promisedBallot() >= promisedBefore, "I2", "the promise of member {} fell to {} from {}",
            memberId, view.promisedBallot(), promisedBefore);
        promisedBefore = view.promisedBallot();
        Violation.check(view.chainBallot() <= view.promisedBallot(), "I3",
            "member {} has a chain at ballot {}, above its promise {}", memberId, view.chainBallot(),
            view.promisedBallot());
        Violation.check(view.chainFrom() <= view.acceptedThrough() + 1, "I3",
            "the chain of member {} starts at slot {}, but ends at slot {}", memberId, view.chainFrom(),
            view.acceptedThrough());

        if (replica.role() == Role.LEADER && (roleBefore != Role.LEADER || view.ledBallot() != ledBefore))
        {
            usesBallot(view.ledBallot());
            runOfBallot.put(-view.ledBallot(), 1);
            leads.accept(memberId, view);
            chosen.onLead(view.ledBallot(), view.leaderChainFrom(), view.leaderRecoveryEnd());
        }
        roleBefore = replica.role();
        ledBefore = view.ledBallot();
        checkDecided(replica, view, journal);
    }

    private void checkDecided(final Replica replica, final ReplicaView view, final MemoryJournal journal)
    {
        final long decided = replica.decidedThrough();
        Violation.check(decided >= decidedBefore, "I9", "decidedThrough of member {} fell to {} from {}", memberId,
            decided, decidedBefore);
        if (decided == decidedBefore)
        {
            return;
        }
        for (long slot = decidedBefore + 1; slot <= decided; slot++)
        {
            final MemoryRecord record = journal.at(slot);
            if (slot < journal.firstSlotKept())
            {
                Violation.check(chosen.isChosen(slot), "I9",
                    "member {} has a snapshot through slot {}, which is not chosen", memberId, slot);
                continue;
            }
            Violation.check(record != null, "I9", "member {} decided slot {}, but has no entry for it", memberId, slot);
            chosen.onDecided(memberId, slot, record.originBallot());
            if (replica.role() == Role.LEADER)
            {
                chosen.onLeaderDecided(view.ledBallot(), slot);
            }
            order.onDecided(record);
        }
        decidedBefore = decided;
        order.onSessions(memberId, decided, replica.sessions());
        order.positions().onTable(memberId, decided, decided == order.slotCount(), replica.positions());
    }

    /** Checks that a member that stops because of its removal has really been removed. */
    public void onDismissed()
    {
        Violation.check(!chosen.names(memberId, digest), "I17",
            "member {} stopped as removed, although it is still in the membership", memberId);
    }

    /** Called when the member leads, or sends a prepare or an accept. Its promise for the ballot must be durable. */
    public void usesBallot(final long ballot)
    {
        Violation.check(mirror.promisedBallot() >= ballot, "I6",
            "member {} used ballot {}, but its durable promise is only {}", memberId, ballot, mirror.promisedBallot());
        final long runId = (run << 8) + memberId + 1;
        final long before = runOfBallot.get(ballot);
        Violation.check(before == 0 || before == runId || wasOnlyPreparedByOther(ballot, before, runId), "I4",
            "member {} used ballot {} in two runs, {} and {}", memberId, ballot, before, runId);
        runOfBallot.put(ballot, runId);
    }

    /**
     * Whether a previous incarnation used this ballot only to prepare. If so, nothing was accepted at the ballot, and a
     * new incarnation that is unaware of the ballot can safely reuse it.
     */
    private boolean wasOnlyPreparedByOther(final long ballot, final long before, final long runId)
    {
        return (before >> 8) / MAX_RUNS != (runId >> 8) / MAX_RUNS && runOfBallot.get(-ballot) == 0;
    }

    public void onSendPromise(final long ballot, final PromisePart part)
    {
        Violation.check(mirror.promisedBallot() >= ballot, "I6",
            "member {} sent a promise of ballot {}, but its durable promise is only {}", memberId, ballot,
            mirror.promisedBallot());
        Violation.check(
            part.chainBallot() == mirror.chainBallot() && part.acceptedThrough() <= mirror.acceptedThrough(),
            "I6", "member {} sent a promise with a chain through slot {}, which is not durable", memberId,
            part.acceptedThrough());
        acknowledgedPromise = Math.max(acknowledgedPromise, ballot);
    }

    /** Checks that the chain that the member acknowledges is durable through {@code acceptedThrough}. */
    public void onSendAccepted(final long ballot, final long acceptedThrough)
    {
        Violation.check(mirror.acceptedThroughAt(ballot) >= acceptedThrough, "I6",
            "member {} acknowledged ballot {} through slot {}, but is durable only through slot {}", memberId, ballot,
            acceptedThrough, mirror.acceptedThroughAt(ballot));
        acknowledgedPromise = Math.max(acknowledgedPromise, ballot);
    }

    /** Checks that the chain that the member acknowledges is readable through {@code acceptedThrough}. */
    public void checkReadable(final long ballot, final long acceptedThrough, final Journal journal)
    {
        if (ballot != mirror.chainBallot())
        {
            return;
        }
        for (long slot = Math.max(mirror.chainFrom(), decidedBefore + 1); slot <= acceptedThrough; slot++)
        {
            // Damage that is found while the member runs may have followed the acknowledgement.
            final boolean isLate = journal.repairs().nextDamaged(slot) == slot;
            Violation.check(isLate || !journal.isFaulty(slot), "I6",
                "member {} acknowledged ballot {}, although its slot {} is damaged", memberId, ballot, slot);
        }
    }
}
