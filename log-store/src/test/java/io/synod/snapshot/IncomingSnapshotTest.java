// SPDX-License-Identifier: Apache-2.0
package io.synod.snapshot;

import java.io.IOException;
import java.util.List;
import java.util.Random;

import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

import io.synod.snapshot.memory.SnapshotDisk;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** A snapshot that comes from a peer, with breaks, restarts and damage. */
final class IncomingSnapshotTest
{
    private static final long SLOT = 33;

    private final SnapshotDisk peersDisk = new SnapshotDisk(new Random(1), () -> {});
    private final SnapshotDisk disk = new SnapshotDisk(new Random(2), () -> {});
    private final SnapshotStore peer = SnapshotStore.open(peersDisk, true);
    private SnapshotInfo info;
    private SnapshotReader reader;

    @BeforeEach
    void writeSnapshot() throws IOException
    {
        info = Snapshots.write(peer, SLOT);
        reader = peer.open(info);
    }

    @Test
    void goesOnAfterEachRestart() throws IOException
    {
        long reached = 0;
        int restarts = 0;
        while (reached < info.length())
        {
            final SnapshotStore store = SnapshotStore.open(disk, true);
            try (IncomingSnapshot incoming = store.receive(info))
            {
                assertTrue(incoming.nextOffset() >= reached - SnapshotFormat.MAX_PIECE_LENGTH);
                reached = Math.min(info.length(), Math.max(reached, incoming.nextOffset()) + 9000);
                Snapshots.send(reader, incoming, reached);
                if (reached < info.length())
                {
                    assertThrows(IllegalStateException.class, incoming::finish);
                }
            }
            assertEquals(List.of(), store.list());
            restarts++;
        }
        assertTrue(restarts > 10);
        final SnapshotStore store = SnapshotStore.open(disk, true);
        try (IncomingSnapshot incoming = store.receive(info))
        {
            assertEquals(info.length(), incoming.nextOffset());
            assertEquals(info, incoming.finish());
        }
        Snapshots.check(store, info);
        assertEquals(List.of(Snapshots.nameOf(SLOT)), disk.list());
    }

    /** The files differ only in the time when they were written. */
    @Test
    void goesOnWithAnotherPeerThatHasTheSame() throws IOException
    {
        final SnapshotDisk othersDisk = new SnapshotDisk(new Random(3), () -> {});
        othersDisk.time(7_000_000_000L);
        final SnapshotStore other = SnapshotStore.open(othersDisk, true);
        final SnapshotInfo others = Snapshots.write(other, SLOT);
        assertEquals(info.head(), others.head());
        assertEquals(info.length(), others.length());
        assertEquals(info.digest(), others.digest());
        assertFalse(others.equals(info));
        final SnapshotStore store = SnapshotStore.open(disk, true);
        try (IncomingSnapshot incoming = store.receive(info))
        {
            Snapshots.send(reader, incoming, 100_000);
        }

        try (SnapshotReader otherReader = other.open(others); IncomingSnapshot incoming = store.receive(others))
        {
            assertTrue(incoming.nextOffset() > SnapshotFormat.MAX_PIECE_LENGTH);
            Snapshots.send(otherReader, incoming, others.length());
            incoming.finish();
        }

        Snapshots.check(store, others);
        assertEquals(List.of(others), SnapshotStore.open(disk, true).list());
    }

    @Test
    void takesADamagedPieceAgain() throws IOException
    {
        final SnapshotStore store = SnapshotStore.open(disk, true);
        final UnsafeBuffer frame = new UnsafeBuffer(new byte[1000]);
        try (IncomingSnapshot incoming = store.receive(info))
        {
            int refused = 0;
            for (int count = 0; incoming.nextOffset() < info.length(); count++)
            {
                final long offset = incoming.nextOffset();
                final int length = reader.readPiece(offset, frame, 0, 1000);
                frame.putByte(0, (byte)(frame.getByte(0) ^ (count % 100 == 0 ? 1 : 0)));
                try
                {
                    assertTrue(incoming.write(offset, frame, 0, length));
                }
                catch (final SnapshotDamage damage)
                {
                    refused++;
                    assertTrue(incoming.nextOffset() <= offset);
                }
            }
            assertTrue(refused >= 2, "refused: " + refused);
            incoming.finish();
        }
        Snapshots.check(store, info);
    }

