// SPDX-License-Identifier: Apache-2.0
package io.synod.journal;

import java.util.List;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

import io.synod.journal.memory.BlockStorage;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** A new journal takes commands before its first segment has all its blocks, but only into the part that has them. */
final class FirstSegmentTest
{
    private static final long BALLOT = 1L << 8;
    private static final int LONG_SEGMENT = 64 << 20;
    private static final int NEEDED = 5 << 20;
    private static final int BODY_LENGTH = 1000;
    private static final String FIRST = SegmentDescriptor.nameOf(0);
    private static final long SECOND_NS = 1_000_000_000L;

    /** Thrown to simulate a crash of the process. */
    private static final class Crash extends RuntimeException
    {
        private static final long serialVersionUID = 1;
    }

    private final BlockStorage storage = new BlockStorage(this::onOperation);
    private int left = Integer.MAX_VALUE;

    @ParameterizedTest
    @EnumSource(Durability.class)
    void theFirstCommandDoesNotWaitForTheWholeSegment(final Durability durability)
    {
        final MappedJournal journal = MappedJournal.open(
            storage, Journals.config().withSegmentLength(LONG_SEGMENT).withDurability(durability),
            Journals.INCARNATION);

        final long end = Journals.append(journal, Journals.entry(1, BALLOT, 1 << 20));
        journal.syncer().force();

        assertEquals(end, journal.durablePosition());
        final int filled = storage.filledLength(FIRST);
        assertTrue(filled <= NEEDED, "filled before the first command: " + filled);
        Journals.settle(journal);
        assertEquals(LONG_SEGMENT, storage.filledLength(FIRST));
    }

    @Test
    void anEntryLongerThanWhatIsFilledIsTakenWhenTheBlocksAreThere()
    {
        final MappedJournal journal = Journals.open(storage);
        final int length = JournalTail.maxBodyLength(Journals.SEGMENT_LENGTH);

        assertEquals(MappedJournal.FULL, Journals.append(journal, Journals.entry(1, BALLOT, length)));
        Journals.fillFirstSegment(journal, storage);

        assertTrue(Journals.append(journal, Journals.entry(1, BALLOT, length)) > 0);
    }

    /** Each step fills at least as much as the writer has used since the last one. */
    @Test
    void theSyncerStaysAheadOfTheWriter()
    {
        final MappedJournal journal = Journals.open(storage);
        for (int slot = 1; slot <= 4; slot++)
        {
            assertTrue(Journals.append(journal, Journals.entry(slot, BALLOT, 3 * BODY_LENGTH)) > 0, "slot " + slot);
            journal.syncer().doWork(0);
        }
    }

    /** Otherwise the next start would not know that the first segment may lack blocks. */
    @Test
    void noOtherSegmentIsBegunBeforeTheFirstIsFilled()
    {
        final MappedJournal journal = Journals.open(storage);
        final List<String> names = storage.list();

        Journals.fillFirstSegment(journal, storage);

        assertEquals(names, storage.list());
        journal.syncer().makeSegment(0);
        assertTrue(storage.list().contains(SegmentDescriptor.NEW_NAME));
    }

    @Test
    void aDiskThatFillsUpMeanwhileRefusesEntriesUntilThereIsRoom()
    {
        final MappedJournal journal = Journals.open(storage);
        storage.fillUp();

        long slot = 0;
        while (Journals.append(journal, Journals.entry(slot + 1, BALLOT, BODY_LENGTH)) != MappedJournal.FULL)
        {
            slot++;
            journal.syncer().doWork(0);
        }

        assertTrue(slot > 0);
        assertTrue(journal.syncer().isOutOfSpace());
        assertTrue(journal.appendPromise(2 * BALLOT) != MappedJournal.FULL);
        storage.capacity(Long.MAX_VALUE);
        journal.syncer().doWork(2 * SECOND_NS);
        assertFalse(journal.syncer().isOutOfSpace());
        assertTrue(Journals.append(journal, Journals.entry(slot + 1, BALLOT, BODY_LENGTH)) > 0);
    }

    @Test
    void aDiskWithoutRoomForTheFirstCommandsIsRefused()
    {
        storage.capacity(Journals.SEGMENT_LENGTH / 4);

        final StorageFault refused = assertThrows(StorageFault.class, () -> Journals.open(storage));

        assertEquals(FIRST + ": there is not enough disk space for a segment of 16384 bytes (no space left on " +
            "device): free some space and restart.", refused.getMessage());
    }

    /** The machine crashes at each operation in turn, and the file has no blocks after its last record. */
    @Test
    void aStartFillsWhatACrashHasLeftUnfilled()
    {
        boolean hasDied = true;
        for (int dieAt = 1; hasDied; dieAt++)
        {
            final FirstSegmentTest run = new FirstSegmentTest();
            hasDied = run.dieAndStartAgain(dieAt);
            assertTrue(dieAt > 20 || hasDied, "a start has operations: " + dieAt);
        }
    }

    private boolean dieAndStartAgain(final int dieAt)
    {
        left = dieAt;
        int durableSlots = 0;
        int durableEnd = SegmentDescriptor.HEADER_LENGTH;
        boolean hasDied = false;
        try
        {
            final MappedJournal journal = Journals.open(storage);
            for (int slot = 1; slot <= 8; slot++)
            {
                final long end = Journals.append(journal, Journals.entry(slot, BALLOT, BODY_LENGTH));
                journal.syncer().force();
                durableSlots = slot;
                durableEnd = (int)end;
                journal.syncer().makeSegment(0);
            }
        }
        catch (final Crash died)
        {
            hasDied = true;
        }
        left = Integer.MAX_VALUE;
        storage.losePower((name, block) -> false, changes -> changes);
        if (storage.namesEnding(".segment").equals(List.of(FIRST)))
        {
            storage.loseBlocks(FIRST, durableEnd);
        }

        final MappedJournal again = Journals.open(storage);
        Script.replay(again);
        assertEquals(durableSlots, again.lastSlot(), "died at operation " + dieAt);
        // The storage of this test throws if a record is written where there are no blocks.
        assertTrue(Journals.append(again, Journals.entry(durableSlots + 1, BALLOT, BODY_LENGTH)) > 0);
        Journals.fillFirstSegment(again, storage);
        return hasDied;
    }

    /** Zeroing a torn tail stores into its pages, which needs blocks. */
    @Test
    void aStartThatCutsATailFillsAllBehindItFirst()
    {
        final MappedJournal journal = Journals.open(storage);
        Journals.append(journal, Journals.entry(1, BALLOT, BODY_LENGTH));
        journal.syncer().force();
        final int end = (int)Journals.append(journal, Journals.entry(2, BALLOT, BODY_LENGTH));
        storage.losePower((name, block) -> block == end / BlockStorage.BLOCK_LENGTH, changes -> changes);
        storage.loseBlocks(FIRST, end);

        final MappedJournal again = Journals.open(storage);

        assertEquals(Journals.SEGMENT_LENGTH, storage.filledLength(FIRST));
        assertTrue(storage.isForced(FIRST, 0, Journals.SEGMENT_LENGTH));
        Script.replay(again);
        assertEquals(1, again.lastSlot());
    }

    private void onOperation()
    {
        if (left != Integer.MAX_VALUE && --left == 0)
        {
            throw new Crash();
        }
    }
}
