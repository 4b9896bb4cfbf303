// SPDX-License-Identifier: Apache-2.0
package io.synod.backup;

import io.synod.snapshot.SnapshotInfo;

/**
 * What a backup holds.
 *
 * @param clusterId of the cluster that it was taken of.
 * @param writtenMs when it was taken, in milliseconds since 1970, by the clock of the member that gave it.
 * @param firstSlot the first slot whose entry is in it.
 * @param lastSlot  the last slot that it stands for; {@code firstSlot - 1} if it has no entries.
 * @param snapshot  stands for a slot from {@code firstSlot - 1} to {@code lastSlot}; null if the log was never cut and
 *                  the member had none.
 */
public record BackupHead(long clusterId, long writtenMs, long firstSlot, long lastSlot, SnapshotInfo snapshot)
{
    /** Length of the snapshot file inside; 0 without one. */
    long snapshotLength()
    {
        return snapshot == null ? 0 : snapshot.length();
    }

    /** Whether the slots follow each other as they must. */
    boolean isSensible()
    {
        return firstSlot >= 1 && lastSlot >= firstSlot - 1 &&
            (snapshot == null ? firstSlot == 1 :
                snapshot.head().slot() >= firstSlot - 1 && snapshot.head().slot() <= lastSlot);
    }

    /** Whether a snapshot stands for a slot. */
    boolean hasSnapshotOf(final long slot)
    {
        return snapshot != null && slot <= snapshot.head().slot();
    }
}
