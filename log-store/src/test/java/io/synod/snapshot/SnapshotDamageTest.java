// SPDX-License-Identifier: Apache-2.0
package io.synod.snapshot;

import java.io.IOException;
import java.io.InputStream;
import java.util.Arrays;
import java.util.List;
import java.util.Random;

import org.junit.jupiter.api.Test;

import io.synod.snapshot.memory.SnapshotDisk;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** Files that are damaged, cut short or of another kind are named, and cost nothing else. */
final class SnapshotDamageTest
{
    private static final String NAME = Snapshots.nameOf(5);

    private final SnapshotDisk disk = new SnapshotDisk(new Random(1), () -> {});

    @Test
    void verifyFindsEachDamagedByte() throws IOException
    {
        final SnapshotStore store = SnapshotStore.open(disk, true);
        final SnapshotInfo older = Snapshots.write(store, 4);
        final SnapshotInfo info = Snapshots.write(store, 5);
        assertTrue(info.length() > 500);
        for (int offset = 0; offset < info.length(); offset++)
        {
            final SnapshotStore opened = SnapshotStore.open(disk, true);
            disk.flip(NAME, offset, 1 << offset % 8);

            final SnapshotDamage found =
                assertThrows(SnapshotDamage.class, () -> opened.verify(info), "byte " + offset);

            assertEquals(NAME, found.file());
            assertTrue(found.offset() <= offset, found.getMessage());
            assertEquals(List.of(older), opened.list());
            assertEquals(List.of(found), opened.damaged());
            final SnapshotStore reopened = SnapshotStore.open(disk, true);
            if (reopened.list().contains(info))
            {
                assertThrows(SnapshotDamage.class, () -> reopened.verify(info));
            }
            assertEquals(NAME, reopened.damaged().get(0).file());
            disk.flip(NAME, offset, 1 << offset % 8);
        }
        store.verify(info);
    }

    @Test
    void recognisesEachFileThatWasCutShort() throws IOException
    {
        final SnapshotInfo info = Snapshots.write(SnapshotStore.open(disk, true), 5);
        for (int length = (int)info.length() - 1; length >= 0; length--)
        {
            disk.cut(NAME, length);

            final SnapshotStore store = SnapshotStore.open(disk, true);

            assertEquals(List.of(), store.list());
            assertTrue(store.damaged().get(0).getMessage().contains("truncated"), store.damaged()::toString);
            assertThrows(SnapshotDamage.class, () -> store.open(info));
        }
    }

    @Test
    void handsOutNoByteOfADamagedPiece() throws IOException
    {
        final SnapshotStore store = SnapshotStore.open(disk, true);
        final SnapshotInfo info = Snapshots.write(store, 3);
        final byte[] state = Snapshots.section(3, 2);
        disk.flip(Snapshots.nameOf(3), 100_000, 1);
        try (SnapshotReader reader = store.open(info); InputStream section = reader.section(2))
        {
            final byte[] whole = section.readNBytes(SnapshotFormat.MAX_BODY_LENGTH);
            assertArrayEquals(Arrays.copyOf(state, whole.length), whole);

            assertThrows(SnapshotDamage.class, section::read);
            assertThrows(SnapshotDamage.class, section::read);
        }
        assertEquals(List.of(), store.list());
        assertEquals(1, store.damaged().size());
    }

    @Test
    void namesNewerFormatsAndFilesOfAnotherKind() throws IOException
    {
        final SnapshotStore store = SnapshotStore.open(disk, true);
        Snapshots.write(store, 5);
        Snapshots.write(store, 6);
        Snapshots.write(store, 7);
        disk.flip(NAME, 8, 2);
        disk.flip(Snapshots.nameOf(6), 0, 1);
        disk.rename(Snapshots.nameOf(7), Snapshots.nameOf(8));
        disk.create("notes.txt").close();

        final SnapshotStore again = SnapshotStore.open(disk, true);

        assertEquals(List.of(), again.list());
        final List<SnapshotDamage> damaged = again.damaged();
        assertEquals(3, damaged.size());
        assertTrue(damaged.get(0).reason().contains("format 3"), damaged.get(0)::reason);
        assertTrue(damaged.get(1).reason().contains("is not a snapshot"), damaged.get(1)::reason);
        assertTrue(damaged.get(2).reason().contains("are for slot 7"), damaged.get(2)::reason);
        assertTrue(disk.list().contains("notes.txt"));
    }

    /** Two damaged newest ones do not count, and are not deleted: someone may want to look at them. */
    @Test
    void keepsAsManySoundSnapshotsAsAsked() throws IOException
    {
        final SnapshotStore store = SnapshotStore.open(disk, true);
        for (int slot = 1; slot <= 6; slot++)
        {
            Snapshots.write(store, slot);
        }
        disk.flip(Snapshots.nameOf(1), 70, 1);
        disk.flip(Snapshots.nameOf(5), 70, 1);
        for (final SnapshotInfo info : store.list())
        {
            if (info.head().slot() % 4 == 1)
            {
                assertThrows(SnapshotDamage.class, () -> store.verify(info));
            }
        }

        store.keepNewest(2);

        assertEquals(List.of(6L, 4L), store.list().stream().map(info -> info.head().slot()).toList());
        assertEquals(List.of(Snapshots.nameOf(4), Snapshots.nameOf(5), Snapshots.nameOf(6)), disk.list());
        assertEquals(1, store.damaged().size());
        store.keepNewest(3);
        assertEquals(2, store.list().size());
    }

    @Test
    void aNewSnapshotOfTheSameSlotReplacesADamagedOne() throws IOException
    {
        final SnapshotStore store = SnapshotStore.open(disk, true);
        final SnapshotInfo info = Snapshots.write(store, 5);
        disk.flip(NAME, 70, 1);
        assertThrows(SnapshotDamage.class, () -> store.verify(info));

        final SnapshotInfo second = Snapshots.write(store, 5);

        assertEquals(List.of(second), store.list());
        assertEquals(List.of(), store.damaged());
        Snapshots.check(store, second);
    }

    @Test
    void lookingChangesNothing() throws IOException
    {
        assertEquals(List.of(), SnapshotStore.inspect(disk).list());
        final SnapshotStore store = SnapshotStore.open(disk, true);
        final SnapshotInfo info = Snapshots.write(store, 5);
        final SnapshotWriter writer = store.create(Snapshots.head(6));
        final List<String> names = disk.list();

        final SnapshotStore looking = SnapshotStore.inspect(disk);

        Snapshots.check(looking, info);
        assertThrows(IllegalStateException.class, () -> looking.create(Snapshots.head(7)));
        assertThrows(IllegalStateException.class, () -> looking.receive(info));
        assertThrows(IllegalStateException.class, () -> looking.keepNewest(1));
        assertEquals(names, disk.list());
        writer.close();
    }
}
