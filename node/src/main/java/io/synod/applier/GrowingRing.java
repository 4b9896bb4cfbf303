// SPDX-License-Identifier: Apache-2.0
package io.synod.applier;

import java.nio.ByteBuffer;

import org.agrona.BitUtil;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.ControlledMessageHandler;
import org.agrona.concurrent.UnsafeBuffer;
import org.agrona.concurrent.ringbuffer.OneToOneRingBuffer;
import org.agrona.concurrent.ringbuffer.RingBufferDescriptor;

/**
 * A ring buffer for one writer and one reader. When a message does not fit, the writer continues in a longer ring, up
 * to a limit, and the reader follows once it has emptied the old one.
 */
final class GrowingRing
{
    private static final int GROWTH = 4;

    /** Agrona's rings accept messages of up to their capacity divided by this. */
    private static final int MESSAGE_PART = 8;

    private static final class Part
    {
        private final OneToOneRingBuffer ring;

        /** Set after the last write to this ring. */
        private volatile Part next;

        private Part(final int capacity)
        {
            ring = new OneToOneRingBuffer(
                new UnsafeBuffer(ByteBuffer.allocateDirect(capacity + RingBufferDescriptor.TRAILER_LENGTH)));
        }
    }

    private final int maxCapacity;
    private final boolean mayGrow;
    private Part writerPart;
    private Part read;

    /** Both capacities are powers of two. */
    GrowingRing(final int firstCapacity, final int maxCapacity)
    {
        this.maxCapacity = maxCapacity;
        mayGrow = firstCapacity < maxCapacity;
        writerPart = new Part(Math.min(firstCapacity, maxCapacity));
        read = writerPart;
    }

    int maxMessageLength()
    {
        return maxCapacity / MESSAGE_PART;
    }

    /** Returns false if the longest ring is full. */
    boolean write(final int type, final DirectBuffer buffer, final int offset, final int length)
    {
        final OneToOneRingBuffer ring = writerPart.ring;
        if (ring.capacity() == maxCapacity)
        {
            return ring.write(type, buffer, offset, length);
        }
        if (length <= ring.maxMsgLength() && ring.write(type, buffer, offset, length))
        {
            return true;
        }
        final int wanted = Math.max(GROWTH * ring.capacity(), MESSAGE_PART * length);
        final Part longer = new Part(Math.min(maxCapacity, BitUtil.findNextPositivePowerOfTwo(wanted)));
        writerPart.next = longer;
        writerPart = longer;
        return longer.ring.write(type, buffer, offset, length);
    }

    /** Only the reader may call this. */
    boolean isEmpty()
    {
        return oldest().size() == 0;
    }

    int read(final ControlledMessageHandler handler)
    {
        final OneToOneRingBuffer ring = oldest();
        final long position = ring.consumerPosition();
        final int count = ring.controlledRead(handler);
        return count == 0 && wasPadding(ring, position) ? read(handler) : count;
    }

    /**
     * Whether a read that returned no messages has consumed the padding at the ring's end. Such a read must be repeated
     * at once. Otherwise a thread that serves many logs would see no work, and would not read this ring again.
     */
    private boolean wasPadding(final OneToOneRingBuffer ring, final long position)
    {
        return mayGrow && ring.consumerPosition() != position;
    }

    private OneToOneRingBuffer oldest()
    {
        while (read.next != null && read.ring.size() == 0)
        {
            read = read.next;
        }
        return read.ring;
    }
}
