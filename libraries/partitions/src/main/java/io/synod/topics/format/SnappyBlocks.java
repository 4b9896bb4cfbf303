// SPDX-License-Identifier: Apache-2.0
package io.synod.topics.format;

import java.io.IOException;
import java.nio.ByteBuffer;

import org.xerial.snappy.Snappy;

/** Snappy, through snappy-java. Java clients put a header and lengths around the blocks; others send one bare block. */
final class SnappyBlocks
{
    private static final long MAGIC = 0x82534E4150505900L;
    private static final int VERSION = 1;
    private static final int HEADER_LENGTH = 16;
    private static final NativeCode NATIVE =
        new NativeCode("snappy-java", "org.xerial.snappy.tempdir", () -> Snappy.maxCompressedLength(0));

    private SnappyBlocks()
    {
    }

    static void expand(final ByteBuffer data, final Decompression out) throws IOException
    {
        NATIVE.require();
        if (!isAtHeader(data))
        {
            expandBlock(data, data.remaining(), out);
        }
        while (data.hasRemaining())
        {
            if (isAtHeader(data))
            {
                data.position(data.position() + HEADER_LENGTH);
            }
            else
            {
                expandBlock(data, data.getInt(), out);
            }
        }
    }

    private static boolean isAtHeader(final ByteBuffer data)
    {
        return data.remaining() >= HEADER_LENGTH && data.getLong(data.position()) == MAGIC &&
            data.getInt(data.position() + Long.BYTES) >= VERSION;
    }

    private static void expandBlock(final ByteBuffer data, final int length, final Decompression out) throws IOException
    {
        if (length <= 0 || length > data.remaining())
        {
            throw new IOException("a Snappy block is empty, or exceeds the batch");
        }
        final int offset = data.arrayOffset() + data.position();
        final int expanded = Snappy.uncompressedLength(data.array(), offset, length);
        out.check(Integer.toUnsignedLong(expanded));
        out.advance(Snappy.uncompress(data.array(), offset, length, out.reserve(expanded), out.length()));
        data.position(data.position() + length);
    }

    static ByteBuffer compress(final byte[] bytes, final int length) throws IOException
    {
        NATIVE.require();
        final int start = HEADER_LENGTH + Integer.BYTES;
        final ByteBuffer out = ByteBuffer.allocate(start + Snappy.maxCompressedLength(length));
        final int count = Snappy.compress(bytes, 0, length, out.array(), start);
        return out.putLong(MAGIC).putInt(VERSION).putInt(VERSION).putInt(count).position(start + count).flip();
    }
}
