// SPDX-License-Identifier: Apache-2.0
package io.synod.journal;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

import org.agrona.CloseHelper;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import io.synod.journal.memory.BlockStorage;
import io.synod.protocol.Entry;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** The journal of a named log takes disk space, descriptors and mappings only as it needs them. */
class SmallJournalTest
{
    private static final int SEGMENT_LENGTH = 4 << 20;
    private static final JournalConfig CONFIG = JournalConfig.defaults(7, 1).withSegmentLength(SEGMENT_LENGTH);
    private static final String FIRST = SegmentDescriptor.nameOf(0);

    private final SharedDescriptors descriptors = new SharedDescriptors(3);

    @TempDir
    private Path directory;

    private MappedJournal open(final Path path)
    {
        return MappedJournal.open(DiskStorage.openSmall(path, descriptors), CONFIG, Journals.INCARNATION);
    }

    private static void append(final MappedJournal journal, final long slot, final int length)
    {
        assertTrue(Journals.append(journal, Journals.entry(slot, 3, length)) > 0, "slot " + slot);
    }

    @Test
    void theFileStaysShortThroughRestartsAndALongEntryFitsAtOnce() throws IOException
    {
        try (MappedJournal journal = open(directory))
        {
            assertTrue(journal.prepareSpace(1 << 20));
            append(journal, 1, 100);
            Journals.settle(journal);
        }
        try (MappedJournal journal = open(directory); JournalReader reader = journal.newReader())
        {
            Journals.settle(journal);
            assertEquals(16 << 10, Files.size(directory.resolve(FIRST)));
            append(journal, 2, 100);
            assertTrue(reader.read(2, new Entry()));

            append(journal, 3, 1 << 20);

            final Entry read = new Entry();
            assertTrue(reader.read(3, read));
            assertEquals(Script.describe(Journals.entry(3, 3, 1 << 20)), Script.describe(read));
        }
    }

    @Test
    void aBusyJournalGetsWholeSegments() throws IOException
    {
        try (MappedJournal journal = open(directory))
        {
            for (long slot = 1; slot <= 100; slot++)
            {
                append(journal, slot, 60_000);
                Journals.settle(journal);
            }
        }
        assertEquals(SEGMENT_LENGTH, Files.size(directory.resolve(FIRST)));
        try (JournalInspection inspection = JournalInspection.open(directory))
        {
            assertEquals(2, inspection.segments().size());
        }
    }

    /** A replica without space for the longest batch neither proposes nor fetches, so the tail would never advance. */
    @Test
    void theNextSegmentIsCreatedEarlyIfTheLongestBatchNeedsMoreThanHalfOfOne()
    {
        final int segmentLength = 256 << 10;
        try (MappedJournal journal = MappedJournal.open(DiskStorage.openSmall(directory, descriptors),
            CONFIG.withSegmentLength(segmentLength), Journals.INCARNATION))
        {
            for (long slot = 1; journal.tailPosition() < 2 * segmentLength; slot++)
            {
                append(journal, slot, 10_000);
                journal.prepareSpace(segmentLength / 2);
                Journals.settle(journal);
                assertTrue(journal.prepareSpace(segmentLength / 2), "at position " + journal.tailPosition());
            }
        }
    }

    @Test
    void manyJournalsShareAFewDescriptorsAndTheirReadersOneMapping() throws IOException
    {
        final List<MappedJournal> journals = new ArrayList<>();
        try
        {
            for (int i = 0; i < 8; i++)
            {
                journals.add(open(directory.resolve("log" + i)));
            }
            for (long slot = 1; slot <= 3; slot++)
            {
                for (final MappedJournal journal : journals)
                {
                    append(journal, slot, 100);
                    Journals.settle(journal);
                    assertTrue(journal.newReader().read(slot, new Entry()));
                }
            }
            final List<String> held = OpenFiles.in(directory);
            assertEquals(3, held.stream().filter(line -> line.startsWith("descriptor")).count(), held.toString());
            assertEquals(2 * 8, held.stream().filter(line -> line.startsWith("mapping")).count(), held.toString());
        }
        finally
        {
            CloseHelper.closeAll(journals);
        }
        assertEquals(List.of(), OpenFiles.in(directory));
    }

