// SPDX-License-Identifier: Apache-2.0
package io.synod.role;

import io.synod.port.AcceptorState;
import io.synod.port.Journal;
import io.synod.port.JournalRecords;
import io.synod.port.RecordHandler;
import io.synod.protocol.Ballot;
import io.synod.protocol.Entry;
import io.synod.protocol.Slot;
import io.synod.protocol.Verify;

/**
 * The Paxos acceptor: the promised ballot, and the <em>chain</em> of consecutive slots accepted at one ballot (sections
 * 2 and 4 of {@code docs/internals/protocol.md}; phases 1b and 2b in section 2.2 of "Paxos Made Simple").
 *
 * <pre>
 *    slots    1 ............ decided by others ............ | chainFrom .... acceptedThrough |
 *             each below chainFrom is decided               | each accepted at chainBallot   |
 *
 *    staged   recovered slots of a newer ballot, kept apart until the recovery end arrives:
 *                                      | stagedFrom .... stagedThrough | ... recovery end
 * </pre>
 * The leader sends this member a <em>stream</em> of consecutive slots, which may start after slots that this member
 * lacks. The missing slots are a <em>hole</em>, and are fetched from peers. A new leader first proposes again the slots
 * that it recovered from earlier ballots, up to the <em>recovery end</em>. They are <em>staged</em> until the last one
 * arrives, and then replace the chain atomically. Older entries after the recovery end are then <em>void</em>, and are
 * dropped.
 * <p>
 * Every state change is one journal record, and only the {@code onXRecord} methods apply it. They are called after the
 * record is appended, and again during replay, so the state after a crash is the state as of the last durable record. A
 * method that appends returns the end position of its record, or {@link Journal#FULL} if nothing changed.
 * <p>
 * Invariants: {@code chainBallot <= promisedBallot}; {@code stagedBallot <= promisedBallot};
 * {@code chainFrom <= acceptedThrough + 1}. {@code promisedBallot} never decreases, and within one {@code chainBallot}
 * neither do {@code chainFrom} and {@code acceptedThrough}.
 */
public final class Acceptor implements RecordHandler
{
    /** How an incoming entry relates to the stored ones. */
    public enum Fit
    {
        /** It can be stored: it continues the stream, restarts it at a later slot, or replaces a damaged entry. */
        NEXT,
        /** It is stored already. */
        DUPLICATE,
        /** Slots before it are missing. */
        GAP
    }

    private final JournalRecords journal;
    /** The same object as {@code journal}, or null if the journal is read-only. */
    private final Journal writer;
    private final ChainDamage damage;
    private final StagedChain staged;
    private final Entry scratch = new Entry();

    private long promisedBallot = Ballot.NONE;
    private long chainBallot = Ballot.NONE;
    private long chainFrom = Slot.FIRST;
    private long acceptedThrough = Slot.NONE;
    private long decidedHint = Slot.NONE;

    public Acceptor(final Journal journal)
    {
        this(journal, journal);
    }

    private Acceptor(final JournalRecords journal, final Journal writer)
    {
        this.journal = journal;
        this.writer = writer;
        damage = new ChainDamage(journal);
        staged = new StagedChain(journal);
        journal.replay(this);
        staged.dropIfDamaged();
        damage.findFrom(chainFrom, chainFrom, acceptedThrough);
    }

    /** Rebuilds an acceptor's state from a read-only journal. The result cannot accept or promise. */
    public static Acceptor readOnly(final JournalRecords journal)
    {
        return new Acceptor(journal, null);
    }

    /**
     * Classifies an incoming entry, whose ballot must be at least {@link #promisedBallot()}. {@code streamFrom} is the
     * first slot of the leader's stream to this member.
     */
    public Fit fit(final long ballot, final long slot, final long streamFrom)
    {
        final boolean isKnown = ballot == chainBallot || ballot == staged.ballot();
        final long through = throughAt(ballot);
        if (isKnown && slot <= through)
        {
            return ballot == chainBallot && damage.isAt(slot) ? Fit.NEXT : Fit.DUPLICATE;
        }
        if (isKnown && slot == through + 1 || slot == streamFrom)
        {
            return Fit.NEXT;
        }
        return Fit.GAP;
    }

    /**
     * Returns the slot that this member needs next from a ballot's leader: the first damaged slot, or else the one that
     * continues the stream. Returns {@link Slot#NONE} if nothing is stored at that ballot.
     */
    public long expectedSlot(final long ballot)
    {
        if (ballot == chainBallot && damage.first() != Slot.NONE)
        {
            return damage.first();
        }
        final long through = throughAt(ballot);
        return through == Slot.NONE ? Slot.NONE : through + 1;
    }

