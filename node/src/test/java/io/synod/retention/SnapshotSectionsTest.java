// SPDX-License-Identifier: Apache-2.0
package io.synod.retention;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Path;

import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import io.synod.session.LogState;
import io.synod.session.SavedPositions;
import io.synod.snapshot.DiskSnapshotStorage;
import io.synod.snapshot.SnapshotStore;
import io.synod.snapshot.SnapshotWriter;
import io.synod.testkit.Entries;

import static org.junit.jupiter.api.Assertions.assertEquals;

final class SnapshotSectionsTest
{
    private static final long BALLOT = 256;

    @TempDir
    private Path directory;

    @Test
    void aSnapshotHasThePositionsAndAnOlderOneHasNone() throws IOException
    {
        final SavedPositions positions = new SavedPositions();
        positions.onEntry(Entries.subscription(2, BALLOT, 9, "billing", 5));
        final LogState state = new LogState(
            2, BALLOT, 9, 0, new UnsafeBuffer(0, 0), positions.copy(), new UnsafeBuffer(0, 0));
        try (SnapshotStore store = SnapshotStore.open(new DiskSnapshotStorage(directory), true))
        {
            try (SnapshotWriter writer = store.create(SnapshotSections.head(state, 1)))
            {
                SnapshotSections.write(writer, state, null, () -> {});
                writer.finish();
            }
            final SavedPositions read = new SavedPositions();
            read.load(SnapshotSections.newestLog(store, 1, Long.MAX_VALUE).positions());
            assertEquals(positions.digest(), read.digest());

            final LogState later = new LogState(
                3, BALLOT, 9, 0, new UnsafeBuffer(0, 0), positions.copy(), new UnsafeBuffer(0, 0));
            try (SnapshotWriter writer = store.create(SnapshotSections.head(later, 1)))
            {
                try (OutputStream sessions = writer.section(SnapshotSections.SESSIONS))
                {
                    sessions.write(new byte[0]);
                }
                writer.finish();
            }
            final LogState withoutPositions = SnapshotSections.newestLog(store, 1, Long.MAX_VALUE);
            assertEquals(3, withoutPositions.slot());
            read.load(withoutPositions.positions());
            assertEquals(0, read.size());
        }
    }
}
