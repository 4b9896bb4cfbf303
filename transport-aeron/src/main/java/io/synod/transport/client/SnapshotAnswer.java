// SPDX-License-Identifier: Apache-2.0
package io.synod.transport.client;

/**
 * A member's response to a snapshot request.
 *
 * @param outcome  {@link SnapshotOutcome#UNDER_WAY} until the snapshot is written or has failed;
 *                 {@link SnapshotOutcome#NONE} if there is nothing to snapshot, or the journal is full.
 * @param slot     the last slot that the snapshot covers; 0 if no snapshot was written.
 * @param sequence the last sequence that it covers; 0 if there is none.
 * @param length   the file's length in bytes.
 */
public record SnapshotAnswer(SnapshotOutcome outcome, long slot, long sequence, long length)
{
    /** Returns a response for which there is no snapshot file. */
    public static SnapshotAnswer without(final SnapshotOutcome outcome)
    {
        return new SnapshotAnswer(outcome, 0, 0, 0);
    }
}
