// SPDX-License-Identifier: Apache-2.0
package io.synod.journal;

import java.util.List;

import org.junit.jupiter.api.Test;

import io.synod.journal.memory.BlockStorage;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** Under heavy load, and only then, the zeros of new segments do not reach the disk. */
final class LazyZerosTest
{
    private static final long BALLOT = 1L << 8;
    private static final int SEGMENT_LENGTH = 4 << 20;
    private static final int LONG_BODY = 400 << 10;
    private static final int SHORT_BODY = 1000;

    private final BlockStorage storage = new BlockStorage().delayAllocation(Long.MAX_VALUE);
    private MappedJournal journal = open();
    private long lastSlot;
    private long nowNs;

    @Test
    void underHeavyLoadOnlyRecordsReachTheDisk()
    {
        loadHeavily();

        final long end = (long)storage.namesEnding(".segment").size() * SEGMENT_LENGTH;
        // The headers are synced.
        assertEquals((double)(end - journal.tailPosition()), (double)storage.delayedBytes(), 4096);
    }

    @Test
    void oneLongCommandInFlightIsNoHeavyLoad()
    {
        for (int i = 0; i < 50; i++)
        {
            append(LONG_BODY);
            settle();
            assertFalse(isMarked());
        }
    }

    @Test
    void manyShortFsyncsAreNoHeavyLoad()
    {
        load(150, LONG_BODY / 4);

        assertFalse(isMarked());
    }

    @Test
    void theUnsyncedZerosStayWithinTheLimit()
    {
        storage.delayAllocation(SEGMENT_LENGTH - 1);

        load(50, LONG_BODY);

        assertFalse(isMarked());
    }

    @Test
    void anIdleJournalSyncsItsZerosInSteps()
    {
        loadHeavily();
        settle();
        nowNs += SyncLoad.IDLE_NS;
        settle();

        for (int steps = 0; steps < 40; steps++)
        {
            final long before = storage.delayedBytes();
            nowNs += LazyZeros.PAUSE_NS;
            settle();
            assertTrue(before - storage.delayedBytes() <= SegmentAllocator.STEP_LENGTH);
        }

        assertEquals(0, storage.delayedBytes());
        assertFalse(isMarked());
    }

    @Test
    void afterTheLoadTheFsyncOfOneCommandAllocatesNoBlocks()
    {
        loadHeavily();
        for (int i = 0; i < 30; i++)
        {
            append(SHORT_BODY);
            settle();
        }

        for (int i = 0; i < 3000; i++)
        {
            final long before = storage.delayedBytes();
            append(SHORT_BODY);
            journal.syncer().force();
            assertEquals(before, storage.delayedBytes());
            settle();
        }
    }

    @Test
    void aDiskThatFillsUpUnderLoadRejectsEntriesButTakesPromises()
    {
        loadHeavily();
        storage.fillUp();

        load(50, LONG_BODY);

        assertTrue(journal.syncer().isOutOfSpace());
        assertFalse(append(LONG_BODY));
        assertTrue(journal.appendPromise(2 * BALLOT) > 0);
    }

    @Test
    void startupAfterAPowerFailureReservesTheSpaceAgainOrNamesTheFullDisk()
    {
        loadHeavily();
        storage.losePower((name, block) -> false, changes -> 0);
        storage.namesEnding(SegmentDescriptor.NEW_NAME).forEach(storage::delete);
        storage.fillUp();

        final String message = assertThrows(StorageFault.class, this::open).getMessage();
        assertTrue(message.endsWith("(no space left on device): free some space and restart."), message);

        storage.capacity(Long.MAX_VALUE);
        journal = open();
        Script.replay(journal);
        assertEquals(lastSlot, journal.lastSlot());
        assertEquals(List.of(), Journals.faultySlots(journal));
        storage.fillUp();
        assertTrue(append(SHORT_BODY));
    }

    private MappedJournal open()
    {
        return MappedJournal.open(storage, Journals.config().withSegmentLength(SEGMENT_LENGTH), Journals.INCARNATION);
    }

    private void loadHeavily()
    {
        load(50, LONG_BODY);
        assertTrue(isMarked());
    }

    /** Nothing is appended during an fsync, as on a follower that syncs on its replica thread. */
    private void load(final int fsyncs, final int length)
    {
        for (int i = 0; i < fsyncs; i++)
        {
            append(length / 2);
            append(length / 2);
            journal.syncer().doWork(nowNs);
        }
    }

    private boolean append(final int bodyLength)
    {
        final boolean isAppended = Journals.append(journal, Journals.entry(lastSlot + 1, BALLOT, bodyLength)) > 0;
        lastSlot += isAppended ? 1 : 0;
        return isAppended;
    }

    private void settle()
    {
        while (journal.syncer().doWork(nowNs) > 0)
        {
            journal.durablePosition();
        }
    }

    private boolean isMarked()
    {
        return storage.exists(LazyZeros.MARKER_NAME);
    }
}
