// SPDX-License-Identifier: Apache-2.0
package io.synod.snapshot;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Random;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import io.synod.snapshot.memory.SnapshotDisk;
import io.synod.testkit.JavaProcess;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

/** A full disk costs the snapshot that is being written, and nothing else. */
final class FullSnapshotDiskTest
{
    private final SnapshotDisk disk = new SnapshotDisk(new Random(1), () -> {});

    @Test
    void givesUpWhereverTheDiskIsFull() throws IOException
    {
        final SnapshotStore store = SnapshotStore.open(disk, true);
        final SnapshotInfo older = Snapshots.write(store, 1);
        final long used = disk.used();
        final SnapshotInfo sample = Snapshots.write(store, 3);
        store.keepNewest(1);
        final SnapshotStore peer = SnapshotStore.open(new SnapshotDisk(new Random(2), () -> {}), true);
        Snapshots.write(peer, 3);
        disk.delete(Snapshots.nameOf(3));
        final SnapshotStore again = SnapshotStore.open(disk, true);
        final SnapshotInfo kept = Snapshots.write(again, 1);
        assertEquals(older.head(), kept.head());
        assertEquals(older.length(), kept.length());
        assertEquals(older.digest(), kept.digest());
        for (long room = 0; room < sample.length(); room += room < 300 ? 1 : 4999)
        {
            disk.capacity(used + room);

            final SnapshotDiskFull full = assertThrows(SnapshotDiskFull.class, () -> Snapshots.write(again, 3));

            assertTrue(full.getMessage().contains(" needs at least "), full.getMessage());
            assertTrue(full.getMessage().contains("the disk is full"), full.getMessage());
            assertEquals(List.of(Snapshots.nameOf(1)), disk.list());
            assertEquals(List.of(kept), again.list());
        }
        disk.capacity(used + sample.length());
        Snapshots.check(again, Snapshots.write(again, 3));
    }

    @Test
    void doesNotFinishASnapshotWhoseWriterIgnoredTheFault() throws IOException
    {
        final SnapshotStore store = SnapshotStore.open(disk, true);
        disk.capacity(100_000);
        try (SnapshotWriter writer = store.create(Snapshots.head(1)))
        {
            final OutputStream section = writer.section(0);
            assertThrows(SnapshotDiskFull.class, () -> section.write(new byte[200_000]));
            disk.capacity(Long.MAX_VALUE);
            assertThrows(IOException.class, () -> section.write(1));
            final IOException refused = assertThrows(IOException.class, writer::finish);
            assertTrue(refused.getMessage().contains("the disk is full"), refused.getMessage());
        }
        assertEquals(List.of(), disk.list());
        Snapshots.write(store, 2);
    }

    @Test
    void aFailedForceCostsTheSnapshot() throws IOException
    {
        final SnapshotStore store = SnapshotStore.open(disk, true);
        final SnapshotInfo older = Snapshots.write(store, 1);
        disk.failNextForce();

        assertThrows(IOException.class, () -> Snapshots.write(store, 2));

        assertEquals(List.of(Snapshots.nameOf(1)), disk.list());
        assertEquals(List.of(older), store.list());
        Snapshots.write(store, 2);
        disk.losePower();
        Snapshots.check(store, SnapshotStore.open(disk, true).list().get(0));
    }

    /** The peer's offer tells the length: what cannot fit is not begun, and a part makes room for the journal. */
    @Test
    void refusesAnOfferThatDoesNotFit() throws IOException
    {
        final SnapshotStore peer = SnapshotStore.open(new SnapshotDisk(new Random(2), () -> {}), true);
        final SnapshotInfo info = Snapshots.write(peer, 3);
        final SnapshotStore store = SnapshotStore.open(disk, true);
        disk.capacity(info.length() - 1);

        final SnapshotDiskFull full = assertThrows(SnapshotDiskFull.class, () -> store.receive(info));

        assertTrue(full.getMessage().contains(" needs at least " + info.length() + " bytes more"), full.getMessage());
        assertTrue(full.getMessage().contains(", and " + (info.length() - 1) + " are free"), full.getMessage());
        assertEquals(List.of(), disk.list());
        disk.capacity(info.length());
        try (SnapshotReader reader = peer.open(info); IncomingSnapshot incoming = store.receive(info))
        {
            Snapshots.send(reader, incoming, 100_000);
            disk.capacity(110_000);
            assertThrows(SnapshotDiskFull.class, () -> Snapshots.send(reader, incoming, info.length()));
        }
        assertEquals(List.of(), disk.list());
    }

    @Test
    void survivesARealFileSystemWithoutRoom(@TempDir final Path directory) throws Exception
    {
        final Path mount = Files.createDirectory(directory.resolve("small"));
        assumeTrue(
            JavaProcess.isDone("mount", "-t", "tmpfs", "-o", "size=256k", "tmpfs", mount.toString()),
            "a small file system cannot be mounted by this user");
        try
        {
            final DiskSnapshotStorage storage = new DiskSnapshotStorage(mount);
            final SnapshotStore store = SnapshotStore.open(storage, true);
            final SnapshotInfo info = Snapshots.write(store, 3);

            final SnapshotDiskFull full = assertThrows(SnapshotDiskFull.class, () -> Snapshots.write(store, 6));

            final String free = full.getMessage().replaceFirst("(?s).*, and (\\d+) are free.*", "$1");
            assertTrue(Long.parseLong(free) < SnapshotFormat.MAX_PIECE_LENGTH, full.getMessage());
            assertEquals(List.of(Snapshots.nameOf(3)), storage.list());
            Snapshots.check(store, info);
            Snapshots.write(store, 7);
        }
        finally
        {
            assertTrue(JavaProcess.isDone("umount", "-l", mount.toString()));
        }
    }
}
