// SPDX-License-Identifier: Apache-2.0
package io.synod.snapshot;

import java.io.IOException;
import java.util.List;
import java.util.Random;

import org.junit.jupiter.api.Test;

import io.synod.snapshot.memory.SnapshotDisk;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

/** The room that is kept for the next snapshot. */
final class SnapshotReserveTest
{
    private static final long RESERVE = 300_000;

    private final SnapshotDisk disk = new SnapshotDisk(new Random(1), () -> {});
    private final SnapshotStore store = open();

    private SnapshotStore open()
    {
        final SnapshotStore opened = SnapshotStore.open(disk, true);
        opened.reserve(RESERVE);
        return opened;
    }

    @Test
    void isThereForASnapshotWhenOthersHaveTakenTheRest() throws IOException
    {
        disk.capacity(2 * RESERVE);
        assertEquals(RESERVE, store.lackingReserve());
        store.makeReserve();
        assertEquals(0, store.lackingReserve());
        disk.capacity(disk.used());

        final SnapshotInfo info = Snapshots.write(store, 1);

        Snapshots.check(store, info);
        assertEquals(RESERVE, store.lackingReserve(), "others must leave it free now");
        disk.capacity(disk.used() + RESERVE - 1);
        store.makeReserve();
        assertEquals(List.of(Snapshots.nameOf(1)), disk.list());
        disk.capacity(disk.used() + RESERVE);
        store.makeReserve();
        assertEquals(0, store.lackingReserve());
    }

    @Test
    void staysWhileThereIsRoomBesideIt() throws IOException
    {
        disk.capacity(20 * RESERVE);
        store.makeReserve();

        Snapshots.write(store, 1);
        Snapshots.write(store, 2);

        assertEquals(RESERVE, store.reservedBytes());
    }

    @Test
    void isGivenUpForASnapshotOfAPeer() throws IOException
    {
        final SnapshotStore peer = SnapshotStore.open(new SnapshotDisk(new Random(2), () -> {}), true);
        final SnapshotInfo info = Snapshots.write(peer, 3);
        store.makeReserve();
        disk.capacity(disk.used());

        try (SnapshotReader reader = peer.open(info); IncomingSnapshot incoming = store.receive(info))
        {
            Snapshots.send(reader, incoming, info.length());
            incoming.finish();
        }

        assertEquals(1, store.list().size());
    }

    /** What a crash leaves of it is not taken for the whole. */
    @Test
    void isMadeAnewIfOnlyAPartIsThere()
    {
        store.makeReserve();
        disk.cut(SnapshotReserve.NAME, 1000);

        final SnapshotStore again = open();

        assertEquals(RESERVE - 1000, again.lackingReserve());
        again.makeReserve();
        assertEquals(RESERVE, disk.used());
        assertEquals(0, open().lackingReserve());
    }

    @Test
    void snapshotsThatTheLogDoesNotContinueMakeRoom() throws IOException
    {
        final SnapshotInfo first = Snapshots.write(store, 3);
        final SnapshotInfo second = Snapshots.write(store, 6);

        store.keepContinued(4);
        assertEquals(List.of(second, first), store.list(), "the log goes on behind slot 3");
        store.keepContinued(5);
        assertEquals(List.of(second), store.list());
        store.keepContinued(9);
        assertEquals(List.of(second), store.list(), "the newest one stays");
        assertEquals(1, disk.list().size());
        assertThrows(SnapshotDamage.class, () -> store.open(first));
    }
}
