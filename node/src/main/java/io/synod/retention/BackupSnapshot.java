// SPDX-License-Identifier: Apache-2.0
package io.synod.retention;

import java.io.IOException;
import java.util.List;
import java.util.function.Consumer;

import io.synod.snapshot.SnapshotInfo;
import io.synod.snapshot.SnapshotReader;
import io.synod.snapshot.SnapshotStore;

/**
 * Chooses the snapshot to include in a backup. It prefers the oldest, because the backup can be restored to any command
 * after its snapshot.
 */
final class BackupSnapshot
{
    private BackupSnapshot()
    {
    }

    /**
     * Opens the oldest intact snapshot that fits a log with these first and last slots; null if there is none. If
     * {@code isMachineNeeded} is set, snapshots without a state machine's state are skipped. Any damage found is
     * reported.
     */
    static SnapshotReader open(
        final SnapshotStore store,
        final long firstSlot,
        final long lastSlot,
        final boolean isMachineNeeded,
        final Consumer<Throwable> reports)
    {
        final List<SnapshotInfo> known = store.list();
        for (int i = known.size() - 1; i >= 0; i--)
        {
            final long slot = known.get(i).head().slot();
            if (slot < firstSlot - 1 || slot > lastSlot)
            {
                continue;
            }
            try
            {
                final SnapshotReader reader = store.open(known.get(i));
                if (!isMachineNeeded || reader.sectionLength(SnapshotSections.MACHINE) > 0)
                {
                    return reader;
                }
                reader.close();
            }
            catch (final IOException damaged)
            {
                reports.accept(damaged);
            }
        }
        return null;
    }
}
