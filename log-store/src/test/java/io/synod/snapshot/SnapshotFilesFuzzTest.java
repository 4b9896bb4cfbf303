// SPDX-License-Identifier: Apache-2.0
package io.synod.snapshot;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Random;

import org.agrona.concurrent.UnsafeBuffer;

import io.synod.fuzz.FuzzTarget;
import io.synod.snapshot.SnapshotStorage.SnapshotFile;
import io.synod.snapshot.memory.SnapshotDisk;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

/**
 * Fuzzes snapshot files, with their checksums repaired: as a member reads them at startup, as an operator verifies
 * them, and as a peer receives them. The last two must agree, and a verified file must be readable.
 */
class SnapshotFilesFuzzTest extends FuzzTarget
{
    private static final long SLOT = 5;
    private static final int SECTIONS = 4;
    private static final int FRAME_LENGTH = 50;

    @Override
    protected List<byte[]> seeds() throws IOException
    {
        return List.of(fileWith(), fileWith(1), fileWith(20, 0, 30), fileWith(3, 300, 0, 9));
    }

    /** A file whose sections have these lengths. */
    static byte[] fileWith(final int... lengths) throws IOException
    {
        final SnapshotDisk disk = disk();
        try (SnapshotStore store = SnapshotStore.open(disk, false);
            SnapshotWriter writer = store.create(Snapshots.head(SLOT)))
        {
            for (int id = 0; id < lengths.length; id++)
            {
                try (OutputStream section = writer.section(id))
                {
                    section.write(new byte[lengths[id]]);
                }
            }
            final ByteBuffer bytes = ByteBuffer.allocate((int)writer.finish().length());
            try (SnapshotFile file = disk.open(Snapshots.nameOf(SLOT)))
            {
                file.read(0, bytes);
            }
            return bytes.array();
        }
    }

    private static SnapshotDisk disk()
    {
        return new SnapshotDisk(new Random(1), () -> {});
    }

    /** A store with one file, whose checksums are repaired first. */
    static SnapshotStore storeWith(final byte[] bytes) throws IOException
    {
        SnapshotSeal.seal(ByteBuffer.wrap(bytes));
        final SnapshotDisk disk = disk();
        try (SnapshotFile file = disk.create(Snapshots.nameOf(SLOT)))
        {
            file.write(0, ByteBuffer.wrap(bytes));
        }
        return SnapshotStore.inspect(disk);
    }

    @Override
    protected boolean accepts(final byte[] input) throws IOException
    {
        final SnapshotStore store = storeWith(input);
        if (store.list().isEmpty())
        {
            assertEquals(1, store.damaged().size());
            return false;
        }
        final SnapshotInfo info = store.list().get(0);

        final boolean isRead = succeeds(() -> read(store, info));
        final boolean isVerified = succeeds(() -> storeWith(input).verify(info));
        final boolean isReceived = succeeds(() -> receive(input, info));

        assertEquals(isVerified, isReceived);
        assertTrue(isRead || !isVerified);
        return isVerified;
    }

    private interface Step
    {
        void run() throws IOException;
    }

    private static boolean succeeds(final Step step) throws IOException
    {
        try
        {
            step.run();
            return true;
        }
        catch (final SnapshotDamage damage)
        {
            return false;
        }
    }

    private static void read(final SnapshotStore store, final SnapshotInfo info) throws IOException
    {
        try (SnapshotReader reader = store.open(info))
        {
            for (int id = 0; id < SECTIONS; id++)
            {
                assertEquals(reader.sectionLength(id), reader.section(id).readAllBytes().length);
            }
        }
    }

    private static void receive(final byte[] file, final SnapshotInfo info) throws IOException
    {
        try (SnapshotStore store = SnapshotStore.open(disk(), false); IncomingSnapshot incoming = store.receive(info))
        {
            for (int at = 0; at < file.length; at += FRAME_LENGTH)
            {
                incoming.write(at, new UnsafeBuffer(file), at, Math.min(FRAME_LENGTH, file.length - at));
            }
            incoming.finish();
        }
    }
}
