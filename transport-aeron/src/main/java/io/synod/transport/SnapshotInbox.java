// SPDX-License-Identifier: Apache-2.0
package io.synod.transport;

import org.agrona.DirectBuffer;

/** Receives the messages by which members transfer snapshots and report which commands may be truncated. */
public interface SnapshotInbox
{
    /**
     * Called when a peer requests a snapshot, because other members have truncated slots that the peer lacks.
     *
     * @param neededSlot the first slot that it lacks.
     * @param digest     the digest of the snapshot that it has partly received; 0 if there is none.
     * @param offset     how many bytes of that snapshot it has.
     * @param isAlways   whether it needs a snapshot even if this member's log still has {@code neededSlot}.
     */
    void onSnapshotRequest(int from, long neededSlot, long digest, long offset, boolean isAlways);

    /** Called with bytes of a peer's snapshot. The buffer is valid only during the call. */
    void onSnapshotPiece(int from, SnapshotPart part, DirectBuffer buffer, int index, int length);

    /** Called when the application running on a peer no longer needs the commands up to a sequence. */
    void onReleased(int from, long throughSequence);
}
