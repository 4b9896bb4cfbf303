// SPDX-License-Identifier: Apache-2.0
package io.synod.protocol;

import java.nio.ByteBuffer;
import java.util.zip.CRC32C;

import org.agrona.DirectBuffer;

import io.synod.annotation.Internal;

/**
 * Computes a CRC32C over ranges of buffers. Not thread-safe. Long ranges of an off-heap buffer are read through a view
 * (a duplicate {@code ByteBuffer}). An instance allocates a view on first use, and caches the last {@link #VIEWS}
 * views.
 */
@Internal
public final class BufferCrc
{
    /** Off-heap ranges up to this length are copied, which is faster than looking up a view. */
    private static final int CHUNK_LENGTH = 2048;

    /**
     * The size of the copy buffer until a longer range has to be copied. It is small to save heap, because a node has a
     * dozen {@code BufferCrc} instances per log. Most of them checksum only frame headers, which fit.
     */
    private static final int SHORT_CHUNK_LENGTH = 256;

    /** The number of cached views of off-heap buffers, such as journal segments and Aeron term buffers. */
    private static final int VIEWS = 8;

    private final CRC32C crc = new CRC32C();
    /** The copy buffer. It is allocated lazily, because a member has one {@code BufferCrc} per client. */
    private byte[] chunk;
    private final long[] addresses = new long[VIEWS];
    private final ByteBuffer[] views = new ByteBuffer[VIEWS];
    private int nextView;

    public BufferCrc reset()
    {
        crc.reset();
        return this;
    }

    public int value()
    {
        return (int)crc.getValue();
    }

    /** Adds a range of an on-heap or off-heap buffer. */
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

    /** Returns a cached duplicate of a buffer, because other code may depend on the original's position and limit. */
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
