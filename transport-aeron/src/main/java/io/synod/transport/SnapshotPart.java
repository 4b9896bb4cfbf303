// SPDX-License-Identifier: Apache-2.0
package io.synod.transport;

/**
 * The metadata of one piece of a snapshot transfer, which is enough for a peer to start receiving the file.
 *
 * @param slot         the last slot that the snapshot covers.
 * @param ballot       the greatest ballot of the entries that it covers.
 * @param nextSequence the sequence of the first command after the snapshot.
 * @param epoch        the number of the membership at that slot.
 * @param writtenMs    when the file was written, in epoch milliseconds.
 * @param offset       the piece's offset in the file.
 */
public record SnapshotPart(
    long slot,
    long ballot,
    long nextSequence,
    long timeNs,
    int epoch,
    long length,
    long writtenMs,
    long digest,
    long offset)
{
}
