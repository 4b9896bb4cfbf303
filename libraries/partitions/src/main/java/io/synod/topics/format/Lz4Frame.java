// SPDX-License-Identifier: Apache-2.0
package io.synod.topics.format;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;

import net.jpountz.lz4.LZ4Compressor;
import net.jpountz.lz4.LZ4Factory;
import net.jpountz.xxhash.XXHash32;
import net.jpountz.xxhash.XXHashFactory;

/**
 * One LZ4 frame of independent blocks, as Kafka's clients write it. The streams of lz4-java would allocate two blocks
 * for each batch, and copy the data twice. All checksums are verified, because consumers get the same bytes, and would
 * stop at a wrong one.
 */
final class Lz4Frame
{
    private static final int MAGIC = 0x184D2204;
    /** Version 1 with independent blocks. */
    private static final int REQUIRED_FLAGS = 0x60;
    private static final int BLOCK_CHECKSUMS = 0x10;
    private static final int CONTENT_SIZE = 0x08;
    private static final int CONTENT_CHECKSUM = 0x04;
    private static final int BLOCK_SIZE_BITS = 0x70;
    private static final int SMALLEST_BLOCK_SIZE = 0x40;
    private static final int SMALLEST_BLOCK_LENGTH = 64 << 10;
    private static final int UNCOMPRESSED = 0x80000000;
    private static final int FRAME_OVERHEAD = 11;
    /** No block expands more than this many times. */
    private static final int MAX_RATIO = 255;

    private static final LZ4Factory LZ4 = LZ4Factory.fastestInstance();
    private static final XXHash32 HASH = XXHashFactory.safeInstance().hash32();

    private Lz4Frame()
    {
    }

    static void expand(final ByteBuffer data, final Decompression out) throws IOException
    {
        require(data.order(ByteOrder.LITTLE_ENDIAN).getInt() == MAGIC, "is missing");
        final int flags = data.get();
        final int blockSize = data.get();
        require((flags & ~(BLOCK_CHECKSUMS | CONTENT_SIZE | CONTENT_CHECKSUM)) == REQUIRED_FLAGS &&
            (blockSize & ~BLOCK_SIZE_BITS) == 0 && blockSize >= SMALLEST_BLOCK_SIZE, "has unsupported options");
        final long contentSize = (flags & CONTENT_SIZE) == 0 ? 0 : data.getLong();
        require(headerChecksum(data) == data.get(), "has a wrong header checksum");
        final int maxBlockLength = SMALLEST_BLOCK_LENGTH << (2 * ((blockSize - SMALLEST_BLOCK_SIZE) >> 4));
        for (int header = data.getInt(); header != 0; header = data.getInt())
        {
            final int length = header & ~UNCOMPRESSED;
            require(length > 0 && length <= Math.min(maxBlockLength, data.remaining()), "has a wrong block length");
            final int offset = data.arrayOffset() + data.position();
            if (header == length)
            {
                final int space = Math.min(maxBlockLength, MAX_RATIO * length);
                out.advance(LZ4.safeDecompressor()
                    .decompress(data.array(), offset, length, out.reserve(space), out.length(), space));
            }
            else
            {
                System.arraycopy(data.array(), offset, out.reserve(length), out.length(), length);
                out.advance(length);
            }
            data.position(data.position() + length);
            require((flags & BLOCK_CHECKSUMS) == 0 || data.getInt() == HASH.hash(data.array(), offset, length, 0),
                "has a wrong block checksum");
        }
        require((flags & CONTENT_CHECKSUM) == 0 || data.getInt() == HASH.hash(out.reserve(0), 0, out.length(), 0),
            "has a wrong checksum");
        require(!data.hasRemaining() && (contentSize == 0 || contentSize == out.length()), "has a wrong length");
    }

    /** The checksum of the bytes between the magic number and the buffer's position. */
    private static byte headerChecksum(final ByteBuffer frame)
    {
        return (byte)(HASH.hash(
            frame.array(), frame.arrayOffset() + Integer.BYTES, frame.position() - Integer.BYTES, 0) >> Byte.SIZE);
    }

    private static void require(final boolean condition, final String problem) throws IOException
    {
        if (!condition)
        {
            throw new IOException("the LZ4 frame " + problem);
        }
    }

    static ByteBuffer compress(final byte[] bytes, final int length)
    {
        final LZ4Compressor compressor = LZ4.fastCompressor();
        final int maxLength = compressor.maxCompressedLength(Math.min(length, SMALLEST_BLOCK_LENGTH));
        final ByteBuffer out = ByteBuffer
            .allocate(FRAME_OVERHEAD + (length / SMALLEST_BLOCK_LENGTH + 1) * (Integer.BYTES + maxLength))
            .order(ByteOrder.LITTLE_ENDIAN).putInt(MAGIC).put((byte)REQUIRED_FLAGS).put((byte)SMALLEST_BLOCK_SIZE);
        out.put(headerChecksum(out));
        for (int offset = 0; offset < length; offset += SMALLEST_BLOCK_LENGTH)
        {
            final int plain = Math.min(SMALLEST_BLOCK_LENGTH, length - offset);
            final int start = out.position() + Integer.BYTES;
            final int count = compressor.compress(bytes, offset, plain, out.array(), start, maxLength);
            if (count < plain)
            {
                out.putInt(count).position(start + count);
            }
            else
            {
                out.putInt(plain | UNCOMPRESSED).put(bytes, offset, plain);
            }
        }
        return out.putInt(0).flip();
    }
}
