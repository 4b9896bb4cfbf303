// SPDX-License-Identifier: Apache-2.0
package io.synod.journal;

import java.util.List;
import java.util.Random;
import java.util.function.Consumer;

import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import io.synod.journal.memory.BlockStorage;
import io.synod.memory.MemoryJournal;
import io.synod.port.Journal;
import io.synod.protocol.Entry;
import io.synod.testkit.Replayed;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** The contract of {@link Journal}, and the positions that are reported durable. */
final class MappedJournalTest
{
    private static final long BALLOT = 1L << 8;

    /** Makes the same calls on a journal in memory and one in files, and then restarts the one in files. */
    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3, 4, 5, 6, 7, 8, 9, 10})
    void behavesAsAJournalInMemoryDoes(final long seed)
    {
        final Twins twins = new Twins(seed);
        for (int i = 0; i < 600; i++)
        {
            twins.step();
            twins.compare("seed " + seed + " step " + i);
        }
        twins.reopen();
    }

    @Test
    void replaysAfterAReopenWhatItReplayedBefore()
    {
        final BlockStorage storage = new BlockStorage();
        final MappedJournal journal = Journals.open(storage);
        final Script script = new Script(11, 700);
        while (journal.tailPosition() < 4L * Journals.SEGMENT_LENGTH)
        {
            if (!script.append(journal))
            {
                Journals.settle(journal);
            }
        }
        journal.close();

        final MappedJournal again = Journals.open(storage);

        assertEquals(script.lines(), Script.replay(again));
        assertEquals(2, again.life());
        assertEquals(journal.tailPosition(), again.tailPosition());
        assertEquals(0, again.faultyCount());
    }

    @Test
    void buildsABatchInPlace()
    {
        final BlockStorage storage = new BlockStorage();
        final MappedJournal journal = Journals.open(storage);
        final Entry whole = Journals.entry(1, BALLOT, 100);
        final int offset = journal.openBody(400);
        journal.bodyBuffer().putBytes(offset, whole.buffer(), 0, 100);
        final Entry entry = Journals.entry(1, BALLOT, 100).checksum(0);

        final long end = journal.closeBody(1, 0, entry);
        journal.place(1);

        assertEquals(whole.checksum(), entry.checksum());
        assertEquals(SegmentDescriptor.HEADER_LENGTH + RecordDescriptor.HEADER_LENGTH + 104, end);
        assertEquals(Script.describe(whole), Journals.read(journal, 1));
    }

    /** At FLUSHED the file has no trace of the body, because it is built in a separate buffer. */
    @ParameterizedTest
    @ValueSource(ints = {0, 1, 2})
    void leavesZerosBehindTheTailWhenAnOpenBodyIsAbandoned(final int next)
    {
        final BlockStorage storage = new BlockStorage();
        final MappedJournal journal = MappedJournal.open(
            storage, Journals.config().withDurability(Durability.WRITTEN), Journals.INCARNATION);
        final int offset = journal.openBody(1000);
        journal.bodyBuffer().setMemory(offset, 1000, (byte)0x5A);

        switch (next)
        {
            case 0 -> journal.appendPromise(BALLOT);
            case 1 -> Journals.append(journal, Journals.entry(1, BALLOT, 20));
            default -> journal.openBody(10);
        }

        assertZeroBehindTail(storage, journal);
    }

    @Test
    void answersFalseForSlotsThatHoldNothing()
    {
        final MappedJournal journal = Journals.open(new BlockStorage());
        Journals.append(journal, Journals.entry(5, BALLOT, 9));
        final Entry entry = new Entry();

        for (final long slot : new long[]{Long.MIN_VALUE, -1, 0, 1, 4, 6, 1L << 31, 1L << 62, Long.MAX_VALUE})
        {
            assertFalse(journal.read(slot, entry), () -> "slot " + slot);
            assertFalse(journal.readStaged(slot, entry), () -> "slot " + slot);
            assertFalse(journal.isFaulty(slot), () -> "slot " + slot);
        }
        assertEquals(5, journal.lastSlot());
        assertEquals(1, journal.firstSlotKept());
    }

    @Test
    void showsDecidedEntriesToReadersOfOtherThreads()
    {
        final BlockStorage storage = new BlockStorage();
        final MappedJournal journal = Journals.open(storage);
        final JournalReader reader = journal.newReader();
        final Entry entry = new Entry();
        assertFalse(reader.read(1, entry));

        final Entry whole = Journals.entry(1, BALLOT, 33);
        Journals.append(journal, whole);

        assertTrue(reader.read(1, entry));
        assertEquals(Script.describe(whole), Script.describe(entry));
    }

    @Test
    void vouchesForNothingThatIsNotForcedIfFlushed()
    {
        final MappedJournal journal = Journals.open(new BlockStorage());
        final long start = journal.durablePosition();
        assertEquals(journal.tailPosition(), start);

        final long entryEnd = Journals.append(journal, Journals.entry(1, BALLOT, 10));
        journal.appendPromise(2 * BALLOT);
        assertEquals(start, journal.durablePosition());

        assertTrue(journal.syncer().force());
        assertTrue(entryEnd < journal.durablePosition());
        assertEquals(journal.tailPosition(), journal.durablePosition());
        assertFalse(journal.syncer().force());
        assertEquals(1, journal.syncer().forces());
    }

    @Test
    void vouchesAtOnceForAllIfWrittenAndForcesNothing()
    {
        final MappedJournal journal = openWritten(new BlockStorage());
        final long entryEnd = Journals.append(journal, Journals.entry(1, BALLOT, 10));
        assertEquals(entryEnd, journal.durablePosition());

        final long promiseEnd = journal.appendPromise(2 * BALLOT);
        assertEquals(promiseEnd, journal.durablePosition());
        assertFalse(journal.syncer().force());
        assertEquals(0, journal.syncer().forces());
    }

    @ParameterizedTest
    @ValueSource(strings = {"FLUSHED", "WRITTEN"})
    void forcesAllWhenItIsClosed(final Durability durability)
    {
        final BlockStorage storage = new BlockStorage();
        final MappedJournal journal = MappedJournal.open(
            storage, Journals.config().withDurability(durability), Journals.INCARNATION);
        final Script script = new Script(3, 200);
        for (int i = 0; i < 30; i++)
        {
            assertTrue(script.append(journal));
        }
        journal.close();

        assertEquals(List.of(), storage.unforcedBlocks());
        storage.losePower((name, block) -> false, changes -> 0);
        assertEquals(script.lines(), Script.replay(openWritten(storage)));
    }

    @Test
    void vouchesForWhatItRecovered()
    {
        final BlockStorage storage = new BlockStorage();
        final MappedJournal journal = openWritten(storage);
        Journals.append(journal, Journals.entry(1, BALLOT, 10));
        journal.appendPromise(2 * BALLOT);

        final MappedJournal again = openWritten(storage);

        assertEquals(journal.tailPosition(), again.durablePosition());
    }

    private static MappedJournal openWritten(final BlockStorage storage)
    {
        return MappedJournal.open(
            storage, Journals.config().withDurability(Durability.WRITTEN), Journals.INCARNATION);
    }

    private static void assertZeroBehindTail(final BlockStorage storage, final MappedJournal journal)
    {
        final UnsafeBuffer bytes = storage.bytes(SegmentDescriptor.nameOf(0));
        for (int i = (int)journal.tailPosition(); i < bytes.capacity(); i++)
        {
            assertEquals(0, bytes.getByte(i), "byte " + i);
        }
    }

    /** One journal in memory, one in files, and the same calls for both. */
    private static final class Twins
    {
        private static final int MAX_SLOT = 90;

        private final Random random;
        private final Script script;
        private final BlockStorage storage = new BlockStorage();
        private final MemoryJournal memory = new MemoryJournal();
        private final MappedJournal mapped = Journals.open(storage);
        private final Entry found = new Entry();
        private final Entry wanted = new Entry();
        private long ballot = BALLOT;

        Twins(final long seed)
        {
            random = new Random(seed);
            script = new Script(seed, 300);
        }

        void step()
        {
            Journals.settle(mapped);
            final long slot = 1L + random.nextInt(MAX_SLOT);
            ballot += random.nextInt(4) == 0 ? BALLOT : 0;
            switch (random.nextInt(10))
            {
                case 0 -> both(journal -> journal.appendPromise(ballot));
                case 1 -> both(journal -> journal.appendDecidedMark(slot));
                case 2 -> acceptAgain(slot);
                case 3 -> acceptInPlace(slot);
                case 4 -> fill(slot);
                case 5 -> both(journal -> journal.dropAbove(slot, ballot));
                case 6 -> adopt(slot);
                default -> accept(slot);
            }
        }

        void compare(final String when)
        {
            assertEquals(memory.lastSlot(), mapped.lastSlot(), when);
            for (long slot = 0; slot <= MAX_SLOT + 1; slot++)
            {
                final String what = when + " slot " + slot;
                assertSame(memory.read(slot, wanted), mapped.read(slot, found), what);
                assertSame(memory.readStaged(slot, wanted), mapped.readStaged(slot, found), what);
                assertEquals(memory.isFaulty(slot), mapped.isFaulty(slot), what);
            }
        }

        /** Replays both and places each record, so that the same records count in both. */
        void reopen()
        {
            mapped.close();
            final MappedJournal again = Journals.open(storage);
            final MemoryJournal fresh = MemoryJournal.afterCrash(memory, memory.records().size(), record -> {});
            again.replay(new Replayed(again));
            fresh.replay(new Replayed(fresh));
            for (long slot = 0; slot <= MAX_SLOT + 1; slot++)
            {
                assertSame(fresh.read(slot, wanted), again.read(slot, found), "slot " + slot);
            }
        }

        private void assertSame(final boolean isWanted, final boolean isFound, final String what)
        {
            assertEquals(isWanted, isFound, what);
            if (isWanted)
            {
                assertEquals(Script.describe(wanted), Script.describe(found), what);
            }
        }

        private void accept(final long slot)
        {
            final Entry entry = script.entry(slot).ballot(ballot);
            final boolean isStaged = random.nextInt(3) == 0;
            both(journal ->
            {
                journal.appendAccept(1, 0, entry);
                count(journal, slot, isStaged);
            });
        }

        private void fill(final long slot)
        {
            final Entry entry = script.entry(slot).ballot(ballot);
            both(journal ->
            {
                journal.appendDecidedEntry(entry);
                journal.place(slot);
            });
        }

        private void acceptAgain(final long slot)
        {
            if (memory.read(slot, wanted))
            {
                final boolean isStaged = random.nextBoolean();
                both(journal ->
                {
                    journal.appendReAccept(ballot, 1, 0, slot);
                    count(journal, slot, isStaged);
                });
            }
        }

        private void acceptInPlace(final long slot)
        {
            final Entry entry = script.entry(slot).ballot(ballot);
            final byte[] body = new byte[entry.length()];
            entry.buffer().getBytes(0, body);
            final boolean isAbandoned = random.nextInt(4) == 0;
            both(journal ->
            {
                final int offset = journal.openBody(body.length + 10);
                journal.bodyBuffer().putBytes(offset, body);
                if (!isAbandoned)
                {
                    journal.closeBody(1, 0, entry.body(new UnsafeBuffer(body), 0, body.length));
                    journal.place(slot);
                }
            });
        }

        private void adopt(final long slot)
        {
            if (random.nextInt(3) == 0)
            {
                both(Journal::dropStaged);
            }
            else
            {
                final long through = slot + random.nextInt(20) - 2;
                both(journal -> journal.adopt(slot, Math.min(MAX_SLOT, through)));
            }
        }

        private void both(final Consumer<Journal> call)
        {
            call.accept(memory);
            call.accept(mapped);
        }

        private static void count(final Journal journal, final long slot, final boolean isStaged)
        {
            if (isStaged)
            {
                journal.stage(slot);
            }
            else
            {
                journal.place(slot);
            }
        }
    }
}
