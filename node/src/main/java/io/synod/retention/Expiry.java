// SPDX-License-Identifier: Apache-2.0
package io.synod.retention;

import io.synod.clock.ExpiryClock;
import io.synod.protocol.Entry;
import io.synod.protocol.Slot;
import io.synod.protocol.SlotSearch;

/**
 * Finds the commands that are older than {@code retention.age}. Entries without commands, such as elections and
 * sessions, do not expire on their own: they are deleted with the commands around them.
 */
final class Expiry extends RetentionPart
{
    private final Entry entry = new Entry();
    private final SlotSearch older = new SlotSearch(this::isOlder);
    private final SlotSearch withoutCommands = new SlotSearch(this::addsNoCommand);
    private ExpiryClock clock = ExpiryClock.UNCHECKED;
    private long searchedTimeNs;
    private long searchedSequence;

    /** The log's first slot when {@link #oldestTimeNs} was cached. The cache is valid until the first slot changes. */
    private long knownFirstSlot = Slot.NONE;
    private long oldestTimeNs;

    Expiry(final RetentionManager.Parts parts)
    {
        super(parts);
    }

    void clock(final ExpiryClock newClock)
    {
        clock = newClock;
    }

    /** The time by which the age of commands is measured. */
    long timeNs()
    {
        return clock.expiryTimeNs(replica.timeNs(), findOldest() ? oldestTimeNs : 0);
    }

    /** The age of the oldest decided command; negative if there is none. */
    long oldestAgeNs()
    {
        return findOldest() ? Math.max(0, timeNs() - oldestTimeNs) : -1;
    }

    /** Updates {@link #oldestTimeNs}. Returns false if there is no decided command. */
    private boolean findOldest()
    {
        if (knownFirstSlot != log.firstSlotKept())
        {
            final long slot = emptyThrough() + 1;
            if (!readHeaderFrom(slot))
            {
                return false;
            }
            knownFirstSlot = log.firstSlotKept();
            oldestTimeNs = entry.timeNs();
        }
        return true;
    }

    /** The last decided slot before the oldest command. */
    long emptyThrough()
    {
        final long first = log.firstSlotKept();
        return log.readHeader(first, entry) ? lastBefore(entry.firstSequence()) : first - 1;
    }

    /** The last decided slot before the first command that is younger than {@code ageNs}. */
    long expiredThrough(final long ageNs)
    {
        searchedTimeNs = timeNs() - ageNs;
        final long slot = older.last(log.firstSlotKept(), replica.decidedThrough());
        return log.readHeader(slot, entry) ? lastBefore(entry.nextSequence()) : emptyThrough();
    }

    /** The last decided slot whose commands all precede this sequence. */
    long lastBefore(final long sequence)
    {
        searchedSequence = sequence;
        return withoutCommands.last(log.firstSlotKept(), replica.decidedThrough());
    }

    private boolean isOlder(final long slot)
    {
        return readHeaderFrom(slot) && entry.timeNs() < searchedTimeNs;
    }

    private boolean addsNoCommand(final long slot)
    {
        return readHeaderFrom(slot) && entry.nextSequence() <= searchedSequence;
    }

    /** Reads the first intact header from a slot on. An entry whose header is lost thus expires with the next one. */
    private boolean readHeaderFrom(final long fromSlot)
    {
        long slot = fromSlot;
        while (slot <= replica.decidedThrough() && !log.readHeader(slot, entry))
        {
            slot++;
        }
        return slot <= replica.decidedThrough();
    }
}
