// SPDX-License-Identifier: Apache-2.0
package io.synod.bench.load;

import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.Base64;
import java.util.zip.DataFormatException;

import org.HdrHistogram.Histogram;

/** Passes histograms between processes, as one word of text. */
public final class Histograms
{
    private Histograms()
    {
    }

    static String toWord(final Histogram histogram)
    {
        final ByteBuffer bytes = ByteBuffer.allocate(histogram.getNeededByteBufferCapacity());
        final int length = histogram.encodeIntoCompressedByteBuffer(bytes);
        return Base64.getEncoder().encodeToString(Arrays.copyOf(bytes.array(), length));
    }

    public static Histogram parse(final String word)
    {
        try
        {
            return Histogram.decodeFromCompressedByteBuffer(ByteBuffer.wrap(Base64.getDecoder().decode(word)), 0);
        }
        catch (final DataFormatException ex)
        {
            throw new RunFailure("a client's latencies cannot be read: " + ex.getMessage());
        }
    }
}
