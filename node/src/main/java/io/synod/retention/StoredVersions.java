// SPDX-License-Identifier: Apache-2.0
package io.synod.retention;

import java.io.IOException;
import java.io.InputStream;
import java.util.List;

import io.synod.machine.MachineVersions;
import io.synod.snapshot.SnapshotInfo;
import io.synod.snapshot.SnapshotReader;

/**
 * Finds out which versions of its services this member's oldest snapshot has. A restart after damage and a backup begin
 * at that snapshot, so the code of earlier versions is no longer needed.
 */
final class StoredVersions extends RetentionPart
{
    private SnapshotInfo asked;
    private volatile SnapshotInfo read;

    StoredVersions(final RetentionManager.Parts parts)
    {
        super(parts);
    }

    void work()
    {
        final SnapshotInfo oldest = suspect();
        if (oldest != null && !oldest.equals(asked))
        {
            asked = oldest;
            writer.execute(() -> read(oldest));
        }
    }

    /** Whether the oldest snapshot is known to date from before an activation. */
    boolean isOutdated()
    {
        // The versions are published before this field.
        final SnapshotInfo known = read;
        return known != null && known.equals(suspect());
    }

    /** Returns the oldest snapshot, if it may date from before an activation; otherwise null. */
    private SnapshotInfo suspect()
    {
        if (machine == null || !machine.services().versions().needsOlderCode())
        {
            return null;
        }
        final List<SnapshotInfo> snapshots = store.list();
        return snapshots.isEmpty() ? null : snapshots.get(snapshots.size() - 1);
    }

    private void read(final SnapshotInfo snapshot)
    {
        final MachineVersions versions = machine.services().versions();
        try (SnapshotReader reader = store.open(snapshot); InputStream in = reader.section(SnapshotSections.MACHINE))
        {
            versions.onOldestSnapshot(in);
        }
        catch (final IOException deletedOrDamaged)
        {
            // The older code counts as needed until another snapshot is the oldest.
        }
        read = snapshot;
    }
}
