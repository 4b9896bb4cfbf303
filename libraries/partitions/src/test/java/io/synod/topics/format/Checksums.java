// SPDX-License-Identifier: Apache-2.0
package io.synod.topics.format;

import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.Arrays;
import java.util.zip.CRC32;
import java.util.zip.DataFormatException;
import java.util.zip.Inflater;

import net.jpountz.lz4.LZ4Factory;
import net.jpountz.xxhash.XXHash32;
import net.jpountz.xxhash.XXHashFactory;

/** Repairs the checksums in mutated LZ4 and gzip data. Snappy has none, and Zstandard's is optional. */
@SuppressWarnings("ByteBufferBackingArray") // Each buffer wraps a whole array.
final class Checksums
{
    static final int CONTENT_SIZE = 0x08;

    private static final XXHash32 HASH = XXHashFactory.safeInstance().hash32();
    private static final int BLOCK_CHECKSUMS = 0x10;
    private static final int CONTENT_CHECKSUM = 0x04;
    private static final int GZIP_HEADER_LENGTH = 10;

    private Checksums()
    {
    }

    /** Repairs as much as is well formed, up to {@code limit} bytes of content. Returns whether it changed a byte. */
    static boolean repair(final BatchCodec codec, final ByteBuffer data, final int limit)
    {
        final byte[] before = data.array().clone();
        final ByteBuffer in = data.duplicate().order(ByteOrder.LITTLE_ENDIAN);
        try
        {
            if (codec == BatchCodec.LZ4)
            {
                repairLz4(in, new byte[limit]);
            }
            else if (codec == BatchCodec.GZIP)
            {
                repairGzip(in, new byte[limit]);
            }
        }
        catch (final DataFormatException | RuntimeException malformed)
        {
            // The rest is for the parser to reject.
        }
        return !Arrays.equals(before, data.array());
    }

    private static void repairLz4(final ByteBuffer in, final byte[] content)
    {
        final int descriptor = in.position() + Integer.BYTES;
        final int flags = in.get(descriptor);
        in.position(descriptor + 2 + ((flags & CONTENT_SIZE) == 0 ? 0 : Long.BYTES));
        in.put((byte)(HASH.hash(in.array(), descriptor, in.position() - descriptor, 0) >> Byte.SIZE));
        int filled = 0;
        for (int header = in.getInt(); header != 0; header = in.getInt())
        {
            final int start = in.position();
            final int length = header & Integer.MAX_VALUE;
            in.position(start + length);
            if ((flags & BLOCK_CHECKSUMS) != 0)
            {
                in.putInt(HASH.hash(in.array(), start, length, 0));
            }
            if (header < 0)
            {
                System.arraycopy(in.array(), start, content, filled, length);
            }
            filled += header < 0 ? length :
                LZ4Factory.fastestInstance().safeDecompressor().decompress(in.array(), start, length, content, filled);
        }
        if ((flags & CONTENT_CHECKSUM) != 0)
        {
            in.putInt(HASH.hash(content, 0, filled, 0));
        }
    }

    private static void repairGzip(final ByteBuffer in, final byte[] content) throws DataFormatException
    {
        final Inflater inflater = new Inflater(true);
        try
        {
            inflater.setInput(in.position(in.position() + GZIP_HEADER_LENGTH));
            final int length = inflater.inflate(content);
            final CRC32 checksum = new CRC32();
            checksum.update(content, 0, length);
            in.putInt((int)checksum.getValue()).putInt(length);
        }
        finally
        {
            inflater.end();
        }
    }
}
