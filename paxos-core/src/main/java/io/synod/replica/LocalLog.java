// SPDX-License-Identifier: Apache-2.0
package io.synod.replica;

import io.synod.port.Journal;
import io.synod.port.Outbox;
import io.synod.protocol.Entry;
import io.synod.protocol.PromisePart;
import io.synod.protocol.Slot;
import io.synod.protocol.Verify;
import io.synod.quorum.CurrentMembership;
import io.synod.role.Acceptor;
import io.synod.role.DurabilityGate;
import io.synod.role.Learner;
import io.synod.role.PromiseStream;
import io.synod.session.LogState;
import io.synod.session.SavedPositions;
import io.synod.session.SessionTable;

/**
 * This member's copy of the log: what it has promised and accepted, what it knows to be decided, and the responses that
 * wait for its disk. This class has the operations that span several of those parts, for all roles. Typically, it
 * appends a record and defers the response until the record is durable.
 *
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
    private final CurrentMembership membership;
    private final Entry scratch = new Entry();
    /** The copy that is being made of the log's state, for a snapshot; null if there is none. */
    private LogStateCopy copy;
    /**
     * While {@link Backfill} stores decided entries that the learner cannot reach, the last of them, or the last
     * truncated slot. Otherwise {@link Slot#NONE}.
     */
    private long backfilledThrough = Slot.NONE;

    LocalLog(
        final ReplicaConfig config,
        final Step step,
        final Journal journal,
        final Outbox outbox,
        final StartSnapshots snapshots,
        final CurrentMembership membership)
    {
        this.step = step;
        this.journal = journal;
        this.membership = membership;
        acceptor = new Acceptor(journal);
        final int maxAcks = 2 * config.limits().windowSlots();
        gate = new DurabilityGate(
            config.memberId(), journal.isSmall() ? 1 : maxAcks, maxAcks, outbox, new PromiseStream(journal));
        sessions = journal.isSmall() ?
            SessionTable.growing(config.limits().maxSessions(), config.limits().rememberedRequests()) :
            new SessionTable(config.limits().maxSessions(), config.limits().rememberedRequests());
        learner = new Learner(journal, sessions, positions, membership);
        neededSlots = new NeededSlots(journal, positions);
        marks = new DecidedMarks(step, journal, acceptor, learner, membership, config.limits().decidedMarkSlots());
        gate.recovered(journal.tailPosition(), acceptor.chainBallot(), acceptor.acknowledgedThrough());
        loadAtStart(snapshots.choose(acceptor.decidedHint()));
        learner.advanceTo(Math.max(acceptor.decidedHint(), learner.decidedThrough()));
        marks.onDecided(learner.decidedThrough(), 0);
    }

    long decidedThrough()
    {
        return learner.decidedThrough();
    }

    /** The slot after which this member needs decided entries from its peers. */
    long filledThrough()
    {
        return Math.max(backfilledThrough, learner.decidedThrough());
    }

    boolean isBackfilling()
    {
        return backfilledThrough != Slot.NONE;
    }

    /**
     * Whether there is a <em>hole</em>: the first undecided slot can only be fetched from a peer. Either the slot is
     * before the {@link Acceptor}'s chain (the consecutive slots accepted from the current leader), or its entry is
     * damaged, or it was truncated and the snapshot that covered it is lost.
     */
    boolean hasHole()
    {
        final long next = learner.decidedThrough() + 1;
        return next < acceptor.chainFrom() || journal.isFaulty(next) || next < journal.firstSlotKept();
    }

    /** Whether the journal can no longer store an entry for a slot, so that only a snapshot can cover it. */
    boolean isTruncated(final long slot)
    {
        return slot < journal.firstSlotKept();
    }

    /**
     * Promises a ballot. The promise is sent to the candidate once it is durable. Returns false, with nothing promised,
     * if the journal is full.
     */
    boolean promise(final long ballot, final long fromSlot)
    {
        final long position = acceptor.promise(ballot);
        if (countIfFull(position))
        {
            return false;
        }
        gate.deferPromise(position, ballot, fromSlot);
        return true;
    }

    /** Handles a repeated prepare by sending the promise again, even if the promise predates the last restart. */
    void repeatPromise(final long ballot, final long fromSlot)
    {
        gate.repeatPromise(ballot, fromSlot, journal.tailPosition());
    }

    /**
     * Accepts an entry that {@link Acceptor#fit} found to be the next one. Returns false, with nothing accepted, if the
     * journal is full.
     */
    boolean accept(final long streamFrom, final long recoveryEnd, final Entry entry)
    {
        final long ballot = entry.ballot();
        return deferAccepted(acceptor.accept(streamFrom, recoveryEnd, entry), ballot);
    }

    /** As {@link #accept}, for a value that this member has from an earlier ballot. */
    boolean reAccept(final long ballot, final long streamFrom, final long recoveryEnd, final long slot)
    {
        return deferAccepted(acceptor.reAccept(ballot, streamFrom, recoveryEnd, slot), ballot);
    }

    /** Like {@link #accept}, for the leader's own entry, whose body was written in place in the journal. */
    void acceptOwn(final long chainFrom, final long recoveryEnd, final Entry entry)
    {
        final long ballot = entry.ballot();
        deferAccepted(acceptor.acceptOwn(chainFrom, recoveryEnd, entry), ballot);
    }

    /**
     * Stores the entry of the next slot, which a peer knows to be decided. Returns false, with nothing stored, if the
     * journal is full.
     */
    boolean storeDecided(final Entry entry)
    {
        final long acknowledgedBefore = acceptor.acknowledgedThrough();
        final long position = acceptor.takeDecided(entry);
        if (countIfFull(position))
        {
            return false;
        }
        deferFilled(position, acknowledgedBefore);
        if (isBackfilling())
        {
            backfilledThrough = Math.max(backfilledThrough, entry.slot());
        }
        else
        {
            learner.advanceTo(entry.slot());
        }
        return true;
    }

    /**
     * Like {@link #storeDecided}, for a value that this member already has. {@code ballot} is the highest ballot at
     * which any member has accepted it.
     */
    boolean storeKnown(final long slot, final long ballot)
    {
        Verify.that(journal.read(slot, scratch), "a value that is taken as decided is held here", slot, ballot);
        return storeDecided(scratch.ballot(ballot).copyBody());
    }

    /**
     * Appends a peer's copy of a decided entry whose record here is beyond repair. The lost record's ballot is unknown,
     * so the copy gets one that is at least as high, and not above the promise. Returns false if the journal is full.
     */
    boolean storeAgain(final Entry entry)
    {
        // A peer's snapshot that was loaded at startup, but never installed, may have a ballot above the promise.
        final long ballot = Math.min(learner.greatestBallot(), acceptor.promisedBallot());
        return !countIfFull(acceptor.takeDecided(entry.ballot(ballot)));
    }

    /** Overwrites a damaged entry with an intact copy, and acknowledges the slots that it has held back. */
    boolean repairInPlace(final Entry copy)
    {
        final long acknowledgedBefore = acceptor.acknowledgedThrough();
        if (!journal.repairs().restore(copy))
        {
            return false;
        }
        acceptor.onRepairedInPlace();
        if (acceptor.acknowledgedThrough() > acknowledgedBefore)
        {
            deferFilled(journal.tailPosition(), acknowledgedBefore);
        }
        return true;
    }

    private void deferFilled(final long position, final long acknowledgedBefore)
    {
        gate.onFilled(position);
        if (acceptor.acknowledgedThrough() > acknowledgedBefore && acceptor.promisedBallot() == acceptor.chainBallot())
        {
            // The fetched slots are in the current leader's chain too. Acknowledge them, so that it need not send them.
            gate.makeRoom();
            deferAccepted(position, acceptor.chainBallot());
        }
    }

    /**
     * Installs a peer's snapshot, so that the log continues after it. The snapshot must already be on this member's
     * disk. Returns false, with nothing changed, if the journal is full.
     */
    boolean install(final LogState snapshot)
    {
        final long position = replaceThrough(snapshot.ballot(), snapshot.slot());
        if (position == Journal.FULL)
        {
            return false;
        }
        load(snapshot);
        marks.onDecided(snapshot.slot(), position);
        return true;
    }

    private long replaceThrough(final long ballot, final long slot)
    {
        final long acknowledgedBefore = acceptor.acknowledgedThrough();
        final long position = acceptor.install(ballot, slot);
        if (!countIfFull(position))
        {
            deferFilled(position, acknowledgedBefore);
        }
        return position;
    }

    private void load(final LogState snapshot)
    {
        finishCopy();
        backfilledThrough = Slot.NONE;
        learner.load(snapshot);
    }

    /** Like {@link #install}, but replaces only the slots up to one below the snapshot's, and begins to backfill. */
    boolean skipThrough(final LogState snapshot, final long slot)
    {
        if (replaceThrough(snapshot.ballot(), slot) == Journal.FULL)
        {
            return false;
        }
        backfilledThrough = Slot.NONE;
        resumeBackfill();
        return true;
    }

    /** Begins to backfill if only a snapshot can advance the learner. It continues after the intact decided entries. */
    void resumeBackfill()
    {
        if (!isBackfilling() && isTruncated(learner.decidedThrough() + 1))
        {
            backfilledThrough = journal.firstSlotKept() - 1;
            while (backfilledThrough < acceptor.decidedHint() && !journal.isFaulty(backfilledThrough + 1))
            {
                backfilledThrough++;
            }
        }
    }

    /** Continues after a snapshot whose slot the backfill has reached, and keeps the entries. */
    void endBackfill(final LogState snapshot)
    {
        final long storedThrough = filledThrough();
        load(snapshot);
        learner.advanceTo(storedThrough);
    }

    /**
     * Marks slots as decided up to a leader's {@code decidedThrough}, as far as this member has accepted them at that
     * leader's ballot.
     */
    void learnFrom(final long ballot, final long leaderDecided)
    {
        if (isBackfilling() && ballot == acceptor.chainBallot() && backfilledThrough + 1 >= acceptor.chainFrom())
        {
            backfilledThrough = Math.max(backfilledThrough, Math.min(leaderDecided, acceptor.acknowledgedThrough()));
        }
        final long slot = learner.provedBy(acceptor, ballot, leaderDecided);
        if (slot > learner.decidedThrough())
        {
            learner.advanceTo(slot);
        }
    }

    /** Whether this member's log has reached the entry that established its current membership. */
    boolean hasReachedMembership()
    {
        return learner.decidedThrough() >= membership.fromSlot();
    }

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
     * Starts copying the log's current state for a snapshot, replacing any earlier copy. Returns the copy's slot, or
     * {@code Slot.NONE} if there is nothing to copy yet or the journal is full.
     */
    long startCopy()
    {
        // Avoid a redundant decided mark: a full journal has space for only a few.
        final boolean isMarked = marks.markedThrough() >= learner.decidedThrough();
        if (learner.decidedThrough() == Slot.NONE || !hasReachedMembership() || !isMarked && marks.mark() == 0)
        {
            return Slot.NONE;
        }
        copy = new LogStateCopy(learner, sessions, positions, membership, marks.markPosition());
        return learner.decidedThrough();
    }

    /** Completes any pending copy before a snapshot replaces the log's state, because a caller waits for the copy. */
    private void finishCopy()
    {
        while (workCopy() > 0)
        {
            // Terminates, because the number of sessions is bounded.
        }
    }

    int workCopy()
    {
        return copy == null ? 0 : copy.work();
    }

    /** Removes and returns the copy that {@link #startCopy} began; null if it is not ready. */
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
     * Loads a snapshot from this member's disk at startup. The snapshot may be ahead of the journal if it came
     * from a peer and the member crashed before recording it in the journal. In that case this method records it.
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
     * Truncates the log through the last damaged entry that the snapshot covers. Such an entry is never fetched again,
     * so readers of the log would wait for it forever.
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

    /**
     * Delays the acknowledgement of a stored entry until the entry is durable. An entry that is only staged (see {@link
     * Acceptor}) is not acknowledged.
     */
    private boolean deferAccepted(final long position, final long ballot)
    {
        if (countIfFull(position))
        {
            return false;
        }
        if (acceptor.chainBallot() == ballot)
        {
            gate.deferAccepted(position, ballot, acceptor.acknowledgedThrough());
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