    @Test
    void refusesWhatIsNotTheNext() throws IOException
    {
        final SnapshotStore store = SnapshotStore.open(disk, true);
        final UnsafeBuffer frame = new UnsafeBuffer(new byte[1000]);
        try (IncomingSnapshot incoming = store.receive(info))
        {
            reader.readPiece(0, frame, 0, 1000);
            assertFalse(incoming.write(1, frame, 0, 999));
            assertTrue(incoming.write(0, frame, 0, 500));
            assertFalse(incoming.write(0, frame, 0, 500));
            assertEquals(500, incoming.nextOffset());
            Snapshots.send(reader, incoming, info.length());
            assertThrows(SnapshotDamage.class, () -> incoming.write(info.length(), frame, 0, 1));
            assertThrows(IllegalStateException.class, () -> store.receive(info));
        }
    }

    @Test
    void refusesAnotherSnapshotThanTheOfferedOne() throws IOException
    {
        final SnapshotStore store = SnapshotStore.open(disk, true);
        final SnapshotHead head = info.head();
        final UnsafeBuffer frame = new UnsafeBuffer(new byte[1000]);
        reader.readPiece(0, frame, 0, 1000);
        for (final SnapshotInfo wrong : List.of(
            new SnapshotInfo(Snapshots.head(SLOT + 1), info.length(), 0, info.digest()),
            new SnapshotInfo(new SnapshotHead(SLOT, 0, 0, 0, 0), info.length(), 0, info.digest())))
        {
            try (IncomingSnapshot incoming = store.receive(wrong))
            {
                assertThrows(SnapshotDamage.class, () -> incoming.write(0, frame, 0, 1000));
                assertEquals(0, incoming.nextOffset());
            }
        }
        for (final SnapshotInfo wrong : List.of(
            new SnapshotInfo(head, info.length() + 1, 0, info.digest()),
            new SnapshotInfo(head, info.length() - 1, 0, info.digest()),
            new SnapshotInfo(head, info.length(), 0, info.digest() + 1)))
        {
            try (IncomingSnapshot incoming = store.receive(wrong))
            {
                assertThrows(SnapshotDamage.class, () -> Snapshots.send(reader, incoming, info.length() + 1));
            }
        }
        assertThrows(SnapshotDamage.class, () -> store.receive(new SnapshotInfo(head, -1, 0, 0)));
        assertEquals(List.of(), store.list());
    }

    @Test
    void aStartKeepsOnlyAPartThatIsStillNeeded() throws IOException
    {
        final SnapshotStore store = SnapshotStore.open(disk, true);
        try (IncomingSnapshot incoming = store.receive(info))
        {
            Snapshots.send(reader, incoming, 100_000);
        }
        SnapshotStore.open(disk, true);
        assertEquals(List.of(SnapshotNames.received(info)), disk.list());

        Snapshots.write(store, SLOT + 1);
        SnapshotStore.open(disk, true);

        assertEquals(List.of(Snapshots.nameOf(SLOT + 1)), disk.list());
    }

    @Test
    void aNewerSnapshotMakesAPartUseless() throws IOException
    {
        final SnapshotStore store = SnapshotStore.open(disk, true);
        final IncomingSnapshot incoming = store.receive(info);
        Snapshots.send(reader, incoming, 100_000);
        Snapshots.write(store, SLOT + 1);

        store.keepNewest(1);

        assertEquals(List.of(SnapshotNames.received(info), Snapshots.nameOf(SLOT + 1)), disk.list());
        incoming.close();
        store.keepNewest(1);
        assertEquals(List.of(Snapshots.nameOf(SLOT + 1)), disk.list());
    }
}
