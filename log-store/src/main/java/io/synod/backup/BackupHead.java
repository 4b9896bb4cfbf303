// SPDX-License-Identifier: Apache-2.0
package io.synod.backup;

import io.synod.protocol.Ballot;
import io.synod.snapshot.SnapshotHead;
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
    /** The greatest slot and sequence that members accept from each other. */
    static final long MAX_NUMBER = 1L << 62;

    /** Length of the snapshot file inside; 0 without one. */
    long snapshotLength()
    {
        return snapshot == null ? 0 : snapshot.length();
    }

    /** Whether the slots follow each other as they must. */
    boolean isSensible()
    {
        return firstSlot >= 1 && lastSlot <= MAX_NUMBER && (snapshot == null || isSensible(snapshot)) &&
            lastSlot >= firstSlot - 1 &&
            (snapshot == null ? firstSlot == 1 :
                snapshot.head().slot() >= firstSlot - 1 && snapshot.head().slot() <= lastSlot);
    }

    private static boolean isSensible(final SnapshotInfo info)
    {
        final SnapshotHead head = info.head();
        return info.length() > 0 && (head.ballot() == Ballot.NONE || Ballot.isValid(head.ballot())) &&
            head.nextSequence() >= 1 && head.nextSequence() <= MAX_NUMBER && head.timeNs() >= 0 && head.epoch() >= 1;
    }

    /** Whether a snapshot stands for a slot. */
    boolean hasSnapshotOf(final long slot)
    {
        return snapshot != null && slot <= snapshot.head().slot();
    }
}
