// SPDX-License-Identifier: Apache-2.0
package io.synod.backup;

import io.synod.protocol.Ballot;
import io.synod.protocol.BatchDescriptor;
import io.synod.protocol.Entry;
import io.synod.snapshot.SnapshotHead;
import io.synod.snapshot.SnapshotInfo;

/**
 * The header of a backup file, which describes its contents.
 *
 * @param clusterId the id of the cluster that was backed up.
 * @param writtenMs when the backup was taken, in epoch milliseconds, by the clock of the member that served it.
 * @param firstSlot the slot of the backup's first entry.
 * @param lastSlot  the last slot that the backup covers; {@code firstSlot - 1} if it has no entries.
 * @param snapshot the included snapshot, whose slot is between {@code firstSlot - 1} and {@code lastSlot}. Null if the
 *     member had no snapshot, in which case it has deleted no old entries, and {@code firstSlot} is 1.
 * @param format    {@link #FORMAT} or {@link #PLAIN_FORMAT}.
 */
public record BackupHead(
    long clusterId, long writtenMs, long firstSlot, long lastSlot, SnapshotInfo snapshot, SkippedLines skipped,
    int format)
{
    /** The format for all entries. No backup has format 2, which marks a stream with the backups of several logs. */
    public static final int FORMAT = 5;
    /** The same layout, without refused commands and packed batches. Release 1.1.0 reads it. */
    public static final int PLAIN_FORMAT = 4;

    /** The upper limit of slot and sequence numbers. Members apply the same limit to each other's messages. */
    static final long MAX_NUMBER = 1L << 62;

    /** The head of a log in which nothing is skipped. */
    public BackupHead(
        final long clusterId, final long writtenMs, final long firstSlot, final long lastSlot,
        final SnapshotInfo snapshot)
    {
        this(clusterId, writtenMs, firstSlot, lastSlot, snapshot, SkippedLines.NONE, FORMAT);
    }

    /** Adds the lines that a replay of this backup can need. */
    public BackupHead with(final SkippedLines lines)
    {
        return new BackupHead(clusterId, writtenMs, firstSlot, lastSlot, snapshot,
            firstSlot > 1 ? lines.after(snapshot.head()) : lines, format);
    }

    public BackupHead withFormat(final int newFormat)
    {
        return new BackupHead(clusterId, writtenMs, firstSlot, lastSlot, snapshot, skipped, newFormat);
    }

    /** The lowest format of a backup that has this entry. */
    public static int formatOf(final Entry entry)
    {
        return BatchDescriptor.isPacked(entry) || BatchDescriptor.hasRefusal(entry) ? FORMAT : PLAIN_FORMAT;
    }

    long snapshotLength()
    {
        return snapshot == null ? 0 : snapshot.length();
    }

    /** Whether the fields are in range, and the entries continue the snapshot without a gap. */
    boolean isValid()
    {
        return firstSlot >= 1 && lastSlot <= MAX_NUMBER && (snapshot == null || isValid(snapshot)) &&
            lastSlot >= firstSlot - 1 &&
            (snapshot == null ? firstSlot == 1 :
                snapshot.head().slot() >= firstSlot - 1 && snapshot.head().slot() <= lastSlot);
    }

    private static boolean isValid(final SnapshotInfo info)
    {
        final SnapshotHead head = info.head();
        return info.length() > 0 && (head.ballot() == Ballot.NONE || Ballot.isValid(head.ballot())) &&
            head.nextSequence() >= 1 && head.nextSequence() <= MAX_NUMBER && head.timeNs() >= 0 && head.epoch() >= 1;
    }

    boolean hasSnapshotOf(final long slot)
    {
        return snapshot != null && slot <= snapshot.head().slot();
    }
}
