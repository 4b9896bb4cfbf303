// SPDX-License-Identifier: Apache-2.0
package io.synod.journal;

import java.util.List;
import java.util.Random;
import java.util.Set;

import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;

import io.synod.journal.memory.BlockStorage;
import io.synod.port.AcceptorState;
import io.synod.protocol.Entry;
import io.synod.testkit.Replayed;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** A journal closes a segment early, so that the records of expired slots can be removed from the disk. */
class EarlyCloseTest
{
    private static final int SEGMENT_LENGTH = Journals.SEGMENT_LENGTH;
    private static final int SHORT_LENGTH = GrowingSegment.firstLength(SEGMENT_LENGTH);

    private int operationsLeft = Integer.MAX_VALUE;
    private long durableSlot;

    private static final class Crash extends RuntimeException
    {
        private static final long serialVersionUID = 1;
    }

    private BlockStorage newStorage(final boolean isSmall)
    {
        final BlockStorage storage = new BlockStorage(() ->
        {
            if (--operationsLeft < 0)
            {
                throw new Crash();
            }
        });
        return isSmall ? storage.small() : storage;
    }

    private static MappedJournal open(final Storage storage)
    {
        final MappedJournal journal = Journals.open(storage);
        journal.replay(new Replayed(journal));
        return journal;
    }

    /** Truncates the slots up to one, and writes the state with which the next file begins. */
    private static void expire(final MappedJournal journal, final long slot)
    {
        journal.dropThrough(slot);
        journal.closeFileWithDroppedRecords();
        Journals.settle(journal);
        assertTrue(journal.isStateDue());
        final long last = journal.lastSlot();
        assertTrue(journal.appendState(new AcceptorState().chain(5, 3, 1, last).decided(last, last)) > 0);
    }

    private static void remove(final MappedJournal journal)
    {
        Journals.settle(journal);
        assertTrue(journal.truncate(journal.lastSlot(), Long.MAX_VALUE));
        journal.eraseTruncated();
        Journals.settle(journal);
    }

    private static boolean hasBodyOf(final long slot, final BlockStorage storage)
    {
        final byte value = Journals.entry(slot, 3, 1).buffer().getByte(0);
        for (final String name : storage.list())
        {
            final UnsafeBuffer bytes = storage.bytes(name);
            int run = 0;
            for (int i = 0; i < bytes.capacity() && run < 100; i++)
            {
                run = bytes.getByte(i) == value ? run + 1 : 0;
            }
            if (run == 100)
            {
                return true;
            }
        }
        return false;
    }

    @Test
    void noFileKeepsAnExpiredRecordAndASmallJournalIsShortAgain()
    {
        for (final boolean isSmall : new boolean[] {false, true})
        {
            for (int slots = 1; slots <= 70; slots += 3)
            {
                final BlockStorage storage = newStorage(isSmall);
                final MappedJournal journal = open(storage);
                Journals.append(journal, 1, slots);
                assertTrue(hasBodyOf(1, storage) && hasBodyOf(slots, storage));

                expire(journal, slots);
                remove(journal);

                assertFalse(journal.hasDroppedRecords() || hasBodyOf(1, storage) || hasBodyOf(slots, storage));
                assertTrue(!isSmall || storage.used() < 3L * SHORT_LENGTH, slots + ": " + storage.used());
                journal.close();
                final MappedJournal reopened = open(storage);
                assertEquals(slots + 1, reopened.firstSlotKept());
                Journals.append(reopened, slots + 1, slots + 70);
                assertTrue(reopened.read(slots + 1, new Entry()));
            }
        }
    }

    @Test
    void aShortFileKeepsItsLiveRecordsAndItsUnusedEndDoesNotCountAsSize()
    {
        final BlockStorage storage = newStorage(true);
        final MappedJournal journal = open(storage);
        Journals.append(journal, 1, 3);
        expire(journal, 1);
        Journals.append(journal, 4, 4);
        journal.close();

        final MappedJournal reopened = open(storage);

        assertTrue(storage.used() < SEGMENT_LENGTH);
        assertEquals(Script.describe(Journals.entry(3, 3, 500)), Journals.read(reopened, 3));
        assertEquals(Script.describe(Journals.entry(4, 3, 500)), Journals.read(reopened, 4));
        assertTrue(reopened.positionKeeping(1000) > reopened.positionOf(3));
        assertTrue(reopened.positionKeeping(1500) < reopened.positionOf(3));
    }

