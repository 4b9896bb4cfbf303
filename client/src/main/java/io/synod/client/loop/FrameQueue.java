// SPDX-License-Identifier: Apache-2.0
package io.synod.client.loop;

import java.util.concurrent.atomic.AtomicLong;

import org.agrona.BitUtil;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

import io.synod.transport.aeron.ControlledFrameHandler;
import io.synod.transport.client.LinkSink;

/**
 * Carries frames from one writer to one reader within a process. They may be the same thread.
 * <p>
 * The reader normally keeps up, so the buffer is not a ring: the writer starts at its beginning again whenever it finds
 * the queue empty. Single frames thus stay in the same cache lines. The buffer grows to hold the longest burst.
 */
public final class FrameQueue implements LinkSink
{
    /** No frame is added beyond this offset. A longer frame waits until the queue is empty. */
    public static final int MAX_LENGTH = 256 << 10;

    /** Each frame is preceded by its length. */
    private static final int HEAD_LENGTH = Long.BYTES;

    /** The bytes that were ever written and read: {@code start <= read <= written}. */
    private final AtomicLong written = new AtomicLong();
    private final AtomicLong read = new AtomicLong();
    /** The position of the buffer's first byte. It changes only while the queue is empty. */
    private long start;
    /** A larger buffer has a copy of all frames, so the reader may finish its poll in the old one. */
    private volatile UnsafeBuffer buffer = new UnsafeBuffer(new byte[0]);

    @Override
    public boolean offer(
        final DirectBuffer head,
        final int headLength,
        final DirectBuffer body,
        final int bodyOffset,
        final int bodyLength)
    {
        final long position = written.getPlain();
        if (position == read.getAcquire())
        {
            start = position;
        }
        final int offset = (int)(position - start);
        final int limit = offset + recordLength(headLength + bodyLength);
        if (limit > MAX_LENGTH && offset > 0)
        {
            return false;
        }

        final UnsafeBuffer target = limit <= buffer.capacity() ? buffer : grow(offset, limit);
        target.putInt(offset, headLength + bodyLength);
        target.putBytes(offset + HEAD_LENGTH, head, 0, headLength);
        if (bodyLength > 0)
        {
            target.putBytes(offset + HEAD_LENGTH + headLength, body, bodyOffset, bodyLength);
        }
        written.setRelease(start + limit);
        return true;
    }

    private UnsafeBuffer grow(final int usedLength, final int length)
    {
        final int capacity =
            length <= MAX_LENGTH ? BitUtil.findNextPositivePowerOfTwo(length) : BitUtil.align(length, MAX_LENGTH / 2);
        final UnsafeBuffer larger = new UnsafeBuffer(new byte[capacity]);
        larger.putBytes(0, buffer, 0, usedLength);
        buffer = larger;
        return larger;
    }

    private static int recordLength(final int frameLength)
    {
        return HEAD_LENGTH + BitUtil.align(frameLength, HEAD_LENGTH);
    }

    /** Whether the reader has handled every frame. Either thread may call this. */
    @Override
    public boolean isDelivered()
    {
        return read.getAcquire() == written.getAcquire();
    }

    /**
     * Passes frames to a handler in order, and returns their number. A frame that the handler declines is passed again
     * by the next call. Frames that are added meanwhile wait for the next call too.
     */
    public int poll(final ControlledFrameHandler handler)
    {
        final long limit = written.getAcquire();
        long position = read.getPlain();
        if (position == limit)
        {
            return 0;
        }

        final long first = start;
        final UnsafeBuffer source = buffer;
        int frames = 0;
        try
        {
            while (position < limit)
            {
                final long before = position;
                final int offset = (int)(position - first);
                final int length = source.getInt(offset);
                // Advanced before the call, so that a frame whose handler throws is not passed again.
                position += recordLength(length);
                if (!handler.onFrame(source, offset + HEAD_LENGTH, length))
                {
                    position = before;
                    break;
                }
                frames++;
            }
        }
        finally
        {
            read.setRelease(position);
        }
        return frames;
    }
}
