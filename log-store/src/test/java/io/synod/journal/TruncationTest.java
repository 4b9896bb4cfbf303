// SPDX-License-Identifier: Apache-2.0
package io.synod.journal;

import java.util.ArrayList;
import java.util.List;

import org.junit.jupiter.api.Test;

import io.synod.journal.memory.BlockStorage;
import io.synod.protocol.Entry;
import io.synod.testkit.Replayed;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** Old files are removed, or used again; readers and the next start see a journal that begins later. */
class TruncationTest
{
    private static final int SLOTS = 200;

    private final BlockStorage storage = new BlockStorage();
    private final Entry entry = new Entry();
    private MappedJournal journal = Journals.open(storage);

    TruncationTest()
    {
        journal.replay(new Replayed(journal));
        append(1, SLOTS);
    }

    private void append(final long fromSlot, final long throughSlot)
    {
        Journals.append(journal, fromSlot, throughSlot);
    }

    private void reopen()
    {
        journal.close();
        journal = Journals.open(storage);
    }

    @Test
    void keepsEachSlotThatIsNeeded()
    {
        for (long needed = 2; needed <= SLOTS; needed++)
        {
            journal.truncate(needed - 1, Long.MAX_VALUE);
            assertTrue(journal.firstSlotKept() <= needed);
            assertTrue(journal.read(needed, entry));
            assertFalse(journal.read(journal.firstSlotKept() - 1, entry));
            assertEquals(SLOTS, journal.lastSlot());
        }
        assertTrue(journal.firstSlotKept() > SLOTS / 2);
    }

    @Test
    void knowsTheTimeOfTheLastTruncatedSlot()
    {
        assertTrue(journal.truncate(SLOTS / 2, Long.MAX_VALUE));
        journal.syncer().makeSegment(1);
        final long first = journal.firstSlotKept();
        for (int life = 0; life < 2; life++)
        {
            try (JournalReader reader = journal.newReader())
            {
                // The mark before each slot has that slot's number as its time.
                assertEquals(first, reader.latestTimeBefore(first));
                assertEquals(Long.MAX_VALUE, reader.latestTimeBefore(first + 1));
            }
            reopen();
            journal.replay(new Replayed(journal));
        }
    }

    @Test
    void keepsThePositionThatIsNeeded()
    {
        final long needed = journal.tailPosition() / 2;
        assertTrue(journal.truncate(SLOTS, needed));
        journal.syncer().makeSegment(1);
        assertTrue(journal.firstPosition() <= needed);
        assertTrue(journal.firstPosition() > needed - Journals.SEGMENT_LENGTH);
    }

    @Test
    void usesFilesAgainInsteadOfNewOnes()
    {
        final int files = storage.namesEnding(".segment").size();
        for (long slot = SLOTS + 1; slot <= 5 * SLOTS; slot++)
        {
            append(slot, slot);
            journal.truncate(slot - SLOTS, Long.MAX_VALUE);
        }
        assertTrue(storage.namesEnding(".segment").size() <= files + 2);
        reopen();
        final Replayed replayed = new Replayed(journal);
        journal.replay(replayed);
        assertEquals(5, replayed.promisedBallot());
        for (long slot = journal.firstSlotKept(); slot <= 5 * SLOTS; slot++)
        {
            assertTrue(journal.read(slot, entry), "slot " + slot);
        }
    }

    @Test
    void aReaderKeepsWhatItLooksAtAndIsToldOfTheRest()
    {
        try (JournalReader reader = journal.newReader())
        {
            assertTrue(reader.read(1, entry));
            final byte[] before = new byte[entry.length()];
            entry.buffer().getBytes(entry.offset(), before);

            assertTrue(journal.truncate(SLOTS, Long.MAX_VALUE));
            append(SLOTS + 1, 3 * SLOTS);

            final byte[] after = new byte[entry.length()];
            entry.buffer().getBytes(entry.offset(), after);
            assertArrayEquals(before, after);
            assertFalse(reader.read(1, entry));
            assertTrue(reader.firstSlotKept() > 1);
            assertTrue(reader.read(reader.firstSlotKept(), entry));
        }
    }

