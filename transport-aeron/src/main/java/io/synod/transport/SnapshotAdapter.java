// SPDX-License-Identifier: Apache-2.0
package io.synod.transport;

import org.agrona.DirectBuffer;

import io.synod.codecs.peer.ReleasedDecoder;
import io.synod.codecs.peer.SnapshotPieceDecoder;
import io.synod.codecs.peer.SnapshotRequestDecoder;

/** Decodes the frames by which members transfer snapshots and report which commands may be truncated. */
public final class SnapshotAdapter extends CountedFrames
{
    private static final int KNOWN_FLAGS = 0b1;

    private final SnapshotRequestDecoder request = new SnapshotRequestDecoder();
    private final SnapshotPieceDecoder piece = new SnapshotPieceDecoder();
    private final ReleasedDecoder released = new ReleasedDecoder();
    private final FrameCheck check;
    private final SnapshotInbox inbox;

    public SnapshotAdapter(final PeerIdentity identity, final SnapshotInbox inbox)
    {
        check = new FrameCheck(identity, PeerFormats.SNAPSHOTS);
        this.inbox = inbox;
    }

    /** Returns whether this adapter handles a message type. */
    public static boolean takes(final int templateId)
    {
        return templateId == SnapshotRequestDecoder.TEMPLATE_ID || templateId == SnapshotPieceDecoder.TEMPLATE_ID ||
            templateId == ReleasedDecoder.TEMPLATE_ID;
    }

    /** Validates and dispatches a frame, and returns whether it was accepted. */
    public boolean onFrame(final DirectBuffer buffer, final int offset, final int length)
    {
        FrameError refusal = check.check(buffer, offset, length);
        if (refusal == FrameError.NONE)
        {
            refusal = switch (check.layout().templateId())
            {
                case SnapshotRequestDecoder.TEMPLATE_ID -> readRequest(check.layout());
                case SnapshotPieceDecoder.TEMPLATE_ID -> readPiece(check.layout());
                default -> readReleased(check.layout());
            };
        }
        return counted(refusal);
    }

    private FrameError readRequest(final FrameLayout frame)
    {
        request.wrap(frame.buffer(), frame.blockOffset(), frame.blockLength(), frame.version());
        if (!FieldRules.isSlot(request.neededSlot()))
        {
            return FrameError.SLOT;
        }
        if (request.fileOffset() < 0)
        {
            return FrameError.RANGE;
        }
        if (!frame.isNewer() && (request.flags().getRaw() & ~KNOWN_FLAGS) != 0)
        {
            return FrameError.FLAGS;
        }
        inbox.onSnapshotRequest(check.senderId(), request.neededSlot(), request.digest(), request.fileOffset(),
            request.flags().always());
        return FrameError.NONE;
    }

    private FrameError readReleased(final FrameLayout frame)
    {
        released.wrap(frame.buffer(), frame.blockOffset(), frame.blockLength(), frame.version());
        if (!FieldRules.isSlot(released.throughSequence()))
        {
            return FrameError.SEQUENCE;
        }
        inbox.onReleased(check.senderId(), released.throughSequence());
        return FrameError.NONE;
    }

    private FrameError readPiece(final FrameLayout frame)
    {
        piece.wrap(frame.buffer(), frame.blockOffset(), frame.blockLength(), frame.version());
        if (!FieldRules.isSlot(piece.slot()))
        {
            return FrameError.SLOT;
        }
        if (!FieldRules.isBallotOrNone(piece.ballot()))
        {
            return FrameError.BALLOT;
        }
        if (!FieldRules.isSlot(piece.nextSequence()))
        {
            return FrameError.SEQUENCE;
        }
        final long length = piece.length();
        if (length < 0 || piece.timeNs() < 0 || piece.epoch() < 1)
        {
            return FrameError.RANGE;
        }
        final int bytes = frame.bodyLength();
        if (piece.fileOffset() < 0 || piece.fileOffset() > length - bytes)
        {
            return FrameError.PART;
        }
        final SnapshotPart part = new SnapshotPart(
            piece.slot(), piece.ballot(), piece.nextSequence(), piece.timeNs(), piece.epoch(), length,
            piece.writtenMs(), piece.digest(), piece.fileOffset());
        inbox.onSnapshotPiece(check.senderId(), part, frame.buffer(), frame.bodyOffset(), bytes);
        return FrameError.NONE;
    }
}
