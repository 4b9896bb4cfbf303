// SPDX-License-Identifier: Apache-2.0
package io.synod.journal;

import java.util.stream.LongStream;

import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

import io.synod.journal.memory.BlockStorage;
import io.synod.protocol.Entry;
import io.synod.protocol.Slot;

import static io.synod.journal.RecordDescriptor.HEADER_LENGTH;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** Records are damaged while their journal is open. */
class DamagedRecordsTest
{
    private static final long BALLOT = 1L << 8;
    private static final int LENGTH = 200;
    private static final long SECOND_NS = 1_000_000_000L;

    private final BlockStorage storage = new BlockStorage();
    private final MappedJournal journal = Journals.open(storage);
    private final DamagedRecords damage = journal.repairs();
    private final JournalReader reader = journal.newReader();
    private final Entry entry = new Entry();
    private long nowNs;

    @BeforeEach
    void append()
    {
        LongStream.rangeClosed(1, 3).forEach(slot -> Journals.append(journal, copyOf(slot)));
        Journals.settle(journal);
        review();
    }

    private static Entry copyOf(final long slot)
    {
        return Journals.entry(slot, BALLOT, LENGTH);
    }

    private void review()
    {
        nowNs += SECOND_NS;
        damage.review(nowNs);
    }

    private void flip(final long position, final int length, final int bits)
    {
        for (int i = 0; i < length; i++)
        {
            storage.flip(SegmentDescriptor.nameOf(0), (int)position + i, bits);
        }
    }

    private void assertReads(final long slot)
    {
        assertTrue(reader.read(slot, entry));
        assertEquals(Script.describe(copyOf(slot)), Script.describe(entry));
    }

    @Test
    void noChangedByteOfARecordReachesAReaderAndEachIsRepaired()
    {
        for (int offset = 0; offset < HEADER_LENGTH + LENGTH; offset++)
        {
            flip(journal.positionOf(2) + offset, 1, 1 << offset % Byte.SIZE);
            if (reader.read(2, entry))
            {
                assertTrue(offset < HEADER_LENGTH, "only fields that no reader uses are not verified");
                assertReads(2);
            }
            assertEquals(offset < HEADER_LENGTH, journal.read(2, entry), "offset " + offset);
            assertTrue(offset < HEADER_LENGTH || damage.restore(copyOf(2)));
            review();
            assertReads(2);
            assertEquals(offset + 1, damage.found());
        }
        journal.close();
        final MappedJournal again = Journals.open(storage);
        Script.replay(again);
        assertEquals(0, again.faultyCount());
    }

    @Test
    void aReaderVerifiesEvenTheNewestEntryAndWakesTheWriter()
    {
        final int[] wakes = new int[1];
        damage.onReport(() -> wakes[0]++);
        Journals.append(journal, copyOf(4));
        flip(journal.positionOf(4) + HEADER_LENGTH, 1, 1);

        assertFalse(reader.read(4, entry));
        assertTrue(reader.readHeader(4, entry));
        assertEquals(1, wakes[0]);
        damage.review(nowNs);
        assertEquals(4, damage.nextDamaged(Slot.FIRST));
        assertFalse(reader.isLost(4));
        damage.noCopy(true);
        assertTrue(reader.isLost(4));
    }

    @Test
    void theWriterTrustsItsOwnRecordOnlyBriefly()
    {
        Journals.append(journal, copyOf(4));
        final long appendedNs = nowNs;
        flip(journal.positionOf(4) + HEADER_LENGTH, 1, 1);
        while (journal.read(4, entry))
        {
            assertTrue(nowNs - appendedNs < 150_000_000L);
            nowNs += 1_000_000L;
            damage.review(nowNs);
        }
        assertTrue(journal.isFaulty(4));
    }

    @Test
    void aVerificationCoversOnlyItsOwnBodyAndExpires()
    {
        final VerifiedBodies verified = new VerifiedBodies();
        assertFalse(verified.contains(4, 4096, 0));
        verified.add(4, 4096, 0);
        assertTrue(verified.contains(4, 4096, VerifiedBodies.VALID_NS - 1));
        assertFalse(verified.contains(4, 4096, VerifiedBodies.VALID_NS));
        assertFalse(verified.contains(4, 8192, 0));
        verified.add(4, 8192, VerifiedBodies.VALID_NS);
        assertFalse(verified.contains(4, 4096, VerifiedBodies.VALID_NS));
    }

    @Test
    void aLongBodyIsVerifiedAgainAfterAShortTime()
    {
        Journals.append(journal, Journals.entry(4, BALLOT, 2 * RecordVerifier.SHORT_LENGTH));
        review();
        assertTrue(journal.read(4, entry));
        flip(journal.positionOf(4) + HEADER_LENGTH + RecordVerifier.SHORT_LENGTH, 1, 1);

        assertFalse(reader.read(4, entry));
        damage.review(nowNs + VerifiedBodies.VALID_NS);
        assertFalse(journal.read(4, entry));
    }

    @Test
    void aCopyOfAnotherValueRepairsNothing()
    {
        flip(journal.positionOf(2) + HEADER_LENGTH, 1, 1);
        assertFalse(journal.read(2, entry));

        assertFalse(damage.restore(Journals.entry(2, 2 * BALLOT, LENGTH)));
        assertEquals(1, damage.damagedCount());
    }

    @Test
    void aCopyRestoresALengthThatIsGarbage()
    {
        flip(journal.positionOf(2), Integer.BYTES, 0x7F);
        assertFalse(reader.read(2, entry));
        review();
        assertNotNull(damage.lostFile());

        assertTrue(damage.restore(copyOf(2)));
        assertReads(2);
        assertNull(damage.lostFile());
    }

    @Test
    void aHeaderThatIsLostStaysReportedAfterItsEntryIsAppendedAgain()
    {
        flip(journal.positionOf(2), HEADER_LENGTH, 0x55);
        assertFalse(journal.readHeader(2, entry));
        assertFalse(damage.restore(copyOf(2)));

        journal.appendDecidedEntry(copyOf(2));
        journal.place(2);
        review();
        assertReads(2);
        assertEquals(0, damage.damagedCount());
        assertEquals(SegmentDescriptor.nameOf(0), damage.lostFile());
    }

    @Test
    void aValueThatWasAcceptedAgainIsRepairedInItsFirstRecord()
    {
        final long body = journal.positionOf(2) + HEADER_LENGTH;
        journal.appendReAccept(2 * BALLOT, 1, 2, 2);
        journal.place(2);
        flip(body, 1, 1);

        assertFalse(journal.read(2, entry));
        assertTrue(damage.restore(copyOf(2)));
        assertTrue(reader.read(2, entry));
        assertEquals(2 * BALLOT, entry.ballot());
    }

    @Test
    void aTransientFaultEndsWithoutACopy()
    {
        final long body = journal.positionOf(2) + HEADER_LENGTH;
        flip(body, 1, 1);
        assertFalse(journal.read(2, entry));
        flip(body, 1, 1);

        damage.recheck(2);
        assertReads(2);
        assertEquals(0, journal.faultyCount());
    }
}
