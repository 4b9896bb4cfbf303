// SPDX-License-Identifier: Apache-2.0
package io.synod.backup;

import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;

import com.sun.management.ThreadMXBean;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import io.synod.protocol.Entry;
import io.synod.testkit.JavaProcess;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

/** The file of a backup: all of it is found again, and nothing else. */
final class BackupFileTest
{
    private static final int SLOTS = 10;

    @TempDir
    private Path directory;

    private final OldLog old = new OldLog(SLOTS);

    private Path file()
    {
        return directory.resolve("backup");
    }

    private List<String> names() throws IOException
    {
        try (Stream<Path> files = Files.list(directory))
        {
            return files.filter(Files::isRegularFile).map(path -> path.getFileName().toString()).sorted().toList();
        }
    }

    /** A member reads its log for a backup while it serves clients: garbage would make pauses. */
    @Test
    void readingAllocatesNothingForAnEntry() throws IOException
    {
        final int slots = 20_000;
        final OldLog longer = new OldLog(slots);
        final UnsafeBuffer piece = new UnsafeBuffer(new byte[4096]);
        final ThreadMXBean threads = (ThreadMXBean)ManagementFactory.getThreadMXBean();
        final long thread = Thread.currentThread().getId();
        long least = Long.MAX_VALUE;
        for (int i = 0; i < 20 && least > slots; i++)
        {
            try (BackupSource source = longer.source(slots))
            {
                final long before = threads.getThreadAllocatedBytes(thread);
                int length = source.read(piece, 0, piece.capacity());
                while (length > 0)
                {
                    length = source.read(piece, 0, piece.capacity());
                }
                least = Math.min(least, threads.getThreadAllocatedBytes(thread) - before);
            }
        }
        assertTrue(least <= slots, "more than a byte for each entry: " + least);
    }

    @Test
    void entriesComeBackWhole() throws IOException
    {
        final BackupSummary written = OldLog.write(old.source(SLOTS), file());

        final Entry[] next = { old.entry(1) };
        final BackupSummary read = BackupReader.read(BackupInput.of(file()), new BackupCheck.Contents()
        {
            @Override
            public void onSnapshot(
                final BackupHead head, final DirectBuffer buffer, final int index, final int length)
            {
                throw new AssertionError("there is none");
            }

            @Override
            public void onEntry(final BackupHead head, final Entry entry)
            {
                assertEquals(next[0].toString(), entry.toString());
                assertEquals(next[0].timeNs(), entry.timeNs());
                assertEquals(next[0].checksum(), entry.checksum());
                next[0] = entry.slot() == SLOTS ? null : old.entry(entry.slot() + 1);
            }
        });

        assertEquals(null, next[0]);
        assertEquals(written, read);
        assertEquals(Files.size(file()), read.length());
        assertEquals(1, read.firstSequence());
        assertEquals(old.lastSequence(), read.lastSequence());
        assertEquals(1, read.lowestThrough());
    }

