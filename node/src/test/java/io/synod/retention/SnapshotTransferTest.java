// SPDX-License-Identifier: Apache-2.0
package io.synod.retention;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Path;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import io.synod.snapshot.DiskSnapshotStorage;
import io.synod.snapshot.SnapshotHead;
import io.synod.snapshot.SnapshotStore;
import io.synod.snapshot.SnapshotWriter;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.fail;

final class SnapshotTransferTest
{
    private static final int WINDOW = SnapshotFetch.WINDOW_LENGTH;

    private final SnapshotMailbox mailbox = new SnapshotMailbox();
    private long nextOffset;

    @Test
    void requestsForLaterWindowsAddToTheOneBeingSentAndOthersReplaceIt(@TempDir final Path directory)
        throws IOException
    {
        try (SnapshotStore store = SnapshotStore.open(new DiskSnapshotStorage(directory), false);
            SnapshotTransfer courier = new SnapshotTransfer(store, mailbox, false, problem -> fail(problem)))
        {
            final long digest = write(store);
            for (long window = 0; window < 4; window++)
            {
                mailbox.requests.add(new SnapshotMailbox.Request(1, 1, digest, window * WINDOW));
            }
            receive(courier);
            assertEquals(4L * WINDOW, nextOffset);

            mailbox.requests.add(new SnapshotMailbox.Request(1, 1, digest, 4L * WINDOW));
            mailbox.requests.add(new SnapshotMailbox.Request(1, 1, digest, WINDOW));
            nextOffset = WINDOW;
            receive(courier);
            assertEquals(2L * WINDOW, nextOffset);
        }
    }

    private static long write(final SnapshotStore store) throws IOException
    {
        try (SnapshotWriter writer = store.create(new SnapshotHead(2, 256, 9, 0, 1)))
        {
            try (OutputStream section = writer.section(SnapshotSections.MACHINE))
            {
                section.write(new byte[5 * WINDOW]);
            }
            writer.finish();
        }
        return store.list().get(0).digest();
    }

    private void receive(final SnapshotTransfer courier)
    {
        int workCount = 1;
        while (workCount > 0)
        {
            workCount = courier.work(0) + mailbox.toSend.read((peer, part, buffer, index, length) ->
            {
                assertEquals(nextOffset, part.offset());
                nextOffset += length;
                return true;
            });
        }
    }
}
