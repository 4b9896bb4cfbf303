// SPDX-License-Identifier: Apache-2.0
package io.synod.journal;

import java.util.Collections;
import java.util.Random;
import java.util.TreeMap;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import io.synod.journal.memory.BlockStorage;
import io.synod.protocol.Slot;

import static org.junit.jupiter.api.Assertions.assertEquals;

/** The memory and time that a slot needs do not depend on its distance from other slots. */
final class SlotIndexTest
{
    private static final long BALLOT = 1L << 8;
    private static final int PAGE_SLOTS = 64;

    private final BlockStorage storage = new BlockStorage();
    private final SlotIndex index = new SlotIndex(storage, PAGE_SLOTS);

    @ParameterizedTest
    @ValueSource(longs = {1L << 20, 1L << 31, 1L << 37, 1L << 47, 1L << 62, Long.MAX_VALUE})
    void growsByOnePageForASlotFarAhead(final long far)
    {
        index.set(1, 64);
        index.set(far, 128);

        assertEquals(2, storage.allocations());
        assertEquals(64, index.position(1));
        assertEquals(128, index.position(far));
        assertEquals(0, index.position(far - 1));
        assertEquals(0, index.position(far - PAGE_SLOTS));
        assertEquals(0, index.position(far % PAGE_SLOTS + PAGE_SLOTS));
        assertEquals(far, index.lastSlot());
    }

    @ParameterizedTest
    @ValueSource(longs = {1L << 20, 1L << 47, Long.MAX_VALUE})
    void findsTheLastSlotAgainWhenTheOneFarAheadIsGone(final long far)
    {
        index.set(70, 64);
        index.set(far, 128 | SlotIndex.FAULTY);
        assertEquals(1, index.faultyCount());
        assertEquals(70, index.lastSlotBelow(far));

        index.clear(far);

        assertEquals(70, index.lastSlot());
        assertEquals(0, index.faultyCount());
        index.clear(70);
        assertEquals(Slot.NONE, index.lastSlot());
        assertEquals(2, storage.allocations());
    }

    @Test
    void makesNoPageToEmptyASlot()
    {
        index.set(1L << 40, 64);

        index.clear(5);
        index.clear(1L << 50);

        assertEquals(1, storage.allocations());
        assertEquals(1L << 40, index.lastSlot());
    }

    /** Also while pages move to the file and back, the disk is full at times, and old slots are truncated. */
    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3, 4, 5, 6, 7, 8})
    void holdsWhatASortedMapHolds(final long seed)
    {
        final Random random = new Random(seed);
        final TreeMap<Long, Long> model = new TreeMap<>();
        for (int i = 0; i < 3000; i++)
        {
            moveSome(random);
            if (random.nextInt(100) == 0)
            {
                final long through = model.isEmpty() ? 1 : model.firstKey() + random.nextInt(3 * PAGE_SLOTS);
                final long last = Math.max(index.lastSlot(), through);
                index.dropThrough(through);
                model.headMap(through, true).clear();
                assertEquals(last, index.lastSlot());
            }
            final long slot = index.firstSlotKept() + (random.nextLong() >>> 2 + random.nextInt(61));
            final int choice = random.nextInt(3);
            if (choice == 1)
            {
                index.set(slot, 8L * (i + 8));
                model.put(slot, 8L * (i + 8));
            }
            else if (choice == 2)
            {
                index.set(slot, 8L * (i + 8) | SlotIndex.FAULTY);
                model.put(slot, 0L);
            }
            else
            {
                final Long near = model.ceilingKey(slot);
                index.clear(near == null ? slot : near);
                model.remove(near == null ? slot : near);
            }
            final long none = index.firstSlotKept() - 1;
            assertEquals(model.isEmpty() ? none : model.lastKey(), index.lastSlot());
            assertEquals(Collections.frequency(model.values(), 0L), index.faultyCount());
            final Long below = model.lowerKey(slot);
            assertEquals(below == null ? none : below, index.lastSlotBelow(slot));
        }
        model.forEach((slot, position) -> assertEquals(position, index.position(slot)));
    }

    /** What the syncer does meanwhile. */
    private void moveSome(final Random random)
    {
        for (int steps = random.nextInt(4); steps > 0; steps--)
        {
            index.memory.work();
        }
        if (random.nextInt(100) == 0)
        {
            storage.capacity(random.nextBoolean() ? 0 : Long.MAX_VALUE);
        }
    }

    @Test
    void aJournalGoesOnBehindASlotFarAheadOfAllOthers()
    {
        final long far = 1L << 50;
        final BlockStorage storage = new BlockStorage();
        final MappedJournal journal = Journals.open(storage);
        Journals.append(journal, Journals.entry(3, BALLOT, 100));
        Journals.append(journal, Journals.entry(far, BALLOT, 100));
        final String line = Script.describe(Journals.entry(far, BALLOT, 100));
        assertEquals(line, Journals.read(journal, far));
        journal.close();

        final MappedJournal again = Journals.open(storage);
        Script.replay(again);

        assertEquals(line, Journals.read(again, far));
        assertEquals(far, again.lastSlot());
        assertEquals(0, again.faultyCount());
        again.dropAbove(5, 2 * BALLOT);
        assertEquals(3, again.lastSlot());
        assertEquals("nothing", Journals.read(again, far));
    }
}
