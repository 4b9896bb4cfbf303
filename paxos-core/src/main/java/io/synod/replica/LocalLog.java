// SPDX-License-Identifier: Apache-2.0
package io.synod.replica;

import io.synod.port.Journal;
import io.synod.port.Outbox;
import io.synod.protocol.Entry;
import io.synod.protocol.PromisePart;
import io.synod.protocol.Slot;
import io.synod.protocol.Verify;
import io.synod.quorum.Group;
import io.synod.role.Acceptor;
import io.synod.role.DurabilityGate;
import io.synod.role.Learner;
import io.synod.role.PromiseStream;
import io.synod.session.LogState;
import io.synod.session.SavedPositions;
import io.synod.session.SessionTable;

/**
 * This member's copy of the log: what it promised and accepted, what it knows decided, and the answers that wait for
 * its disk. What concerns one of these parts is done there. What concerns several is done here, in every role: a record
 * is appended, and the answer that rests on it is held back until the record is durable.
 * <pre>
 *   promise, accept, ... ---&gt; Acceptor ---&gt; Journal
 *                        ---&gt; DurabilityGate --- onDurable, sendDurable ---&gt; Outbox
 *   learnFrom            ---&gt; Learner ---&gt; SessionTable, SavedPositions
 * </pre>
 */
final class LocalLog
{
    final Acceptor acceptor;
    final DurabilityGate gate;
    final SessionTable sessions;
    final SavedPositions positions = new SavedPositions();
    final NeededSlots neededSlots;
    final Learner learner;
    final DecidedMarks marks;
    private final Step step;
    private final Journal journal;
    private final Group group;
    private final Entry held = new Entry();
    /** For a snapshot; null if none is being made. */
    private LogStateCopy copy;

    LocalLog(
        final ReplicaConfig config,
        final Step step,
        final Journal journal,
        final Outbox outbox,
        final LogState snapshot,
        final Group group)
    {
        this.step = step;
        this.journal = journal;
        this.group = group;
        acceptor = new Acceptor(journal);
        final int held = 2 * config.limits().windowSlots();
        gate = new DurabilityGate(
            config.memberId(), journal.isSmall() ? 1 : held, held, outbox, new PromiseStream(journal));
        sessions = journal.isSmall() ?
            SessionTable.growing(config.limits().maxSessions(), config.limits().rememberedRequests()) :
            new SessionTable(config.limits().maxSessions(), config.limits().rememberedRequests());
        learner = new Learner(journal, sessions, positions, group);
        neededSlots = new NeededSlots(journal, positions);
        marks = new DecidedMarks(step, journal, acceptor, learner, group, config.limits().decidedMarkSlots());
        gate.recovered(journal.tailPosition(), acceptor.chainBallot(), acceptor.vouchedThrough());
        loadAtStart(snapshot);
        learner.advanceTo(Math.max(acceptor.decidedHint(), learner.decidedThrough()));
        marks.onDecided(learner.decidedThrough(), 0);
    }

    long decidedThrough()
    {
        return learner.decidedThrough();
    }

    /**
     * Whether the next slot can only come from a peer: it lies below the chain, its entry is damaged, or it was
     * truncated and the snapshot that stood for it is lost.
     */
    boolean hasHole()
    {
        final long next = learner.decidedThrough() + 1;
        return next < acceptor.chainFrom() || journal.isFaulty(next) || next < journal.firstSlotKept();
    }

    /** Whether the journal cannot keep an entry for a slot any more: only a snapshot can stand for it. */
    boolean isTruncated(final long slot)
    {
        return slot < journal.firstSlotKept();
    }

    /**
     * Promises a ballot; the candidate gets the answer when the promise is durable. Returns false, with nothing
     * promised, if the journal is full.
     */
    boolean promise(final long ballot, final long fromSlot)
    {
        final long position = acceptor.promise(ballot);
        if (countIfFull(position))
        {
            return false;
        }
        gate.holdPromise(position, ballot, fromSlot);
        return true;
    }

    /** A candidate asks again for a promise. The gate may not know it after a restart, but the journal holds it. */
    void repeatPromise(final long ballot, final long fromSlot)
    {
        gate.repeatPromise(ballot, fromSlot, journal.tailPosition());
    }

    /**
     * Accepts an entry that {@link Acceptor#fit} found to be the next one. Returns false, with nothing accepted, if the
     * journal is full.
     */
    boolean accept(final long streamFrom, final long fence, final Entry entry)
    {
        final long ballot = entry.ballot();
        return holdAccepted(acceptor.accept(streamFrom, fence, entry), ballot);
    }

    /** As {@link #accept}, for a value that this member holds from an earlier ballot. */
    boolean reAccept(final long ballot, final long streamFrom, final long fence, final long slot)
    {
        return holdAccepted(acceptor.reAccept(ballot, streamFrom, fence, slot), ballot);
    }

    /** As {@link #accept}, for an entry that this member proposes and whose body lies open in the journal. */
    void acceptOwn(final long chainFrom, final long fence, final Entry entry)
    {
        final long ballot = entry.ballot();
        holdAccepted(acceptor.acceptOwn(chainFrom, fence, entry), ballot);
    }

