// SPDX-License-Identifier: Apache-2.0
package io.synod.journal;

import java.util.ArrayList;
import java.util.List;
import java.util.Random;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import io.synod.journal.memory.BlockStorage;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** Only records that a force has covered are reported durable, and nothing is forced after a failure. */
final class ForceTest
{
    private static final long BALLOT = 1L << 8;

    @Test
    void aJournalWhoseForceHasFailedIsClosedWithoutSayingThatAllIsWell()
    {
        final BlockStorage storage = new BlockStorage();
        final MappedJournal journal = Journals.open(storage);
        Journals.settle(journal);
        journal.appendPromise(1L << 8);
        storage.failNextForce();
        assertThrows(StorageFault.class, () -> journal.syncer().force());
        assertThrows(StorageFault.class, journal::close);
        assertFalse(Mark.open(storage).isClean());
    }

    @Test
    void refusesForEverAfterAFailedForce()
    {
        final BlockStorage storage = new BlockStorage();
        final MappedJournal journal = Journals.open(storage);
        Journals.settle(journal);
        final long before = journal.durablePosition();
        Journals.append(journal, Journals.entry(1, BALLOT, 100));
        storage.failNextForce();

        assertThrows(StorageFault.class, () -> journal.syncer().doWork(0));

        for (int i = 0; i < 3; i++)
        {
            assertRefused(() -> journal.syncer().doWork(0));
            assertRefused(() -> journal.syncer().force());
            assertRefused(() -> journal.syncer().makeSegment(0));
        }
        assertRefused(journal::close);
        assertEquals(before, journal.durablePosition());
        assertEquals(0, journal.syncer().forces());
    }

    /** The file for the next segment is forced too, and after a failure its contents are unknown. */
    @Test
    void refusesForEverAfterASegmentCouldNotBeForced()
    {
        final BlockStorage storage = new BlockStorage();
        final MappedJournal journal = Journals.open(storage);
        assertEquals(1, journal.syncer().makeSegment(0));
        storage.failNextForce();

        assertThrows(StorageFault.class, () -> journal.syncer().makeSegment(0));

        assertRefused(() -> journal.syncer().makeSegment(0));
        assertRefused(() -> journal.syncer().doWork(0));
        assertEquals(List.of(SegmentDescriptor.nameOf(0)), storage.namesEnding(".segment"));
    }

    @Test
    void theWritersThreadForcesWhatIsNew()
    {
        final MappedJournal journal = Journals.open(new BlockStorage());
        Journals.settle(journal);
        assertFalse(journal.syncer().tryForce());
        Journals.append(journal, Journals.entry(1, BALLOT, 100));

        assertTrue(journal.syncer().tryForce());

        assertEquals(journal.tailPosition(), journal.durablePosition());
    }

    @ParameterizedTest
    @ValueSource(booleans = { true, false })
    void eitherThreadStoresTheMarkAfterTheWritersForce(final boolean isWriter)
    {
        final BlockStorage storage = new BlockStorage();
        final MappedJournal journal = Journals.open(storage);
        Journals.settle(journal);
        final long before = journal.durablePosition();
        Journals.append(journal, Journals.entry(1, BALLOT, 100));
        assertTrue(journal.syncer().tryForce());
        assertEquals(before, Mark.open(storage).durablePosition(), "the vote does not wait for it");

        if (isWriter)
        {
            journal.syncer().tryMark();
        }
        else
        {
            journal.syncer().doWork(0);
        }

        assertEquals(journal.tailPosition(), Mark.open(storage).durablePosition());
    }

    /** Both would use the same mappings and write the same mark. */
    @Test
    void onlyOneThreadForcesAtATime()
    {
        final BlockStorage storage = new BlockStorage();
        final MappedJournal journal = Journals.open(storage);
        Journals.settle(journal);
        final List<Object> meanwhile = new ArrayList<>();
        storage.whileForcing(() ->
        {
            meanwhile.add(journal.syncer().doWork(0));
            meanwhile.add(journal.syncer().tryForce());
        });

        Journals.append(journal, Journals.entry(1, BALLOT, 100));
        assertTrue(journal.syncer().tryForce());
        Journals.append(journal, Journals.entry(2, BALLOT, 100));
        assertEquals(1, journal.syncer().doWork(0));

        assertEquals(List.of(0, false, 0, false), meanwhile);
    }

