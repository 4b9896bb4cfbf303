// SPDX-License-Identifier: Apache-2.0
package io.synod.journal;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.stream.Stream;

import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import io.synod.journal.memory.BlockStorage;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** The rules of the write-ahead file that {@code WriteAheadTorture} does not reach: damage, format and tools. */
class WriteAheadTest
{
    private static final int RING_LENGTH = 1 << 16;
    private static final int RING_OFFSET = 8192;
    private static final String FIRST = SegmentDescriptor.nameOf(0);

    private final BlockStorage shared = new BlockStorage();
    private final List<BlockStorage> disks = List.of(new BlockStorage().small(), new BlockStorage().small());
    private final List<MappedJournal> journals = new ArrayList<>();
    private WriteAhead file;

    private static JournalConfig config(final int logId)
    {
        return new JournalConfig(7, 1, logId, 1 << 20, Durability.FLUSHED, 0, 64);
    }

    private void start(final Storage sharedStorage)
    {
        file = WriteAhead.open(sharedStorage, RING_LENGTH, 42, Set.of(1, 2), logId -> disks.get(logId - 1));
        journals.clear();
        for (int logId = 1; logId <= disks.size(); logId++)
        {
            journals.add(MappedJournal.open(disks.get(logId - 1), config(logId), Journals.INCARNATION));
            journals.get(logId - 1).shareForces(file, () -> {});
        }
    }

    /** Appends an entry to each journal, and returns their common tail. */
    private long round(final long slot, final int length)
    {
        for (final MappedJournal journal : journals)
        {
            Journals.append(journal, Journals.entry(slot, 3, length));
            Journals.settle(journal);
        }
        file.work();
        journals.forEach(journal -> assertEquals(journal.tailPosition(), journal.durablePosition()));
        return journals.get(0).tailPosition();
    }

    private void losePower()
    {
        Stream.concat(disks.stream(), Stream.of(shared))
            .forEach(disk -> disk.losePower((name, block) -> false, changes -> 0));
    }

    private void assertRefused(final Storage sharedStorage, final String words)
    {
        final String message = assertThrows(StorageFault.class, () -> start(sharedStorage)).getMessage();
        assertTrue(message.startsWith("write-ahead") && message.contains(words), message);
    }

    @Test
    void shortRecordsShareOneForceAndLongOnesHaveTheirOwn()
    {
        start(shared);
        final int[] forces = new int[1];
        shared.whileForcing(() -> forces[0]++);

        round(1, 100);
        assertEquals(1, forces[0]);
        assertEquals(0, journals.get(0).syncer().forces());

        round(2, 10_000);
        assertEquals(1, forces[0]);
        assertEquals(1, journals.get(0).syncer().forces());
    }

    @Test
    void theBytesOfHeaderAndFrame()
    {
        start(shared);
        round(1, 8);

        final UnsafeBuffer bytes = shared.bytes(WriteAheadFile.NAME);
        for (final int copy : new int[] {0, 4096})
        {
            assertEquals("SYNODWAL", bytes.getStringWithoutLengthAscii(copy, 8));
            assertArrayEquals(new long[] {1, RING_LENGTH, 42, RING_LENGTH, SmallFile.checksum(bytes, copy, 32)},
                new long[] {bytes.getInt(copy + 8), bytes.getInt(copy + 12), bytes.getLong(copy + 16),
                    bytes.getLong(copy + 24), bytes.getInt(copy + 32)});
        }
        final UnsafeBuffer frame = new UnsafeBuffer(bytes, RING_OFFSET, 24 + 2 * (32 + 120));
        assertArrayEquals(new long[] {SmallFile.checksum(frame, 4, frame.capacity() - 4), frame.capacity(),
            RING_LENGTH, 42, 1, 120, Journals.INCARNATION.digest(), 0, 64},
            new long[] {frame.getInt(0), frame.getInt(4), frame.getLong(8), frame.getLong(16), frame.getInt(24),
                frame.getInt(28), frame.getLong(32), frame.getLong(40), frame.getLong(48)});
        assertEquals(new UnsafeBuffer(disks.get(0).bytes(FIRST), 64, 120), new UnsafeBuffer(frame, 56, 120));
    }

    @Test
    void aDamagedFrameBeforeAValidOneIsRefused()
    {
        start(shared);
        round(1, 100);
        round(2, 100);
        losePower();
        shared.flip(WriteAheadFile.NAME, RING_OFFSET + 100, 1);

        assertRefused(shared, "valid ones follow");
    }

