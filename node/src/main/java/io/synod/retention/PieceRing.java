// SPDX-License-Identifier: Apache-2.0
package io.synod.retention;

import java.nio.ByteBuffer;

import org.agrona.BitUtil;
import org.agrona.DirectBuffer;
import org.agrona.MutableDirectBuffer;
import org.agrona.concurrent.ControlledMessageHandler;
import org.agrona.concurrent.UnsafeBuffer;
import org.agrona.concurrent.ringbuffer.OneToOneRingBuffer;
import org.agrona.concurrent.ringbuffer.RingBufferDescriptor;

import io.synod.transport.SnapshotPart;

/** Passes pieces of snapshots from one thread to another. Its memory is allocated with the first piece. */
final class PieceRing
{
    @FunctionalInterface
    interface Handler
    {
        /** Returns false under back pressure, and the piece then stays in the ring. */
        boolean onPiece(int peer, SnapshotPart part, DirectBuffer buffer, int index, int length);
    }

    private static final int MIN_CAPACITY = 1 << 20;
    private static final int HEAD_LENGTH = 9 * Long.BYTES;

    private volatile OneToOneRingBuffer ring;
    private int capacity = MIN_CAPACITY;

    /** Sets the capacity, unless the memory is already allocated. Only the writing thread may call this. */
    void expect(final int length)
    {
        if (ring == null)
        {
            capacity = Math.max(MIN_CAPACITY, BitUtil.findNextPositivePowerOfTwo(length));
        }
    }

    /** Returns the capacity in bytes. Only the writing thread may call this. */
    int capacity()
    {
        return capacity;
    }

    /** Returns false if the ring is full. */
    boolean write(
        final int peer, final SnapshotPart part, final DirectBuffer buffer, final int index, final int length)
    {
        if (ring == null)
        {
            ring = new OneToOneRingBuffer(
                new UnsafeBuffer(ByteBuffer.allocateDirect(capacity + RingBufferDescriptor.TRAILER_LENGTH)));
        }
        // The type of a message in the ring must be at least 1.
        final int claim = ring.tryClaim(peer + 1, HEAD_LENGTH + length);
        if (claim < 0)
        {
            return false;
        }
        final MutableDirectBuffer into = ring.buffer();
        into.putLong(claim, part.slot());
        into.putLong(claim + 8, part.ballot());
        into.putLong(claim + 16, part.nextSequence());
        into.putLong(claim + 24, part.timeNs());
        into.putLong(claim + 32, part.epoch());
        into.putLong(claim + 40, part.length());
        into.putLong(claim + 48, part.writtenMs());
        into.putLong(claim + 56, part.digest());
        into.putLong(claim + 64, part.offset());
        into.putBytes(claim + HEAD_LENGTH, buffer, index, length);
        ring.commit(claim);
        return true;
    }

    boolean isEmpty()
    {
        return ring == null || ring.size() == 0;
    }

    /** Returns the number of pieces that the handler accepted. */
    int read(final Handler handler)
    {
        return ring == null ? 0 : ring.controlledRead((type, buffer, index, length) ->
        {
            final SnapshotPart part = new SnapshotPart(
                buffer.getLong(index), buffer.getLong(index + 8), buffer.getLong(index + 16),
                buffer.getLong(index + 24), (int)buffer.getLong(index + 32), buffer.getLong(index + 40),
                buffer.getLong(index + 48), buffer.getLong(index + 56), buffer.getLong(index + 64));
            final boolean isTaken =
                handler.onPiece(type - 1, part, buffer, index + HEAD_LENGTH, length - HEAD_LENGTH);
            return isTaken ? ControlledMessageHandler.Action.CONTINUE : ControlledMessageHandler.Action.ABORT;
        });
    }
}