    /** Whether this member has an undamaged copy of the value with this entry's slot, origin ballot and checksum. */
    public boolean hasValue(final Entry entry)
    {
        return journal.read(entry.slot(), scratch) &&
            scratch.originBallot() == entry.originBallot() &&
            scratch.checksum() == entry.checksum();
    }

    /**
     * Stores an entry that is {@link Fit#NEXT}, and raises the promise to its ballot. {@code streamFrom} is the first
     * slot of the leader's stream, and {@code recoveryEnd} is the last slot that the ballot recovered.
     */
    public long accept(final long streamFrom, final long recoveryEnd, final Entry entry)
    {
        Verify.that(
            fit(entry.ballot(), entry.slot(), streamFrom) == Fit.NEXT,
            "an accepted entry continues its stream",
            entry.slot(),
            streamFrom);
        final long position = writer.appendAccept(streamFrom, recoveryEnd, entry);
        if (position != Journal.FULL)
        {
            onAcceptRecord(entry.ballot(), entry.slot(), streamFrom, recoveryEnd);
        }
        return position;
    }

    /** Like {@link #accept}, for a value that is already stored. The caller must have checked {@link #hasValue}. */
    public long reAccept(final long ballot, final long streamFrom, final long recoveryEnd, final long slot)
    {
        Verify.that(
            fit(ballot, slot, streamFrom) == Fit.NEXT, "an accepted entry continues its stream", slot, streamFrom);
        final long position = writer.appendReAccept(ballot, streamFrom, recoveryEnd, slot);
        if (position != Journal.FULL)
        {
            onAcceptRecord(ballot, slot, streamFrom, recoveryEnd);
        }
        return position;
    }

    /** Like {@link #accept}, for the leader's own entry, whose body was written in place at the journal's tail. */
    public long acceptOwn(final long streamFrom, final long recoveryEnd, final Entry entry)
    {
        final long position = writer.closeBody(streamFrom, recoveryEnd, entry);
        onAcceptRecord(entry.ballot(), entry.slot(), streamFrom, recoveryEnd);
        return position;
    }

    /** Promises a ballot above {@link #promisedBallot()}. */
    public long promise(final long ballot)
    {
        Verify.that(ballot > promisedBallot, "a new promise is above the last one", ballot, promisedBallot);
        final long position = writer.appendPromise(ballot);
        if (position != Journal.FULL)
        {
            onPromiseRecord(ballot);
        }
        return position;
    }

    /**
     * Stores a decided entry from a peer, for the slot after this member's last decided one. The entry replaces any
     * value accepted at an older ballot. The promise is raised to the entry's ballot, so that no older leader can undo
     * the decision. The entry is stored even if this member already has the value at a lower ballot. A peer that later
     * fetches the entry from this member then promises the higher ballot too.
     */
    public long takeDecided(final Entry entry)
    {
        if (hasValue(entry) && scratch.ballot() >= entry.ballot())
        {
            return journal.tailPosition();
        }
        final long position = writer.appendDecidedEntry(entry);
        if (position != Journal.FULL)
        {
            onDecidedEntryRecord(entry.ballot(), entry.slot());
        }
        return position;
    }

    /**
     * Records that a snapshot replaces all slots through {@code slot}, as if each had been fetched from a peer.
     * Accepted entries above the slot and the chain's ballot are kept. Staged slots are dropped, because they may start
     * below the slot.
     * <p>
     * {@code slot} must be at least {@link #decidedHint()}. {@code ballot} is the highest ballot among the snapshot's
     * entries. Promising it keeps older leaders from undoing those decisions.
     */
    public long install(final long ballot, final long slot)
    {
        final long position = writer.appendSnapshot(ballot, slot);
        if (position != Journal.FULL)
        {
            onSnapshotRecord(ballot, slot);
        }
        return position;
    }

    /**
     * Copies the promise and the chain into a checkpoint. Returns false if no checkpoint may be written: while
     * recovered slots are staged, their records must be kept.
     */
    public boolean describe(final AcceptorState into)
    {
        into.chain(promisedBallot, chainBallot, chainFrom, acceptedThrough);
        return staged.isEmpty();
    }

