// SPDX-License-Identifier: Apache-2.0
package io.synod.snapshot;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.channels.ClosedByInterruptException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import io.synod.snapshot.memory.SnapshotDisk;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

/** Snapshots in real files. */
@Tag("long-rest")
final class SnapshotStoreTest
{
    @TempDir
    private Path directory;

    @Test
    void aFaultyWriteDoesNotReplaceTheSnapshotOfTheSameSlot() throws IOException
    {
        final SnapshotDisk disk = new SnapshotDisk(new Random(1), () -> {});
        final SnapshotStore store = SnapshotStore.open(disk, true);
        final SnapshotInfo first = writeAtSlot7(store, 1, () -> {});

        assertThrows(SnapshotDamage.class,
            () -> writeAtSlot7(store, 2, () -> disk.flip(SnapshotNames.unfinished(7), 100_000, 1)));

        assertEquals(List.of(first.fileName()), disk.list());
        assertEquals(List.of(first), store.list());
        store.verify(first);

        final SnapshotInfo third = writeAtSlot7(store, 3, () -> {});
        assertEquals(List.of(third), store.list());
    }

    private static SnapshotInfo writeAtSlot7(final SnapshotStore store, final int seed, final Runnable beforeFinish)
        throws IOException
    {
        try (SnapshotWriter writer = store.create(Snapshots.head(7)))
        {
            writer.section(0).write(bytes(300_000, seed));
            beforeFinish.run();
            return writer.finish();
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1, 65_523, 65_524, 65_525, 300_000})
    void readsBackEachSection(final int length) throws IOException
    {
        final DiskSnapshotStorage storage = new DiskSnapshotStorage(directory);
        final SnapshotStore store = SnapshotStore.open(storage, true);
        final byte[] small = bytes(17, 1);
        final byte[] large = bytes(length, 2);
        final SnapshotInfo info;
        try (SnapshotWriter writer = store.create(Snapshots.head(7)))
        {
            try (OutputStream first = writer.section(3))
            {
                first.write(small);
            }
            final OutputStream second = writer.section(0);
            second.write(large, 0, length / 2);
            for (int i = length / 2; i < length; i++)
            {
                second.write(large[i]);
            }
            info = writer.finish();
        }
        store.close();

        final SnapshotStore again = SnapshotStore.open(storage, true);
        assertEquals(List.of(info), again.list());
        assertEquals(List.of(), again.damaged());
        again.verify(info);
        try (SnapshotReader reader = again.open(info))
        {
            assertEquals(Snapshots.head(7), reader.head());
            assertArrayEquals(small, reader.section(3).readAllBytes());
            assertArrayEquals(large, reader.section(0).readAllBytes());
            assertEquals(length, reader.sectionLength(0));
            assertEquals(0, reader.section(1).readAllBytes().length);
        }
        assertEquals(info.length(), Files.size(storage.directory().resolve("0000000000000007.snapshot")));
    }

    @Test
    void receivesWhatAPeerHas() throws IOException
    {
        final SnapshotStore peer = SnapshotStore.open(new DiskSnapshotStorage(directory.resolve("peer")), true);
        final SnapshotStore store = SnapshotStore.open(new DiskSnapshotStorage(directory.resolve("own")), true);
        final byte[] state = bytes(200_000, 3);
        final SnapshotInfo info;
        try (SnapshotWriter writer = peer.create(Snapshots.head(9)))
        {
            writer.section(1).write(state);
            info = writer.finish();
        }

        final UnsafeBuffer buffer = new UnsafeBuffer(new byte[1408]);
        try (SnapshotReader reader = peer.open(info); IncomingSnapshot incoming = store.receive(info))
        {
            while (incoming.nextOffset() < info.length())
            {
                final int length = reader.readPiece(incoming.nextOffset(), buffer, 8, 1400);
                assertTrue(incoming.write(incoming.nextOffset(), buffer, 8, length));
            }
            assertEquals(info, incoming.finish());
        }

        assertEquals(List.of(info), store.list());
        store.verify(info);
        try (SnapshotReader reader = store.open(info))
        {
            assertArrayEquals(state, reader.section(1).readAllBytes());
        }
    }

    @Test
    void keepsAllToTheOwner() throws IOException
    {
        assumeTrue(directory.getFileSystem().supportedFileAttributeViews().contains("posix"), "no such rights here");
        final DiskSnapshotStorage storage = new DiskSnapshotStorage(directory.resolve("member"));
        assertEquals(List.of(), SnapshotStore.inspect(storage).list());
        assertFalse(Files.exists(storage.directory()));

        Snapshots.write(SnapshotStore.open(storage, true), 1);

        assertEquals("rwx------", PosixFilePermissions.toString(Files.getPosixFilePermissions(storage.directory())));
        assertEquals("rw-------", PosixFilePermissions.toString(
            Files.getPosixFilePermissions(storage.directory().resolve(Snapshots.nameOf(1)))));
    }

