// SPDX-License-Identifier: Apache-2.0
package io.synod.topics.format;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.util.Random;

import net.jpountz.lz4.LZ4FrameOutputStream;
import org.junit.jupiter.api.Test;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertSame;

class Lz4FrameTest
{
    /** franz-go announces blocks of 4 MiB, however short its batch is. */
    @Test
    void framesWithTheLargestBlocksReuseOneBuffer() throws IOException
    {
        final byte[] plain = new byte[200_000];
        final Random random = new Random(1);
        for (int index = 0; index < plain.length; index += 8)
        {
            plain[index] = (byte)random.nextInt();
        }
        final ByteArrayOutputStream frame = new ByteArrayOutputStream();
        try (OutputStream out = new LZ4FrameOutputStream(frame, LZ4FrameOutputStream.BLOCKSIZE.SIZE_4MB))
        {
            out.write(plain);
        }

        final ByteBuffer first = expand(frame.toByteArray());

        assertEquals(ByteBuffer.wrap(plain), first);
        assertSame(arrayOf(first), arrayOf(expand(frame.toByteArray())));
    }

    private static byte[] arrayOf(final ByteBuffer buffer)
    {
        assertEquals(0, buffer.arrayOffset());
        return buffer.array();
    }

    private static ByteBuffer expand(final byte[] frame)
    {
        return Decompression.expand(BatchCodec.LZ4, ByteBuffer.wrap(frame), StoredBatch.MAX_EXPANDED_LENGTH);
    }
}
