// SPDX-License-Identifier: Apache-2.0
package io.synod.journal;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;

import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

import io.synod.journal.memory.BlockStorage;
import io.synod.protocol.Entry;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** The number of mappings is bounded, because the system limits it and a journal may have more files than that. */
@Tag("slow")
final class BoundedMappingsTest
{
    private static final int SEGMENT_LENGTH = 4096;
    private static final int SEGMENTS = 1_000;
    private static final int MAPPED = 8;
    private static final int BODY_LENGTH = 900;
    private static final long BALLOT = 1L << 8;

    /** Greatest number of segments ahead of the writer, as in {@link SegmentAllocator}. */
    private static final int AHEAD = 8;

    /** The last segments up to the tail, one that is being left, the writer's old ones, the syncer's, the mark. */
    private static final int LIMIT = AHEAD + 1 + MAPPED + 1 + MAPPED + 1 + 1;

    private static final int OF_READER = 2;

    @TempDir
    private Path directory;

    private final Entry entry = new Entry();

    private static JournalConfig config(final Durability durability)
    {
        return Journals.config().withSegmentLength(SEGMENT_LENGTH).withDurability(durability);
    }

    @BeforeAll
    static void isLeftOutInShortForm()
    {
        Assumptions.assumeFalse(Boolean.getBoolean("synod.short"), "no other JVM changes this much");
    }

    @ParameterizedTest
    @EnumSource
    void aLongJournalHasFewMappings(final Durability durability)
    {
        final BlockStorage storage = new BlockStorage();
        final MappedJournal journal = MappedJournal.open(storage, config(durability), Journals.INCARNATION);
        final JournalReader reader = journal.newReader();
        appendUntil(journal, (long)SEGMENTS * SEGMENT_LENGTH);
        for (long slot = 1; slot <= journal.lastSlot(); slot++)
        {
            assertTrue(journal.read(slot, entry) && entry.slot() == slot);
            assertTrue(reader.read(journal.lastSlot() + 1 - slot, entry));
        }
        journal.close();

        // The bound holds for a start too, which reads all files.
        final MappedJournal again = MappedJournal.open(storage, config(durability), Journals.INCARNATION);
        Script.replay(again);
        assertEquals(journal.lastSlot(), again.lastSlot());

        assertTrue(storage.mostMapped() <= LIMIT + OF_READER, "mapped " + storage.mostMapped());
    }

    @Test
    void aLongJournalHasFewMappingsAndDescriptorsInTheSystemsEyes() throws IOException
    {
        try (MappedJournal journal =
            MappedJournal.open(DiskStorage.open(directory), config(Durability.WRITTEN), Journals.INCARNATION))
        {
            final JournalReader reader = journal.newReader();
            appendUntil(journal, (long)SEGMENTS * SEGMENT_LENGTH);
            for (long slot = 1; slot <= journal.lastSlot(); slot++)
            {
                assertTrue(journal.read(slot, entry) && reader.read(slot, entry));
            }
            final List<String> held = OpenFiles.in(directory);
            // Two more for the descriptors of lock and mark, and two for the file of the slot index.
            assertTrue(held.size() <= LIMIT + OF_READER + 4, held::toString);
            reader.close();
            assertTrue(OpenFiles.in(directory).size() < held.size());
        }
        assertEquals(List.of(), OpenFiles.in(directory));
    }

    /** What a thread reads stays mapped while the writer, the syncer and other readers go on. */
    @Test
    void readersOfOldSegmentsSeeThemWhileTheWriterGoesOn()
    {
        try (MappedJournal journal =
            MappedJournal.open(DiskStorage.open(directory), config(Durability.WRITTEN), Journals.INCARNATION))
        {
            final AtomicLong decided = new AtomicLong();
            final List<CompletableFuture<Long>> reading = List.of(
                CompletableFuture.supplyAsync(() -> readAll(journal.newReader(), decided, 1)),
                CompletableFuture.supplyAsync(() -> readAll(journal.newReader(), decided, 7)));
            while (journal.tailPosition() < (long)SEGMENTS * SEGMENT_LENGTH)
            {
                appendUntil(journal, journal.tailPosition() + 1);
                decided.set(journal.lastSlot());
                final long old = 1 + journal.lastSlot() * 31 % journal.lastSlot();
                assertTrue(journal.read(old, entry) && entry.slot() == old);
            }
            decided.set(-journal.lastSlot());
            reading.forEach(reader -> assertEquals(journal.lastSlot(), reader.join()));
        }
    }

    /**
     * Reads each decided slot and one far away from it, until {@code decided} is negative, which means that there are
     * no more.
     */
    private static long readAll(final JournalReader reader, final AtomicLong decided, final long stride)
    {
        final Entry read = new Entry();
        long next = 1;
        for (long last = decided.get(); last >= 0 || next <= -last; last = decided.get())
        {
            if (next <= Math.abs(last))
            {
                check(reader, next, read);
                check(reader, 1 + next * stride % next, read);
                next++;
            }
        }
        return next - 1;
    }

    private static void check(final JournalReader reader, final long slot, final Entry read)
    {
        assertTrue(reader.read(slot, read));
        assertEquals(Script.describe(Journals.entry(slot, BALLOT, BODY_LENGTH)), Script.describe(read));
    }

    private static void appendUntil(final MappedJournal journal, final long position)
    {
        while (journal.tailPosition() < position)
        {
            if (Journals.append(journal, Journals.entry(journal.lastSlot() + 1, BALLOT, BODY_LENGTH)) ==
                MappedJournal.FULL)
            {
                Journals.settle(journal);
            }
        }
    }
}
