// SPDX-License-Identifier: Apache-2.0
package io.synod.transport;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import java.util.stream.LongStream;

import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

final class SampleChannelTest
{
    private enum Golden
    {
        STATE_SAMPLE
    }

    private final List<List<Long>> arrived = new ArrayList<>();
    private final SampleChannel receiver = new SampleChannel(Frames.identity(Frames.RECEIVER), null,
        (from, sample, length) ->
        arrived.add(IntStream.range(0, length / Long.BYTES).mapToObj(i -> sample.getLong(i * Long.BYTES)).toList()));

    @Test
    void aSampleWithAnyNumberOfPartsArrivesUnchanged()
    {
        for (int parts = 0; parts <= SampleInbox.MAX_PARTS; parts++)
        {
            final long[] longs =
                LongStream.concat(LongStream.of(-5, 9, 7, parts % 2), LongStream.range(0, 2L * parts)).toArray();

            assertTrue(deliver(frameOf(longs)));

            assertEquals(LongStream.of(longs).boxed().toList(), arrived.get(parts));
        }
    }

    @Test
    void itsBytesArePinned() throws IOException
    {
        GoldenFile.check(Golden.STATE_SAMPLE, frameOf(5, 9, 7, 1, 0, -1, 2, 3));
    }

    @Test
    void fieldsOutOfRangeAreRefused()
    {
        assertFalse(deliver(frameOf(0, 9, 7, 0)));
        assertFalse(deliver(frameOf(5, -1, 7, 0)));
        assertFalse(deliver(frameOf(5, 9, -1, 0)));
        assertFalse(deliver(frameOf(5, 9, 7, 2)));

        assertEquals(List.of(), arrived);
    }

    @Test
    void noChangedFrameMakesItThrow()
    {
        final SplittableRandom random = new SplittableRandom(1);
        int accepted = 0;
        for (int i = 0; i < 20_000; i++)
        {
            final byte[] frame = frameOf(5, 9, 7, 1, 0, -1, 2, 3);
            frame[random.nextInt(frame.length)] = (byte)random.nextInt();
            accepted += deliver(Frames.seal(frame)) ? 1 : 0;
        }
        assertEquals(accepted, arrived.size());
    }

    private boolean deliver(final byte[] frame)
    {
        return receiver.onFrame(new UnsafeBuffer(frame), 0, frame.length);
    }

    private static byte[] frameOf(final long... longs)
    {
        final UnsafeBuffer sample = new UnsafeBuffer(new byte[longs.length * Long.BYTES]);
        IntStream.range(0, longs.length).forEach(i -> sample.putLong(i * Long.BYTES, longs[i]));
        final byte[][] sent = new byte[1][];
        new SampleChannel(Frames.identity(Frames.SENDER), NodeMessage.into(sent), null)
            .sendSample(Frames.RECEIVER, sample, 0, sample.capacity());
        return sent[0];
    }
}
