// SPDX-License-Identifier: Apache-2.0
package io.synod.replica;

import org.agrona.DirectBuffer;

import io.synod.protocol.Proposal;
import io.synod.protocol.Slot;
import io.synod.protocol.SubscriptionDescriptor;
import io.synod.role.Pipeline;
import io.synod.session.Claimant;
import io.synod.session.NameReader;
import io.synod.session.OwnerRecord;
import io.synod.session.SavedPositions;

/**
 * Decides which entries a leader proposes for named subscriptions, and which clients may request them. Only the leader
 * checks who owns a subscription. All members apply every decided entry, so they keep the same positions. The check
 * reads only decided state, and therefore waits while an undecided entry may change an owner.
 */
final class PositionRules
{
    /** Proposes one entry, and returns its slot or a code of {@link Proposal}. */
    @FunctionalInterface
    interface Entries
    {
        long propose(long nextSequence, DirectBuffer name, int offset, int length);
    }

    private static final long FIRST_SEQUENCE = 1;

    private final SavedPositions positions;
    private final Pipeline pipeline;
    private final Entries entries;
    /** The last slot of this ballot that creates or removes a subscription, or changes its owner, filter or reader. */
    private long changeSlot;
    /** Whether the window had no room for the last record of a filter or reader. */
    private boolean isRecordRefused;

    PositionRules(final SavedPositions positions, final Pipeline pipeline, final Entries entries)
    {
        this.positions = positions;
        this.pipeline = pipeline;
        this.entries = entries;
    }

    void start()
    {
        changeSlot = Slot.NONE;
    }

    /**
     * Two readers would each miss what the other has read. So a new reader takes the name, and the positions of the
     * earlier one are refused from then on. That lets an application restart without waiting for its previous process.
     * A new reader must state which one it replaces, or a crashed reader's delayed request could take the name.
     */
    long save(
        final DirectBuffer name, final int offset, final int length, final long nextSequence, final NameReader reader,
        final Claimant claimant)
    {
        if (reader.id() == NameReader.NO_ID)
        {
            return save(name, offset, length, nextSequence, reader.filterId(), claimant);
        }
        if (!areOwnersDecided())
        {
            return Proposal.WINDOW_FULL;
        }
        final int i = positions.find(name, offset, length);
        final long holder = i == SavedPositions.NOT_FOUND ? NameReader.NO_ID : positions.readerId(i);
        if (holder == reader.id())
        {
            return save(name, offset, length, nextSequence, reader.filterId(), claimant);
        }
        if (holder != NameReader.NO_ID && holder != reader.holderId())
        {
            return Proposal.OTHER_READER;
        }
        final long slot = lacksOnlyRecord(i, nextSequence, claimant) && hasFilter(i, reader.filterId()) ?
            0 : save(name, offset, length, nextSequence, reader.filterId(), claimant);
        return slot < 0 ? slot : proposeRecord(SavedPositions.readerRecord(name, offset, length, reader.id()));
    }

    /**
     * A position says nothing about the commands that its filter has dropped, so a name keeps the first filter that a
     * reader states, and refuses any other. A member of 1.1.0 ignores the filter's record. If the name has lost its
     * filter in such a member's snapshot, it gets it back with the reader's next position.
     */
    private long save(
        final DirectBuffer name, final int offset, final int length, final long nextSequence, final long filterId,
        final Claimant claimant)
    {
        final int i = positions.find(name, offset, length);
        final long known = i == SavedPositions.NOT_FOUND ? SavedPositions.ANY_FILTER : positions.filterId(i);
        if (hasFilter(i, filterId))
        {
            return save(name, offset, length, nextSequence, claimant);
        }
        if (!areOwnersDecided())
        {
            return Proposal.WINDOW_FULL;
        }
        if (known != SavedPositions.ANY_FILTER)
        {
            final String owner = positions.owner(i);
            return owner.isEmpty() || claimant.mayChange(owner) ? Proposal.OTHER_FILTER : Proposal.NOT_OWNER;
        }
        final long slot =
            lacksOnlyRecord(i, nextSequence, claimant) ? 0 : save(name, offset, length, nextSequence, claimant);
        return slot < 0 ? slot : proposeRecord(SavedPositions.filterRecord(name, offset, length, filterId));
    }

    private boolean hasFilter(final int i, final long filterId)
    {
        return filterId == SavedPositions.ANY_FILTER ||
            i != SavedPositions.NOT_FOUND && filterId == positions.filterId(i);
    }