    @Test
    void snapshotInsideIsTheFileOfTheMember() throws IOException
    {
        final BackupSummary written = OldLog.write(old.source(directory, 4, 6), file());

        final byte[] snapshot;
        try (Stream<Path> files = Files.list(directory.resolve("snapshots")))
        {
            snapshot = Files.readAllBytes(files.findFirst().orElseThrow());
        }
        final byte[] bytes = Files.readAllBytes(file());
        assertArrayEquals(snapshot, Arrays.copyOfRange(bytes, 128, 128 + snapshot.length));
        assertEquals(old.entry(4).firstSequence(), written.firstSequence());
        assertEquals(old.entry(6).nextSequence() - 1, written.lowestThrough());
        assertEquals(written, BackupReader.verify(file()));
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 7, 64, 100_000})
    void lengthOfThePiecesDoesNotMatter(final int pieceLength) throws IOException
    {
        OldLog.write(old.source(directory, 4, 6), file());
        final Path other = directory.resolve("other");
        try (BackupWriter writer = BackupWriter.create(other, false);
            BackupSource source = old.source(directory, 4, 6))
        {
            OldLog.send(source, writer, pieceLength);
            writer.finish();
        }
        assertEquals(Files.size(file()), Files.size(other));
        assertEquals(BackupReader.verify(other).lastSequence(), old.lastSequence());
    }

    @Test
    void eachDamagedByteIsFound() throws IOException
    {
        OldLog.write(old.source(directory, 4, 6), file());
        final byte[] sound = Files.readAllBytes(file());
        for (int offset = 0; offset < sound.length; offset++)
        {
            final byte[] damaged = sound.clone();
            damaged[offset] ^= (byte)(1 << offset % 8);

            final BackupDamage found =
                assertThrows(BackupDamage.class, () -> check(damaged, damaged.length), "byte " + offset);

            assertTrue(found.offset() <= offset, found.getMessage());
        }
        check(sound, sound.length);
    }

    @Test
    void eachFileThatWasCutShortIsFound() throws IOException
    {
        OldLog.write(old.source(directory, 4, 6), file());
        final byte[] sound = Files.readAllBytes(file());
        for (int length = sound.length - 1; length >= 0; length--)
        {
            final int shorter = length;

            final BackupDamage found = assertThrows(BackupDamage.class, () -> check(sound, shorter));

            assertTrue(found.getMessage().contains("truncated"), found.getMessage());
        }
        final byte[] longer = Arrays.copyOf(sound, sound.length + 1);
        assertThrows(BackupDamage.class, () -> check(longer, longer.length));
    }

    private static void check(final byte[] bytes, final int length) throws IOException
    {
        final BackupCheck check = new BackupCheck("backup", BackupCheck.DISCARD);
        check.accept(new UnsafeBuffer(bytes), 0, length);
        check.finish();
    }

    @Test
    void entryThatCannotBeReadEndsTheBackup() throws IOException
    {
        final IOException refused =
            assertThrows(IOException.class, () -> OldLog.write(old.source(SLOTS + 1), file()));

        assertTrue(refused.getMessage().contains("slot 11"), refused.getMessage());
        assertEquals(List.of(), names());
    }

    @Test
    void fileThatIsThereIsKeptUnlessItMayBeReplaced() throws IOException
    {
        Files.writeString(file(), "other");
        assertThrows(FileAlreadyExistsException.class, () -> BackupWriter.create(file(), false));

        try (BackupWriter writer = BackupWriter.create(file(), true))
        {
            OldLog.send(old.source(SLOTS), writer, 100);
            assertEquals("other", Files.readString(file()));
            assertThrows(IOException.class, () -> BackupWriter.create(file(), true));
            writer.finish();
        }

        assertEquals(old.lastSequence(), BackupReader.verify(file()).lastSequence());
        assertEquals(List.of("backup"), names());
    }

    @Test
    void backupOfAnotherMemberReplacesWhatWasWritten() throws IOException
    {
        try (BackupWriter writer = BackupWriter.create(file(), false))
        {
            OldLog.send(old.source(SLOTS), writer, 100);
            writer.startAgain();
            assertThrows(BackupDamage.class, writer::finish);
            OldLog.send(old.source(3), writer, 100);
            writer.finish();
        }
        assertEquals(3, BackupReader.verify(file()).head().lastSlot());
    }

    @Test
    void fullDiskLeavesNoHalfFile() throws Exception
    {
        final Path mount = Files.createDirectory(directory.resolve("small"));
        assumeTrue(
            JavaProcess.isDone("mount", "-t", "tmpfs", "-o", "size=64k", "tmpfs", mount.toString()),
            "a small file system cannot be mounted by this user");
        try
        {
            final OldLog longer = new OldLog(2000);
            final Path full = mount.resolve("backup");

            assertThrows(IOException.class, () -> OldLog.write(longer.source(2000), full));

            try (Stream<Path> files = Files.list(mount))
            {
                assertEquals(List.of(), files.toList());
            }
            OldLog.write(old.source(SLOTS), full);
        }
        finally
        {
            assertTrue(JavaProcess.isDone("umount", "-l", mount.toString()));
        }
    }
}