    @Test
    void aFullDiskRefusesEntriesUntilThereIsRoomAndTheFileStaysShort()
    {
        final BlockStorage storage = new BlockStorage().small();
        final MappedJournal journal = MappedJournal.open(storage, CONFIG, Journals.INCARNATION);
        append(journal, 1, 100);
        storage.fillUp();

        assertEquals(MappedJournal.FULL, Journals.append(journal, Journals.entry(2, 3, 16_000)));
        Journals.settle(journal);
        assertTrue(journal.syncer().isOutOfSpace());
        assertFalse(journal.prepareSpace(1 << 20));
        assertTrue(journal.appendPromise(5) > 0);

        storage.capacity(Long.MAX_VALUE);
        journal.syncer().doWork(Long.MAX_VALUE / 2);
        assertFalse(journal.syncer().isOutOfSpace());
        assertTrue(journal.prepareSpace(1 << 20));
        append(journal, 2, 16_000);
        assertEquals(32 << 10, storage.filledLength(FIRST));
    }

    /** Returns a disk on which the file has kept its length of 64 KiB, but only the blocks of its one entry. */
    private static BlockStorage afterPowerFailure()
    {
        final BlockStorage storage = new BlockStorage().small();
        final MappedJournal journal = MappedJournal.open(storage, CONFIG, Journals.INCARNATION);
        append(journal, 1, 33_000);
        Journals.settle(journal);
        storage.losePower((name, block) -> true, changes -> changes);
        return storage;
    }

    @Test
    void startupFillsTheHolesThatAPowerFailureHasLeft()
    {
        final BlockStorage storage = afterPowerFailure();
        final MappedJournal journal = MappedJournal.open(storage, CONFIG, Journals.INCARNATION);
        storage.fillUp();

        append(journal, 2, 5000);
    }

    @Test
    void holesOnAFullDiskMakeTheJournalWaitForSpace()
    {
        final BlockStorage storage = afterPowerFailure();
        storage.fillUp();
        final MappedJournal journal = MappedJournal.open(storage, CONFIG, Journals.INCARNATION);

        assertEquals(MappedJournal.FULL, Journals.append(journal, Journals.entry(2, 3, 5000)));
        Journals.settle(journal);
        assertTrue(journal.syncer().isOutOfSpace());

        storage.capacity(Long.MAX_VALUE);
        journal.syncer().doWork(Long.MAX_VALUE / 2);
        append(journal, 2, 5000);
        append(journal, 3, 100_000);
    }

    @Test
    void aFileThatHasLostDurableRecordsAtItsEndIsRefused() throws IOException
    {
        try (MappedJournal journal = open(directory))
        {
            append(journal, 1, 20_000);
        }
        try (RandomAccessFile file = new RandomAccessFile(directory.resolve(FIRST).toFile(), "rw"))
        {
            file.setLength(16 << 10);
        }

        final StorageFault refused = assertThrows(StorageFault.class, () -> open(directory));

        assertTrue(refused.getMessage().contains("they were durable up to"), refused.getMessage());
    }

    @Test
    void theFirstPageOfTheIndexGrowsWithItsSlots()
    {
        try (SlotIndex index = new SlotIndex(new BlockStorage().small(), 1024))
        {
            index.set(1, 8);
            assertEquals(0, index.position(1000));
            for (long slot = 2; slot < 10_000; slot += 7)
            {
                index.set(slot, 8 * slot);
                index.memory.work();
            }
            for (long slot = 1; slot < 10_000; slot++)
            {
                assertEquals(slot == 1 || slot % 7 == 2 ? 8 * slot : 0, index.position(slot), "slot " + slot);
            }
        }
    }
}