    /** Whether a repeated request can omit its position, which would again take the room that its record needs. */
    private boolean lacksOnlyRecord(final int i, final long nextSequence, final Claimant claimant)
    {
        return isRecordRefused && mayMove(i, claimant) && nextSequence != SubscriptionDescriptor.REMOVED &&
            nextSequence <= positions.nextSequence(i);
    }

    private long proposeRecord(final DirectBuffer record)
    {
        final long slot = entries.propose(OwnerRecord.NEXT_SEQUENCE, record, 0, record.capacity());
        isRecordRefused = slot < 0;
        return change(slot);
    }

    private long save(
        final DirectBuffer name, final int offset, final int length, final long nextSequence, final Claimant claimant)
    {
        if (!claimant.isAnonymous() && !areOwnersDecided())
        {
            return Proposal.WINDOW_FULL;
        }
        final int i = positions.find(name, offset, length);
        if (nextSequence == SubscriptionDescriptor.REMOVED)
        {
            return i != SavedPositions.NOT_FOUND && !claimant.mayChange(positions.owner(i)) ? Proposal.NOT_OWNER :
                change(entries.propose(nextSequence, name, offset, length));
        }
        if (i == SavedPositions.NOT_FOUND && positions.isFull())
        {
            return Proposal.SUBSCRIPTION_LIMIT;
        }
        if (claimant.isAnonymous())
        {
            return entries.propose(nextSequence, name, offset, length);
        }
        if (i == SavedPositions.NOT_FOUND || positions.owner(i).isEmpty())
        {
            // A new subscription takes three entries: one creates it, one sets its owner, and one saves its position.
            // The request may be abandoned after any of them. The position never advances while there is no owner, so
            // the client that later becomes the owner misses no command.
            final long slot = change(i == SavedPositions.NOT_FOUND ?
                entries.propose(FIRST_SEQUENCE, name, offset, length) : proposeOwner(i, claimant.name()));
            return slot > 0 ? Proposal.WINDOW_FULL : slot;
        }
        return claimant.mayChange(positions.owner(i)) ? move(i, nextSequence) : Proposal.NOT_OWNER;
    }

    /** Makes an existing subscription skip the commands before a time. A missing one is created without that. */
    long saveStartTime(
        final DirectBuffer name, final int offset, final int length, final long timeNs, final Claimant claimant)
    {
        final int i = positions.find(name, offset, length);
        if (!mayMove(i, claimant))
        {
            // This moves nothing, and makes the request wait or fail as any other would.
            return save(name, offset, length, FIRST_SEQUENCE, claimant);
        }
        final DirectBuffer record = positions.startTimeRecord(i, timeNs);
        return entries.propose(OwnerRecord.NEXT_SEQUENCE, record, 0, record.capacity());
    }

    private boolean mayMove(final int i, final Claimant claimant)
    {
        return i != SavedPositions.NOT_FOUND && (claimant.isAnonymous() ||
            areOwnersDecided() && !positions.owner(i).isEmpty() && claimant.mayChange(positions.owner(i)));
    }

    private long move(final int i, final long nextSequence)
    {
        final long slot = entries.propose(nextSequence, positions.name(i), 0, positions.name(i).capacity());
        if (slot > 0)
        {
            // Propose the owner again, for members that started from a snapshot without owners. It does no harm if
            // this proposal is refused.
            proposeOwner(i, positions.owner(i));
        }
        return slot;
    }

    long assign(final DirectBuffer name, final int offset, final int length, final String owner)
    {
        if (!areOwnersDecided())
        {
            return Proposal.WINDOW_FULL;
        }
        final int i = positions.find(name, offset, length);
        return i == SavedPositions.NOT_FOUND ? Proposal.NO_CHANGE : change(proposeOwner(i, owner));
    }

    private boolean areOwnersDecided()
    {
        return pipeline.hasDecidedOwn() && changeSlot <= pipeline.decidedThrough();
    }

    private long proposeOwner(final int i, final String owner)
    {
        final DirectBuffer record = positions.ownerRecord(i, owner);
        return entries.propose(OwnerRecord.NEXT_SEQUENCE, record, 0, record.capacity());
    }

    private long change(final long slot)
    {
        changeSlot = Math.max(changeSlot, slot);
        return slot;
    }
}
