// SPDX-License-Identifier: Apache-2.0
package io.synod.tools.backup;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.stream.Stream;

import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import io.synod.LogOptions;
import io.synod.backup.BackupDamage;
import io.synod.backup.BackupOutput;
import io.synod.backup.BackupReader;
import io.synod.backup.BackupWriter;
import io.synod.backup.SyntheticBackup;
import io.synod.messaging.Messaging;
import io.synod.protocol.ConfigException;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** Manifests, streams, and the points to which their logs can be restored. */
final class StoredBackupTest
{
    /** Shorter than any field of a frame. */
    private static final int STEP = 3;

    @TempDir
    private Path directory;

    /** Collects a stream. */
    private static final class Collected extends ByteArrayOutputStream implements BackupOutput
    {
        @Override
        public boolean pollCapacity()
        {
            return true;
        }

        @Override
        public void write(final DirectBuffer buffer, final int index, final int length)
        {
            write(buffer.byteArray(), index, length);
        }

        @Override
        public void startAgain() throws IOException
        {
            throw new IOException("a stream cannot go back");
        }

        @Override
        public void finish()
        {
            // All bytes are here.
        }
    }

    /** Writes a log of three commands, after an attempt that breaks off. */
    private BackupSet.Log copy(final SetOutput output, final int id, final String name, final LogOptions options)
        throws IOException
    {
        final Path file = directory.resolve("log");
        SyntheticBackup.write(file, id, Collections.nCopies(3, new byte[1]));
        final UnsafeBuffer bytes = new UnsafeBuffer(Files.readAllBytes(file));
        try (BackupWriter writer = output.open(id))
        {
            writer.write(bytes, 0, 10);
            writer.startAgain();
            writer.write(bytes, 0, 100);
            writer.write(bytes, 100, bytes.capacity() - 100);
            return new BackupSet.Log(id, 2, writer.finish().digest(), name, options);
        }
    }

    private byte[] stream() throws IOException
    {
        final Collected bytes = new Collected();
        final StreamedSet stream = new StreamedSet("stream", bytes);
        stream.finish(new BackupSet(1, List.of(copy(stream, 0, BackupSet.MAIN, LogOptions.defaults()),
            copy(stream, 2, "t/0", LogOptions.defaults()), copy(stream, 3, "bank", Messaging.options("bank")))));
        return bytes.toByteArray();
    }

    private StoredBackup open(final byte[] bytes) throws IOException
    {
        return StoredBackup.open(Files.write(directory.resolve("stream"), bytes));
    }

    @Test
    void aStreamIsRejectedIfItIsTruncatedOrDamaged() throws IOException
    {
        final byte[] whole = stream();
        assertEquals(3 * Files.size(directory.resolve("log")), open(whole).verify());

        assertThrows(IOException.class, () -> open(Arrays.copyOf(whole, whole.length + 1)));
        final Path file = Files.write(directory.resolve("damaged"), whole);
        try (RandomAccessFile bytes = new RandomAccessFile(file.toFile(), "rw"))
        {
            for (int i = 0; i < whole.length; i += STEP)
            {
                bytes.seek(i);
                bytes.write(whole[i] ^ 0x80);
                assertThrows(IOException.class, () -> StoredBackup.open(file));
                bytes.seek(i);
                bytes.write(whole[i]);
            }
            for (int length = whole.length - 1; length >= 0; length -= STEP)
            {
                bytes.setLength(length);
                assertTrue(assertThrows(IOException.class, () -> StoredBackup.open(file)).getMessage()
                    .contains("is truncated"));
            }
        }
    }

    @Test
    void theReaderOfSingleLogsReportsAStreamAsANewerFormat() throws IOException
    {
        final UnsafeBuffer stream = new UnsafeBuffer(stream());

        assertTrue(assertThrows(BackupDamage.class, () -> BackupReader.verify(stream)).getMessage()
            .contains("has format 2"));
    }

    @Test
    void aManifestHasFormatTwoAndFormatOneIsRead() throws IOException
    {
        final List<BackupSet.Log> logs = List.of(new BackupSet.Log(2, 5, 0xab, "a", LogOptions.defaults()));
        final String line = "2 5 ab a " + LogOptions.defaults();
        assertEquals("synod-backup-set 2 7\n" + line + "\ncut CONSISTENT\n", new BackupSet(7, logs).text());
        assertEquals(new BackupSet(7, logs), BackupSet.parse("old", List.of("synod-backup-set 1 7", line)));

        for (final BackupSet set : List.of(new BackupSet(7, logs, BackupSet.Cut.NONE, List.of(), List.of("mind this")),
            new BackupSet(
                7, logs, BackupSet.Cut.CONSISTENT, List.of(new BackupSet.Missing(3, "b", "gone")), List.of())))
        {
            set.write(directory);
            assertTrue(set.text().startsWith("synod-backup-set 2 7\n"));
            assertEquals(set, BackupSet.read(directory));
            assertFalse(set.isComplete());
        }
    }

    @Test
    void aLogCanEndEarlierUnlessThatBreaksTheCut() throws IOException
    {
        final RestorePoints points = new RestorePoints(open(stream()));

        assertEquals(List.of(1L, 1L), shorten(points, "1", "t/0=1", "bank=2"));
        assertRefused("must be from 1 to 2", points, "t/0=3");
        assertRefused("must be from 1 to 2", points, "0");
        assertRefused("would break the consistent cut", points, "bank=1");
        assertRefused("name one of t/0", points, "t=1");
        assertRefused("given twice", points, "t/0=1", "t/0=2");
    }

    private static List<Long> shorten(final RestorePoints points, final String... values) throws IOException
    {
        return points.shorten(Stream.of(values).map(new RestorePoints.Converter()::convert).toList()).stream()
            .map(BackupSet.Log::through).toList();
    }

    private static void assertRefused(final String part, final RestorePoints points, final String... values)
    {
        final String message = assertThrows(ConfigException.class, () -> shorten(points, values)).getMessage();
        assertTrue(message.contains(part), message);
    }
}
