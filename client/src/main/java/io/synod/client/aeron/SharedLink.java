// SPDX-License-Identifier: Apache-2.0
package io.synod.client.aeron;

import java.util.concurrent.locks.ReentrantLock;

import org.agrona.DirectBuffer;

import io.synod.transport.client.LinkSink;
import io.synod.transport.client.RequestOrder;

/**
 * The two request streams to one member, shared by all connections. One carries commands. The other, the <i>prompt</i>
 * stream, carries the requests that must not wait for commands. Any thread may send. The instance survives the
 * reopening of the channels.
 */
final class SharedLink implements LinkSink
{
    /**
     * How many times a sender tries to take the lock. The attempts last a few microseconds in all. Other threads
     * release the lock sooner, unless they are descheduled.
     */
    private static final int ATTEMPTS = 64;

    private final ReentrantLock sending;
    private final PollingThreads threads;
    /** Both sinks are guarded by the lock, and are null while the channels are closed. */
    private LinkSink sink;
    private LinkSink promptSink;
    /** Whether the command stream has a first request that the prompt stream has rejected. Guarded by the lock. */
    private boolean hasSpareCopy;
    /** 0 while the member is not connected. */
    private volatile int maxWholeLength;
    private volatile long quietNs;
    private volatile String responseChannel;

    /** {@code sending} is held while a request is written, and while streams are opened or closed. */
    SharedLink(final ReentrantLock sending, final PollingThreads threads)
    {
        this.threads = threads;
        this.sending = sending;
    }

    @Override
    public boolean offer(
        final DirectBuffer head,
        final int headLength,
        final DirectBuffer body,
        final int bodyOffset,
        final int bodyLength)
    {
        if (!tryLock())
        {
            return false;
        }
        final boolean isOffered;
        try
        {
            if (sink == null)
            {
                return false;
            }
            isOffered = RequestOrder.isFirst(head, 0) ? offerOnBoth(head, headLength, body, bodyOffset, bodyLength) :
                (RequestOrder.isOrdered(head, 0) ? sink : promptSink)
                    .offer(head, headLength, body, bodyOffset, bodyLength);
        }
        finally
        {
            sending.unlock();
        }
        if (isOffered)
        {
            threads.onRequest();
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
        if (!sending.tryLock())
        {
            return false;
        }
        try
        {
            return sink == null || sink.isDelivered();
        }
        finally
        {
            sending.unlock();
        }
    }

    private boolean tryLock()
    {
        for (int attempt = 0; attempt < ATTEMPTS; attempt++)
        {
            if (sending.tryLock())
            {
                return true;
            }
            Thread.onSpinWait();
        }
        // Treated as back pressure: the sender retries on its next poll.
        return false;
    }

    /** The caller must hold the lock. */
    void use(final LinkSink newSink, final LinkSink newPromptSink)
    {
        sink = newSink;
        promptSink = newPromptSink;
        hasSpareCopy = false;
        maxWholeLength = 0;
        responseChannel = null;
    }

    void publish(final int wholeLength)
    {
        if (wholeLength != maxWholeLength)
        {
            maxWholeLength = wholeLength;
        }
    }

    void publishQuiet(final long intervalNs)
    {
        if (intervalNs != quietNs)
        {
            quietNs = intervalNs;
        }
    }

    /** The least time between keep-alives; 0 unless the path is congested. */
    long quietNs()
    {
        return quietNs;
    }

    void replyAt(final String channel)
    {
        responseChannel = channel;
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