    @Test
    void eitherCopyOfTheHeaderIsEnoughAlsoAfterCheckpoints()
    {
        start(shared);
        for (int slot = 1; slot < 600; slot += 2)
        {
            round(slot, 500);
            final long tail = round(slot + 1, 500);
            if (slot % 200 == 199)
            {
                losePower();
                shared.flip(WriteAheadFile.NAME, slot % 400 == 199 ? 25 : 4096 + 25, 1);
                start(shared);
                assertEquals(tail, journals.get(1).tailPosition());
            }
        }
        shared.flip(WriteAheadFile.NAME, 25, 1);
        shared.flip(WriteAheadFile.NAME, 4096 + 25, 1);
        assertRefused(shared, "neither copy");
    }

    @Test
    void aNewerFormatIsRefused()
    {
        start(shared);
        shared.flip(WriteAheadFile.NAME, 8, 4);
        shared.flip(WriteAheadFile.NAME, 16, 1);

        assertRefused(shared, "has format version 5, but this release reads only up to 1");
    }

    @Test
    void aMissingFileIsRefusedOnlyIfAJournalMayNeedIt()
    {
        start(shared);
        round(1, 100);
        start(new BlockStorage());
        round(2, 100);
        journals.get(0).close();
        losePower();

        assertRefused(new BlockStorage(), "is missing, and the machine has rebooted while log 2 was open");
    }

    @Test
    void arbitraryBytesInAFrameWithAValidChecksumAreRefusedOrIgnored()
    {
        start(shared);
        round(1, 8);
        final int length = 24 + 2 * (32 + 120);
        final SplittableRandom random = new SplittableRandom(1);
        int refused = 0;
        for (int i = 0; i < 300; i++)
        {
            final BlockStorage copy = shared.copy(() -> {});
            final UnsafeBuffer frame = new UnsafeBuffer(copy.bytes(WriteAheadFile.NAME), RING_OFFSET, length);
            frame.putByte(random.nextInt(4, 56), (byte)random.nextInt());
            frame.putInt(0, SmallFile.checksum(frame, 4, length - 4));
            try
            {
                WriteAhead.open(copy, RING_LENGTH, 0, Set.of(1, 2), logId -> disks.get(logId - 1).copy(() -> {}));
            }
            catch (final StorageFault fault)
            {
                refused++;
            }
        }
        assertTrue(refused > 0 && refused < 300, "refused " + refused);
    }

    @Test
    void inspectionSeesWhatTheNextStartWillRestore(@TempDir final Path logs) throws IOException
    {
        final Path directory = logs.resolve("1/journal");
        final Path crashed = Files.createDirectories(logs.resolve("image/logs/1/journal"));
        final SharedDescriptors descriptors = new SharedDescriptors(4);
        final long tail;
        try (WriteAhead open = WriteAhead.open(DiskStorage.openSmall(logs, descriptors), 1 << 20, 42, Set.of(), null);
            MappedJournal journal =
                MappedJournal.open(DiskStorage.openSmall(directory, descriptors), config(1), Journals.INCARNATION))
        {
            file = open;
            journal.shareForces(open, () -> {});
            journals.add(journal);
            round(1, 10_000);
            round(2, 10_000);
            tail = round(3, 100);
            for (final String name : List.of(FIRST, Mark.NAME, Identity.NAME, "../../" + WriteAheadFile.NAME))
            {
                Files.copy(directory.resolve(name), crashed.resolve(name));
            }
        }
        // The disk got neither the first record nor the file's new length.
        try (RandomAccessFile segment = new RandomAccessFile(crashed.resolve(FIRST).toFile(), "rw"))
        {
            segment.seek(512);
            segment.write(new byte[512]);
            segment.setLength(16 << 10);
        }

        try (JournalInspection inspection = JournalInspection.open(crashed))
        {
            inspection.scan(new InspectionHandler()
            {
                @Override
                public boolean onRecord(final InspectedRecord record)
                {
                    return true;
                }

                @Override
                public boolean onGap(final long position, final long limit)
                {
                    return true;
                }
            });
            assertEquals(List.of(), inspection.damages());
            assertEquals(tail, inspection.tailPosition());
        }
        assertEquals(16 << 10, Files.size(crashed.resolve(FIRST)));

        WriteAhead.open(DiskStorage.openSmall(logs.resolve("image/logs"), descriptors), 0, 0, Set.of(1),
            logId -> DiskStorage.openSmall(crashed, descriptors)).close();
        try (MappedJournal journal =
            MappedJournal.open(DiskStorage.openSmall(crashed, descriptors), config(1), Journals.INCARNATION))
        {
            assertEquals(tail, journal.tailPosition());
        }
    }
}
