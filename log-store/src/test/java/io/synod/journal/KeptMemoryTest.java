// SPDX-License-Identifier: Apache-2.0
package io.synod.journal;

import java.util.List;

import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

import io.synod.journal.memory.BlockStorage;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

/**
 * At WRITTEN a member vouches for records in the page cache, which survives a crash of the process: none of them may be
 * cut off.
 */
final class KeptMemoryTest
{
    private static final int SLOTS = 5;
    private static final int BODY_LENGTH = 2000;
    private static final int RECORD_LENGTH = RecordDescriptor.HEADER_LENGTH + BODY_LENGTH;
    private static final String FIRST = SegmentDescriptor.nameOf(0);

    private final BlockStorage storage = new BlockStorage();
    private MappedJournal journal;

    @BeforeEach
    void append()
    {
        journal = openWritten();
        Journals.fillFirstSegment(journal, storage);
        for (int slot = 1; slot <= SLOTS; slot++)
        {
            assertTrue(Journals.append(journal, Journals.entry(slot, 256, BODY_LENGTH)) > 0);
        }
        assertEquals(journal.tailPosition(), journal.durablePosition(), "it vouches for all of it");
    }

    @Test
    void keepsWhatLiesBehindABodyWithoutASector()
    {
        zero(offsetOf(3) + 512, 1024);

        assertFaulty(3);
    }

    @Test
    void keepsTheLastRecordWithoutItsBody()
    {
        storage.flip(FIRST, offsetOf(SLOTS) + RecordDescriptor.HEADER_LENGTH, 1);

        assertFaulty(SLOTS);
    }

    @Test
    void refusesToGoOnWithoutAHeader()
    {
        zero(offsetOf(3), RecordDescriptor.HEADER_LENGTH);

        final StorageFault fault = assertThrows(StorageFault.class, this::openWritten);

        assertEquals(offsetOf(3), fault.position());
        assertTrue(fault.getMessage().contains("replace the member"), fault.getMessage());
    }

    @Test
    void cutsAHeaderThatADyingProcessDidNotFinish()
    {
        storage.flip(FIRST, offsetOf(SLOTS) + RecordDescriptor.SLOT_OFFSET, 1);

        final MappedJournal again = openWritten();

        assertEquals(SLOTS - 1, again.lastSlot());
        assertEquals(offsetOf(SLOTS), again.tailPosition());
    }

    @Test
    void leavesNothingBehindTheTailWhenItIsClosed()
    {
        final int length = RecordDescriptor.alignedLength(600);
        final int offset = journal.openBody(length);
        journal.bodyBuffer().setMemory(offset, length, (byte)1);
        final int tail = (int)journal.tailPosition();
        journal.close();

        final UnsafeBuffer bytes = storage.bytes(FIRST);
        for (int i = tail; i < bytes.capacity(); i++)
        {
            assertEquals(0, bytes.getByte(i), "byte " + i);
        }
    }

    /**
     * The power fails during a start that cuts a tail. Nothing is lost, because the journal was closed before, and so
     * forced.
     */
    @Test
    void isStillClosedAfterAStartThatDiedWhenItCut()
    {
        journal.close();
        final long tail = journal.tailPosition();
        final Mark mark = Mark.open(storage);
        mark.cut();
        assertTrue(mark.isCutting());
        storage.losePower((name, block) -> false, changes -> 0);

        assertEquals(tail, openWritten().tailPosition());
    }

    /**
     * After a failed force the system takes pages for written. Closing the journal in the next life must write them
     * again.
     */
    @Test
    void forcesAnewWhatAnEarlierLifeCouldNot()
    {
        int forces = 0;
        boolean isClosed = false;
        while (!isClosed)
        {
            forces++;
            isClosed = closeWithFailure(forces);
            openWritten().close();
            storage.losePower((name, block) -> false, changes -> 0);

            final MappedJournal again = openWritten();
            assertEquals(List.of(), Journals.faultySlots(again), "force " + forces);
            assertEquals(SLOTS, again.lastSlot(), "force " + forces);
            journal = again;
            Journals.append(journal, Journals.entry(SLOTS, 512, BODY_LENGTH));
        }
        assertTrue(forces > 2, "of headers, of records");
    }

