// SPDX-License-Identifier: Apache-2.0
package io.synod.topics.format;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.Locale;
import java.util.zip.GZIPOutputStream;

/** Kafka's compression formats. Only a separate class refers to each library, so that it is loaded when needed. */
public enum BatchCodec
{
    NONE(0), GZIP(1), SNAPPY(2), LZ4(3), ZSTD(4);

    private static final BatchCodec[] BY_ID = values();

    final short id;

    BatchCodec(final int id)
    {
        this.id = (short)id;
    }

    /** Returns null if Kafka has no codec with this id. */
    public static BatchCodec withId(final int id)
    {
        return id >= 0 && id < BY_ID.length ? BY_ID[id] : null;
    }

    /** Throws {@link IllegalArgumentException} unless this is the name of a codec, in lower case. */
    public static BatchCodec named(final String name)
    {
        return Arrays.stream(BY_ID).filter(codec -> codec.name().toLowerCase(Locale.ROOT).equals(name)).findFirst()
            .orElseThrow(() -> new IllegalArgumentException(
            "the compression must be none, gzip, snappy, lz4 or zstd, not '" + name + "'"));
    }

    ByteBuffer compress(final byte[] bytes, final int length)
    {
        try
        {
            return switch (this)
            {
                case NONE -> ByteBuffer.wrap(bytes, 0, length);
                case GZIP -> gzip(bytes, length);
                case SNAPPY -> SnappyBlocks.compress(bytes, length);
                case LZ4 -> Lz4Frame.compress(bytes, length);
                case ZSTD -> ZstdFrames.compress(bytes, length);
            };
        }
        catch (final IOException ex)
        {
            throw new UncheckedIOException(ex);
        }
    }

    private static ByteBuffer gzip(final byte[] bytes, final int length) throws IOException
    {
        final ByteArrayOutputStream compressed = new ByteArrayOutputStream();
        try (OutputStream out = new GZIPOutputStream(compressed, Decompression.GZIP_BUFFER_LENGTH))
        {
            out.write(bytes, 0, length);
        }
        return ByteBuffer.wrap(compressed.toByteArray());
    }
}
