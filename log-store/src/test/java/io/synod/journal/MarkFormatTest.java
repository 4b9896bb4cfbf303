// SPDX-License-Identifier: Apache-2.0
package io.synod.journal;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.Files;
import java.nio.file.Path;

import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import io.synod.protocol.BatchDescriptor;
import io.synod.protocol.Entry;
import io.synod.protocol.EntryChecksum;
import io.synod.protocol.EntryKind;
import io.synod.protocol.VersionDescriptor;
import io.synod.role.Acceptor;
import io.synod.session.ProducerState;
import io.synod.session.RecentSequences;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** Releases that do not know what a journal has are told so by its format, and leave it as it is. */
final class MarkFormatTest
{
    private static final int FORMAT_OFFSET = 8;

    @TempDir
    private Path directory;

    private int formatAfter(final byte kind, final long slot) throws IOException
    {
        try (MappedJournal journal = Journals.open(DiskStorage.open(directory.resolve("journal"))))
        {
            final Entry entry = new Entry().slot(slot).ballot(3).originBallot(3).kind(kind).epoch(1).firstSequence(1)
                .timeNs(slot).noBody();
            assertTrue(new Acceptor(journal).takeDecided(entry.checksum(new EntryChecksum().compute(entry))) > 0);
        }
        return newestFormat();
    }

    /** Earlier releases look at both copies. */
    private int newestFormat() throws IOException
    {
        final ByteBuffer mark = ByteBuffer.wrap(Files.readAllBytes(directory.resolve("journal").resolve(Mark.NAME)))
            .order(ByteOrder.LITTLE_ENDIAN);
        return Math.max(mark.getInt(FORMAT_OFFSET), mark.getInt(mark.capacity() / 2 + FORMAT_OFFSET));
    }

    @Test
    void theFirstProducerChangesTheFormatBeforeAnyFsyncOfTheJournal() throws IOException
    {
        final DirectBuffer state = new ProducerState("importer", "", 1, 7, 0, 1, new RecentSequences(0)).encode();
        final UnsafeBuffer body = new UnsafeBuffer(new byte[BatchDescriptor.OPEN_LENGTH + state.capacity()]);
        body.putBytes(BatchDescriptor.OPEN_LENGTH, state, 0, state.capacity());
        try (MappedJournal journal = Journals.open(DiskStorage.open(directory.resolve("journal"))))
        {
            final Entry entry = new Entry().slot(1).ballot(3).originBallot(3).kind(EntryKind.SESSION_OPEN).epoch(1)
                .firstSequence(1).timeNs(1).body(body, 0, body.capacity());
            assertTrue(new Acceptor(journal).takeDecided(entry.checksum(new EntryChecksum().compute(entry))) > 0);
            assertEquals(4, newestFormat());
        }
        assertEquals(4, formatAfter(EntryKind.RESTORED, 2), "for good");
    }

    @Test
    void theFirstActivationChangesTheFormatBeforeAnyFsyncOfTheJournal() throws IOException
    {
        final DirectBuffer body = VersionDescriptor.encode(0, 1, new byte[3]);
        try (MappedJournal journal = Journals.open(DiskStorage.open(directory.resolve("journal"))))
        {
            final Entry entry = new Entry().slot(1).ballot(3).originBallot(3).kind(EntryKind.VERSION).epoch(1)
                .firstSequence(1).timeNs(1).body(body, 0, body.capacity());
            assertTrue(new Acceptor(journal).takeDecided(entry.checksum(new EntryChecksum().compute(entry))) > 0);

            assertEquals(5, newestFormat());
        }

        assertEquals(5, formatAfter(EntryKind.RESTORED, 2), "for good");
    }

    @Test
    void theEntryBehindABackupNeedsANewFormat() throws IOException
    {
        assertEquals(1, formatAfter(EntryKind.NO_OP, 1));
        formatAfter(EntryKind.RESTORED, 2);
        assertEquals(3, formatAfter(EntryKind.NO_OP, 3), "for good");
    }

    @Test
    void aSubjectNeedsFormatSixBeforeItIsStored() throws IOException
    {
        final UnsafeBuffer body = new UnsafeBuffer(new byte[32]);
        BatchDescriptor.putHeader(body, 0, 1, 1, 2);
        BatchDescriptor.splitSubject(body, 0, 0, 1);
        try (MappedJournal journal = Journals.open(DiskStorage.open(directory.resolve("journal"))))
        {
            final Entry entry = new Entry().slot(1).ballot(3).originBallot(3).kind(EntryKind.BATCH).epoch(1)
                .firstSequence(1).commandCount(1).timeNs(1).body(body, 0, body.capacity());
            assertTrue(new Acceptor(journal).takeDecided(entry.checksum(new EntryChecksum().compute(entry))) > 0);

            assertEquals(6, newestFormat());
        }

        assertEquals(6, formatAfter(EntryKind.RESTORED, 2), "for good");
    }
}
