// SPDX-License-Identifier: Apache-2.0
package io.synod.journal;

import org.agrona.collections.Long2LongHashMap;

import io.synod.port.JournalRecords;
import io.synod.protocol.Entry;

/**
 * Finds the current record of each slot, for both the writable and the read-only journal. It also tracks
 * <em>staged</em> records: those that a new leader has proposed again for old slots, but that are not current yet. They
 * all become current at once, when the leader's whole run of consecutive slots is stored. Used only by the writer
 * thread; {@link JournalReader}s on other threads see only the {@link SlotIndex}.
 */
abstract class IndexedRecords implements JournalRecords, AutoCloseable
{
    final Segments files;
    final SegmentView segments;
    final SlotIndex slots;

    /**
     * The staged records by slot. Each value is a position, with the bit {@link SlotIndex#FAULTY} set if the body is
     * damaged.
     */
    final Long2LongHashMap staged = new Long2LongHashMap(SlotIndex.NONE);

    /** The position of the last appended or replayed record, encoded like the values of {@link #staged}. */
    private long lastRecord;
    private long droppedPosition;

    IndexedRecords(final Segments files, final SegmentView segments, final ReadableStorage storage,
        final int indexPageSlots)
    {
        this.files = files;
        this.segments = segments;
        this.slots = new SlotIndex(storage, indexPageSlots);
    }

    @Override
    public abstract void close();

    /** Called for each record that is appended or replayed. */
    void onRecord(final long position, final boolean isFaulty)
    {
        lastRecord = isFaulty ? position | SlotIndex.FAULTY : position;
    }

    void onPadding(final long position, final int length)
    {
        // Only a writable journal counts padding, to compute its size without it.
    }

    /** Notes that the record at a position belongs to a truncated slot: one that was dropped from the log's start. */
    void onDropped(final long position)
    {
        droppedPosition = Math.max(droppedPosition, position);
    }

    /** Returns the position of the last record of a truncated slot, or 0 if none is known. */
    long droppedPosition()
    {
        return droppedPosition;
    }

    @Override
    public void place(final long slot)
    {
        slots.set(slot, lastRecord);
    }

    @Override
    public void stage(final long slot)
    {
        staged.put(slot, lastRecord);
    }

    @Override
    public void adopt(final long fromSlot, final long throughSlot)
    {
        for (long slot = fromSlot; slot <= throughSlot; slot++)
        {
            final long cell = staged.get(slot);
            if (cell == SlotIndex.NONE)
            {
                slots.clear(slot);
            }
            else
            {
                slots.set(slot, cell);
            }
        }
        dropStaged();
    }

    @Override
    public void dropStaged()
    {
        if (!staged.isEmpty())
        {
            staged.clear();
        }
    }

    @Override
    public void dropAbove(final long slot, final long ballot)
    {
        final long last = Math.max(slot, firstSlotKept() - 1);
        for (long above = lastSlot(); above > last; above = slots.lastSlotBelow(above))
        {
            final long position = slots.positionOfAny(above);
            if (position != 0 && hasHeader(above) && ballotAt(position) < ballot)
            {
                slots.clear(above);
            }
        }
    }

    @Override
    public void dropThrough(final long slot)
    {
        onDropped(slots.positionOfAny(slots.lastSlotBelow(Math.min(slot, lastSlot()) + 1)));
        slots.dropThrough(slot);
    }

    @Override
    public boolean read(final long slot, final Entry into)
    {
        return fill(slot, slots.position(slot), into);
    }

    @Override
    public boolean readStaged(final long slot, final Entry into)
    {
        return slot >= firstSlotKept() && fill(slot, SlotIndex.intactPosition(staged.get(slot)), into);
    }

    @Override
    public boolean readHeader(final long slot, final Entry into)
    {
        final boolean isFound = fill(slot, slots.positionOfAny(slot), into);
        into.noBody();
        return isFound;
    }

    @Override
    public boolean isFaulty(final long slot)
    {
        return slots.isFaulty(slot);
    }

    @Override
    public long firstSlotKept()
    {
        return slots.firstSlotKept();
    }

    @Override
    public long lastSlot()
    {
        return slots.lastSlot();
    }

    /** Whether the header of a slot's record is intact. If it is not, the entry's ballot is unknown. */
    boolean hasHeader(final long slot)
    {
        return true;
    }

    boolean fill(final long slot, final long position, final Entry into)
    {
        return position != 0 && RecordReader.fill(segments, slot, position, into);
    }

    private long ballotAt(final long position)
    {
        final Segment segment = segments.at(position);
        return RecordDescriptor.ballot(segment.buffer, segment.offset(position));
    }
}
