// SPDX-License-Identifier: Apache-2.0
package io.synod.transport;

import java.io.IOException;
import java.util.List;

import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

final class NodeStateChannelTest
{
    private static final int FLAGS_OFFSET = Frames.HEADER_LENGTH + 52;

    private enum Golden
    {
        NODE_STATE
    }

    private final NodeStateChannel receiver = new NodeStateChannel(Frames.identity(Frames.RECEIVER).own, 1, null);
    private final NodeState got = new NodeState();

    @Test
    void aStateArrivesUnchanged()
    {
        assertTrue(deliver(frameOf(4)));

        assertEquals(List.of(Frames.SENDER, 99L, -1L, 2L, 3L, 4L, 5L, 6L, 7, true),
            List.of(got.senderId, got.senderDigest, got.mark, got.recordedDigest, got.recordedMark,
            got.doubtThroughNs, got.doubtEndNs, got.doubtLagNs, got.featureLevel, got.wantsAnswer));
        assertEquals(List.of(8L, 9L), List.of(got.volume, got.recordedVolume));
    }

    @Test
    void itsBytesArePinned() throws IOException
    {
        GoldenFile.check(Golden.NODE_STATE, frameOf(4));
    }

    @Test
    void aStateOfThePreviousReleaseIsRead() throws IOException
    {
        assertTrue(deliver(GoldenFile.read(Golden.NODE_STATE, "version7")));

        assertEquals(List.of(3L, 8L, 9L), List.of(got.recordedMark, got.volume, got.recordedVolume));
    }

    @Test
    void aTimeOutOfRangeIsRefused()
    {
        assertFalse(deliver(frameOf(-1)));
        assertFalse(deliver(frameOf(ClockInbox.MAX_TIME_NS + 1)));

        assertEquals(2, receiver.count(FrameError.RANGE));
    }

    @Test
    void anUnknownFlagIsRefusedUnlessTheSenderIsNewer()
    {
        final byte[] frame = Frames.withInt(frameOf(4), FLAGS_OFFSET, 2);

        assertFalse(deliver(Frames.seal(frame)));
        assertTrue(deliver(Frames.seal(Frames.withShort(frame, Frames.VERSION_OFFSET, 99))));
    }

    private boolean deliver(final byte[] frame)
    {
        return receiver.read(new UnsafeBuffer(frame), 0, frame.length, got);
    }

    private static byte[] frameOf(final long doubtThroughNs)
    {
        final NodeState state = new NodeState();
        state.mark = -1;
        state.recordedDigest = 2;
        state.recordedMark = 3;
        state.doubtThroughNs = doubtThroughNs;
        state.doubtEndNs = 5;
        state.doubtLagNs = 6;
        state.featureLevel = 7;
        state.volume = 8;
        state.recordedVolume = 9;
        state.wantsAnswer = true;
        final byte[][] sent = new byte[1][];
        new NodeStateChannel(Frames.identity(Frames.SENDER).own, 99, NodeMessage.into(sent))
            .send(Frames.RECEIVER, state);
        return sent[0];
    }
}
