// SPDX-License-Identifier: Apache-2.0
package io.synod.feed;

import io.synod.protocol.Entry;
import io.synod.protocol.Slot;

/**
 * A cursor over the decided log, for local and remote subscriptions. It reads entry by entry, and never beyond the last
 * decided slot. The log may be truncated at any time, also between two calls for the same entry. Single-threaded.
 */
public final class LogCursor
{
    private final EntryReader reader;
    private final Entry probe = new Entry();
    private long nextSequence = 1;
    /** The slot with the next sequence, or one before it; {@link Slot#NONE} until it is located. */
    private long nextSlot = Slot.NONE;
    /** No command before this one can be read; 1 until the cursor meets a truncated one. */
    private long firstSequence = 1;

    public LogCursor(final EntryReader reader)
    {
        this.reader = reader;
    }

    /** Moves before a command, which need not exist yet. Its sequence is at least 1. */
    public void seek(final long sequence)
    {
        nextSequence = sequence;
        nextSlot = Slot.NONE;
    }

    /** Sequence of the next command; at least 1. */
    public long nextSequence()
    {
        return nextSequence;
    }

    /**
     * Reads the batch that contains {@link #nextSequence()}, and perhaps commands before it, without moving the cursor.
     * {@code decidedThrough} must never decrease. Returns false if there is none yet, or it {@link #isTruncated}.
     */
    public boolean read(final long decidedThrough, final Entry into)
    {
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
                    // The entry is damaged, and the member will fetch it from a peer.
                    return false;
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

    /**
     * Whether the last {@link #read} found that the next command is truncated. It stays so until the cursor is moved.
     */
    public boolean isTruncated()
    {
        return firstSequence > nextSequence;
    }

    /** Sequence of the first command that can be read, if the last {@link #read} found that it {@link #isTruncated}. */
    public long firstSequence()
    {
        return firstSequence;
    }

    /** Moves before another command, which is in the last entry read, or directly follows it. */
    public void moveTo(final long sequence)
    {
        nextSequence = sequence;
    }

    /**
     * Finds the slot with the next sequence by binary search. Finds the first slot kept if that sequence is truncated,
     * and the slot after the last decided one if it does not exist yet.
     */
    private long locate(final long decidedThrough)
    {
        long from = reader.firstSlotKept();
        long limit = decidedThrough + 1;
        while (from < limit)
        {
            final long middle = from + limit >>> 1;
            if (reader.read(middle, probe) && probe.nextSequence() <= nextSequence)
            {
                from = middle + 1;
            }
            else
            {
                limit = middle;
            }
        }
        return from;
    }
}
