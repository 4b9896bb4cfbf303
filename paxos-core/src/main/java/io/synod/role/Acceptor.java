// SPDX-License-Identifier: Apache-2.0
package io.synod.role;

import io.synod.annotation.Internal;
import io.synod.port.AcceptorState;
import io.synod.port.Journal;
import io.synod.port.JournalRecords;
import io.synod.port.RecordHandler;
import io.synod.protocol.Ballot;
import io.synod.protocol.Entry;
import io.synod.protocol.Slot;
import io.synod.protocol.Verify;

/**
 * What was promised, and the chain of what was accepted ({@code docs/internals/protocol.md} 2 and 4; phases 1b and 2b
 * of "Paxos Made Simple" 2.2).
 * <pre>
 *    slots    1 ............ decided by others ............ | chainFrom .... acceptedThrough |
 *             each below chainFrom is decided               | each accepted at chainBallot   |
 *
 *    staged   recovered slots of a newer ballot, aside until the fence is here:
 *                                      | stagedFrom .... stagedThrough | ... fence
 * </pre>
 * Every change is one record of the journal, and {@code onXRecord} is the only code that makes it: a live step appends
 * the record and then calls it, a restart calls it again for each record. So the state after a crash is the state that
 * the durable records were written in. A live step returns the end position of its record, or {@link Journal#FULL}, in
 * which case nothing has changed.
 * <p>
 * Invariants: {@code chainBallot <= promisedBallot}; {@code stagedBallot <= promisedBallot};
 * {@code chainFrom <= acceptedThrough + 1}; promisedBallot never falls; at one chainBallot neither chainFrom nor
 * acceptedThrough falls.
 */
@Internal
public final class Acceptor implements RecordHandler
{
    /** How an entry that is to be accepted fits what is stored. */
    public enum Fit
    {
        /** It can be stored: it continues the stream, starts it anew further up, or replaces a damaged entry. */
        NEXT,
        /** It is stored already. */
        DUPLICATE,
        /** Slots before it are missing. */
        GAP
    }

    private final JournalRecords journal;
    /** The same journal; null if it is only read. */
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

    /** What a member had accepted, by a journal that is only read. It can accept and promise nothing more. */
    public static Acceptor recall(final JournalRecords journal)
    {
        return new Acceptor(journal, null);
    }

    /**
     * How an entry fits what is stored. Its ballot must not be below {@link #promisedBallot()}; {@code streamFrom} is
     * the first slot of the stream it came in.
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
     * The slot that this member needs next from the leader of a ballot: the one that continues the stream, or the first
     * one with a damaged entry. {@link Slot#NONE} if nothing of that ballot is stored.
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

    /** Whether this member holds the value that an entry without a body names, undamaged. */
    public boolean holdsValue(final Entry entry)
    {
        return journal.read(entry.slot(), scratch) &&
            scratch.originBallot() == entry.originBallot() &&
            scratch.checksum() == entry.checksum();
    }

    /**
     * Stores an entry that is {@link Fit#NEXT}, and raises the promise to its ballot. {@code streamFrom} is the first
     * slot of the stream it came in, {@code fence} the last recovered slot of its ballot.
     */
    public long accept(final long streamFrom, final long fence, final Entry entry)
    {
        Verify.that(
            fit(entry.ballot(), entry.slot(), streamFrom) == Fit.NEXT,
            "an accepted entry continues its stream",
            entry.slot(),
            streamFrom);
        final long position = writer.appendAccept(streamFrom, fence, entry);
        if (position != Journal.FULL)
        {
            onAcceptRecord(entry.ballot(), entry.slot(), streamFrom, fence);
        }
        return position;
    }

    /** As {@link #accept}, for a value that is stored already, as {@link #holdsValue} has checked. */
    public long reAccept(final long ballot, final long streamFrom, final long fence, final long slot)
    {
        Verify.that(
            fit(ballot, slot, streamFrom) == Fit.NEXT, "an accepted entry continues its stream", slot, streamFrom);
        final long position = writer.appendReAccept(ballot, streamFrom, fence, slot);
        if (position != Journal.FULL)
        {
            onAcceptRecord(ballot, slot, streamFrom, fence);
        }
        return position;
    }

    /** As {@link #accept}, for an entry of this member as leader, whose body lies open at the journal's tail. */
    public long acceptOwn(final long streamFrom, final long fence, final Entry entry)
    {
        final long position = writer.closeBody(streamFrom, fence, entry);
        onAcceptRecord(entry.ballot(), entry.slot(), streamFrom, fence);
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
     * Stores an entry that a peer knows to be decided, of the slot after the last one known decided here. It replaces
     * what was accepted for the slot at an older ballot, and raises the promise to its own ballot, so that no leader
     * below that ballot can undo the decision. The same value is stored again if its ballot is higher now: a member
     * that fetches it from here must raise its promise too.
     */
    public long takeDecided(final Entry entry)
    {
        if (holdsValue(entry) && scratch.ballot() >= entry.ballot())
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
     * A snapshot stands for all slots up to one from now on: as if each of them had been filled in by a peer. Accepted
     * entries above it stay, and so does the ballot of the chain. Staged slots go, because they may begin below it. The
     * slot must not be below {@link #decidedHint()}. The ballot is the greatest of the snapshot's entries: no leader
     * below it can undo their decision.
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
     * Fills in the state with which a journal can begin. Returns false while recovered slots are staged: their records
     * are needed.
     */
    public boolean describe(final AcceptorState into)
    {
        into.chain(promisedBallot, chainBallot, chainFrom, acceptedThrough);
        return staged.isEmpty();
    }

    @Override
    public void onAcceptRecord(final long ballot, final long slot, final long streamFrom, final long fence)
    {
        promisedBallot = Math.max(promisedBallot, ballot);
        if (ballot == chainBallot)
        {
            extendChain(slot);
            damage.update(chainFrom, acceptedThrough);
            return;
        }
        staged.add(ballot, slot);
        if (slot >= fence)
        {
            adoptStaged(fence);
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
        decidedHint = state.decidedThrough();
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

    /**
     * The last slot that this member may vouch for at its chain's ballot; never one from the first damaged entry on.
     * Slots that were filled in count too while no ballot above the chain's is promised: the chain's leader has the
     * same values in them. An entry decided at a higher ballot may be one that this leader does not know. Returns
     * {@link Slot#NONE} if there is no such slot.
     */
    public long vouchedThrough()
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

    /** The last slot that is decided for certain, by the records of the journal. More slots may be decided. */
    public long decidedHint()
    {
        return decidedHint;
    }

    /** The slot continues the chain, starts it anew further up, or replaces a damaged entry inside it. */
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

    /** Replaces the chain by the staged one in a single step. Older entries above the fence are void. */
    private void adoptStaged(final long fence)
    {
        journal.dropAbove(fence, staged.ballot());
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
