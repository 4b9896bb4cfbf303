// SPDX-License-Identifier: Apache-2.0
package io.synod.journal;

import java.io.IOException;
import java.nio.ByteOrder;
import java.nio.file.Files;
import java.nio.file.Path;

import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import io.synod.journal.memory.BlockStorage;
import io.synod.protocol.Entry;
import io.synod.protocol.EntryChecksum;
import io.synod.protocol.EntryKind;
import io.synod.role.Acceptor;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** Release 1.1.0 would misread refused commands, and refuses a journal if either copy of its mark is above format 6. */
final class MarkFormatTest
{
    private static final int FORMAT_OFFSET = 8;
    private static final int COPY_LENGTH = 512;

    @TempDir
    private Path directory;

    @Test
    void aNewJournalHasFormatSeven() throws IOException
    {
        open().close();

        assertEquals(7, newestFormat());
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2, 3, 4, 5, 6})
    void anOldJournalMovesToFormatSevenWithItsFirstEntryAndNotBefore(final int format) throws IOException
    {
        createWith(format);
        open().close();
        assertEquals(Math.max(format, 2), newestFormat());

        try (MappedJournal journal = open())
        {
            final Entry entry = new Entry().slot(1).ballot(3).originBallot(3).kind(EntryKind.NO_OP).epoch(1)
                .firstSequence(1).timeNs(1).noBody();
            assertTrue(new Acceptor(journal).takeDecided(entry.checksum(new EntryChecksum().compute(entry))) > 0);
            assertEquals(7, newestFormat());
        }
        open().close();
        assertEquals(7, newestFormat());
    }

    @Test
    void anOldJournalMovesToFormatSevenWithAnInstalledSnapshot() throws IOException
    {
        createWith(6);
        try (MappedJournal journal = open())
        {
            journal.appendSnapshot(3, 10);

            assertEquals(7, newestFormat());
        }
    }

    @Test
    void theNewFormatIsSyncedWithTheFirstEntry()
    {
        final BlockStorage storage = new BlockStorage();
        Journals.open(storage).close();
        putFormat(storage.bytes(Mark.NAME), 6);
        storage.makeDurable(Mark.NAME);
        try (MappedJournal journal = Journals.open(storage))
        {
            Journals.append(journal, 1, 1);
            Journals.settle(journal);

            assertTrue(storage.isForced(Mark.NAME, 0, 2 * COPY_LENGTH));
        }
    }

    private MappedJournal open()
    {
        return Journals.open(DiskStorage.open(directory.resolve("journal")));
    }

    private Path markFile()
    {
        return directory.resolve("journal").resolve(Mark.NAME);
    }

    private void createWith(final int format) throws IOException
    {
        open().close();
        final byte[] bytes = Files.readAllBytes(markFile());
        putFormat(new UnsafeBuffer(bytes), format);
        Files.write(markFile(), bytes);
    }

    private static void putFormat(final UnsafeBuffer mark, final int format)
    {
        for (int offset = 0; offset < mark.capacity(); offset += COPY_LENGTH)
        {
            final UnsafeBuffer copy = new UnsafeBuffer(mark, offset, COPY_LENGTH);
            copy.putInt(FORMAT_OFFSET, format, ByteOrder.LITTLE_ENDIAN);
            SmallFile.putChecksum(copy, format == 1 ? 48 : 56);
        }
    }

    private int newestFormat() throws IOException
    {
        final UnsafeBuffer mark = new UnsafeBuffer(Files.readAllBytes(markFile()));
        return Math.max(mark.getInt(FORMAT_OFFSET, ByteOrder.LITTLE_ENDIAN),
            mark.getInt(COPY_LENGTH + FORMAT_OFFSET, ByteOrder.LITTLE_ENDIAN));
    }
}
