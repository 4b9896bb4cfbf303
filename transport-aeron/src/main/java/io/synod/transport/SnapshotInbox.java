// SPDX-License-Identifier: Apache-2.0
package io.synod.transport;

import org.agrona.DirectBuffer;

/** Takes the messages with which members pass snapshots on, and agree what may be truncated. */
public interface SnapshotInbox
{
    /**
     * A peer asks for a snapshot, because others have truncated slots that it lacks.
     *
     * @param neededSlot first slot that it lacks.
     * @param digest     of the snapshot that it has a part of; 0 if it has none.
     * @param offset     how many bytes of that it has.
     * @param isAlways   whether it needs a snapshot also if the log of this member reaches back so far.
     */
    void onSnapshotRequest(int from, long neededSlot, long digest, long offset, boolean isAlways);

    /** A peer sends bytes of a snapshot. The buffer is valid only during the call. */
    void onSnapshotPiece(int from, SnapshotPart part, DirectBuffer buffer, int index, int length);

    /** The application of a peer no longer needs the commands through a sequence. */
    void onReleased(int from, long throughSequence);
}
