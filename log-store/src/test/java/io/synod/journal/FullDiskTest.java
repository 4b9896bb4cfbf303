// SPDX-License-Identifier: Apache-2.0
package io.synod.journal;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import io.synod.journal.memory.BlockStorage;
import io.synod.port.AcceptorState;
import io.synod.protocol.Entry;
import io.synod.testkit.JavaProcess;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

/**
 * A full disk is not a fault: entries are refused, but promises and reads go on, and entries too when there is room
 * again.
 */
final class FullDiskTest
{
    private static final long BALLOT = 1L << 8;
    private static final int BODY_LENGTH = 1000;
    private static final int LONGEST = JournalTail.maxBodyLength(Journals.SEGMENT_LENGTH);
    /** Three quarters of the reserve. The rest is for the marks of snapshots. */
    private static final int PROMISES = (Journals.SEGMENT_LENGTH >> 3) * 3 / 4 / RecordDescriptor.HEADER_LENGTH;
    private static final long SECOND_NS = 1_000_000_000L;

    @Test
    void answersFullWhenThereIsNoRoomForTheNextSegment()
    {
        final BlockStorage storage = new BlockStorage();
        final MappedJournal journal = openOnFullDisk(storage);

        final long last = appendUntilFull(journal, 1);

        assertTrue(journal.syncer().isOutOfSpace());
        final long tail = journal.tailPosition();
        final Entry next = Journals.entry(last + 1, BALLOT, BODY_LENGTH);
        assertEquals(MappedJournal.FULL, journal.appendAccept(1, 0, next));
        assertEquals(MappedJournal.FULL, journal.appendDecidedEntry(next));
        assertEquals(MappedJournal.NO_SPACE, journal.openBody(BODY_LENGTH));
        assertEquals(tail, journal.tailPosition());
        assertTrue(tail < 2L * Journals.SEGMENT_LENGTH);
    }

    @Test
    void keepsRoomForPromises()
    {
        final BlockStorage storage = new BlockStorage();
        final MappedJournal journal = openOnFullDisk(storage);
        final long last = appendUntilFull(journal, 1);
        long slot = last;
        while (journal.appendReAccept(2 * BALLOT, 1, 0, slot) != MappedJournal.FULL)
        {
            slot = slot == 1 ? last : slot - 1;
        }

        int promises = 0;
        while (journal.appendPromise((promises + 3) * BALLOT) != MappedJournal.FULL)
        {
            promises++;
        }

        assertTrue(promises >= PROMISES, "room: " + promises);
        assertTrue(journal.syncer().force());
        assertEquals(journal.tailPosition(), journal.durablePosition());
        assertTrue(journal.appendDecidedMark(1) != MappedJournal.FULL, "the mark of a snapshot");
        storage.losePower((name, block) -> false, changes -> 0);
        final MappedJournal again = Journals.open(storage);
        final String lastPromise = "promise " + (promises + 2) * BALLOT;
        assertTrue(Script.replay(again).contains(lastPromise), lastPromise);
    }

    @Test
    void keepsRoomForPromisesBehindTheLongestEntry()
    {
        final BlockStorage storage = new BlockStorage();
        final MappedJournal journal = openOnFullDisk(storage);
        Journals.append(journal, Journals.entry(1, BALLOT, 3000));

        assertTrue(Journals.append(journal, Journals.entry(2, BALLOT, LONGEST)) != MappedJournal.FULL);

        int promises = 0;
        while (journal.appendPromise((promises + 3) * BALLOT) != MappedJournal.FULL)
        {
            promises++;
        }
        assertEquals(PROMISES, promises);
        assertTrue(journal.isNearlyFull());
        assertTrue(journal.appendDecidedMark(1) != MappedJournal.FULL, "the mark of a snapshot");
    }

    /** A member with longer segments may send such an entry. It must not make this member fail. */
    @Test
    void answersFullToAnEntryThatWouldTakeTheRoomForPromises()
    {
        final BlockStorage storage = new BlockStorage();
        final MappedJournal journal = openOnFullDisk(storage);
        Journals.append(journal, Journals.entry(1, BALLOT, 3000));
        final long tail = journal.tailPosition();

        for (final int tooLong : new int[]{LONGEST + 1, Journals.SEGMENT_LENGTH, 10 * Journals.SEGMENT_LENGTH})
        {
            final Entry entry = Journals.entry(2, BALLOT, tooLong);
            assertEquals(MappedJournal.FULL, journal.appendAccept(1, 0, entry));
            assertEquals(MappedJournal.FULL, journal.appendDecidedEntry(entry));
        }
        assertEquals(tail, journal.tailPosition());
        assertTrue(Journals.append(journal, Journals.entry(2, BALLOT, LONGEST)) != MappedJournal.FULL);
    }

