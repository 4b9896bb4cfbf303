// SPDX-License-Identifier: Apache-2.0
package io.synod.transport.client;

import java.nio.ByteBuffer;

import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

import io.synod.transport.CallLog;
import io.synod.transport.FrameError;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

class ClientRoundTripTest
{
    private static final int DATAGRAM_LENGTH = 1408;
    private static final int AERON_HEADER_LENGTH = 32;

    private final CallLog<Inboxes> expected = new CallLog<>(Inboxes.class);
    private final CallLog<Inboxes> arrived = new CallLog<>(Inboxes.class);
    private final Adapters adapters = new Adapters(arrived.inbox());

    @ParameterizedTest
    @EnumSource
    void messageArrivesAsItWasSent(final ClientMessage message)
    {
        message.send(ClientLoopback.to(expected.inbox()));

        assertTrue(ClientFrames.deliver(adapters, message.frame()));

        assertEquals(expected.calls(), arrived.calls());
        assertEquals(1, adapters.count(FrameError.NONE));
    }

    @ParameterizedTest
    @EnumSource
    void messageArrivesFromTheMiddleOfMappedMemory(final ClientMessage message)
    {
        message.send(ClientLoopback.to(expected.inbox()));
        final byte[] frame = message.frame();
        final ByteBuffer memory = ByteBuffer.allocateDirect(frame.length + 200);
        final UnsafeBuffer term = new UnsafeBuffer(memory, 64, frame.length + 100);
        term.putBytes(36, frame);

        assertTrue(adapters.onFrame(term, 36, frame.length));

        assertEquals(expected.calls(), arrived.calls());
    }

    @ParameterizedTest
    @EnumSource
    void fullSinkIsAnsweredWithFalse(final ClientMessage message)
    {
        assertFalse(message.send(ClientFrames.encoders(ClientFrames.IDENTITY,
            (head, headLength, body, bodyOffset, bodyLength) -> false)));
    }

    @Test
    void fullAcknowledgementsFitIntoOneDatagram()
    {
        final int length = ClientMessage.ACKS_FULL.frame().length;

        assertEquals(ReplyEncoder.MAX_ACKS_LENGTH, length);
        assertTrue(length + AERON_HEADER_LENGTH <= DATAGRAM_LENGTH, () -> "acknowledgements take " + length + " bytes");
    }
}
