// SPDX-License-Identifier: Apache-2.0
package io.synod.kafka.records;

import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;

import com.github.luben.zstd.ZstdInputStreamNoFinalizer;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.record.internal.CompressionType;
import org.apache.kafka.common.record.internal.RecordBatch;
import org.apache.kafka.common.utils.internals.BufferSupplier;
import org.apache.kafka.common.utils.internals.ByteBufferInputStream;
import org.xerial.snappy.Snappy;

/**
 * Decompresses the records of a batch with a limit on the output size. Kafka's iterators and the Snappy and Zstandard
 * libraries, used directly, would allocate whatever length the data announces.
 */
final class Decompression
{
    /** The first four bytes of the framing that Java clients put around Snappy blocks. Other clients omit it. */
    private static final int SNAPPY_MAGIC = 0x82534E41;
    private static final int SNAPPY_HEADER_LENGTH = 16;
    /** A window of 128 MiB, which covers all compression levels. Only as much of it is touched as is decompressed. */
    private static final int MAX_ZSTD_WINDOW_LOG = 27;

    private Decompression()
    {
    }

    /** Returns the uncompressed bytes. {@code data} must be a heap buffer. */
    static ByteBuffer expand(final CompressionType type, final ByteBuffer data, final int limit) throws IOException
    {
        if (type == CompressionType.NONE)
        {
            return data;
        }
        if (type == CompressionType.SNAPPY)
        {
            return expandSnappy(data, limit);
        }
        try (InputStream in = type == CompressionType.ZSTD ?
            new ZstdInputStreamNoFinalizer(new ByteBufferInputStream(data)).setLongMax(MAX_ZSTD_WINDOW_LOG) :
            Compression.of(type).build().wrapForInput(data, RecordBatch.MAGIC_VALUE_V2, BufferSupplier.NO_CACHING))
        {
            final byte[] bytes = in.readNBytes(limit + 1);
            checkLength(bytes.length, limit);
            return ByteBuffer.wrap(bytes);
        }
    }

    private static ByteBuffer expandSnappy(final ByteBuffer data, final int limit) throws IOException
    {
        final List<ByteBuffer> blocks = snappyBlocks(data);
        long length = 0;
        for (final ByteBuffer block : blocks)
        {
            length += Integer.toUnsignedLong(
                Snappy.uncompressedLength(block.array(), block.arrayOffset(), block.remaining()));
        }
        checkLength(length, limit);
        final byte[] bytes = new byte[(int)length];
        int offset = 0;
        for (final ByteBuffer block : blocks)
        {
            offset += Snappy.uncompress(block.array(), block.arrayOffset(), block.remaining(), bytes, offset);
        }
        return ByteBuffer.wrap(bytes);
    }

    private static List<ByteBuffer> snappyBlocks(final ByteBuffer data) throws IOException
    {
        if (data.remaining() < SNAPPY_HEADER_LENGTH || data.getInt(data.position()) != SNAPPY_MAGIC)
        {
            return List.of(data.slice());
        }
        final List<ByteBuffer> blocks = new ArrayList<>();
        int offset = data.position();
        while (offset < data.limit())
        {
            final int length = data.getInt(offset);
            if (length == SNAPPY_MAGIC)
            {
                offset += SNAPPY_HEADER_LENGTH;
                continue;
            }
            if (length <= 0 || blocks.size() == Short.MAX_VALUE)
            {
                throw new IOException("the Snappy data has an empty block, or too many");
            }
            blocks.add(data.slice(offset + Integer.BYTES, length));
            offset += Integer.BYTES + length;
        }
        return blocks;
    }

    private static void checkLength(final long length, final int limit)
    {
        if (length > limit)
        {
            throw Errors.MESSAGE_TOO_LARGE.exception("the batch has more than " + limit + " bytes after " +
                "decompression: lower the producer's batch.size");
        }
    }
}
