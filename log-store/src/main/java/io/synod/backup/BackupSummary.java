// SPDX-License-Identifier: Apache-2.0
package io.synod.backup;

/**
 * What a backup holds, all of it checked.
 *
 * @param length        of the file in bytes.
 * @param firstSequence of the first command that is in it, and not only in its snapshot.
 * @param nextSequence  one above the last command that it stands for.
 * @param longestBody   bytes of the longest entry.
 * @param epoch         of the last membership in it; 1 if the members never changed.
 * @param digest        of all contents: equal in equal files.
 */
public record BackupSummary(
    BackupHead head, long length, long firstSequence, long nextSequence, int longestBody, int epoch, long digest)
{
    /** The sequence of the last command that the backup stands for; 0 if there is none. */
    public long lastSequence()
    {
        return nextSequence - 1;
    }

    /**
     * The lowest sequence, at least 1, to which a log can be restored: the snapshot stands for all commands before it.
     */
    public long lowestThrough()
    {
        return head.snapshot() == null ? 1 : Math.max(1, head.snapshot().head().nextSequence() - 1);
    }
}
