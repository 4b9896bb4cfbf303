// SPDX-License-Identifier: Apache-2.0
package io.synod.feed;

import io.synod.protocol.Entry;
import io.synod.protocol.Slot;

/**
 * A cursor over the decided log, for local and remote subscriptions. It reads entry by entry, and never beyond the last
 * decided slot. The log may be truncated at any time, even between two calls for the same entry. Single-threaded.
 */
public final class LogCursor
{
    private final EntryReader reader;
    private final Entry probe = new Entry();
    private long nextSequence = 1;
    /** The slot that contains the next sequence, or an earlier slot; {@link Slot#NONE} until it is located. */
    private long nextSlot = Slot.NONE;
    /** No command before this one can be read; 1 until the cursor meets a truncated one. */
    private long firstSequence = 1;

    /** The sequence that follows the entry in {@link #nextSlot}, once that entry has been read. */
    private long entryLimit = Long.MAX_VALUE;
    private boolean isDamaged;

    public LogCursor(final EntryReader reader)
    {
        this.reader = reader;
    }

    /** Positions the cursor before the command with this sequence, which is at least 1 and need not exist yet. */
    public void seek(final long sequence)
    {
        nextSequence = sequence;
        nextSlot = Slot.NONE;
        entryLimit = Long.MAX_VALUE;
        isDamaged = false;
    }

    /** Sequence of the next command; at least 1. */
    public long nextSequence()
    {
        return nextSequence;
    }

    /**
     * Reads the entry that contains {@link #nextSequence()}, without moving the cursor. The entry may begin with
     * earlier commands. {@code decidedThrough} must never decrease. Returns false if the command is not available yet,
     * or if it {@link #isTruncated} or {@link #isDamaged}.
     */
    public boolean read(final long decidedThrough, final Entry into)
    {
        isDamaged = false;
        entryLimit = Long.MAX_VALUE;
        if (nextSlot == Slot.NONE)
        {
            nextSlot = locate(decidedThrough);
        }
        while (nextSlot <= decidedThrough)
        {
            if (!reader.read(nextSlot, into))
            {
                if (nextSlot >= reader.firstSlotKept())
                {
                    // The entry is damaged, and the member will fetch it from a peer. Wait only if it is needed.
                    final long located = locate(decidedThrough);
                    isDamaged = located <= nextSlot && nextSlot >= reader.firstSlotKept();
                    if (isDamaged)
                    {
                        return false;
                    }
                }
                nextSlot = locate(decidedThrough);
            }
            else if (into.firstSequence() > nextSequence)
            {
                // Sequences have no gaps, so the next command was in a slot that is truncated.
                firstSequence = into.firstSequence();
                return false;
            }
            else if (into.nextSequence() > nextSequence)
            {
                entryLimit = into.nextSequence();
                return true;
            }
            else
            {
                nextSlot++;
            }
        }
        firstSequence = Math.max(firstSequence, reader.firstSequenceKept());
        return false;
    }

    /** Whether the last {@link #read} found the next command truncated. Stays true until the cursor is moved. */
    public boolean isTruncated()
    {
        return firstSequence > nextSequence;
    }

    /** Whether the last {@link #read} stopped at a damaged entry, which may contain the next command. */
    public boolean isDamaged()
    {
        return isDamaged;
    }

    /** Whether the cursor {@link #isDamaged}, and no member has an intact copy of the entry. */
    public boolean isLost()
    {
        return isDamaged && reader.isLost(nextSlot);
    }

    /** Sequence of the first command that can be read, if the last {@link #read} found that it {@link #isTruncated}. */
    public long firstSequence()
    {
        return firstSequence;
    }

    /** Positions the cursor before another command, which must be in the last entry read or directly follow it. */
    public void moveTo(final long sequence)
    {
        nextSequence = sequence;
        if (sequence >= entryLimit)
        {
            // Leave the entry now, so that it is not read and verified again.
            entryLimit = Long.MAX_VALUE;
            nextSlot++;
        }
    }

    /**
     * Finds the slot with the next sequence by binary search. Returns the first retained slot if the sequence is
     * truncated, and the slot after the last decided one if the sequence does not exist yet.
     */
    private long locate(final long decidedThrough)
    {
        long from = reader.firstSlotKept();
        long limit = decidedThrough + 1;
        while (from < limit)
        {
            final long middle = from + limit >>> 1;
            final long probed = probeFrom(middle, limit);
            if (probed < limit && probe.nextSequence() <= nextSequence)
            {
                from = probed + 1;
            }
            else if (probed > middle && probed < limit && probe.firstSequence() <= nextSequence)
            {
                return probed;
            }
            else
            {
                limit = middle;
            }
        }
        return from;
    }

    /** Reads the first intact header in {@code [fromSlot, slotLimit)}, and returns its slot, or else the limit. */
    private long probeFrom(final long fromSlot, final long slotLimit)
    {
        long slot = fromSlot;
        while (slot < slotLimit && !reader.readHeader(slot, probe))
        {
            slot = Math.max(slot + 1, reader.firstSlotKept());
        }
        return Math.min(slot, slotLimit);
    }
}
