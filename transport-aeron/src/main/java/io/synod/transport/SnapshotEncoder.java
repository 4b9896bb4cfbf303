// SPDX-License-Identifier: Apache-2.0
package io.synod.transport;

import org.agrona.DirectBuffer;

import io.synod.codecs.peer.ReleasedEncoder;
import io.synod.codecs.peer.SnapshotPieceEncoder;
import io.synod.codecs.peer.SnapshotRequestEncoder;

/** Sends the messages that transfer snapshots and report which commands may be truncated. Not thread-safe. */
public final class SnapshotEncoder
{
    private final SnapshotRequestEncoder request = new SnapshotRequestEncoder();
    private final SnapshotPieceEncoder piece = new SnapshotPieceEncoder();
    private final ReleasedEncoder released = new ReleasedEncoder();
    private final FrameHead head;

    public SnapshotEncoder(final PeerIdentity identity, final FrameSink sink)
    {
        head = new FrameHead(identity, sink);
    }

    /** Requests a snapshot; see {@link SnapshotInbox#onSnapshotRequest}. */
    public boolean sendSnapshotRequest(
        final int to, final long neededSlot, final long digest, final long offset, final boolean isAlways)
    {
        request.wrap(head.buffer, FrameHead.BLOCK)
            .neededSlot(neededSlot)
            .digest(digest)
            .fileOffset(offset)
            .flags().clear().always(isAlways);
        return head.to(to).send(
            SnapshotRequestEncoder.TEMPLATE_ID, SnapshotRequestEncoder.BLOCK_LENGTH, request.limit());
    }

    /** Sends bytes of a snapshot; see {@link SnapshotInbox#onSnapshotPiece}. */
    public boolean sendSnapshotPiece(
        final int to, final SnapshotPart part, final DirectBuffer buffer, final int index, final int length)
    {
        piece.wrap(head.buffer, FrameHead.BLOCK)
            .slot(part.slot())
            .ballot(part.ballot())
            .nextSequence(part.nextSequence())
            .timeNs(part.timeNs())
            .length(part.length())
            .writtenMs(part.writtenMs())
            .digest(part.digest())
            .fileOffset(part.offset())
            .epoch(part.epoch());
        return head.to(to).sendWithBody(
            SnapshotPieceEncoder.TEMPLATE_ID, SnapshotPieceEncoder.BLOCK_LENGTH, buffer, index, length);
    }

    /** Reports which commands this member no longer needs; see {@link SnapshotInbox#onReleased}. */
    public boolean sendReleased(final int to, final long throughSequence)
    {
        released.wrap(head.buffer, FrameHead.BLOCK)
            .throughSequence(throughSequence);
        return head.to(to).send(ReleasedEncoder.TEMPLATE_ID, ReleasedEncoder.BLOCK_LENGTH, released.limit());
    }
}
