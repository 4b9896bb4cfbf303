// SPDX-License-Identifier: Apache-2.0
package io.synod.feed;

import java.util.SplittableRandom;

import org.junit.jupiter.api.Test;

import io.synod.protocol.Entry;
import io.synod.protocol.Slot;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** The binary search for a time, compared with a linear search in seeded logs. */
final class TimeSearchTest
{
    private static final int SEEDS = 2_000;

    /** A log in which times repeat and some entries have no commands. */
    private static final class Log implements EntryReader
    {
        private final SplittableRandom random;
        private final int slots;
        private final long[] timesNs;
        /** The first sequence of each slot, and of the slot after the last. */
        private final long[] sequences;
        private int firstSlot;
        private boolean knowsTruncatedTime;
        private double damageChance;
        private double truncationChance;

        private Log(final long seed)
        {
            random = new SplittableRandom(seed);
            slots = random.nextInt(40);
            timesNs = new long[slots + 1];
            sequences = new long[slots + 2];
            sequences[1] = 1;
            for (int slot = 1; slot <= slots; slot++)
            {
                timesNs[slot] = timesNs[slot - 1] + random.nextInt(3);
                sequences[slot + 1] = sequences[slot] + random.nextInt(3);
            }
            firstSlot = random.nextBoolean() ? 1 : random.nextInt(1, slots + 2);
        }

        @Override
        public boolean read(final long slot, final Entry into)
        {
            assertTrue(slot >= Slot.FIRST && slot <= slots, "reads the undecided slot " + slot);
            if (random.nextDouble() < truncationChance)
            {
                firstSlot = random.nextInt(firstSlot, slots + 2);
            }
            final int i = (int)slot;
            into.timeNs(timesNs[i]).firstSequence(sequences[i]).commandCount((int)(sequences[i + 1] - sequences[i]));
            return slot >= firstSlot && random.nextDouble() >= damageChance;
        }

        @Override
        public long firstSlotKept()
        {
            return firstSlot;
        }

        @Override
        public long latestTimeBefore(final long firstSlotKept)
        {
            return knowsTruncatedTime ? timesNs[(int)firstSlotKept - 1] : Long.MAX_VALUE;
        }

        @Override
        public long firstSequenceKept()
        {
            return sequences[firstSlot];
        }

        /** The first slot at or after a time, as if nothing were truncated. */
        private int scan(final long timeNs)
        {
            int slot = 1;
            while (slot <= slots && timesNs[slot] < timeNs)
            {
                slot++;
            }
            return slot;
        }
    }

    private static long search(final EntryReader reader, final long decidedThrough, final long timeNs)
    {
        final TimeSearch search = new TimeSearch(timeNs);
        assertEquals(0, search.result());
        search.run(reader, decidedThrough);
        return search.result();
    }

    @Test
    void startsAfterTruncatedCommandsOnlyIfAllAreEarlier()
    {
        for (long seed = 1; seed <= SEEDS; seed++)
        {
            final Log log = new Log(seed);
            log.knowsTruncatedTime = true;
            for (long timeNs = 0; timeNs <= log.timesNs[log.slots] + 1; timeNs++)
            {
                final int slot = log.scan(timeNs);
                final long expected = slot >= log.firstSlot ? log.sequences[slot] : 1;
                assertEquals(expected, search(log, log.slots, timeNs), "seed " + seed + ", time " + timeNs);
            }
        }
    }

    @Test
    void findsWhatALinearSearchFinds()
    {
        for (long seed = 1; seed <= SEEDS; seed++)
        {
            final Log log = new Log(seed);
            for (long timeNs = 0; timeNs <= log.timesNs[log.slots] + 1; timeNs++)
            {
                final int slot = log.scan(timeNs);
                final long expected = slot > log.firstSlot ? log.sequences[slot] : 1;
                assertEquals(expected, search(log, log.slots, timeNs), "seed " + seed + ", time " + timeNs);
            }
        }
    }

    @Test
    void skipsNothingIfEntriesAreDamagedOrTruncatedDuringTheSearch()
    {
        for (long seed = 1; seed <= SEEDS; seed++)
        {
            final Log log = new Log(seed);
            log.damageChance = 0.2;
            log.truncationChance = 0.2;
            final long timeNs = log.random.nextLong(log.timesNs[log.slots] + 2);

            final long found = search(log, log.slots, timeNs);

            assertTrue(found >= 1 && found <= log.sequences[log.scan(timeNs)], "seed " + seed + " finds " + found);
        }
    }

    @Test
    void readsAtMostFortyOfATrillionEntries()
    {
        final long slots = 1_000_000_000_000L;
        final int[] reads = new int[1];
        final EntryReader log = (slot, into) ->
        {
            assertTrue(++reads[0] <= 40, "the search scans the log");
            into.timeNs(10 * slot).firstSequence(slot).commandCount(1);
            return true;
        };
        for (final long slot : new long[]{1, 2, 123_456_789_012L, slots, slots + 1})
        {
            reads[0] = 0;
            assertEquals(slot, search(log, slots, 10 * slot - 5));
        }
    }
}
