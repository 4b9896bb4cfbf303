// SPDX-License-Identifier: Apache-2.0
package io.synod.client.loop;

import java.util.Objects;

import org.agrona.DirectBuffer;

import io.synod.transport.client.LinkSink;
import io.synod.transport.client.RequestOrder;

/**
 * The two request streams to one member, shared by all connections. One carries commands. The other, the <i>prompt</i>
 * stream, carries the requests that must not wait for commands. The instance survives the reopening of the channels.
 */
final class SharedLink implements LinkSink
{
    private final Runnable onBackPressure;
    /** Both sinks are null while the channels are closed. */
    private LinkSink sink;
    private LinkSink promptSink;
    /** Whether the command stream has a first request that the prompt stream has rejected. */
    private boolean hasSpareCopy;
    private int maxWholeLength;
    private String responseChannel;

    SharedLink(final Runnable onBackPressure)
    {
        this.onBackPressure = onBackPressure;
    }

    @Override
    public boolean offer(
        final DirectBuffer head,
        final int headLength,
        final DirectBuffer body,
        final int bodyOffset,
        final int bodyLength)
    {
        if (sink == null)
        {
            return false;
        }
        final boolean isOffered = RequestOrder.isFirst(head, 0) ?
            offerOnBoth(head, headLength, body, bodyOffset, bodyLength) :
            (RequestOrder.isOrdered(head, 0) ? sink : promptSink).offer(head, headLength, body, bodyOffset, bodyLength);
        if (!isOffered && isConnected())
        {
            onBackPressure.run();
        }
        return isOffered;
    }

    /**
     * A member allocates a stream's memory when the stream's first request arrives. So a connection's first request is
     * sent on both streams, and the member allocates both before it opens the response stream. After that there might
     * be no memory left, and the member would stop. Retries make no more copies, which would crowd out the commands.
     */
    private boolean offerOnBoth(
        final DirectBuffer head,
        final int headLength,
        final DirectBuffer body,
        final int bodyOffset,
        final int bodyLength)
    {
        final boolean isCopied = hasSpareCopy || sink.offer(head, headLength, body, bodyOffset, bodyLength);
        final boolean isOffered = promptSink.offer(head, headLength, body, bodyOffset, bodyLength);
        hasSpareCopy = isCopied && !isOffered;
        return isOffered;
    }

    /** Checks only the stream for commands. */
    @Override
    public boolean isDelivered()
    {
        return sink == null || sink.isDelivered();
    }

    void use(final LinkSink newSink, final LinkSink newPromptSink)
    {
        sink = newSink;
        promptSink = newPromptSink;
        hasSpareCopy = false;
        maxWholeLength = 0;
        responseChannel = null;
    }

    /** Returns whether anything has changed. */
    boolean update(final int wholeLength, final String channel)
    {
        final boolean hasChanged = wholeLength != maxWholeLength || !Objects.equals(channel, responseChannel);
        maxWholeLength = wholeLength;
        responseChannel = channel;
        return hasChanged;
    }

    boolean isConnected()
    {
        return maxWholeLength != 0;
    }

    /** The length of the longest frame that fits into one datagram; 0 while the member is not connected. */
    int maxWholeLength()
    {
        return maxWholeLength;
    }

    /** Where the member must send its answers; null while that is unknown. */
    String responseChannel()
    {
        return responseChannel;
    }
}