    @Test
    void opensWithOneDamagedCopyOfTheMark()
    {
        assertTrue(journal.truncate(SLOTS, Long.MAX_VALUE));
        journal.syncer().makeSegment(1);
        storage.forceDirectory();
        for (final int copy : new int[]{0, 512})
        {
            final BlockStorage damaged = storage.copy(() -> {});
            damaged.flip(Mark.NAME, copy + 30, 1);
            final MappedJournal opened = Journals.open(damaged);
            opened.replay(new Replayed(opened));
            assertEquals(journal.firstPosition(), opened.firstPosition());
            assertTrue(opened.firstSlotKept() > 1 && opened.firstSlotKept() <= journal.firstSlotKept());
        }
    }

    @Test
    void refusesAJournalWhoseFirstFileIsLost()
    {
        journal.close();
        final List<String> names = new ArrayList<>(storage.namesEnding(".segment"));
        storage.delete(names.get(0));
        assertThrows(StorageFault.class, () -> Journals.open(storage));
    }

    @Test
    void removesWhatALifeHasLeftUnfinished()
    {
        int operation = 0;
        boolean hasCrashed = true;
        while (hasCrashed)
        {
            final int crashAt = ++operation;
            final int[] left = {Integer.MAX_VALUE};
            final BlockStorage mortal = new BlockStorage(() ->
            {
                if (--left[0] == 0)
                {
                    throw new IllegalStateException("crash");
                }
            });
            journal = Journals.open(mortal);
            journal.replay(new Replayed(journal));
            append(1, SLOTS);
            assertTrue(journal.truncate(SLOTS, Long.MAX_VALUE));
            left[0] = crashAt;
            hasCrashed = crashes(journal);
            left[0] = Integer.MAX_VALUE;
            final MappedJournal opened = Journals.open(mortal);
            opened.replay(new Replayed(opened));
            assertEquals(
                SegmentDescriptor.nameOf(opened.firstPosition()), mortal.namesEnding(".segment").get(0),
                "crash at operation " + crashAt);
        }
        assertTrue(operation > 1);
    }

    /** The process dies while it truncates, and then the machine while the next start goes on with that. */
    @Test
    void noStartRemovesFilesThatTheDiskStillCountsAsNeeded()
    {
        int operation = 0;
        boolean hasCrashed = true;
        while (hasCrashed)
        {
            final Countdown first = new Countdown();
            final BlockStorage mortal = new BlockStorage(first);
            journal = Journals.open(mortal);
            journal.replay(new Replayed(journal));
            append(1, SLOTS);
            journal.syncer().doWork(1);
            assertTrue(journal.truncate(SLOTS, Long.MAX_VALUE));
            first.left = ++operation;
            hasCrashed = crashes(journal);
            first.left = Integer.MAX_VALUE;
            mortal.forceDirectory();
            for (int inStart = 1; inStart < 20; inStart++)
            {
                final Countdown second = new Countdown();
                final BlockStorage started = mortal.copy(second);
                second.left = inStart;
                assertThrows(IllegalStateException.class, () -> Journals.open(started));
                second.left = Integer.MAX_VALUE;
                started.losePower((name, block) -> false, changes -> changes);
                final String when = "crash at operation " + operation + ", and " + inStart + " of the start";
                assertDoesNotThrow(() -> Journals.open(started), when);
            }
        }
    }

    /** Crashes at an operation of the disk. */
    private static final class Countdown implements Runnable
    {
        private int left = Integer.MAX_VALUE;

        @Override
        public void run()
        {
            if (--left == 0)
            {
                throw new IllegalStateException("crash");
            }
        }
    }

    private static boolean crashes(final MappedJournal journal)
    {
        try
        {
            journal.syncer().makeSegment(1);
            return false;
        }
        catch (final IllegalStateException crash)
        {
            return true;
        }
    }
}