    @Test
    void wakesTheWriterAsSoonAsItsRecordsAreDurable()
    {
        final BlockStorage storage = new BlockStorage();
        final MappedJournal journal = Journals.open(storage);
        Journals.settle(journal);
        final long marked = markedPosition(storage);
        Journals.append(journal, Journals.entry(1, BALLOT, 100));
        final List<Long> atWakeUp = new ArrayList<>();

        journal.syncer().doWork(0, () -> atWakeUp.addAll(List.of(journal.durablePosition(), markedPosition(storage))));

        assertEquals(List.of(journal.tailPosition(), marked), atWakeUp);
        assertEquals(journal.tailPosition(), markedPosition(storage));
    }

    private static long markedPosition(final BlockStorage storage)
    {
        try (Mark mark = Mark.open(storage))
        {
            return mark.durablePosition();
        }
    }

    @Test
    void theWritersThreadForcesNothingAfterAFailure()
    {
        final BlockStorage storage = new BlockStorage();
        final MappedJournal journal = Journals.open(storage);
        Journals.settle(journal);
        Journals.append(journal, Journals.entry(1, BALLOT, 100));
        storage.failNextForce();

        assertThrows(StorageFault.class, () -> journal.syncer().tryForce());

        assertRefused(() -> journal.syncer().tryForce());
        assertRefused(() -> journal.syncer().doWork(0));
    }

    @Test
    void vouchesForNothingAfterAFailedForce()
    {
        final BlockStorage storage = new BlockStorage();
        final MappedJournal journal = Journals.open(storage);
        Journals.settle(journal);
        Journals.append(journal, Journals.entry(1, BALLOT, 100));
        storage.failNextForce();
        assertThrows(StorageFault.class, () -> journal.syncer().force());
        storage.losePower((name, block) -> false, changes -> 0);

        assertEquals(List.of(), Script.replay(Journals.open(storage)));
    }

    /** Appends records during each force. Then the power fails, and only what was forced is left. */
    @Test
    void reportsOnlyWhatTheForceCovered()
    {
        for (int seed = 0; seed < 200; seed++)
        {
            final Race race = new Race(seed);
            race.run();
            race.check("seed " + seed);
        }
    }

    @Test
    void takesAllThatCameMeanwhileInTheNextForce()
    {
        final BlockStorage storage = new BlockStorage();
        final MappedJournal journal = Journals.open(storage);
        Journals.settle(journal);
        for (int slot = 1; slot <= 50; slot++)
        {
            Journals.append(journal, Journals.entry(slot, BALLOT, 50));
        }

        assertTrue(journal.syncer().force());

        assertEquals(1, journal.syncer().forces());
        assertEquals(journal.tailPosition(), journal.durablePosition());
        assertFalse(journal.syncer().force());
    }

    private static void assertRefused(final Executable call)
    {
        final StorageFault fault = assertThrows(StorageFault.class, call);
        assertTrue(fault.getMessage().contains("an earlier fsync failed"), fault.getMessage());
    }

    /** Appends a record during each operation of the syncer. */
    private static final class Race
    {
        private final BlockStorage storage = new BlockStorage(this::onOperation);
        private final Random random;
        private final Script script;
        private final MappedJournal journal;
        private boolean isForcing;
        private long durable;

        Race(final long seed)
        {
            random = new Random(seed);
            script = new Script(seed, 400);
            journal = Journals.open(storage);
            Journals.settle(journal);
        }

        void run()
        {
            for (int i = 0; i < 20; i++)
            {
                appendSome();
                isForcing = true;
                journal.syncer().doWork(0);
                isForcing = false;
                durable = journal.durablePosition();
            }
        }

        void check(final String what)
        {
            assertTrue(durable < journal.tailPosition(), what);
            storage.losePower((name, block) -> false, changes -> 0);
            final List<String> found = Script.replay(Journals.open(storage));
            assertTrue(found.size() >= script.countThrough(durable), what);
            assertEquals(script.lines().subList(0, found.size()), found, what);
        }

        private void onOperation()
        {
            if (isForcing)
            {
                // Appending causes operations too, which must not append again.
                isForcing = false;
                appendSome();
                isForcing = true;
            }
        }

        private void appendSome()
        {
            for (int i = 1 + random.nextInt(3); i > 0; i--)
            {
                script.append(journal);
            }
        }
    }
}