    @Override
    public void onAcceptRecord(final long ballot, final long slot, final long streamFrom, final long recoveryEnd)
    {
        promisedBallot = Math.max(promisedBallot, ballot);
        if (ballot == chainBallot)
        {
            extendChain(slot);
            damage.update(chainFrom, acceptedThrough);
            return;
        }
        staged.add(ballot, slot);
        if (slot >= recoveryEnd)
        {
            adoptStaged(recoveryEnd);
        }
    }

    @Override
    public void onDecidedEntryRecord(final long ballot, final long slot)
    {
        promisedBallot = Math.max(promisedBallot, ballot);
        journal.place(slot);
        chainFrom = Math.max(chainFrom, slot + 1);
        acceptedThrough = Math.max(acceptedThrough, slot);
        decidedHint = Math.max(decidedHint, slot);
        damage.update(chainFrom, acceptedThrough);
    }

    @Override
    public void onPromiseRecord(final long ballot)
    {
        promisedBallot = Math.max(promisedBallot, ballot);
    }

    @Override
    public void onDecidedMarkRecord(final long decidedThrough)
    {
        decidedHint = Math.max(decidedHint, decidedThrough);
    }

    @Override
    public void onStateRecord(final AcceptorState state)
    {
        promisedBallot = state.promisedBallot();
        chainBallot = state.chainBallot();
        chainFrom = state.chainFrom();
        acceptedThrough = state.acceptedThrough();
        decidedHint = Math.max(decidedHint, state.decidedThrough());
    }

    @Override
    public void onSnapshotRecord(final long ballot, final long slot)
    {
        promisedBallot = Math.max(promisedBallot, ballot);
        staged.drop();
        journal.dropThrough(slot);
        chainFrom = Math.max(chainFrom, slot + 1);
        acceptedThrough = Math.max(acceptedThrough, slot);
        decidedHint = Math.max(decidedHint, slot);
        damage.update(chainFrom, acceptedThrough);
    }

    /** Call this when a damaged entry has been repaired without a new record. */
    public void onRepairedInPlace()
    {
        damage.update(chainFrom, acceptedThrough);
    }

    /**
     * Returns the last slot that this member may acknowledge at its chain's ballot, or {@link Slot#NONE}. It is always
     * before the first damaged entry. Fetched slots are included only while no higher ballot is promised, because the
     * chain's leader then has the same values. Once a higher ballot is promised, a fetched entry might have been
     * decided at that ballot, and be unknown to the chain's leader.
     */
    public long acknowledgedThrough()
    {
        if (damage.first() != Slot.NONE)
        {
            return damage.first() > chainFrom ? damage.first() - 1 : Slot.NONE;
        }
        return promisedBallot == chainBallot || chainFrom <= acceptedThrough ? acceptedThrough : Slot.NONE;
    }

    public long promisedBallot()
    {
        return promisedBallot;
    }

    public long chainBallot()
    {
        return chainBallot;
    }

    public long chainFrom()
    {
        return chainFrom;
    }

    public long acceptedThrough()
    {
        return acceptedThrough;
    }

    /** The ballot whose recovered slots are staged; {@link Ballot#NONE} if there are none. */
    public long stagedBallot()
    {
        return staged.ballot();
    }

    public long stagedThrough()
    {
        return staged.through();
    }

    /** The last slot that the journal's records show to be decided. Later slots may be decided too. */
    public long decidedHint()
    {
        return decidedHint;
    }

    /** Adds a slot that continues the chain, restarts it at a later slot, or replaces a damaged entry in it. */
    private void extendChain(final long slot)
    {
        if (slot > acceptedThrough + 1)
        {
            chainFrom = slot;
        }
        Verify.that(slot >= chainFrom, "an accepted slot is not below its chain", slot, chainFrom);
        journal.place(slot);
        acceptedThrough = Math.max(acceptedThrough, slot);
    }

    /** Atomically replaces the chain with the staged one, and drops older ballots' entries after the recovery end. */
    private void adoptStaged(final long recoveryEnd)
    {
        journal.dropAbove(recoveryEnd, staged.ballot());
        journal.adopt(staged.from(), staged.through());
        chainBallot = staged.ballot();
        chainFrom = staged.from();
        acceptedThrough = staged.through();
        damage.clear();
        staged.drop();
    }

    private long throughAt(final long ballot)
    {
        if (ballot == chainBallot)
        {
            return acceptedThrough;
        }
        return ballot == staged.ballot() ? staged.through() : Slot.NONE;
    }
}
