// SPDX-License-Identifier: Apache-2.0
package io.synod.snapshot;

/**
 * A complete snapshot file. A peer needs all of it to receive the file.
 *
 * @param length    of the file in bytes.
 * @param writtenMs when it was written, in milliseconds since 1970, by the clock of the member that wrote it.
 * @param digest    of the head and of all contents, but not of the time when it was written: two files with the same
 *                  digest have the same bytes before their ends, whichever members wrote them.
 */
public record SnapshotInfo(SnapshotHead head, long length, long writtenMs, long digest)
{
    /** Name of the file in the directory of snapshots. */
    public String fileName()
    {
        return SnapshotNames.complete(head.slot());
    }

    /**
     * Whether another file has the same contents, so that a file that was received from one member can be continued
     * from the other.
     */
    public boolean isSameSnapshot(final SnapshotInfo other)
    {
        return digest == other.digest && length == other.length && head.equals(other.head);
    }
}
