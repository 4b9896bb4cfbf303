// SPDX-License-Identifier: Apache-2.0
package io.synod.transport.aeron;

import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;

import io.aeron.Aeron;
import io.aeron.ExclusivePublication;
import org.agrona.DirectBuffer;

import io.synod.annotation.Internal;
import io.synod.transport.client.LinkSink;

/**
 * A stream to one client, on the channel that the client asked for. The thread of the {@link ClientIngress} opens it,
 * during {@link ClientIngress#poll}, and closes it. One thread, which may be another one, offers frames, and must have
 * stopped before the link is closed.
 * <p>
 * A link that has failed is not opened again: a client that is still running asks for a new one.
 */
@Internal
public final class ResponseLink implements LinkSink, AutoCloseable
{
    /**
     * Longer than the default time after which a silent client is removed, so that only links to clients that still
     * send, but do not receive, are renewed.
     */
    private static final long RENEW_AFTER_NS = TimeUnit.SECONDS.toNanos(10);

    private final long[] counts = new long[SendResult.COUNT];
    private final ClientIngress ingress;
    private final GrowingPublication publications;
    private final int termLength;
    private final int maxFrameLength;
    private final boolean isLocal;
    private final Runnable onClose;
    private final String host;
    private int mtuLength;

    /** Written by the thread of the ingress until the link is open, and then by the thread that offers. */
    private volatile boolean isFailed;

    /** The host is the client's, which a target on a return route does not name. */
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
        isLocal = target.host() == null;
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
            ingress.onSent(isLocal);
        }
        if (result == SendResult.CLOSED)
        {
            isFailed = true;
        }
        return result == SendResult.SENT;
    }

    /** For the ingress: continues to open the stream, and renews it if nobody receives it. */
    int advance()
    {
        final int workCount = publications.advance();
        if (workCount > 0 && publications.mtuLength() < mtuLength)
        {
            mtuLength = publications.mtuLength();
            ingress.smallMtuHosts.add(host, System.nanoTime());
        }
        if (publications.isRefused())
        {
            isFailed = true;
        }
        return workCount;
    }

    /** For the ingress: whether the driver has not answered yet. */
    boolean isOpening()
    {
        return !isFailed && !publications.isOpen();
    }

    /**
     * Whether the client receives the stream; false if it has been silent for five seconds, or has not answered yet.
     * For the thread that offers.
     */
    public boolean isConnected()
    {
        final ExclusivePublication current = publications.toSend();
        return current != null && current.isConnected();
    }

    /** Whether the link could not be opened or was lost for good, and must be closed. For both threads. */
    public boolean isFailed()
    {
        return isFailed;
    }

    /** Returns how many of the offered frames had a result. Exact only on the thread that offers. */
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
