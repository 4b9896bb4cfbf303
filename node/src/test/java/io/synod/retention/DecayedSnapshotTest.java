// SPDX-License-Identifier: Apache-2.0
package io.synod.retention;

import java.util.ArrayList;
import java.util.List;
import java.util.Random;

import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

import io.synod.session.LogState;
import io.synod.snapshot.SnapshotStore;
import io.synod.snapshot.memory.SnapshotDisk;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** A snapshot decays after it was written, and a peer needs it. */
class DecayedSnapshotTest
{
    private static final long SLOT = 5;
    private static final int PEER = 1;
    private static final int BYTE_IN_A_PIECE = 500;

    private final List<Throwable> reported = new ArrayList<>();
    private final SnapshotMailbox mailbox = new SnapshotMailbox();
    private final SnapshotDisk disk = new SnapshotDisk(new Random(1), () -> {});
    private final SnapshotStore store = SnapshotStore.open(disk, false);
    private final SnapshotTransfer transfer = new SnapshotTransfer(store, mailbox, false, reported::add);

    @BeforeEach
    void writeSnapshot()
    {
        final UnsafeBuffer part = new UnsafeBuffer(new byte[2 * BYTE_IN_A_PIECE]);
        new SnapshotJob(store, 1, new LogState(SLOT, 256, 1, 0, part, part, part), null, 1, reported::add, () ->
            {}).run();
    }

    private void request()
    {
        mailbox.requests.add(new SnapshotMailbox.Request(PEER, SLOT, 0, 0));
        transfer.work(0);
    }

    @Test
    void aSnapshotThatAPeerRequestsAgainIsVerifiedAndWithdrawn()
    {
        disk.flip(String.format("%016x.snapshot", SLOT), BYTE_IN_A_PIECE, 1);
        request();
        assertEquals(List.of(), reported);

        request();

        assertNotNull(store.pollDamage());
        assertEquals(List.of(), store.list());
        assertEquals(1, reported.size());
    }

    @Test
    void anIntactSnapshotIsSentAgain()
    {
        request();
        mailbox.requests.add(new SnapshotMailbox.Request(PEER, SLOT, 0, 0));

        assertTrue(transfer.work(0) > 1);
        assertEquals(List.of(), reported);
    }
}