    @Test
    void readsOnAndResumesByItselfWhenThereIsRoom()
    {
        final BlockStorage storage = new BlockStorage();
        final MappedJournal journal = openOnFullDisk(storage);
        final long last = appendUntilFull(journal, 1);
        long nowNs = SECOND_NS;
        for (int i = 0; i < 5; i++)
        {
            journal.syncer().doWork(nowNs);
            assertTrue(journal.syncer().isOutOfSpace());
            nowNs += SECOND_NS;
        }
        checkReads(journal, last);

        storage.capacity(4L * Journals.SEGMENT_LENGTH + 2000);
        while (journal.syncer().doWork(nowNs) > 0)
        {
            nowNs += SECOND_NS;
        }

        assertFalse(journal.syncer().isOutOfSpace());
        final long lastNow = appendUntilFull(journal, last + 1);
        assertTrue(lastNow > last + 10);
        checkReads(journal, lastNow);
        journal.syncer().force();
        storage.losePower((name, block) -> false, changes -> 0);
        final MappedJournal again = Journals.open(storage);
        Script.replay(again);
        checkReads(again, lastNow);
    }

    @Test
    void answersFullWhenTheDirectoryHasNoRoomForAnotherName()
    {
        final BlockStorage storage = new BlockStorage();
        final MappedJournal journal = Journals.open(storage);
        storage.nameLimit(storage.list().size());

        final long last = appendUntilFull(journal, 1);

        assertTrue(journal.syncer().isOutOfSpace());
        assertTrue(journal.appendPromise(2 * BALLOT) != MappedJournal.FULL);
        checkReads(journal, last);
        storage.nameLimit(Integer.MAX_VALUE);
        checkResumes(journal, last);
    }

    /** A directory may have room for the name of a new file, but not for the longer one that the file gets later. */
    @Test
    void keepsAWholeSegmentUntilThereIsRoomForItsName()
    {
        final BlockStorage storage = new BlockStorage();
        final MappedJournal journal = Journals.open(storage);
        Journals.fillFirstSegment(journal, storage);
        storage.nameLimit(storage.list().size() + 1);

        final long last = appendUntilFull(journal, 1);

        assertTrue(journal.syncer().isOutOfSpace());
        assertTrue(storage.list().contains(SegmentDescriptor.NEW_NAME));
        assertEquals(0, journal.syncer().makeSegment(1));
        storage.nameLimit(Integer.MAX_VALUE);
        // The file is filled already: only the rename is tried again.
        storage.fillUp();
        checkResumes(journal, last);
    }

    @Test
    void saysWhyANewDirectoryCannotBeUsed()
    {
        final BlockStorage storage = new BlockStorage();
        storage.nameLimit(0);

        final StorageFault refused = assertThrows(StorageFault.class, () -> Journals.open(storage));

        assertTrue(refused.getMessage().contains("not enough disk space for it (no space left on " +
            "device)"), refused.getMessage());
    }

    @Test
    void newSegmentsLeaveRoomForOthers()
    {
        final BlockStorage storage = new BlockStorage();
        final MappedJournal journal = openOnFullDisk(storage);
        storage.reportSpace();
        storage.capacity(3L * Journals.SEGMENT_LENGTH + 4000);
        journal.syncer().leaveFree(5000);

        appendUntilFull(journal, 1);

        assertTrue(journal.syncer().isOutOfSpace());
        assertEquals(2, storage.namesEnding(".segment").size());
        journal.syncer().leaveFree(1000);
        for (int i = 1; i < 20; i++)
        {
            journal.syncer().makeSegment(i * SECOND_NS);
        }
        assertEquals(3, storage.namesEnding(".segment").size());
    }

