// SPDX-License-Identifier: Apache-2.0
package io.synod.snapshot;

/**
 * Describes a complete snapshot file, with everything that a peer needs in order to receive it.
 *
 * @param length    the length in bytes of the file, and of the attached files that follow it in a transfer or backup.
 * @param writtenMs when it was written, in epoch milliseconds, by the clock of the member that wrote it.
 * @param digest a hash of the header and all contents, but not of the time of writing. Two files with the same digest
 *     can differ only in their trailers, even if different members wrote them.
 */
public record SnapshotInfo(SnapshotHead head, long length, long writtenMs, long digest)
{
    public String fileName()
    {
        return SnapshotNames.complete(head.slot());
    }
}