    @Test
    void deletesNothingThatAReaderHasOpen() throws IOException
    {
        final DiskSnapshotStorage storage = new DiskSnapshotStorage(directory);
        final SnapshotStore store = SnapshotStore.open(storage, true);
        final SnapshotInfo first = Snapshots.write(store, 1);
        Snapshots.write(store, 2);
        final SnapshotInfo third = Snapshots.write(store, 3);
        final SnapshotReader reader = store.open(first);
        final SnapshotReader second = store.open(first);
        reader.close();
        reader.close();

        store.keepNewest(1);

        assertEquals(List.of(third, first), store.list());
        assertArrayEquals(Snapshots.section(1, 1), second.section(1).readAllBytes());
        second.close();
        store.keepNewest(1);
        assertEquals(List.of(third), store.list());
        assertEquals(List.of(Snapshots.nameOf(3)), storage.list());
        assertThrows(SnapshotDamage.class, () -> store.open(first));
        assertThrows(IllegalArgumentException.class, () -> store.keepNewest(0));
    }

    @Test
    void writesOneAtATimeAndEachSectionOnce() throws IOException
    {
        final SnapshotStore store = SnapshotStore.open(new DiskSnapshotStorage(directory), true);
        try (SnapshotWriter writer = store.create(Snapshots.head(1)))
        {
            assertThrows(IllegalStateException.class, () -> store.create(Snapshots.head(2)));
            final OutputStream section = writer.section(5);
            section.write(1);
            writer.section(6).write(2);
            assertThrows(IOException.class, () -> section.write(1));
            assertThrows(IllegalArgumentException.class, () -> writer.section(5));
            assertThrows(IllegalArgumentException.class, () -> writer.section(-1));
            assertThrows(IllegalArgumentException.class, () -> writer.bytesPerSecond(1000));
        }
        assertEquals(List.of(), store.list());
        store.close();
        assertThrows(IllegalStateException.class, () -> store.create(Snapshots.head(2)));
    }

    @Test
    void keepsToItsRate() throws IOException
    {
        final SnapshotDisk disk = new SnapshotDisk(new Random(1), () -> {});
        final SnapshotStore store = SnapshotStore.open(disk, true);
        try (SnapshotWriter writer = store.create(Snapshots.head(1)))
        {
            writer.bytesPerSecond(1_000_000);
            writer.section(0).write(new byte[5_000_000]);
            assertTrue(Math.abs(disk.timeMs() - 5_000) < 100, () -> disk.timeMs() + " ms");
            writer.bytesPerSecond(Long.MAX_VALUE);
            writer.section(1).write(new byte[5_000_000]);
            assertTrue(Math.abs(disk.timeMs() - 5_000) < 100, () -> disk.timeMs() + " ms");
        }
    }

    @Test
    void readsAndListsWhileASnapshotIsWritten() throws Exception
    {
        final SnapshotStore store = SnapshotStore.open(new DiskSnapshotStorage(directory), false);
        Snapshots.write(store, 1);
        final CompletableFuture<Void> writing = CompletableFuture.runAsync(() -> writeSlots(store, 2, 60));
        long newest = 1;
        while (!writing.isDone() || newest < 60)
        {
            final SnapshotInfo info = store.list().get(0);
            assertTrue(info.head().slot() >= newest);
            newest = info.head().slot();
            try (SnapshotReader reader = store.open(info))
            {
                assertArrayEquals(Snapshots.section(newest, 2), reader.section(2).readAllBytes());
            }
            catch (final SnapshotDamage deleted)
            {
                assertFalse(store.list().contains(info), deleted.getMessage());
            }
        }
        writing.get(1, TimeUnit.MINUTES);
        assertEquals(List.of(), store.damaged());
    }

    /** A thread is interrupted when a node is closed. */
    @Test
    void anInterruptedWriterLeavesNothing() throws IOException
    {
        final DiskSnapshotStorage storage = new DiskSnapshotStorage(directory);
        final SnapshotStore store = SnapshotStore.open(storage, true);
        Thread.currentThread().interrupt();
        assertThrows(ClosedByInterruptException.class, () -> Snapshots.write(store, 1));
        storage.forceDirectory();
        assertTrue(Thread.interrupted());
        assertEquals(List.of(), storage.list());
        Snapshots.check(store, Snapshots.write(store, 1));
    }

    private static void writeSlots(final SnapshotStore store, final long from, final long through)
    {
        try
        {
            for (long slot = from; slot <= through; slot++)
            {
                Snapshots.write(store, slot);
                store.keepNewest(1);
            }
        }
        catch (final IOException e)
        {
            throw new UncheckedIOException(e);
        }
    }

    /** Takes 2.1 GiB of disk. */
    @Test
    @EnabledIfSystemProperty(named = "synod.long", matches = "true")
    void holdsMoreThanTwoGibibytes() throws IOException
    {
        final SnapshotStore store = SnapshotStore.open(new DiskSnapshotStorage(directory), true);
        final byte[] block = bytes(1 << 20, 4);
        final SnapshotInfo info;
        try (SnapshotWriter writer = store.create(Snapshots.head(1)))
        {
            final OutputStream section = writer.section(1);
            for (int i = 0; i < 2100; i++)
            {
                section.write(block);
            }
            writer.section(2).write(block);
            info = writer.finish();
        }
        assertTrue(info.length() > 2L << 30);
        store.verify(info);
        try (SnapshotReader reader = store.open(info))
        {
            assertEquals(2100L << 20, reader.sectionLength(1));
            assertArrayEquals(block, reader.section(2).readAllBytes());
            final InputStream section = reader.section(1);
            section.skipNBytes(2099L << 20);
            assertArrayEquals(block, section.readAllBytes());
        }
    }

    private static byte[] bytes(final int length, final long seed)
    {
        final byte[] bytes = new byte[length];
        new Random(seed).nextBytes(bytes);
        return bytes;
    }
}
