// SPDX-License-Identifier: Apache-2.0
package io.synod.backup;

/**
 * Describes a backup that has been verified completely.
 *
 * @param length        the file's length in bytes.
 * @param firstSequence the sequence (number in the total order) of the first command in the backup's entries.
 * @param nextSequence  the sequence after the last command that the backup covers.
 * @param longestBody   the length of the longest entry's body in bytes.
 * @param epoch the number of the last membership (set of members) in the backup; 1 if the members never changed.
 * @param digest        a hash of all contents, which is equal for equal files.
 */
public record BackupSummary(
    BackupHead head, long length, long firstSequence, long nextSequence, int longestBody, int epoch, long digest)
{
    /** The sequence of the last command that the backup covers, or 0 if there is none. */
    public long lastSequence()
    {
        return nextSequence - 1;
    }

    /**
     * The lowest sequence at which a restore can cut off the log. It is the sequence of the snapshot's last command,
     * because a snapshot cannot be cut, and it is at least 1.
     */
    public long lowestThrough()
    {
        return head.snapshot() == null ? 1 : Math.max(1, head.snapshot().head().nextSequence() - 1);
    }
}
