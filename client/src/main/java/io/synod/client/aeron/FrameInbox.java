// SPDX-License-Identifier: Apache-2.0
package io.synod.client.aeron;

import org.agrona.BitUtil;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

import io.synod.transport.aeron.ControlledFrameHandler;

/**
 * The frames that were received for one connection and are not yet handled. One thread at a time adds frames to one
 * buffer. One thread at a time handles the frames of a second buffer, without holding a lock. The buffers are swapped
 * when the second is exhausted. Both start empty and grow.
 */
final class FrameInbox
{
    /** Each frame is preceded by its length. */
    private static final int HEAD_LENGTH = Long.BYTES;
    private static final int MIN_CAPACITY = 256;

    /** A buffer larger than this is freed once its frames have been handled. */
    private static final int KEPT_CAPACITY = 1 << 20;
    /** Buffers up to this total size survive {@link #trim}, because heartbeats would allocate them again. */
    private static final int IDLE_CAPACITY = 4 << 10;

    private final int maxLength;
    /** Guarded by this object's monitor, as is its length. */
    private UnsafeBuffer added = new UnsafeBuffer(new byte[0]);
    private int addedLength;
    /** Lets the handling thread check for frames without the monitor. */
    private volatile boolean hasAdded;

    /** Belongs to the thread that handles frames, as do the two offsets. */
    private UnsafeBuffer handled = new UnsafeBuffer(new byte[0]);
    private int offset;
    private int limit;

    /** {@code maxLength} limits the bytes that may wait in a buffer, but a single frame may be longer. */
    FrameInbox(final int maxLength)
    {
        this.maxLength = maxLength;
    }

    /** Copies a frame. Returns false if the inbox is full. */
    synchronized boolean add(final DirectBuffer buffer, final int from, final int length)
    {
        final int end = addedLength + recordLength(length);
        if (end > maxLength && addedLength > 0)
        {
            return false;
        }
        if (end > added.capacity())
        {
            final byte[] larger = new byte[Math.max(MIN_CAPACITY, BitUtil.findNextPositivePowerOfTwo(end))];
            added.getBytes(0, larger, 0, addedLength);
            added.wrap(larger);
        }
        added.putInt(addedLength, length);
        added.putBytes(addedLength + HEAD_LENGTH, buffer, from, length);
        addedLength = end;
        hasAdded = true;
        return true;
    }

    private static int recordLength(final int length)
    {
        return HEAD_LENGTH + BitUtil.align(length, HEAD_LENGTH);
    }

    /**
     * Delivers frames in order until one is declined, which is delivered again next time. Frames added meanwhile wait
     * for the next call.
     */
    int poll(final ControlledFrameHandler handler)
    {
        if (offset == limit && hasAdded)
        {
            swap();
        }
        int frames = 0;
        while (offset < limit)
        {
            final int from = offset;
            final int length = handled.getInt(from);
            // Advanced before the call, so that a frame whose handler throws is not delivered again.
            offset += recordLength(length);
            if (!handler.onFrame(handled, from + HEAD_LENGTH, length))
            {
                offset = from;
                return frames;
            }
            frames++;
        }
        return frames;
    }

    /** Whether the last {@link #poll} stopped at a frame that the handler declined. Call on the polling thread. */
    boolean isBlocked()
    {
        return offset < limit;
    }

    /** Whether frames were added since {@link #poll} last took them. Any thread may call this. */
    boolean hasAdded()
    {
        return hasAdded;
    }

    /** Frees the buffers, unless they are small or have frames left. Call on the polling thread. */
    synchronized void trim()
    {
        if (!isBlocked() && !hasAdded && added.capacity() + handled.capacity() > IDLE_CAPACITY)
        {
            clear();
        }
    }

    /** Drops all frames, and frees the buffers. Call on the polling thread. */
    synchronized void clear()
    {
        added.wrap(new byte[0]);
        handled.wrap(new byte[0]);
        addedLength = 0;
        hasAdded = false;
        offset = limit;
    }

    private synchronized void swap()
    {
        final UnsafeBuffer empty = handled;
        handled = added;
        offset = 0;
        limit = addedLength;
        if (empty.capacity() > KEPT_CAPACITY)
        {
            empty.wrap(new byte[0]);
        }
        added = empty;
        addedLength = 0;
        hasAdded = false;
    }
}
