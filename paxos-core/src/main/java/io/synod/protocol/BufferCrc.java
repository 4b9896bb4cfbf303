// SPDX-License-Identifier: Apache-2.0
package io.synod.protocol;

import java.nio.ByteBuffer;
import java.util.zip.CRC32C;

import org.agrona.DirectBuffer;

import io.synod.annotation.Internal;

/**
 * A CRC32C over parts of buffers. Not thread-safe. Allocates only a view of memory outside the heap, when a long part
 * of that memory is read for the first time, or again after {@link #VIEWS} others.
 */
@Internal
public final class BufferCrc
{
    /** Up to this length bytes outside the heap are copied, which is faster than finding a view. */
    private static final int CHUNK_LENGTH = 2048;

    /** Enough for the heads of frames, which is all that most instances see. A node has a dozen for each log. */
    private static final int SHORT_CHUNK_LENGTH = 256;

    /** Number of cached views of memory outside the heap, such as segments of a journal and terms of a stream. */
    private static final int VIEWS = 8;

    private final CRC32C crc = new CRC32C();
    /** Null until it is needed: a member has a checksum for each client. */
    private byte[] chunk;
    private final long[] addresses = new long[VIEWS];
    private final ByteBuffer[] views = new ByteBuffer[VIEWS];
    private int nextView;

    /** Begins anew. */
    public BufferCrc reset()
    {
        crc.reset();
        return this;
    }

    public int value()
    {
        return (int)crc.getValue();
    }

    /** Adds bytes, wherever the buffer has them. */
    public BufferCrc update(final DirectBuffer buffer, final int offset, final int length)
    {
        final byte[] array = buffer.byteArray();
        final ByteBuffer owner = buffer.byteBuffer();
        if (array != null)
        {
            crc.update(array, buffer.wrapAdjustment() + offset, length);
        }
        else if (owner != null && length > CHUNK_LENGTH)
        {
            final int from = buffer.wrapAdjustment() + offset;
            final ByteBuffer view = viewOf(owner, buffer.addressOffset() - buffer.wrapAdjustment());
            crc.update(view.limit(from + length).position(from));
        }
        else
        {
            copy(buffer, offset, length);
        }
        return this;
    }

    private void copy(final DirectBuffer buffer, final int offset, final int length)
    {
        if (chunk == null || chunk.length < Math.min(length, CHUNK_LENGTH))
        {
            chunk = new byte[length <= SHORT_CHUNK_LENGTH ? SHORT_CHUNK_LENGTH : CHUNK_LENGTH];
        }
        for (int done = 0; done < length; done += CHUNK_LENGTH)
        {
            final int part = Math.min(length - done, CHUNK_LENGTH);
            buffer.getBytes(offset + done, chunk, 0, part);
            crc.update(chunk, 0, part);
        }
    }

    /** A duplicate of a buffer, because position and limit of the original must not change: others may use it. */
    private ByteBuffer viewOf(final ByteBuffer owner, final long address)
    {
        for (int i = 0; i < VIEWS; i++)
        {
            if (addresses[i] == address && views[i].capacity() == owner.capacity())
            {
                return views[i];
            }
        }
        final ByteBuffer view = owner.duplicate().clear();
        addresses[nextView] = address;
        views[nextView] = view;
        nextView = (nextView + 1) % VIEWS;
        return view;
    }
}