    /** Other files have taken some of the last room, so one that is removed does not make room for a new one. */
    @Test
    void theRoomOfAShortLogIsUsedAgain()
    {
        final BlockStorage storage = new BlockStorage();
        final MappedJournal journal = openOnFullDisk(storage);
        storage.reportSpace();
        // A journal can begin where there is a state.
        final int inFirstFile = Journals.SEGMENT_LENGTH / BODY_LENGTH;
        for (int slot = 1; slot <= inFirstFile; slot++)
        {
            Journals.append(journal, Journals.entry(slot, BALLOT, BODY_LENGTH));
        }
        journal.appendState(new AcceptorState().chain(BALLOT, BALLOT, 1, inFirstFile).decided(inFirstFile, 0));
        final long last = appendUntilFull(journal, inFirstFile + 1);
        storage.capacity(2L * Journals.SEGMENT_LENGTH - 2000);

        journal.syncer().force();
        assertTrue(journal.truncate(last - 1, Long.MAX_VALUE));
        for (int i = 1; i < 20; i++)
        {
            journal.syncer().doWork(i * SECOND_NS);
        }

        assertFalse(journal.syncer().isOutOfSpace());
        assertTrue(appendUntilFull(journal, last + 1) > last + 10);
    }

    @Test
    void doesNotAskTheFileSystemAgainAtOnce()
    {
        final BlockStorage storage = new BlockStorage();
        final MappedJournal journal = openOnFullDisk(storage);
        appendUntilFull(journal, 1);
        journal.syncer().force();
        journal.syncer().doWork(SECOND_NS);
        journal.syncer().doWork(SECOND_NS);

        assertEquals(0, journal.syncer().doWork(SECOND_NS + 1));
        assertTrue(journal.syncer().isOutOfSpace());
    }

    @Test
    void opensAgainOnAFullDisk()
    {
        final BlockStorage storage = new BlockStorage();
        final MappedJournal journal = openOnFullDisk(storage);
        final long last = appendUntilFull(journal, 1);

        final MappedJournal again = Journals.open(storage);

        Script.replay(again);
        checkReads(again, last);
        assertTrue(again.appendPromise(9 * BALLOT) != MappedJournal.FULL);
    }

    /** A tmpfs with room for a few segments, filled by another file. */
    @Test
    void survivesARealFileSystemWithoutRoom(@TempDir final Path directory) throws Exception
    {
        final Path mount = mount(directory, "size=256k");
        try
        {
            fillAndFree(mount);
        }
        finally
        {
            assertTrue(JavaProcess.isDone("umount", "-l", mount.toString()));
        }
    }

    /** A tmpfs with enough blocks, but without room for another file. */
    @Test
    void survivesARealFileSystemWithoutRoomForAnotherFile(@TempDir final Path directory) throws Exception
    {
        final Path mount = mount(directory, "nr_inodes=16");
        try
        {
            final MappedJournal journal = Journals.open(DiskStorage.open(mount.resolve("journal")));
            final List<Path> ballast = fillWithFiles(mount);
            final long last = appendUntilFull(journal, 1);
            assertTrue(journal.syncer().isOutOfSpace());
            assertTrue(journal.appendPromise(2 * BALLOT) != MappedJournal.FULL);
            checkReads(journal, last);

            Files.delete(ballast.get(0));
            checkResumes(journal, last);
            journal.close();
        }
        finally
        {
            assertTrue(JavaProcess.isDone("umount", "-l", mount.toString()));
        }
    }

    /** A store into a mapping without a block would end the JVM. */
    @Test
    void writesNoPageOfTheIndexWithoutRoomButUsesTheRoomOfTheLastLife(@TempDir final Path directory) throws Exception
    {
        final int length = 64 << 10;
        final Path mount = mount(directory, "size=256k");
        final UnsafeBuffer page = new UnsafeBuffer(ByteBuffer.allocateDirect(length));
        page.setMemory(0, length, (byte)7);
        try (DiskStorage storage = DiskStorage.open(mount.resolve("journal")))
        {
            try (Storage.ScratchFile file = storage.scratch(length))
            {
                assertEquals(page, file.write(0, page));
                assertEquals(page, file.write(1, page));
            }
            Files.write(mount.resolve("ballast"), new byte[(128 << 10) - 4096]);

            try (Storage.ScratchFile file = storage.scratch(length))
            {
                page.setMemory(0, length, (byte)8);
                final UnsafeBuffer first = file.write(0, page);
                assertEquals(page, file.write(1, page));
                assertNull(file.write(2, page));
                assertEquals(page, first);
            }
            storage.scratch(length).trim();
            assertEquals(List.of(DiskStorage.LOCK_NAME), storage.list());
        }
        finally
        {
            assertTrue(JavaProcess.isDone("umount", "-l", mount.toString()));
        }
    }

