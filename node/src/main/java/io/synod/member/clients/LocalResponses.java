// SPDX-License-Identifier: Apache-2.0
package io.synod.member.clients;

import java.util.ArrayList;
import java.util.List;

import org.agrona.DirectBuffer;

import io.synod.client.loop.FrameQueue;
import io.synod.transport.aeron.ControlledFrameHandler;
import io.synod.transport.aeron.ResponseStream;

/**
 * Receives what a member sends to its node's own client under one stream id. Each stream that the member opens has a
 * separate queue, because the main log and the named logs feed their subscriptions on different threads. Only the
 * replica thread may use this class, but any one thread may send on a stream.
 */
final class LocalResponses
{
    private final List<Stream> streams = new ArrayList<>();
    private volatile boolean isAbandoned;

    private final class Stream implements ResponseStream
    {
        private final FrameQueue frames = new FrameQueue();
        private boolean isClosed;

        @Override
        public boolean offer(
            final DirectBuffer head, final int headLength, final DirectBuffer body, final int offset, final int length)
        {
            return !isAbandoned && frames.offer(head, headLength, body, offset, length);
        }

        @Override
        public boolean offerPaced(
            final DirectBuffer head, final int headLength, final DirectBuffer body, final int offset, final int length)
        {
            return offer(head, headLength, body, offset, length);
        }

        @Override
        public boolean isConnected()
        {
            return !isAbandoned;
        }

        @Override
        public boolean isFailed()
        {
            return isAbandoned;
        }

        @Override
        public void close()
        {
            isClosed = true;
        }
    }

    ResponseStream open()
    {
        final Stream stream = new Stream();
        streams.add(stream);
        return stream;
    }

    /** Makes the member's streams fail, as they do on the network when their receiver is gone. */
    void abandon()
    {
        isAbandoned = true;
        streams.clear();
    }

    /** Passes frames to the client, and returns their number. Those of a closed stream still arrive. */
    int poll(final ControlledFrameHandler handler)
    {
        int frames = 0;
        for (int i = 0; i < streams.size(); i++)
        {
            final Stream stream = streams.get(i);
            frames += stream.frames.poll(handler);
            if (stream.isClosed && stream.frames.isDelivered() && streams.remove(stream))
            {
                i--;
            }
        }
        return frames;
    }
}
