// SPDX-License-Identifier: Apache-2.0
package io.synod.transport.aeron;

import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;

import io.aeron.Aeron;
import io.aeron.ExclusivePublication;
import org.agrona.DirectBuffer;

import io.synod.annotation.Internal;
import io.synod.transport.driver.StreamFlow;
import io.synod.transport.driver.StreamFlows;

/**
 * A stream to one client, on the channel that the client requested. The {@link ClientIngress} thread opens it, during
 * {@link ClientIngress#poll}, and closes it. The same or another thread offers frames, and must have stopped before the
 * link is closed.
 * <p>
 * A failed link is not reopened, because a client that is still running requests a new one.
 */
@Internal
public final class ResponseLink implements ResponseStream
{
    /**
     * A link without a receiver gets a new publication after this time. By default, the member disconnects a silent
     * client sooner than that. So this renews only the links to clients that still send, but do not receive.
     */
    private static final long RENEW_AFTER_NS = TimeUnit.SECONDS.toNanos(10);

    /** See {@link #offerPaced}. */
    private static final int WINDOWS_UNSENT = 2;
    private static final int MIN_UNSENT = 16 << 10;

    private final long[] counts = new long[SendResult.COUNT];
    private final ClientIngress ingress;
    private final Aeron aeron;
    private final GrowingPublication publications;
    private final int termLength;
    private final int maxFrameLength;
    private final Runnable onClose;
    private final String host;
    private int mtuLength;
    /** The last publication of {@link #offerPaced}, and its flow, which is null if its progress is unknown. */
    private ExclusivePublication paced;
    private StreamFlow pacedFlow;

    /** Written by the thread of the ingress until the link is open, and then by the thread that offers. */
    private volatile boolean isFailed;

    /** {@code host} is the client's real host, which differs from the target's host on a return route. */
    ResponseLink(
        final ClientIngress ingress,
        final Aeron aeron,
        final HostNames names,
        final StreamTarget target,
        final String host,
        final int streamId,
        final Semaphore longTerms,
        final Runnable onClose)
    {
        this.onClose = onClose;
        this.host = host;
        mtuLength = target.mtuLength();
        this.ingress = ingress;
        this.aeron = aeron;
        termLength = target.termLength();
        maxFrameLength = TransportConfig.maxFrameLength(termLength);
        publications = new GrowingPublication(
            sized -> new RenewedPublication(aeron, names, sized, streamId, RENEW_AFTER_NS),
            target, longTerms, aeron.context().nanoClock());
    }

    @Override
    public boolean offer(
        final DirectBuffer head,
        final int headLength,
        final DirectBuffer body,
        final int bodyOffset,
        final int bodyLength)
    {
        SendResult.checkLength(headLength + bodyLength, maxFrameLength, "(answers|commands)TermLength", termLength);
        final ExclusivePublication current = publications.toSend();
        final SendResult result = current == null ?
            SendResult.NOT_CONNECTED : SendResult.offer(current, head, headLength, body, bodyOffset, bodyLength);
        counts[result.ordinal()]++;
        if (result == SendResult.SENT)
        {
            ingress.onSent();
        }
        if (result == SendResult.CLOSED)
        {
            isFailed = true;
        }
        return result == SendResult.SENT;
    }

    /**
     * Like {@link #offer}, but leaves only a few round trips' worth of frames unsent. On a narrow link, a full stream
     * would take a minute to drain after its subscription has ended, and would delay all others for that long.
     */
    @Override
    public boolean offerPaced(
        final DirectBuffer head,
        final int headLength,
        final DirectBuffer body,
        final int bodyOffset,
        final int bodyLength)
    {
        final ExclusivePublication current = publications.toSend();
        if (current != paced && current != null && current.isConnected())
        {
            paced = current;
            pacedFlow = StreamFlows.find(aeron, current);
        }
        final boolean isFull = current == paced && pacedFlow != null &&
            current.position() - pacedFlow.sentPosition() > MIN_UNSENT + WINDOWS_UNSENT * pacedFlow.path.windowLength();
        return !isFull && offer(head, headLength, body, bodyOffset, bodyLength);
    }

    /** Continues to open the stream, and renews it if it has no receiver. Called by the ingress thread. */
    int advance()
    {
        final int workCount = publications.advance();
        if (workCount > 0 && publications.current().target().mtuLength() < mtuLength)
        {
            mtuLength = publications.current().target().mtuLength();
            ingress.smallMtuHosts.add(host, System.nanoTime());
        }
        if (publications.current().isRefused())
        {
            isFailed = true;
        }
        return workCount;
    }

    /** Whether the media driver has yet to answer the request to open the stream. Called by the ingress thread. */
    boolean isOpening()
    {
        return !isFailed && !publications.current().isOpen();
    }

    /**
     * Whether the stream is connected; false before the client has answered, and after five seconds of silence. Only
     * for the thread that offers.
     */
    @Override
    public boolean isConnected()
    {
        final ExclusivePublication current = publications.toSend();
        return current != null && current.isConnected();
    }

    /** Whether the link could not be opened or is permanently lost, and must be closed. Either thread may call this. */
    @Override
    public boolean isFailed()
    {
        return isFailed;
    }

    /** Returns how many offers had this result. Exact only on the thread that offers. */
    public long count(final SendResult result)
    {
        return counts[result.ordinal()];
    }

    @Override
    public void close()
    {
        ingress.forget(this);
        publications.close();
        onClose.run();
    }
}
