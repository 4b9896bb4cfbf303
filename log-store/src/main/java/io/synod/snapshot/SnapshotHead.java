// SPDX-License-Identifier: Apache-2.0
package io.synod.snapshot;

/**
 * Describes the prefix of the log that a snapshot covers.
 *
 * @param slot         the last slot that it covers.
 * @param ballot       the greatest ballot of the entries that it covers.
 * @param nextSequence the sequence of the first command after the snapshot.
 * @param timeNs the log's replicated clock at that slot, in epoch nanoseconds.
 * @param epoch the version number of the membership at that slot.
 */
public record SnapshotHead(long slot, long ballot, long nextSequence, long timeNs, int epoch)
{
}
