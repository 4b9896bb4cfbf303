// SPDX-License-Identifier: Apache-2.0
package io.synod.snapshot;

/**
 * What a snapshot stands for: all of the log up to a slot.
 *
 * @param ballot       the greatest of the entries that it stands for.
 * @param nextSequence of the first command behind it.
 * @param timeNs       replicated time at that slot.
 * @param epoch        number of the membership at that slot.
 */
public record SnapshotHead(long slot, long ballot, long nextSequence, long timeNs, int epoch)
{
}
