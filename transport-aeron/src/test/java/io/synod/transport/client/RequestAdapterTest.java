// SPDX-License-Identifier: Apache-2.0
package io.synod.transport.client;

import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;

import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

import io.synod.protocol.AppendRequest;
import io.synod.transport.CallLog;
import io.synod.transport.FrameError;
import io.synod.transport.Frames;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

class RequestAdapterTest
{
    private static final int REQUEST_ID_OFFSET = 48;
    private static final int COMMANDS_OFFSET = 60;

    private final CallLog<Inboxes> inbox = new CallLog<>(Inboxes.class);
    private final RequestAdapter adapter =
        new RequestAdapter(ClientFrames.IDENTITY, ClientFrames.MEMBER, inbox.inbox());

    private boolean isTaken(final byte[] frame)
    {
        return adapter.onFrame(new UnsafeBuffer(frame), 0, frame.length);
    }

    private long counted()
    {
        return adapter.count(FrameError.NONE) + adapter.refused();
    }

    @Test
    void appendWithoutRoomIsNotTakenAndNotCountedAndMayBeGivenAgain()
    {
        final byte[] append = ClientMessage.APPEND.frame();
        inbox.room(0);

        assertFalse(isTaken(append));
        assertFalse(isTaken(append));
        assertEquals(List.of(), inbox.calls());
        assertEquals(0, counted());

        inbox.room(1);
        assertTrue(isTaken(append));
        assertEquals(1, inbox.calls().size());
        assertEquals(1, adapter.count(FrameError.NONE));
    }

    @Test
    void batchOfWhichSomeWereTakenGoesOnBehindThem()
    {
        final byte[] batch = ClientMessage.APPEND_BATCH.frame();
        inbox.room(1);
        assertFalse(isTaken(batch));
        inbox.room(1);
        assertFalse(isTaken(batch));
        assertEquals(0, counted());
        inbox.room(10);
        assertTrue(isTaken(batch));

        assertEquals(List.of(append(44, "68656c6c6f"), append(45, ""), append(46, "796f75")), inbox.calls());
        assertEquals(1, adapter.count(FrameError.NONE));
    }

    @Test
    void batchThatWasTakenAndComesAgainIsGivenAsAWhole()
    {
        final byte[] batch = ClientMessage.APPEND_BATCH.frame();
        inbox.room(2);
        assertFalse(isTaken(batch));
        inbox.room(10);
        assertTrue(isTaken(batch));
        inbox.calls().clear();

        assertTrue(isTaken(batch));
        assertEquals(3, inbox.calls().size());
    }

    @Test
    void whatIsHeldOfOneFrameSaysNothingOfAnother()
    {
        inbox.room(2);
        assertFalse(isTaken(ClientMessage.APPEND_BATCH.frame()));
        inbox.room(10);
        inbox.calls().clear();

        final byte[] earlier = ClientFrames.withLong(ClientMessage.APPEND_BATCH.frame(), REQUEST_ID_OFFSET, 4);
        assertTrue(isTaken(ClientFrames.seal(earlier)));
        assertEquals(List.of(append(4, "68656c6c6f"), append(5, ""), append(6, "796f75")), inbox.calls());
    }

    @Test
    void badBatchMakesNoCall()
    {
        final byte[] batch = ClientMessage.APPEND_BATCH.frame();
        final long last = 1L << 62;

        assertRefused(FrameError.REQUEST_ID, ClientFrames.withLong(batch, REQUEST_ID_OFFSET, 0));
        assertRefused(FrameError.REQUEST_ID, ClientFrames.withLong(batch, REQUEST_ID_OFFSET, last - 1));
        assertRefused(FrameError.SESSION, ClientFrames.withLong(batch, REQUEST_ID_OFFSET - 8, 0));
        assertRefused(FrameError.MALFORMED_BODY, Frames.withInt(batch, COMMANDS_OFFSET, -1));
        assertRefused(FrameError.MALFORMED_BODY, Frames.withInt(batch, COMMANDS_OFFSET, Integer.MAX_VALUE));
        // Half a length is left at the end; and no command at all.
        assertRefused(FrameError.MALFORMED_BODY, withBodyOf(batch, 11));
        assertRefused(FrameError.MALFORMED_BODY, withBodyOf(batch, 0));
        assertTrue(isTaken(ClientFrames.seal(ClientFrames.withLong(batch, REQUEST_ID_OFFSET, last - 2))));
    }

    private static byte[] withBodyOf(final byte[] frame, final int length)
    {
        return Frames.withInt(Arrays.copyOf(frame, COMMANDS_OFFSET + length), COMMANDS_OFFSET - 4, length);
    }

    private void assertRefused(final FrameError refusal, final byte[] frame)
    {
        final long before = adapter.count(refusal);
        assertTrue(isTaken(ClientFrames.seal(frame)));
        assertEquals(before + 1, adapter.count(refusal));
        assertEquals(List.of(), inbox.calls());
    }

    private static String append(final long requestId, final String bytes)
    {
        final CallLog<Inboxes> expected = new CallLog<>(Inboxes.class);
        expected.inbox().onAppend(ClientFrames.CONNECTION,
            AppendRequest.of(ClientMessage.SESSION, requestId, HexFormat.of().parseHex(bytes)));
        return expected.calls().get(0);
    }

    @ParameterizedTest
    @EnumSource(mode = EnumSource.Mode.MATCH_NONE, names = "APPEND.*")
    void whatIsNotAnAppendIsTakenWithoutRoom(final ClientMessage message)
    {
        inbox.room(0);

        assertTrue(isTaken(message.frame()));
        assertEquals(1, counted());
    }

    @Test
    void badAppendIsTakenWithoutRoomBecauseItNeverGetsBetter()
    {
        inbox.room(0);
        final byte[] frame = ClientMessage.APPEND.frame();

        assertTrue(isTaken(ClientFrames.seal(ClientFrames.withLong(frame, 48, 0))));
        assertTrue(isTaken(Frames.withInt(frame, ClientFrames.CHECKSUM_OFFSET, 0)));
        assertEquals(1, adapter.count(FrameError.REQUEST_ID));
        assertEquals(1, adapter.count(FrameError.FRAME_CHECKSUM));
        assertEquals(2, adapter.refused());
    }

    @ParameterizedTest
    @EnumSource(mode = EnumSource.Mode.MATCH_ANY,
        names = "(MEMBER_STATE|SESSION_OPENED|ACKS|EXPECTED|SESSION_CLOSED|OUTCOME|" +
            "FEED|RESULT|STATUS|SAVED_POSITION|COMMANDS).*")
    void whatAMemberSaysIsNoRequest(final ClientMessage message)
    {
        assertTrue(isTaken(message.frame()));

        assertEquals(List.of(), inbox.calls());
        assertEquals(1, adapter.count(FrameError.UNKNOWN_TEMPLATE));
    }
}
