// SPDX-License-Identifier: Apache-2.0
package io.synod.journal;

import java.util.Arrays;
import java.util.List;
import java.util.stream.LongStream;

import org.agrona.concurrent.UnsafeBuffer;

import io.synod.journal.memory.BlockStorage;
import io.synod.port.AcceptorState;
import io.synod.protocol.Entry;
import io.synod.protocol.EntryChecksum;
import io.synod.protocol.EntryKind;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** Opens journals for tests, with small segments, for member 1 of cluster 7. */
final class Journals
{
    static final Incarnation INCARNATION = new Incarnation(0x1234, 0x5678);
    static final int SEGMENT_LENGTH = 1 << 14;

    private Journals()
    {
    }

    static JournalConfig config()
    {
        return JournalConfig.defaults(7, 1).withSegmentLength(SEGMENT_LENGTH).withIndexPageSlots(64);
    }

    static MappedJournal open(final Storage storage)
    {
        return MappedJournal.open(storage, config(), INCARNATION);
    }

    /** Runs the syncer until it has nothing more to do. */
    static void settle(final MappedJournal journal)
    {
        while (journal.syncer().doWork(0) > 0)
        {
            journal.durablePosition();
        }
    }

    /** Fills the rest of the first segment, without beginning another one. */
    static void fillFirstSegment(final MappedJournal journal, final BlockStorage storage)
    {
        while (storage.filledLength(SegmentDescriptor.nameOf(0)) < SEGMENT_LENGTH)
        {
            assertEquals(1, journal.syncer().makeSegment(0));
        }
    }

    /** An entry with a body of a given length, whose bytes depend on the slot. */
    static Entry entry(final long slot, final long ballot, final int length)
    {
        final byte[] body = new byte[length];
        Arrays.fill(body, (byte)(slot * 7 + 1 | 1));
        final Entry entry = new Entry().slot(slot)
            .ballot(ballot)
            .originBallot(ballot)
            .kind(EntryKind.BATCH)
            .epoch(1)
            .firstSequence(slot)
            .commandCount(1)
            .timeNs(slot * 1000)
            .body(new UnsafeBuffer(body), 0, length);
        return entry.checksum(new EntryChecksum().compute(entry));
    }

    /** Appends an entry and makes it count. */
    static long append(final MappedJournal journal, final Entry entry)
    {
        final long end = journal.appendAccept(1, 0, entry);
        if (end != MappedJournal.FULL)
        {
            journal.place(entry.slot());
        }
        return end;
    }

    /** Appends entries of 500 bytes, and what the journal needs so that it can be truncated. */
    static void append(final MappedJournal journal, final long fromSlot, final long throughSlot)
    {
        for (long slot = fromSlot; slot <= throughSlot; slot++)
        {
            if (journal.isStateDue())
            {
                final AcceptorState state = new AcceptorState().chain(5, 3, 1, slot - 1).decided(slot - 1, slot);
                assertTrue(journal.appendState(state) > 0);
            }
            assertTrue(append(journal, entry(slot, 3, 500)) > 0, "slot " + slot);
            settle(journal);
        }
    }

    /** Describes the entry of a slot. */
    static String read(final MappedJournal journal, final long slot)
    {
        final Entry entry = new Entry();
        return journal.read(slot, entry) ? Script.describe(entry) : journal.isFaulty(slot) ? "faulty" : "nothing";
    }

    /** The slots with damaged entries. Checks that the journal counts as many. */
    static List<Long> faultySlots(final MappedJournal journal)
    {
        final List<Long> slots =
            LongStream.rangeClosed(1, journal.lastSlot()).filter(journal::isFaulty).boxed().toList();
        assertEquals(slots.size(), journal.faultyCount());
        return slots;
    }
}
