// SPDX-License-Identifier: Apache-2.0
package io.synod.transport.aeron;

import java.net.InetAddress;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

import io.aeron.Aeron;
import io.aeron.ExclusivePublication;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.NanoClock;

import io.synod.transport.BulkPacer;
import io.synod.transport.driver.PathFlow;
import io.synod.transport.driver.StreamFlow;

/**
 * An outgoing stream to one target, which opens without blocking. It is reopened if opening failed (for example on an
 * unknown host name), if the stream was lost, if it has no receiver, or if its host's address has changed.
 */
final class OutgoingStream implements AutoCloseable
{
    /**
     * The stream is reopened this long after Aeron reports a disconnect, which itself takes five seconds of silence.
     * Together that is ten seconds, the time for which a receiver keeps the buffers of a silent stream.
     */
    private static final long RENEW_AFTER_NS = TimeUnit.SECONDS.toNanos(5);

    /** While the stream has no receiver, its host is resolved again at this interval. */
    private static final long RESOLVE_AFTER_NS = TimeUnit.SECONDS.toNanos(2);

    private final long[] counts = new long[SendResult.COUNT];
    private final RenewedPublication publications;
    private final Aeron aeron;
    private final int streamId;
    private final HostNames names;
    private final StreamTarget target;
    private final boolean isNamed;
    private final NanoClock clock;
    private final String option;
    private final int maxFrameLength;
    private boolean isLost;
    /** The pending repeat lookup of the host name; null if there is none. */
    private CompletableFuture<InetAddress> lookup;
    private long resolvedNs;

    /**
     * Begins to open the stream. The Aeron client must belong to this thread. {@code option} is the name of the term
     * length setting. It appears in the error message if a frame is too long.
     */
    OutgoingStream(
        final Aeron aeron,
        final HostNames names,
        final StreamTarget target,
        final int streamId,
        final String option)
    {
        this.aeron = aeron;
        this.streamId = streamId;
        this.names = names;
        this.target = target;
        this.option = option;
        isNamed = target.isNamed();
        clock = aeron.context().nanoClock();
        resolvedNs = clock.nanoTime();
        maxFrameLength = TransportConfig.maxFrameLength(target.termLength());
        publications = new RenewedPublication(aeron, names, target, streamId, RENEW_AFTER_NS);
    }

    /** Begins to open another stream to the same target. It inherits any reduction of the datagram length. */
    OutgoingStream withTermLength(final int newTermLength)
    {
        return new OutgoingStream(aeron, names, publications.target().withTermLength(newTermLength), streamId, option);
    }

    boolean offer(
        final DirectBuffer head,
        final int headLength,
        final DirectBuffer body,
        final int bodyOffset,
        final int bodyLength)
    {
        SendResult.checkLength(headLength + bodyLength, maxFrameLength, option, target.termLength());
        final ExclusivePublication publication = publications.toSend();
        if (publication == null)
        {
            counts[SendResult.NOT_CONNECTED.ordinal()]++;
            return false;
        }
        final SendResult result = SendResult.offer(publication, head, headLength, body, bodyOffset, bodyLength);
        counts[result.ordinal()]++;
        isLost |= result == SendResult.CLOSED;
        return result == SendResult.SENT;
    }

    /** Continues to open the stream if it is not connected. Cheap if it is. */
    int advance()
    {
        final ExclusivePublication publication = publications.toSend();
        if (isNamed && publication != null)
        {
            isLost |= hasAddressChanged(publication);
        }
        if (isLost)
        {
            isLost = false;
            publications.drop();
        }
        return publications.advance();
    }

    private boolean hasAddressChanged(final ExclusivePublication publication)
    {
        if (lookup == null)
        {
            if (!publication.isConnected() && clock.nanoTime() - resolvedNs >= RESOLVE_AFTER_NS)
            {
                findHost();
            }
            return false;
        }
        if (!lookup.isDone())
        {
            return false;
        }
        final CompletableFuture<InetAddress> answer = lookup;
        lookup = null;
        return !answer.isCompletedExceptionally() &&
            !publications.target().channelAt(answer.join().getHostAddress()).equals(publication.channel());
    }

    /** Resolves the host again if it is a name. The stream is reopened if the address has changed. */
    void findHost()
    {
        if (isNamed && lookup == null)
        {
            resolvedNs = clock.nanoTime();
            lookup = names.find(target.host());
        }
    }

    boolean isConnected()
    {
        final ExclusivePublication publication = publications.toSend();
        return publication != null && publication.isConnected();
    }

    /** The path's congestion state; null if the stream has not connected yet, or its driver is in another process. */
    PathFlow path()
    {
        final StreamFlow flow = publications.flow();
        return flow == null ? null : flow.path;
    }

    /** See {@link StreamFlow#quietNs}; 0 if that is unknown. */
    long quietNs()
    {
        final StreamFlow flow = publications.flow();
        return flow == null ? 0 : flow.quietNs();
    }

    /** Whether a frame that is offered now will arrive without delay: the path is local, with no loss or backlog. */
    boolean isClear()
    {
        final StreamFlow flow = publications.flow();
        return flow == null || !flow.path.isFar() && !flow.path.isLossy() &&
            position() - flow.sentPosition() <= flow.path.windowLength();
    }

    /** The bytes that wait for the media driver; 0 if that is unknown. */
    long unsentBytes()
    {
        final StreamFlow flow = publications.flow();
        return flow == null ? 0 : position() - flow.sentPosition();
    }

    boolean allowsBulk(final BulkPacer pacer)
    {
        final StreamFlow flow = publications.flow();
        return flow == null || pacer.allows(position() - flow.sentPosition(), flow.path.bytesPerSecond());
    }

    /** Whether every frame has been sent, and is unlikely to need a retransmission. */
    boolean isSent()
    {
        final StreamFlow flow = publications.flow();
        return isDelivered() || !flow.path.isLossy() && position() <= flow.sentPosition();
    }

    /** Whether the receiver has every frame. Also true if the stream is disconnected, or its progress is unknown. */
    boolean isDelivered()
    {
        final StreamFlow flow = publications.flow();
        return flow == null || position() <= flow.deliveredPosition() || !isConnected();
    }

    /** Whether term buffers of the given length would limit the throughput. Only half a term may be in flight. */
    boolean exceeds(final int otherTermLength)
    {
        final StreamFlow flow = publications.flow();
        return flow != null && flow.path.isFar() && flow.path.windowLength() >= otherTermLength / 4 &&
            position() - flow.deliveredPosition() >= otherTermLength / 2;
    }

    private long position()
    {
        return publications.toSend().position();
    }

    int termLength()
    {
        return target.termLength();
    }

    int maxFrameLength()
    {
        return maxFrameLength;
    }

    /** The length of the longest frame that fits into one datagram; 0 while there is no stream. */
    int maxWholeLength()
    {
        final ExclusivePublication publication = publications.toSend();
        return publication == null ? 0 : publication.maxPayloadLength();
    }

    long count(final SendResult result)
    {
        return counts[result.ordinal()];
    }

    @Override
    public void close()
    {
        publications.close();
    }
}
