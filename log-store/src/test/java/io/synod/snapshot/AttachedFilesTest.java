// SPDX-License-Identifier: Apache-2.0
package io.synod.snapshot;

import java.io.IOException;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.BasicFileAttributes;
import java.nio.file.attribute.FileTime;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.stream.Stream;

import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import io.synod.journal.ScanInput;
import io.synod.snapshot.SnapshotStorage.SnapshotFile;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** Snapshots with attached files, on a real disk. {@code AttachedFileMutantTest} covers crashes and full disks. */
class AttachedFilesTest
{
    private static final int LENGTH = 300_000;

    @TempDir
    Path directory;

    private SnapshotStore store;
    /** The bytes that the stores have read from attached files, and the files that they have synced. */
    private long readBytes;
    private final List<String> synced = new ArrayList<>();
    private boolean isLinking = true;
    private boolean isSyncFailing;
    private boolean isOutOfDescriptors;

    @BeforeEach
    void openStore() throws IOException
    {
        store = open("member");
    }

    private SnapshotStore open(final String member) throws IOException
    {
        final SnapshotStorage disk = new DiskSnapshotStorage(Files.createDirectories(directory.resolve(member)));

        return SnapshotStore.open(watched(SnapshotStorage.class, disk, null), true);
    }

    /** Wraps a storage, or its file with the given name, to count and to fail operations. */
    private <T> T watched(final Class<T> type, final Object real, final String name)
    {
        final boolean isAttached = name != null && (name.endsWith(".file") || name.endsWith(".tmp"));

        return type.cast(Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type}, (self, method, args) ->
        {
            if (method.getName().startsWith("link") && !isLinking)
            {
                return false;
            }
            if (isOutOfDescriptors && "open".equals(method.getName()) && ((String)args[0]).endsWith(".file"))
            {
                throw new IOException("too many open files");
            }
            if (isAttached && "read".equals(method.getName()))
            {
                readBytes += ((ByteBuffer)args[1]).remaining();
            }
            if (isAttached && "force".equals(method.getName()) && synced.add(name) && isSyncFailing)
            {
                throw new IOException("input/output error");
            }
            try
            {
                final Object result = method.invoke(real, args);
                return result instanceof SnapshotFile ? watched(SnapshotFile.class, result, (String)args[0]) : result;
            }
            catch (final InvocationTargetException ex)
            {
                throw ex.getCause();
            }
        }));
    }

    private static byte[] contents(final String name)
    {
        final byte[] bytes = new byte[LENGTH];
        new Random(name.hashCode()).nextBytes(bytes);

        return bytes;
    }

    private Path source(final String name) throws IOException
    {
        final Path file = directory.resolve(name);

        return Files.exists(file) ? file : Files.write(file, contents(name));
    }

    private SnapshotInfo write(final SnapshotStore into, final long slot, final String... names) throws IOException
    {
        try (SnapshotWriter writer = into.create(Snapshots.head(slot)))
        {
            for (final String name : names)
            {
                writer.attach(source(name), () -> {});
            }
            return writer.finish();
        }
    }

    private Path pooled(final String name) throws IOException
    {
        for (final Path file : pool())
        {
            if (Arrays.equals(contents(name), Files.readAllBytes(file)))
            {
                return file;
            }
        }
        throw new AssertionError(name + " is not in the pool");
    }

    private List<Path> pool() throws IOException
    {
        try (Stream<Path> files = Files.list(directory.resolve("member/snapshots")))
        {
            return files.filter(file -> !file.toString().matches(".*[.](snapshot|part)")).toList();
        }
    }

    /** Damages a file as a disk would, without changing its modification time. */
    private static void flip(final Path file, final int offset) throws IOException
    {
        final FileTime modified = Files.getLastModifiedTime(file);
        final byte[] bytes = Files.readAllBytes(file);
        bytes[offset] ^= 1;
        Files.write(file, bytes, StandardOpenOption.WRITE);
        Files.setLastModifiedTime(file, modified);
    }

    /** Sends a snapshot until {@code limit} bytes were needed, finishes it if possible, and returns the bytes sent. */
    private long send(final SnapshotStore peer, final SnapshotInfo info, final long limit) throws IOException
    {
        final UnsafeBuffer piece = new UnsafeBuffer(new byte[16 << 10]);
        long sent = 0;
        try (SnapshotReader reader = peer.open(info); IncomingSnapshot incoming = store.receive(info))
        {
            while (incoming.nextOffset() < info.length() && sent < limit)
            {
                final int length = reader.readPiece(incoming.nextOffset(), piece, 0, piece.capacity());
                assertTrue(incoming.write(incoming.nextOffset(), piece, 0, length));
                sent += length;
            }
            if (incoming.nextOffset() == info.length())
            {
                incoming.finish();
            }
        }

        return sent;
    }

    private static byte[] image(final SnapshotStore from, final SnapshotInfo info) throws IOException
    {
        final UnsafeBuffer image = new UnsafeBuffer(new byte[(int)info.length()]);
        try (SnapshotReader reader = from.open(info))
        {
            int offset = 0;
            while (offset < image.capacity())
            {
                offset += reader.readPiece(offset, image, offset, image.capacity());
            }
        }

        return image.byteArray();
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void readsAndSyncsOnlyNewFilesAlsoAfterARestart(final boolean isSameFileSystem) throws IOException
    {
        isLinking = isSameFileSystem;
        write(store, 1, "a", "b");
        assertEquals(2 * LENGTH, readBytes);
        assertEquals(isSameFileSystem, Files.isSameFile(source("a"), pooled("a")));
        assertTrue(synced.containsAll(List.of("attached-0.tmp", "attached-1.tmp")), synced::toString);

        synced.clear();
        final SnapshotInfo second = write(store, 2, "b", "c");
        assertEquals(3 * LENGTH, readBytes);
        assertEquals(Set.of("attached-1.tmp"), Set.copyOf(synced));
        assertEquals(second.length() - LENGTH, store.addedLength());

        store = open("member");
        try (SnapshotReader reader = store.open(second))
        {
            reader.verifyFiles();
            reader.extract(0, directory.resolve("restored"), () -> {});
            assertThrows(IOException.class, () -> reader.extract(2, directory.resolve("none"), () -> {}));
        }
        assertArrayEquals(contents("b"), Files.readAllBytes(source("restored")));
        assertEquals(isSameFileSystem, Files.isSameFile(source("restored"), pooled("b")));
        readBytes = 0;
        write(store, 3, "restored");
        assertEquals(0, readBytes);
    }

    @Test
    void attachingReadsNothingAndTheSourceMayThenBeDeleted() throws IOException
    {
        try (SnapshotWriter writer = store.create(Snapshots.head(1)))
        {
            writer.attach(source("a"), () -> {});
            assertEquals(0, readBytes);
            Files.delete(source("a"));
            store.verify(writer.finish());
        }
        assertEquals(List.of(pooled("a")), pool());
    }

    @Test
    void onlyASnapshotWithFilesHasFormatTwo() throws IOException
    {
        assertEquals(1, image(store, write(store, 1))[SnapshotFormat.FORMAT_OFFSET]);
        assertEquals(2, image(store, write(store, 2, "a"))[SnapshotFormat.FORMAT_OFFSET]);
    }

    @Test
    void deletesAFileWhenNoSnapshotAndNoReaderNeedsIt() throws IOException
    {
        final SnapshotInfo first = write(store, 1, "a", "b");
        try (SnapshotReader reader = store.open(first))
        {
            // The same slot, so this replaces the snapshot that is being read.
            write(store, 1, "b", "c");
            store.keepNewest(1);
            reader.verifyFiles();
        }
        try (SnapshotWriter abandoned = store.create(Snapshots.head(2)))
        {
            abandoned.attach(source("d"), () -> {});
        }
        assertEquals(Set.of(pooled("b"), pooled("c")), Set.copyOf(pool()));
    }

    @Test
    void keepsTheFilesOfASnapshotThatItCannotRead() throws IOException
    {
        final SnapshotInfo info = write(store, 1, "a");
        flip(directory.resolve("member/snapshots").resolve(info.fileName()), SnapshotFormat.FORMAT_OFFSET);

        assertEquals(List.of(), open("member").list());
        assertEquals(1, pool().size());
    }

    @Test
    void sendsOnlyMissingFilesAndResumesAfterARestartEvenWithANewerSnapshot() throws IOException
    {
        final SnapshotStore peer = open("peer");
        write(store, 1, "b");
        assertEquals(1, send(peer, write(peer, 2, "b", "a", "a"), Long.MAX_VALUE) / LENGTH);

        send(peer, write(peer, 3, "a", "c", "d", "e"), 5 * LENGTH / 2);
        store = open("member");
        assertEquals(2, store.list().get(0).head().slot());

        final SnapshotInfo newer = write(peer, 4, "c", "e", "d", "b");
        assertEquals(1, send(peer, newer, Long.MAX_VALUE) / LENGTH);
        store.keepNewest(1);
        store.verify(newer);
        assertEquals(4, pool().size());
    }

    @Test
    void acceptsBytesThatSpanSkippedFilesAndAsksAgainForADamagedFile() throws IOException
    {
        final SnapshotStore peer = open("peer");
        write(store, 1, "b");
        final SnapshotInfo info = write(peer, 2, "a", "b", "c");
        final byte[] image = image(peer, info);
        try (IncomingSnapshot incoming = store.receive(info))
        {
            image[image.length - 9] ^= 1;
            assertThrows(SnapshotDamage.class, () -> incoming.write(0, new UnsafeBuffer(image), 0, image.length));
            assertEquals(image.length - LENGTH, incoming.nextOffset());
            assertThrows(IllegalStateException.class, incoming::finish);

            image[image.length - 9] ^= 1;
            incoming.write(incoming.nextOffset(), new UnsafeBuffer(image), image.length - LENGTH, LENGTH);
            store.verify(incoming.finish());
        }
    }

    @Test
    void theCheckOfABackupFindsEachDamagedByte() throws IOException
    {
        Files.writeString(directory.resolve("x"), "short");
        Files.writeString(directory.resolve("y"), "a little longer");
        final SnapshotInfo info = write(store, 1, "x", "y", "x");
        final byte[] image = image(store, info);
        final SnapshotCheck intact = new SnapshotCheck("backup", info);
        intact.accept(new UnsafeBuffer(image), 0, image.length - 1);
        assertFalse(intact.isComplete());
        intact.accept(new UnsafeBuffer(image), image.length - 1, 1);
        assertTrue(intact.isComplete());

        for (int i = 0; i < image.length; i++)
        {
            final byte[] damaged = image.clone();
            damaged[i] ^= 3;
            assertThrows(SnapshotDamage.class,
                () -> new SnapshotCheck("backup", info).accept(new UnsafeBuffer(damaged), 0, damaged.length), "" + i);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"verify", "scan", "send", "missing", "truncated"})
    void aDamagedFileDamagesEachSnapshotThatHasItAndOnlyItIsSentAgain(final String how) throws IOException
    {
        final SnapshotInfo other = write(store, 1, "a");
        write(store, 2, "b");
        final SnapshotInfo info = write(store, 3, "b", "c");
        final Path file = pooled("b");
        switch (how)
        {
            case "missing" -> Files.delete(file);
            case "truncated" -> Files.write(file, new byte[7]);
            default -> flip(file, 5);
        }
        switch (how)
        {
            case "scan" -> new SnapshotScan(store, new WholeFiles()).scanFiles();
            case "send" -> assertThrows(SnapshotDamage.class, () -> image(store, info));
            default -> assertThrows(SnapshotDamage.class, () -> store.verify(info));
        }
        assertEquals(List.of(other), store.list());
        assertTrue(store.pollDamage().reason().contains(file.getFileName().toString()));

        Files.delete(directory.resolve("b"));
        final SnapshotStore peer = open("peer");
        assertEquals(1, send(peer, write(peer, 3, "b", "c"), Long.MAX_VALUE) / LENGTH);
        store.verify(store.list().get(0));
    }

    @Test
    void replacesADamagedCopyFromTheStateMachinesFile() throws IOException
    {
        isLinking = false;
        final SnapshotInfo info = write(store, 1, "a");
        flip(pooled("a"), 5);
        assertThrows(SnapshotDamage.class, () -> store.verify(info));

        store.verify(write(store, 2, "a"));
    }

    @Test
    void doesNotGiveALinkedFileThatWasDamagedANewChecksum() throws IOException
    {
        final SnapshotInfo info = write(store, 1, "a");
        flip(source("a"), 5);
        assertThrows(SnapshotDamage.class, () -> store.verify(info));

        assertThrows(IOException.class, () -> write(store, 2, "a"));
        assertEquals(List.of(), store.list());
    }

    @Test
    void rejectsAFileThatTheStateMachineHasChangedButNotOneThatItHasRenamed() throws IOException
    {
        write(store, 1, "a");
        Files.move(source("a"), directory.resolve("renamed"));
        store.verify(write(store, 2, "renamed"));
        assertEquals(1, pool().size());

        Files.write(source("renamed"), new byte[1], StandardOpenOption.APPEND);
        final IOException refusal = assertThrows(IOException.class, () -> write(store, 3, "renamed"));
        assertTrue(refusal.getMessage().contains("renamed has changed"), refusal::getMessage);
        assertEquals(List.of(), store.list());
    }

    @Test
    void copiesAFileWhoseSyncHasFailed() throws IOException
    {
        isSyncFailing = true;
        assertThrows(IOException.class, () -> write(store, 1, "a"));
        assertEquals(List.of(), pool());

        isSyncFailing = false;
        write(store, 2, "a");
        assertFalse(Files.isSameFile(source("a"), pooled("a")));
    }

    @Test
    void theScanOutlastsTheSnapshotsThatItBeganWith() throws IOException
    {
        write(store, 1, "a", "deleted", "b");
        final Path damaged = pooled("b");
        new SnapshotScan(store, new WholeFiles()
        {
            @Override
            public void open(final String name, final long length) throws IOException
            {
                if (store.list().get(0).head().slot() == 1)
                {
                    write(store, 2, "a", "b");
                    store.keepNewest(1);
                    flip(damaged, 5);
                }
                super.open(name, length);
            }
        }).scanFiles();

        assertEquals(List.of(), store.list());
        assertTrue(store.pollDamage().reason().contains(damaged.getFileName().toString()));
    }

    @Test
    void aLackOfFileDescriptorsIsNotDamage() throws IOException
    {
        final SnapshotInfo info = write(store, 1, "a");
        isOutOfDescriptors = true;
        assertFalse(assertThrows(IOException.class, () -> store.verify(info)) instanceof SnapshotDamage);
        assertEquals(List.of(info), store.list());
    }

    @Test
    void knowsThatTheStateIsOnDiskWithoutAnIntactSnapshot() throws IOException
    {
        isSyncFailing = true;
        assertThrows(IOException.class, () -> write(store, 1, "a"));
        assertTrue(store.hasFiles());

        isSyncFailing = false;
        final SnapshotInfo info = write(store, 2, "a");
        flip(pooled("a"), 5);
        assertThrows(SnapshotDamage.class, () -> store.verify(info));
        assertTrue(store.hasFiles());

        write(store, 3);
        assertFalse(store.hasFiles());
    }

    /** Most file systems give the second file the inode of the first. */
    @Test
    void readsARecreatedFileWithTheSameNameLengthAndModificationTime() throws IOException
    {
        isLinking = false;
        final FileTime modified = FileTime.fromMillis(1000);
        final Path file = Files.setLastModifiedTime(source("a"), modified);
        final FileTime created = FilePool.createdAt(file, Files.readAttributes(file, BasicFileAttributes.class));
        write(store, 1, "a");
        do
        {
            Files.delete(file);
            Files.setLastModifiedTime(Files.write(file, contents("b")), modified);
        }
        while (created.equals(FilePool.createdAt(file, Files.readAttributes(file, BasicFileAttributes.class))));
        write(store, 2, "a");
        store.keepNewest(1);

        assertEquals(List.of(pooled("b")), pool());
    }

    @Test
    void deletesTheFilesOfAnAbandonedTransferBeforeItReceivesOthers() throws IOException
    {
        final SnapshotStore peer = open("peer");
        send(peer, write(peer, 1, "a", "b", "c"), 5 * LENGTH / 2);
        send(peer, write(peer, 2, "b", "d"), LENGTH / 2);

        assertEquals(List.of(pooled("b")), pool());
    }

    private class WholeFiles implements ScanInput
    {
        private byte[] bytes;

        @Override
        public void open(final String name, final long length) throws IOException
        {
            bytes = Files.readAllBytes(directory.resolve("member/snapshots").resolve(name));
        }

        @Override
        public UnsafeBuffer read(final long offset, final int length)
        {
            return new UnsafeBuffer(bytes, (int)offset, length);
        }
    }
}
