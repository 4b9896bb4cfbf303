// SPDX-License-Identifier: Apache-2.0
package io.synod.journal;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import io.synod.port.AcceptorState;
import io.synod.protocol.Entry;
import io.synod.protocol.Slot;

import static io.synod.journal.RecordDescriptor.HEADER_LENGTH;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** The background scan of a journal in real files, which nobody else reads. */
class JournalScanTest
{
    private static final int SEGMENT_LENGTH = 2 << 20;
    private static final int SLOTS = 60;
    private static final long BALLOT = 3;

    @TempDir
    private Path directory;
    private MappedJournal journal;
    private long promisePosition;
    private long readBytes;

    /** Some entries are longer than one read of the scan. */
    private static int lengthOf(final long slot)
    {
        return slot % 10 == 0 ? 700_001 : (int)slot * 97;
    }

    @BeforeEach
    void append()
    {
        journal = open();
        Journals.settle(journal);
        promisePosition = journal.tailPosition();
        journal.appendPromise(BALLOT);
        for (long slot = 1; slot <= SLOTS; slot++)
        {
            while (Journals.append(journal, Journals.entry(slot, BALLOT, lengthOf(slot))) == MappedJournal.FULL)
            {
                journal.syncer().doWork(System.nanoTime());
            }
        }
        journal.syncer().force();
    }

    private MappedJournal open()
    {
        return MappedJournal.open(
            DiskStorage.open(directory), Journals.config().withSegmentLength(SEGMENT_LENGTH), Journals.INCARNATION);
    }

    @AfterEach
    void close()
    {
        journal.close();
    }

    private Path fileOf(final long position)
    {
        return directory.resolve(SegmentDescriptor.nameOf(position & -SEGMENT_LENGTH));
    }

    private void overwrite(final long position, final byte... bytes) throws IOException
    {
        try (RandomAccessFile file = new RandomAccessFile(fileOf(position).toFile(), "rw"))
        {
            file.seek(position % SEGMENT_LENGTH);
            file.write(bytes);
        }
    }

    private DamagedRecords scan() throws IOException
    {
        try (UncachedInput input = new UncachedInput(length -> readBytes += length))
        {
            journal.scan(input.in(directory));
        }
        int workCount = 1;
        while (workCount > 0)
        {
            workCount = journal.repairs().review(0);
        }
        return journal.repairs();
    }

    @Test
    void readsAnIntactJournalAboutOnceAndFindsNothing() throws IOException
    {
        assertEquals(0, scan().found());
        assertNull(journal.repairs().lostFile());
        assertTrue(readBytes > 6 * 700_000 && readBytes < journal.tailPosition() * 5 / 4, "read: " + readBytes);
    }

    @Test
    void findsDamagedBodies() throws IOException
    {
        overwrite(journal.positionOf(7) + HEADER_LENGTH, (byte)0);
        overwrite(journal.positionOf(SLOTS) + HEADER_LENGTH + lengthOf(SLOTS) - 1, (byte)0);

        assertEquals(7, scan().nextDamaged(Slot.FIRST));
        assertEquals(SLOTS, journal.repairs().nextDamaged(8));
        assertEquals(2, scan().found(), "a second pass counts nothing again");
    }

    @Test
    void repairsTheHeadersThatWouldPreventARestart() throws IOException
    {
        overwrite(promisePosition + RecordDescriptor.BALLOT_OFFSET, (byte)9);
        overwrite(SEGMENT_LENGTH, (byte)0, (byte)0);

        assertEquals(2, scan().found());
        assertEquals(2, scan().found());
        journal.close();
        journal = open();
    }

    @Test
    void findsTheSlotsOfALostSector() throws IOException
    {
        overwrite(journal.positionOf(2), new byte[(int)(journal.positionOf(5) - journal.positionOf(2))]);

        assertEquals(3, scan().damagedCount());
        assertEquals(2, journal.repairs().nextDamaged(Slot.FIRST));
        assertEquals(SegmentDescriptor.nameOf(0), journal.repairs().lostFile());
    }

    @Test
    void reportsAFileThatCannotBeReadUntilItCan() throws IOException
    {
        final Path away = Files.move(fileOf(SEGMENT_LENGTH), directory.resolve("away"));
        assertEquals(SegmentDescriptor.nameOf(SEGMENT_LENGTH), scan().lostFile());

        Files.move(away, fileOf(SEGMENT_LENGTH));
        assertNull(scan().lostFile());
    }

    @Test
    void aLostHeaderBeforeTheFirstMarkOfATruncatedJournalIsHarmless() throws IOException
    {
        final long position = journal.positionOf(SLOTS);
        journal.appendState(new AcceptorState().chain(BALLOT, BALLOT, 1, SLOTS).decided(SLOTS, 0));
        Journals.settle(journal);
        assertTrue(journal.truncate(SLOTS, Long.MAX_VALUE));
        assertTrue(position > journal.firstPositionKept());
        overwrite(position, new byte[HEADER_LENGTH]);

        scan().review(1_000_000_000L);
        assertNull(journal.repairs().lostFile());
    }

    @Test
    void aLostHeaderIsNoLongerReportedOnceLaterRecordsReplaceIt() throws IOException
    {
        final Entry lost = Journals.entry(SLOTS + 1, BALLOT, 8);
        journal.appendState(new AcceptorState().chain(BALLOT, BALLOT, 1, SLOTS).decided(SLOTS, 0));
        Journals.append(journal, lost);
        journal.appendState(new AcceptorState().chain(BALLOT, BALLOT, 1, lost.slot()).decided(lost.slot(), 0));
        overwrite(journal.positionOf(lost.slot()), new byte[HEADER_LENGTH]);
        scan().review(1_000_000_000L);
        assertNotNull(journal.repairs().lostFile());

        journal.appendDecidedEntry(lost);
        journal.place(lost.slot());
        scan().review(2_000_000_000L);
        assertNull(journal.repairs().lostFile());

        journal.close();
        journal = open();
        Script.replay(journal);
        assertEquals(0, scan().found());
        assertEquals(Script.describe(lost), Journals.read(journal, lost.slot()));
    }
}
