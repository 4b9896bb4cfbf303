// SPDX-License-Identifier: Apache-2.0
package io.synod.transport;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.stream.LongStream;

import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import io.synod.protocol.Pulse;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

final class PulseChannelTest
{
    private static final int REVOCATIONS_OFFSET = Frames.HEADER_LENGTH + 8;

    private enum Golden
    {
        PULSE
    }

    private final List<String> arrived = new ArrayList<>();
    private final PulseChannel receiver = new PulseChannel(Frames.CLUSTER_ID, Frames.RECEIVER,
        (to, head, headLength, body, bodyOffset, bodyLength) -> false,
        (pulse, from) -> arrived.add(from + ": " + describe(pulse)));

    @ParameterizedTest
    @ValueSource(ints = { 0, 1, Pulse.MAX_REVOKED, Pulse.MAX_REVOKED + 1, 1000 })
    void aPulseArrivesWithItsLatestRevocations(final int revocations)
    {
        assertTrue(deliver(frameOf(pulse(revocations))));

        assertEquals(List.of(Frames.SENDER + ": " + describe(pulse(revocations))), arrived);
    }

    @Test
    void itsBytesArePinned() throws IOException
    {
        GoldenFile.check(Golden.PULSE, frameOf(pulse(2)));
    }

    @Test
    void aPulseOfTheLastReleaseIsRead() throws IOException
    {
        assertTrue(deliver(GoldenFile.read(Golden.PULSE, "version7")));

        assertEquals(List.of(Frames.SENDER + ": " + describe(pulse(2))), arrived);
    }

    @ParameterizedTest
    @ValueSource(ints = { 1, 3, -1 })
    void aCountThatDiffersFromTheListIsRefused(final int revocations)
    {
        assertFalse(deliver(Frames.seal(Frames.withInt(frameOf(pulse(2)), REVOCATIONS_OFFSET, revocations))));

        assertEquals(1, receiver.count(FrameError.GROUP_COUNT));
    }

    @Test
    void changedBytesWithARightChecksumAreTakenOrCounted()
    {
        final Random random = new Random(1);
        for (int i = 0; i < 5000; i++)
        {
            final byte[] frame = frameOf(pulse(random.nextInt(2 * Pulse.MAX_REVOKED)));
            frame[Frames.HEADER_LENGTH + random.nextInt(20)] = (byte)random.nextInt();
            deliver(Frames.seal(frame));
        }

        assertEquals(5000, arrived.size() + receiver.refused());
    }

    private boolean deliver(final byte[] frame)
    {
        return receiver.onFrame(new UnsafeBuffer(frame), 0, frame.length);
    }

    private static Pulse pulse(final int revocations)
    {
        final Pulse pulse = new Pulse().linkId(0x0102_0304_0506_0708L);
        for (int i = 0; i < revocations; i++)
        {
            pulse.revoke(100 + i);
        }
        return pulse;
    }

    private static String describe(final Pulse pulse)
    {
        return pulse.linkId() + " " + pulse.revocations() + " " +
            LongStream.range(pulse.firstRevocation(), pulse.revocations()).mapToObj(pulse::revokedLog).toList();
    }

    private static byte[] frameOf(final Pulse pulse)
    {
        final byte[][] frame = new byte[1][];
        new PulseChannel(Frames.CLUSTER_ID, Frames.SENDER, (to, head, headLength, body, bodyOffset, bodyLength) ->
        {
            frame[0] = new byte[headLength];
            head.getBytes(0, frame[0]);
            return true;
        }, (received, from) -> {}).sendPulse(Frames.RECEIVER, pulse);
        return frame[0];
    }
}