    /**
     * Stores the entry of the next slot, which a peer knows to be decided. Returns false, with nothing stored, if the
     * journal is full.
     */
    boolean storeDecided(final Entry entry)
    {
        final long vouchedBefore = acceptor.vouchedThrough();
        final long position = acceptor.takeDecided(entry);
        if (countIfFull(position))
        {
            return false;
        }
        holdFilled(position, vouchedBefore);
        learner.advanceTo(entry.slot());
        return true;
    }

    /**
     * As {@link #storeDecided}, for a value that this member holds already, and the greatest ballot at which any member
     * has accepted it.
     */
    boolean storeHeld(final long slot, final long ballot)
    {
        Verify.that(journal.read(slot, held), "a value that is taken as decided is held here", slot, ballot);
        return storeDecided(held.ballot(ballot).copyBody());
    }

    private void holdFilled(final long position, final long vouchedBefore)
    {
        gate.onFilled(position);
        if (acceptor.vouchedThrough() > vouchedBefore && acceptor.promisedBallot() == acceptor.chainBallot())
        {
            // What was filled in belongs to the chain of the present leader too: told so, it need not send it.
            holdAccepted(position, acceptor.chainBallot());
        }
    }

    /**
     * Goes on behind a snapshot of a peer, which is on this member's disk already. Returns false, with nothing changed,
     * if the journal is full.
     */
    boolean install(final LogState snapshot)
    {
        final long vouchedBefore = acceptor.vouchedThrough();
        final long position = acceptor.install(snapshot.ballot(), snapshot.slot());
        if (countIfFull(position))
        {
            return false;
        }
        holdFilled(position, vouchedBefore);
        finishCopy();
        learner.load(snapshot);
        marks.onDecided(snapshot.slot(), position);
        return true;
    }

    /** The leader of a ballot says how far it has decided: what this member holds of that ballot's chain is too. */
    void learnFrom(final long ballot, final long leaderDecided)
    {
        final long slot = learner.provedBy(acceptor, ballot, leaderDecided);
        if (slot > learner.decidedThrough())
        {
            learner.advanceTo(slot);
        }
    }

    /** Whether this member holds the entry that made the membership that it began with. */
    boolean hasReachedMembership()
    {
        return learner.decidedThrough() >= group.fromSlot();
    }

    /** Sends the answers whose records are durable. */
    int sendDurable()
    {
        return gate.flush(acceptor, learner.decidedThrough());
    }

    /** The next part of this member's promise to itself, once it is durable; null if there is none. */
    PromisePart takeOwnPromise()
    {
        return gate.takeOwnPromise(acceptor, learner.decidedThrough());
    }

    /**
     * Begins to copy the state of the log as it is now. Ends an earlier copy. Returns its slot, or {@code Slot.NONE} if
     * there is nothing to copy yet or the journal is full.
     */
    long startCopy()
    {
        // A full journal has room for few marks.
        final boolean isMarked = marks.markedThrough() >= learner.decidedThrough();
        if (learner.decidedThrough() == Slot.NONE || !hasReachedMembership() || !isMarked && marks.mark() == 0)
        {
            return Slot.NONE;
        }
        copy = new LogStateCopy(learner, sessions, positions, group, marks.markPosition());
        return learner.decidedThrough();
    }

    /** Completes a pending copy before what it copies is replaced, because its caller waits for it. */
    private void finishCopy()
    {
        while (workCopy() > 0)
        {
            // Each step is bounded, and so are the sessions.
        }
    }

    int workCopy()
    {
        return copy == null ? 0 : copy.work();
    }

    /** The state that was copied, once; null if there is none yet. */
    LogState takeCopy()
    {
        if (copy == null || !copy.isReady(gate.durablePosition()))
        {
            return null;
        }
        final LogState taken = copy.state;
        copy = null;
        return taken;
    }

    /**
     * Begins behind the newest snapshot on this member's disk. It may stand for more than the journal knows decided, if
     * it came from a peer and the member died before it noted that: then it does so now.
     */
    private void loadAtStart(final LogState snapshot)
    {
        if (snapshot.slot() > acceptor.decidedHint())
        {
            install(snapshot);
        }
        else if (snapshot.slot() != Slot.NONE)
        {
            truncateDamaged(snapshot.slot());
            learner.load(snapshot);
        }
    }

    /**
     * Nobody fetches a damaged entry that a snapshot stands for, and whoever reads the log would wait for it: it counts
     * as truncated, with all before it.
     */
    private void truncateDamaged(final long snapshotSlot)
    {
        long slot = snapshotSlot;
        while (slot >= journal.firstSlotKept() && !journal.isFaulty(slot))
        {
            slot--;
        }
        if (slot >= journal.firstSlotKept())
        {
            journal.dropThrough(slot);
        }
    }

    /** Holds the acknowledgement of a stored entry. A staged entry gets none before its chain is adopted. */
    private boolean holdAccepted(final long position, final long ballot)
    {
        if (countIfFull(position))
        {
            return false;
        }
        if (acceptor.chainBallot() == ballot)
        {
            gate.holdAccepted(position, ballot, acceptor.vouchedThrough());
        }
        return true;
    }

    private boolean countIfFull(final long position)
    {
        if (position == Journal.FULL)
        {
            step.ignore(Ignored.JOURNAL_FULL);
            return true;
        }
        return false;
    }
}
