// SPDX-License-Identifier: Apache-2.0
package io.synod.topics.format;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.zip.GZIPInputStream;
import java.util.zip.GZIPOutputStream;

import com.github.luben.zstd.ZstdInputStreamNoFinalizer;
import com.github.luben.zstd.ZstdOutputStreamNoFinalizer;
import net.jpountz.lz4.LZ4FrameInputStream;
import net.jpountz.lz4.LZ4FrameOutputStream;
import net.jpountz.lz4.LZ4FrameOutputStream.BLOCKSIZE;
import net.jpountz.lz4.LZ4FrameOutputStream.FLG;
import org.xerial.snappy.Snappy;
import org.xerial.snappy.SnappyInputStream;
import org.xerial.snappy.SnappyOutputStream;

import io.synod.fuzz.FuzzTarget;
import io.synod.fuzz.Messages;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

/**
 * Fuzzes the compressed data of a batch: LZ4 frames, Snappy blocks, gzip and Zstandard, with their checksums repaired.
 * Consumers get the same bytes, so the stream of the codec's library must read whatever is accepted, and with the same
 * result. That stream must also read what Synod compresses.
 */
class DecompressionFuzzTest extends FuzzTarget
{
    /** Above the length of an LZ4 block, and of the first output buffer. */
    private static final int LIMIT = 150_000;
    private static final List<BatchCodec> CODECS =
        List.of(BatchCodec.GZIP, BatchCodec.SNAPPY, BatchCodec.LZ4, BatchCodec.ZSTD);
    /** The data of a batch never starts its array. */
    private static final int OFFSET = 1;

    @Override
    protected List<byte[]> seeds() throws IOException
    {
        final byte[] noise = new byte[40];
        new Random(1).nextBytes(noise);
        final List<byte[]> seeds = new ArrayList<>();
        for (final byte[] plain : List.of("{\"item\":\"tea\"}".repeat(9).getBytes(UTF_8), noise, new byte[70_000]))
        {
            seeds.add(seed(BatchCodec.GZIP, plain, GZIPOutputStream::new));
            seeds.add(seed(BatchCodec.SNAPPY, plain, SnappyOutputStream::new));
            seeds.add(Messages.tagged(CODECS.indexOf(BatchCodec.SNAPPY), Snappy.compress(plain)));
            seeds.add(seed(BatchCodec.ZSTD, plain, ZstdOutputStreamNoFinalizer::new));
            seeds.add(seed(BatchCodec.LZ4, plain, out -> new LZ4FrameOutputStream(out, BLOCKSIZE.SIZE_64KB)));
            seeds.add(seed(BatchCodec.LZ4, plain, out -> new LZ4FrameOutputStream(out, BLOCKSIZE.SIZE_256KB,
                plain.length, FLG.Bits.BLOCK_INDEPENDENCE, FLG.Bits.BLOCK_CHECKSUM, FLG.Bits.CONTENT_SIZE,
                FLG.Bits.CONTENT_CHECKSUM)));
        }
        return seeds;
    }

    private interface Compressor
    {
        OutputStream wrap(OutputStream out) throws IOException;
    }

    private static byte[] seed(final BatchCodec codec, final byte[] plain, final Compressor compressor)
        throws IOException
    {
        final ByteArrayOutputStream compressed = new ByteArrayOutputStream();
        try (OutputStream out = compressor.wrap(compressed))
        {
            out.write(plain);
        }
        return Messages.tagged(CODECS.indexOf(codec), compressed.toByteArray());
    }

    @Override
    protected boolean accepts(final byte[] input) throws IOException
    {
        if (input.length <= OFFSET)
        {
            return false;
        }
        final BatchCodec codec = CODECS.get(Messages.tagOf(input, CODECS.size()));
        final ByteBuffer data = ByteBuffer.wrap(input).position(OFFSET);
        final ByteBuffer compressed = codec.compress(input, input.length);
        assertArrayEquals(input, expandWithLibrary(codec, compressed));
        assertEquals(ByteBuffer.wrap(input), Decompression.expand(codec, compressed, input.length));

        // Without the repair, this shows that a wrong checksum is rejected.
        final boolean isAccepted = check(codec, data);
        return Checksums.repair(codec, data, LIMIT) ? check(codec, data) : isAccepted;
    }

    private static boolean check(final BatchCodec codec, final ByteBuffer data) throws IOException
    {
        final ByteBuffer expanded;
        try
        {
            expanded = Decompression.expand(codec, data, LIMIT);
        }
        catch (final IllegalArgumentException ex)
        {
            return false;
        }
        final int length = expanded.remaining();
        assertTrue(length <= LIMIT);
        // An empty result is never a batch, so no consumer gets its data.
        if (length > 0 && !hasUnknownSize(codec, data))
        {
            assertEquals(ByteBuffer.wrap(expandWithLibrary(codec, data)), expanded);
            assertThrows(Decompression.TooLongException.class, () -> Decompression.expand(codec, data, length - 1));
        }
        return true;
    }

    /** Like LZ4's reference library, and unlike lz4-java's stream, Synod takes a content size of 0 as unknown. */
    private static boolean hasUnknownSize(final BatchCodec codec, final ByteBuffer data)
    {
        final int flags = OFFSET + Integer.BYTES;
        return codec == BatchCodec.LZ4 && (data.get(flags) & Checksums.CONTENT_SIZE) != 0 &&
            data.getLong(flags + 2) == 0;
    }

    @SuppressWarnings("ByteBufferBackingArray") // Each buffer wraps a whole array.
    private static byte[] expandWithLibrary(final BatchCodec codec, final ByteBuffer data) throws IOException
    {
        final InputStream bytes = new ByteArrayInputStream(data.array(), data.position(), data.remaining());
        try (InputStream in = switch (codec)
            {
                case GZIP -> new GZIPInputStream(bytes);
                case SNAPPY -> new SnappyInputStream(bytes);
                case LZ4 -> new LZ4FrameInputStream(bytes);
                default -> new ZstdInputStreamNoFinalizer(bytes);
            })
        {
            return in.readAllBytes();
        }
    }
}