    private static Path mount(final Path directory, final String options) throws Exception
    {
        final Path mount = Files.createDirectory(directory.resolve("small"));
        assumeTrue(
            JavaProcess.isDone("mount", "-t", "tmpfs", "-o", options, "tmpfs", mount.toString()),
            "a small file system cannot be mounted by this user");
        return mount;
    }

    private static List<Path> fillWithFiles(final Path mount)
    {
        final List<Path> files = new ArrayList<>();
        try
        {
            while (true)
            {
                files.add(Files.createFile(mount.resolve("ballast" + files.size())));
            }
        }
        catch (final IOException full)
        {
            return files;
        }
    }

    private static void fillAndFree(final Path mount) throws IOException
    {
        final Path home = mount.resolve("journal");
        final Path ballast = Files.write(mount.resolve("ballast"), new byte[128 << 10]);
        final MappedJournal journal = Journals.open(DiskStorage.open(home));
        long nowNs = SECOND_NS;
        long last = 0;
        while (!journal.syncer().isOutOfSpace())
        {
            last = appendUntilFull(journal, last + 1);
            journal.syncer().doWork(nowNs);
        }
        last = appendUntilFull(journal, last + 1);
        journal.syncer().force();
        assertTrue(journal.appendPromise(2 * BALLOT) != MappedJournal.FULL);
        checkReads(journal, last);

        Files.delete(ballast);
        while (journal.syncer().isOutOfSpace() || journal.syncer().doWork(nowNs) > 0)
        {
            nowNs += SECOND_NS;
            journal.syncer().doWork(nowNs);
        }
        final long lastNow = appendUntilFull(journal, last + 1);
        assertTrue(lastNow > last, "it has not resumed");
        journal.close();

        final MappedJournal again = Journals.open(DiskStorage.open(home));
        assertTrue(Script.replay(again).contains("promise " + 2 * BALLOT));
        checkReads(again, lastNow);
        again.close();
    }

    /** Opens a journal with two segments and no room for a third. */
    private static MappedJournal openOnFullDisk(final BlockStorage storage)
    {
        final MappedJournal journal = Journals.open(storage);
        Journals.settle(journal);
        assertEquals(2, storage.namesEnding(".segment").size());
        storage.capacity(2L * Journals.SEGMENT_LENGTH + 2000);
        return journal;
    }

    private static void checkResumes(final MappedJournal journal, final long last)
    {
        long nowNs = SECOND_NS;
        while (journal.syncer().doWork(nowNs) > 0)
        {
            nowNs += SECOND_NS;
        }
        assertFalse(journal.syncer().isOutOfSpace());
        for (long slot = last + 1; slot <= last + 10; slot++)
        {
            assertTrue(Journals.append(journal, Journals.entry(slot, BALLOT, BODY_LENGTH)) != MappedJournal.FULL);
        }
        checkReads(journal, last + 10);
    }

    /** Appends until the journal is full, also after the syncer has tried to make a segment. Returns the last slot. */
    private static long appendUntilFull(final MappedJournal journal, final long fromSlot)
    {
        long slot = fromSlot;
        boolean isTried = false;
        while (true)
        {
            if (Journals.append(journal, Journals.entry(slot, BALLOT, BODY_LENGTH)) != MappedJournal.FULL)
            {
                slot++;
                isTried = false;
            }
            else if (isTried)
            {
                return slot - 1;
            }
            else
            {
                journal.syncer().makeSegment(0);
                journal.syncer().makeSegment(0);
                isTried = true;
            }
        }
    }

    private static void checkReads(final MappedJournal journal, final long last)
    {
        for (long slot = 1; slot <= last; slot++)
        {
            assertEquals(
                Script.describe(Journals.entry(slot, BALLOT, BODY_LENGTH)), Journals.read(journal, slot));
        }
    }
}
