// SPDX-License-Identifier: Apache-2.0
package io.synod.member.clients;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.Set;
import java.util.function.Supplier;

import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;

import io.synod.client.loop.FrameQueue;
import io.synod.transport.aeron.ClientStreams;
import io.synod.transport.aeron.ControlledFrameHandler;
import io.synod.transport.aeron.ResponseStream;
import io.synod.transport.client.LinkSink;
import io.synod.transport.keys.Party;
import io.synod.transport.keys.Party.Right;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

final class LocalStreamsTest
{
    private static final int STREAM_ID = 7;
    private static final Party READER = Party.client("reader", Set.of(Right.READ), "");

    private final Queue<String> arrived = new ArrayDeque<>();
    private final LocalStreams streams = new LocalStreams(new Network());
    private final List<String> frames = new ArrayList<>();
    private final ControlledFrameHandler recorder =
        (buffer, offset, length) -> frames.add(buffer.getStringWithoutLengthAscii(offset, length));

    private final class Network implements ClientStreams
    {
        @Override
        public int poll(final ControlledFrameHandler handler, final int fragmentLimit)
        {
            final String frame = arrived.poll();
            return frame != null && handler.onFrame(bufferOf(frame), 0, frame.length()) ? 1 : 0;
        }

        @Override
        public Party sender()
        {
            return READER;
        }

        @Override
        public boolean isOpen()
        {
            return false;
        }

        @Override
        public ResponseStream openResponse(final String channel, final int streamId, final int termLength)
        {
            throw new AssertionError(channel);
        }

        @Override
        public ResponseStream openCommands(final String channel, final int streamId, final int termLength)
        {
            throw new AssertionError(channel);
        }
    }

    private static UnsafeBuffer bufferOf(final String text)
    {
        return new UnsafeBuffer(text.getBytes(US_ASCII));
    }

    private static boolean offer(final LinkSink sink, final String text)
    {
        return sink.offer(bufferOf(text), text.length(), null, 0, 0);
    }

    /** Evaluates something while the member handles the only request that is waiting. */
    private <T> T duringRequest(final Supplier<T> action)
    {
        final List<T> results = new ArrayList<>();
        assertEquals(1, streams.poll((buffer, offset, length) -> results.add(action.get()), 1));
        return results.get(0);
    }

    private ResponseStream openCommands()
    {
        offer(streams.promptRequests, "subscribe");
        return duringRequest(() -> streams.openCommands(LocalStreams.CHANNEL, STREAM_ID, 0));
    }

    @Test
    void onlyTheNodesOwnClientHasAMembersRights()
    {
        offer(streams.commands, "append");
        assertEquals(Party.MEMBER, duringRequest(streams::sender));
        arrived.add("append");
        assertEquals(READER, duringRequest(streams::sender));
    }

    @Test
    void aRequestFromTheNetworkCannotOpenALocalStream()
    {
        streams.addReceiver(STREAM_ID);
        arrived.add("connect");
        assertNull(duringRequest(() -> streams.openResponse(LocalStreams.CHANNEL, STREAM_ID, 0)));
        arrived.add("subscribe");
        assertNull(duringRequest(() -> streams.openCommands(LocalStreams.CHANNEL, STREAM_ID, 0)));
    }

    @Test
    void aCommandThatWaitsForTheMainLogHoldsUpNoOtherKindOfRequest()
    {
        offer(streams.commands, "waiting");
        offer(streams.commands, "later");
        offer(streams.namedCommands, "named");
        offer(streams.promptRequests, "query");
        arrived.add("remote");

        streams.poll(
            (buffer, offset, length) -> buffer.getByte(offset) != 'w' && recorder.onFrame(buffer, offset, length), 1);
        assertEquals(List.of("query", "named", "remote"), frames);
    }

    @Test
    void theOwnClientAndTheNetworkTakeTurnsToGoFirst()
    {
        for (int i = 0; i < 2; i++)
        {
            offer(streams.commands, "own");
            arrived.add("remote");
            streams.poll(recorder, 1);
            streams.poll(recorder, 1);
        }
        assertEquals(List.of("own", "remote", "remote", "own"), frames);
    }

    @Test
    void theLastResponseArrivesAfterTheMemberHasClosedItsStream()
    {
        final LocalResponses replies = streams.addReceiver(STREAM_ID);
        offer(streams.promptRequests, "connect");
        final ResponseStream stream = duringRequest(() -> streams.openResponse(LocalStreams.CHANNEL, STREAM_ID, 0));
        offer(stream, "closing");
        stream.close();

        assertEquals(0, replies.poll((buffer, offset, length) -> false));
        assertEquals(1, replies.poll(recorder));
        assertEquals(List.of("closing"), frames);
    }

    @Test
    void twoFeedersSendToOneStreamIdThroughSeparateQueues()
    {
        final LocalResponses commands = streams.addReceiver(STREAM_ID);
        final ResponseStream main = openCommands();
        final ResponseStream named = openCommands();
        assertTrue(offer(main, "m".repeat(FrameQueue.MAX_LENGTH)));
        assertTrue(offer(named, "n"));

        assertEquals(2, commands.poll(recorder));
    }

    @Test
    void aStreamFailsWhenTheClientHasRemovedIt()
    {
        streams.addReceiver(STREAM_ID);
        final ResponseStream stream = openCommands();
        assertFalse(stream.isFailed());

        streams.removeReceiver(STREAM_ID);
        assertTrue(stream.isFailed());
        assertFalse(offer(stream, "late"));
        assertNull(openCommands());
    }
}