    /**
     * The header of an empty segment that was made at WRITTEN is forced before the member vouches for anything at
     * FLUSHED.
     */
    @Test
    void forcesTheHeaderOfASegmentThatNobodyHasUsed()
    {
        journal.close();
        Journals.settle(openWritten());

        final MappedJournal flushed = Journals.open(storage);
        Script.replay(flushed);
        Journals.append(flushed, Journals.entry(SLOTS + 1, 256, 10));
        assertTrue(flushed.syncer().force());
        storage.losePower((name, block) -> false, changes -> 0);

        final MappedJournal again = Journals.open(storage);
        Script.replay(again);
        assertEquals(SLOTS + 1, again.lastSlot());
    }

    /** A closed journal survives a power failure at any operation of the next start. */
    @Test
    void isStillClosedAfterAStartThatDiedAnywhere()
    {
        // given: a last record that leaves no room for another, so that the next one goes into the next segment
        Journals.settle(journal);
        final int left = Journals.SEGMENT_LENGTH - (int)journal.tailPosition();
        Journals.append(journal, Journals.entry(SLOTS + 1, 256, left - RecordDescriptor.HEADER_LENGTH - 56));
        journal.close();

        int operations = 0;
        boolean hasDied = true;
        while (hasDied)
        {
            operations++;
            final int[] untilDeath = {operations};
            final BlockStorage restarted = storage.copy(() ->
            {
                untilDeath[0]--;
                if (untilDeath[0] == 0)
                {
                    throw new IllegalStateException("dies");
                }
            });
            restarted.losePower((name, block) -> false, changes -> 0);
            hasDied = !isOpened(restarted);
            untilDeath[0] = Integer.MAX_VALUE;
            assertEquals(SLOTS + 1, openWritten(restarted).lastSlot(), "died at operation " + operations);
        }
        assertTrue(operations > 5, "a start takes more than " + operations);
    }

    private static boolean isOpened(final BlockStorage storage)
    {
        try
        {
            openWritten(storage);
            return true;
        }
        catch (final IllegalStateException died)
        {
            return false;
        }
    }

    /** Closes the journal while one of its forces fails. Returns false if that made closing fail. */
    private boolean closeWithFailure(final int number)
    {
        final int[] left = {number - 1};
        storage.whileForcing(() ->
        {
            left[0]--;
            if (left[0] == 0)
            {
                storage.failNextForce();
            }
        });
        if (number == 1)
        {
            storage.failNextForce();
        }
        try
        {
            journal.close();
            return true;
        }
        catch (final StorageFault failed)
        {
            return false;
        }
        finally
        {
            storage.healForce();
            storage.whileForcing(() -> {});
        }
    }

    private void assertFaulty(final int slot)
    {
        final MappedJournal again = openWritten();

        assertEquals(List.of((long)slot), Journals.faultySlots(again));
        assertEquals(SLOTS, again.lastSlot());
        assertEquals(journal.tailPosition(), again.tailPosition());
    }

    private MappedJournal openWritten()
    {
        return openWritten(storage);
    }

    private static MappedJournal openWritten(final BlockStorage storage)
    {
        final MappedJournal opened = MappedJournal.open(
            storage, Journals.config().withDurability(Durability.WRITTEN), Journals.INCARNATION);
        Script.replay(opened);
        return opened;
    }

    private void zero(final int offset, final int length)
    {
        storage.bytes(FIRST).setMemory(offset, length, (byte)0);
        storage.makeDurable(FIRST);
    }

    private static int offsetOf(final int slot)
    {
        return SegmentDescriptor.HEADER_LENGTH + (slot - 1) * RECORD_LENGTH;
    }
}
