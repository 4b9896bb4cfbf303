// SPDX-License-Identifier: Apache-2.0
package io.synod.scripts;

import java.io.IOException;
import java.io.OutputStream;
import java.util.List;
import java.util.Random;

import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;

import io.synod.simulator.mutant.TestScript;
import io.synod.snapshot.IncomingSnapshot;
import io.synod.snapshot.SnapshotDamage;
import io.synod.snapshot.SnapshotHead;
import io.synod.snapshot.SnapshotInfo;
import io.synod.snapshot.SnapshotReader;
import io.synod.snapshot.SnapshotStore;
import io.synod.snapshot.SnapshotWriter;
import io.synod.snapshot.memory.SnapshotDisk;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

/**
 * A faulty write strikes a snapshot that would replace a member's only one, of the same slot. The simulations cannot
 * inject this, because they damage a snapshot only once it is listed.
 */
public final class ReplacedSnapshotTest
{
    private static final int LENGTH = 200_000;
    /** In the file's header, and in its first and second piece. */
    private static final int[] OFFSETS = {20, 1000, 100_000};

    private final SnapshotDisk disk = new SnapshotDisk(new Random(1), () -> {});
    private final SnapshotStore store = SnapshotStore.open(disk, true);

    /** Runs these tests against a mutant. */
    public static TestScript.Result run(final long seed) throws IOException, ReflectiveOperationException
    {
        return TestScript.run(ReplacedSnapshotTest.class);
    }

    private static SnapshotInfo write(final SnapshotStore to, final int seed, final Runnable beforeFinish)
        throws IOException
    {
        final byte[] state = new byte[LENGTH];
        new Random(seed).nextBytes(state);
        try (SnapshotWriter writer = to.create(new SnapshotHead(7, 256, 7, 7, 1)))
        {
            try (OutputStream out = writer.section(0))
            {
                out.write(state);
            }
            beforeFinish.run();
            return writer.finish();
        }
    }

    private void damageUnfinished(final int offset)
    {
        disk.list().stream().filter(name -> !name.endsWith(".snapshot")).forEach(name -> disk.flip(name, offset, 1));
    }

    private void assertSurvivesPowerLoss(final SnapshotInfo only) throws IOException
    {
        disk.losePower();
        final SnapshotStore restarted = SnapshotStore.open(disk, true);
        assertEquals(List.of(only), restarted.list());
        restarted.verify(only);
    }

    @Test
    void aSnapshotThatTheMemberTakes() throws IOException
    {
        final SnapshotInfo only = write(store, 1, () -> {});
        for (final int offset : OFFSETS)
        {
            assertThrows(SnapshotDamage.class, () -> write(store, 2, () -> damageUnfinished(offset)));
        }
        assertSurvivesPowerLoss(only);
    }

    @Test
    void aSnapshotThatAPeerSends() throws IOException
    {
        final SnapshotInfo only = write(store, 1, () -> {});
        final SnapshotStore peer = SnapshotStore.open(new SnapshotDisk(new Random(2), () -> {}), true);
        final SnapshotInfo sent = write(peer, 2, () -> {});
        final UnsafeBuffer piece = new UnsafeBuffer(new byte[2 * LENGTH]);
        for (final int offset : OFFSETS)
        {
            try (SnapshotReader reader = peer.open(sent); IncomingSnapshot incoming = store.receive(sent))
            {
                while (incoming.nextOffset() < sent.length())
                {
                    final long from = incoming.nextOffset();
                    incoming.write(from, piece, 0, reader.readPiece(from, piece, 0, piece.capacity()));
                }
                damageUnfinished(offset);
                assertThrows(SnapshotDamage.class, incoming::finish);
            }
        }
        assertSurvivesPowerLoss(only);
    }
}
