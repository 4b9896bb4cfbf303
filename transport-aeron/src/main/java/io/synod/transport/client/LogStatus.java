// SPDX-License-Identifier: Apache-2.0
package io.synod.transport.client;

import io.synod.annotation.Internal;

/**
 * How much of the log a member retains, and its disk usage.
 *
 * @param firstSequence    the first retained command; the next command if none is retained.
 * @param snapshotSlot     the last slot that the newest snapshot covers; 0 without a snapshot.
 * @param snapshotSequence the last sequence that the newest snapshot covers; 0 if there is none.
 * @param snapshotAgeMs    the age of the newest snapshot in milliseconds.
 * @param journalBytes     the total size of the journal's files.
 * @param freeBytes        the free disk space, or {@link #UNKNOWN}.
 * @param growth           the growth of journal and snapshots in bytes per second; 0 if truncation keeps pace, and
 *                         {@link #UNKNOWN} for the first minutes after startup.
 * @param missedSnapshots  the number of snapshots that have been due since the last successful one.
 * @param snapshotOutcome  the outcome of the last snapshot attempt.
 */
@Internal
public record LogStatus(
    long firstSequence,
    long snapshotSlot,
    long snapshotSequence,
    long snapshotAgeMs,
    long journalBytes,
    long snapshotBytes,
    long freeBytes,
    long growth,
    int missedSnapshots,
    SnapshotOutcome snapshotOutcome)
{
    /** Stands for a value that the member does not know. */
    public static final long UNKNOWN = -1;

    /** Returned by {@link #secondsUntilFull} if the disk is not filling up, or its growth is unknown. */
    public static final long NEVER = Long.MAX_VALUE;

    /** Returns the seconds until the disk is full at the current rate, or {@link #NEVER}. */
    public long secondsUntilFull()
    {
        return secondsUntilFull(freeBytes, growth);
    }

    /**
     * Returns the seconds until a disk is full, or {@link #NEVER}.
     *
     * @param freeBytes the free disk space, or {@link #UNKNOWN}.
     * @param growth    bytes per second, or {@link #UNKNOWN}.
     */
    public static long secondsUntilFull(final long freeBytes, final long growth)
    {
        return freeBytes < 0 || growth <= 0 ? NEVER : freeBytes / growth;
    }
}