    @Test
    void aCrashAtAnyOperationLosesNoDurableRecord()
    {
        final Random random = new Random(1);
        for (final int slots : new int[] {2, 10, 24, 40})
        {
            boolean isComplete = false;
            for (int trial = 0; !isComplete; trial++)
            {
                operationsLeft = Integer.MAX_VALUE;
                final BlockStorage storage = newStorage(true);
                final MappedJournal journal = open(storage);
                Journals.append(journal, 1, slots);
                isComplete = expireUntilCrash(journal, trial / 4);
                if (trial % 4 != 0)
                {
                    storage.losePower((name, block) -> random.nextBoolean(), changes -> random.nextInt(changes + 1));
                }

                final MappedJournal recovered = open(storage);

                final long last = recovered.lastSlot();
                assertTrue(last >= durableSlot, slots + " slots, trial " + trial);
                Journals.settle(recovered);
                Journals.append(recovered, last + 1, last + 30);
                recovered.close();
                assertAllReadable(open(storage), last + 30);
            }
        }
    }

    private static void assertAllReadable(final MappedJournal journal, final long lastSlot)
    {
        for (long slot = journal.firstSlotKept(); slot <= lastSlot; slot++)
        {
            assertEquals(Script.describe(Journals.entry(slot, 3, 500)), Journals.read(journal, slot));
        }
    }

    /** Leaves records unsynced on both sides of the padding. Returns false after a crash. */
    private boolean expireUntilCrash(final MappedJournal journal, final int operations)
    {
        durableSlot = journal.lastSlot();
        operationsLeft = operations;
        try
        {
            journal.dropThrough(durableSlot);
            journal.closeFileWithDroppedRecords();
            Journals.append(journal, Journals.entry(journal.lastSlot() + 1, 3, 500));
            journal.syncer().makeSegment(0);
            final long last = journal.lastSlot();
            journal.appendState(new AcceptorState().chain(5, 3, 1, last).decided(last, last));
            Journals.append(journal, Journals.entry(last + 1, 3, 500));
            Journals.settle(journal);
            durableSlot = last + 1;
            remove(journal);
            return true;
        }
        catch (final Crash crash)
        {
            return false;
        }
        finally
        {
            operationsLeft = Integer.MAX_VALUE;
        }
    }

    @Test
    void aClosedFileThatHasLostItsEndIsRefused()
    {
        final BlockStorage storage = newStorage(true);
        final MappedJournal journal = open(storage);
        Journals.append(journal, 1, 3);
        final int end = (int)journal.positionOf(3);
        expire(journal, 1);
        journal.close();
        final UnsafeBuffer first = storage.bytes(SegmentDescriptor.nameOf(0));
        first.setMemory(end, SEGMENT_LENGTH - end, (byte)0);

        final StorageFault refused = assertThrows(StorageFault.class, () -> open(storage));

        assertTrue(refused.getMessage().contains("replace the member"), refused.getMessage());
    }

    @Test
    void theWriteAheadFileForgetsExpiredRecordsAndKeepsThoseOfOtherLogs()
    {
        final BlockStorage shared = newStorage(false);
        final List<BlockStorage> disks = List.of(newStorage(true), newStorage(true));
        final WriteAhead file = WriteAhead.open(shared, 1 << 16, 42, Set.of(), null);
        final List<MappedJournal> journals = List.of(open(disks.get(0)), open(disks.get(1)));
        for (int i = 0; i < journals.size(); i++)
        {
            journals.get(i).shareForces(file, () -> {});
            Journals.append(journals.get(i), i + 1, i + 1);
            file.work();
        }
        assertTrue(hasBodyOf(1, shared));

        expire(journals.get(0), 1);
        remove(journals.get(0));
        while (file.work(0) > 0)
        {
            assertTrue(hasBodyOf(2, disks.get(1)));
        }
        shared.losePower((name, block) -> false, changes -> 0);
        disks.get(1).losePower((name, block) -> false, changes -> 0);

        assertFalse(hasBodyOf(1, shared));
        assertEquals(Script.describe(Journals.entry(2, 3, 500)), Journals.read(open(disks.get(1)), 2));
    }
}
