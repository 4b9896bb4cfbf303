// SPDX-License-Identifier: Apache-2.0
package io.synod.journal;

import java.lang.management.ManagementFactory;
import java.nio.file.Path;
import java.util.Set;

import com.sun.management.ThreadMXBean;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import io.synod.protocol.Entry;
import io.synod.protocol.EntryChecksum;
import io.synod.protocol.EntryKind;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** Appending and reading do not allocate, except when the slot index needs a new page. */
final class JournalAllocationTest
{
    private static final int LENGTH = 100;
    private static final int APPENDS = 100_000;
    /**
     * The measured slots need two new pages of 65,536 slots. Their memory is not on the heap, but their buffer objects
     * are.
     */
    private static final long LIMIT = 1024;

    private final Entry entry = new Entry();
    private final Entry read = new Entry();
    private final EntryChecksum checksum = new EntryChecksum();
    private final UnsafeBuffer command = new UnsafeBuffer(new byte[LENGTH]);

    @Test
    void appendsOfBothKindsMarksAndReadsAllocateNothing(@TempDir final Path directory)
    {
        final ThreadMXBean threads = (ThreadMXBean)ManagementFactory.getThreadMXBean();
        final long thread = Thread.currentThread().getId();
        try (MappedJournal journal = MappedJournal.open(
            DiskStorage.open(directory.resolve("journal")), JournalConfig.defaults(7, 1), Journals.INCARNATION))
        {
            Journals.settle(journal);
            final JournalReader reader = journal.newReader();
            append(journal, reader, 1, APPENDS);
            final long before = threads.getThreadAllocatedBytes(thread);
            append(journal, reader, APPENDS + 1, 2 * APPENDS);
            final long allocated = threads.getThreadAllocatedBytes(thread) - before;
            assertTrue(allocated <= LIMIT, "allocated " + allocated + " bytes in " + APPENDS + " appends");
            assertEquals(2 * APPENDS, journal.lastSlot());
        }
    }

    @Test
    void neitherDoSmallJournalsAndTheirWriteAheadFile(@TempDir final Path directory)
    {
        final ThreadMXBean threads = (ThreadMXBean)ManagementFactory.getThreadMXBean();
        final long thread = Thread.currentThread().getId();
        final SharedDescriptors descriptors = new SharedDescriptors(4);
        try (WriteAhead file =
            WriteAhead.open(DiskStorage.openSmall(directory, descriptors), 1 << 20, 1, Set.of(), null);
            MappedJournal journal = MappedJournal.open(DiskStorage.openSmall(directory.resolve("journal"), descriptors),
                JournalConfig.defaults(7, 1), Journals.INCARNATION))
        {
            journal.shareForces(file, () -> {});
            final JournalReader reader = journal.newReader();
            // Files and index double now and then, so most rounds allocate nothing, but not all.
            int allocating = 0;
            for (long slot = 1; slot < 2000; slot += 10)
            {
                final long before = threads.getThreadAllocatedBytes(thread);
                append(journal, reader, slot, slot + 9);
                journal.syncer().doWork(0);
                file.work();
                allocating += threads.getThreadAllocatedBytes(thread) > before ? 1 : 0;
            }
            assertEquals(journal.tailPosition(), journal.durablePosition());
            assertTrue(allocating < 100, allocating + " of 200 rounds have allocated");
        }
    }

    private void append(final MappedJournal journal, final JournalReader reader, final long fromSlot, final long last)
    {
        for (long slot = fromSlot; slot <= last; slot++)
        {
            entry.slot(slot).ballot(256).originBallot(256).firstSequence(slot).timeNs(slot).epoch(1).commandCount(1)
                .kind(EntryKind.BATCH).body(command, 0, LENGTH);
            if (slot % 2 == 0)
            {
                final int offset = journal.openBody(LENGTH);
                journal.bodyBuffer().putBytes(offset, command, 0, LENGTH);
                journal.closeBody(1, 0, entry);
            }
            else
            {
                journal.appendAccept(1, 0, entry.checksum(checksum.compute(entry)));
            }
            journal.place(slot);
            if (slot % 1000 == 0)
            {
                journal.appendDecidedMark(slot);
            }
            assertTrue(journal.read(slot, read) && reader.read(slot, read));
        }
    }
}
