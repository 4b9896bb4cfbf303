// SPDX-License-Identifier: Apache-2.0
package io.synod.topics.format;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.zip.GZIPInputStream;

/**
 * Decompresses the records of a batch with a limit on the output size. Kafka's iterators and the Snappy and Zstandard
 * libraries, used directly, would allocate whatever length the data announces. Each thread reuses one output buffer.
 */
public final class Decompression
{
    static final int GZIP_BUFFER_LENGTH = 8192;

    private static final int INITIAL_CAPACITY = 64 << 10;
    /**
     * A thread keeps no longer buffer than this. It holds the largest batches that clients send by default, and the
     * space for an LZ4 block of 4 MiB, which franz-go announces.
     */
    private static final int MAX_KEPT_CAPACITY = 5 << 20;
    private static final ThreadLocal<byte[]> BUFFERS = ThreadLocal.withInitial(() -> new byte[INITIAL_CAPACITY]);

    /** The data is longer than the limit. */
    public static final class TooLongException extends IllegalArgumentException
    {
        private static final long serialVersionUID = 1;

        TooLongException(final int limit)
        {
            super("the batch has more than " + limit + " bytes after decompression");
        }
    }

    private final int limit;
    private byte[] bytes = BUFFERS.get();
    private int length;

    private Decompression(final int limit)
    {
        this.limit = limit;
    }

    /**
     * Returns the uncompressed bytes, which are valid until this thread's next call.
     *
     * @param data a heap buffer.
     * @throws IllegalArgumentException if the data is damaged, or {@linkplain TooLongException too long}.
     */
    public static ByteBuffer expand(final BatchCodec codec, final ByteBuffer data, final int limit)
    {
        if (codec == BatchCodec.NONE)
        {
            return data.slice();
        }
        final Decompression out = new Decompression(limit);
        try
        {
            switch (codec)
            {
                case GZIP -> out.readAll(new GZIPInputStream(streamOf(data), GZIP_BUFFER_LENGTH));
                case SNAPPY -> SnappyBlocks.expand(data.slice(), out);
                case LZ4 -> Lz4Frame.expand(data.slice(), out);
                default -> out.readAll(ZstdFrames.open(streamOf(data)));
            }
        }
        catch (final TooLongException ex)
        {
            throw ex;
        }
        catch (final IOException | RuntimeException ex)
        {
            throw new IllegalArgumentException("the compressed data is damaged: " + ex, ex);
        }
        return ByteBuffer.wrap(out.bytes, 0, out.length);
    }

    private static InputStream streamOf(final ByteBuffer data)
    {
        return new ByteArrayInputStream(data.array(), data.arrayOffset() + data.position(), data.remaining());
    }

    private void readAll(final InputStream stream) throws IOException
    {
        try (InputStream in = stream)
        {
            for (int count = 0; count >= 0; count = in.read(reserve(1), length, bytes.length - length))
            {
                advance(count);
            }
        }
    }

    /** The number of bytes written, and so the index at which to write the next. */
    int length()
    {
        return length;
    }

    /** Throws if this many more bytes would exceed the limit. */
    void check(final long count)
    {
        if (length + count > limit)
        {
            throw new TooLongException(limit);
        }
    }

    /** Returns the output array, with space for {@code count} more bytes. The caller must bound that number. */
    byte[] reserve(final int count)
    {
        if (count > bytes.length - length)
        {
            bytes = Arrays.copyOf(bytes, Math.max(length + count, Math.min(grown(bytes.length), limit + 1)));
            if (bytes.length <= MAX_KEPT_CAPACITY)
            {
                BUFFERS.set(bytes);
            }
        }
        return bytes;
    }

    /** Doubles a capacity, but stops once at the largest that is kept. */
    private static int grown(final int capacity)
    {
        return capacity < MAX_KEPT_CAPACITY ? Math.min(2 * capacity, MAX_KEPT_CAPACITY) : 2 * capacity;
    }

    void advance(final int count)
    {
        check(count);
        length += count;
    }
}
