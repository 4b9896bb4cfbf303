// SPDX-License-Identifier: Apache-2.0
package io.synod.transport.client;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

import io.synod.transport.CallLog;
import io.synod.transport.FrameError;
import io.synod.transport.Frames;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** Frames of releases to come, made by hand: programs and members are upgraded at different times. */
class ClientEvolutionTest
{
    private static final int ACKS_GROUP_OFFSET = 52;
    private static final int STATUS_GROUP_OFFSET = 356;
    private static final int THIS_VERSION = ClientFrames.VERSION;
    private static final int NEW_VERSION = THIS_VERSION + 1;

    private final CallLog<Inboxes> today = new CallLog<>(Inboxes.class);
    private final CallLog<Inboxes> arrived = new CallLog<>(Inboxes.class);
    private final Adapters adapters = new Adapters(arrived.inbox());

    private static byte[] withLongerBlock(final ClientMessage message)
    {
        final byte[] frame = message.frame();
        final int blockLength = Frames.view(frame).getShort(ClientFrames.BLOCK_LENGTH_OFFSET);
        return Frames.withShort(Frames.insert(frame, ClientFrames.HEADER_LENGTH + blockLength, 12),
            ClientFrames.BLOCK_LENGTH_OFFSET, blockLength + 12);
    }

    private static byte[] withLongerEntries(
        final ClientMessage message, final int groupOffset, final int entryLength, final int count)
    {
        byte[] frame = message.frame();
        for (int i = count; i > 0; i--)
        {
            frame = Frames.insert(frame, groupOffset + 4 + entryLength * i, 8);
        }
        return Frames.withShort(frame, groupOffset, entryLength + 8);
    }

    private static byte[] ofVersion(final int version, final byte[] frame)
    {
        return ClientFrames.seal(Frames.withShort(frame, ClientFrames.VERSION_OFFSET, version));
    }

    private void isReadAsToday(final ClientMessage message, final byte[] frame)
    {
        final int version = Frames.view(frame).getShort(ClientFrames.VERSION_OFFSET) & 0xFFFF;
        message.send(ClientLoopback.to(today.inbox(), version));

        assertTrue(ClientFrames.deliver(adapters, frame));

        assertEquals(today.calls(), arrived.calls());
    }

    @ParameterizedTest
    @EnumSource
    void fieldsAppendedByANewerVersionAreSteppedOver(final ClientMessage message)
    {
        isReadAsToday(message, ofVersion(NEW_VERSION, withLongerBlock(message)));
    }

    @ParameterizedTest
    @EnumSource
    void piecesAppendedBehindTheMessageByANewerVersionAreSteppedOver(final ClientMessage message)
    {
        final byte[] frame = message.frame();

        isReadAsToday(message, ofVersion(NEW_VERSION, Frames.insert(frame, frame.length, 21)));
    }

    @ParameterizedTest
    @EnumSource
    void newestVersionThereCanBeIsReadIfItAppendedNothing(final ClientMessage message)
    {
        isReadAsToday(message, ofVersion(0xFFFF, message.frame()));
    }

    @Test
    void fieldsAppendedToRunsAreSteppedOver()
    {
        isReadAsToday(ClientMessage.ACKS,
            ofVersion(NEW_VERSION, withLongerEntries(ClientMessage.ACKS, ACKS_GROUP_OFFSET, 20, 3)));
    }

    @Test
    void fieldsAppendedToMembersOfAStatusAreSteppedOver()
    {
        isReadAsToday(ClientMessage.STATUS,
            ofVersion(NEW_VERSION, withLongerEntries(ClientMessage.STATUS, STATUS_GROUP_OFFSET, 40, 3)));
    }

    @Test
    void reservedBytesAreIgnored()
    {
        isReadAsToday(ClientMessage.DISCONNECT,
            ClientFrames.seal(ClientFrames.withLong(ClientMessage.DISCONNECT.frame(), 40, -1)));
    }

    @ParameterizedTest
    @EnumSource
    void longerBlockOfThisVersionIsRefused(final ClientMessage message)
    {
        assertFalse(ClientFrames.deliver(adapters, ofVersion(THIS_VERSION, withLongerBlock(message))));
        assertEquals(1, adapters.count(FrameError.BLOCK_LENGTH));
    }

    @Test
    void shorterBlockOfANewerVersionIsRefusedBecauseNothingIsEverTakenAway()
    {
        assertFalse(ClientFrames.deliver(adapters, ofVersion(NEW_VERSION,
            Frames.withShort(ClientMessage.KEEP_ALIVE.frame(), ClientFrames.BLOCK_LENGTH_OFFSET, 8))));
        assertEquals(1, adapters.count(FrameError.BLOCK_LENGTH));
    }

    @Test
    void messageOfANewerVersionIsCountedAndDropped()
    {
        assertFalse(ClientFrames.deliver(adapters, ofVersion(NEW_VERSION,
            Frames.withShort(ClientMessage.ACKS.frame(), ClientFrames.TEMPLATE_ID_OFFSET, 99))));
        assertEquals(1, adapters.count(FrameError.UNKNOWN_TEMPLATE));
    }
}
