// SPDX-License-Identifier: Apache-2.0
package io.synod.transport;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

final class ClockChannelTest
{
    private static final int FLAGS_OFFSET = Frames.HEADER_LENGTH + 32;

    private enum Golden
    {
        CLOCK
    }

    private final List<List<Object>> arrived = new ArrayList<>();
    private final ClockChannel receiver = new ClockChannel(Frames.identity(Frames.RECEIVER), null,
        (from, sentNs, echoNs, wallNs, agreedNs, wantsAnswer) ->
        arrived.add(List.of(from, sentNs, echoNs, wallNs, agreedNs, wantsAnswer)));

    @Test
    void aReadingArrivesUnchanged()
    {
        assertTrue(deliver(frameOf(3, 4)));

        assertEquals(List.of(List.of(Frames.SENDER, -1L, 2L, 3L, 4L, true)), arrived);
    }

    @Test
    void itsBytesArePinned() throws IOException
    {
        GoldenFile.check(Golden.CLOCK, frameOf(3, 4));
    }

    @ParameterizedTest
    @ValueSource(longs = { -1, ClockInbox.MAX_TIME_NS + 1 })
    void aTimeOutOfRangeIsRefused(final long timeNs)
    {
        assertFalse(deliver(frameOf(timeNs, 4)));
        assertFalse(deliver(frameOf(3, timeNs)));

        assertEquals(2, receiver.count(FrameError.RANGE));
    }

    @Test
    void anUnknownFlagIsRefusedUnlessTheSenderIsNewer()
    {
        final byte[] frame = Frames.withInt(frameOf(3, 4), FLAGS_OFFSET, 2);

        assertFalse(deliver(Frames.seal(frame)));
        assertTrue(deliver(Frames.seal(Frames.withShort(frame, Frames.VERSION_OFFSET, 99))));

        assertEquals(1, receiver.count(FrameError.FLAGS));
    }

    private boolean deliver(final byte[] frame)
    {
        return receiver.onFrame(new UnsafeBuffer(frame), 0, frame.length);
    }

    private static byte[] frameOf(final long wallNs, final long agreedNs)
    {
        final byte[][] sent = new byte[1][];
        new ClockChannel(Frames.identity(Frames.SENDER), NodeMessage.into(sent), null)
            .sendClock(Frames.RECEIVER, -1, 2, wallNs, agreedNs, true);
        return sent[0];
    }
}
