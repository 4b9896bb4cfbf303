// SPDX-License-Identifier: Apache-2.0
package io.synod.transport.driver;

import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.util.concurrent.atomic.AtomicLong;

import io.aeron.driver.NetworkPublication;
import io.aeron.logbuffer.LogBufferDescriptor;
import io.aeron.protocol.DataHeaderFlyweight;
import io.aeron.protocol.HeaderFlyweight;
import io.aeron.protocol.RttMeasurementFlyweight;
import org.agrona.concurrent.NanoClock;

/**
 * Sends one stream at the pace that its {@link PathFlow} allows, and retransmits in place of Aeron, which would answer
 * every NAK immediately and in full. Belongs to the driver's sender thread, except where a method is documented
 * otherwise.
 */
public final class StreamFlow
{
    /**
     * A datagram length that every path supports. With encryption and the UDP and IPv6 headers, it fits into IPv6's
     * minimum MTU of 1280 bytes.
     */
    public static final int SAFE_MTU_LENGTH = 1152;

    /**
     * A datagram that is lost this many times in a row is assumed to be too long for the path. At 20 % random loss,
     * that happens to one datagram in a billion.
     */
    private static final int REPEATS_OF_BLACK_HOLE = 12;
    private static final int REPEATS_OF_KNOWN_BLACK_HOLE = 3;

    private static final int PROBES_PER_QUIET_INTERVAL = 4;

    /** Sends a datagram of a stream, without congestion control. */
    interface Socket
    {
        int emit(ByteBuffer datagram, StreamFlow flow, InetSocketAddress address);
    }

    public final PathFlow path;
    final SentStream stream;
    final NetworkPublication publication;
    /** Whether {@link BurstSender} sends this stream at the end of the current cycle. */
    boolean isDeferred;

    private final Socket socket;
    private final ByteBuffer probeBuffer;
    private final RttMeasurementFlyweight probe;
    private final NanoClock clock;
    private final boolean isReliable;
    private final boolean isBetweenMembers;
    private final Retransmissions retransmissions = new Retransmissions();
    private final AtomicLong sentPosition = new AtomicLong();
    private volatile long deliveredPosition;
    private volatile boolean isStuck;
    /** When the stream last sent data or a heartbeat. */
    private long sentNs;
    /** Where Aeron has last sent a datagram of this stream; null if the socket is connected. */
    private InetSocketAddress address;
    private boolean isResending;
    private long resentPosition;
    private int firstResentLength;

    /** Creates a flow. {@code probeBuffer} must have the length of a probe, and may be shared by a socket's streams. */
    StreamFlow(
        final PathFlow path,
        final SentStream stream,
        final NetworkPublication publication,
        final Socket socket,
        final ByteBuffer probeBuffer,
        final NanoClock clock)
    {
        this.path = path;
        this.stream = stream;
        this.publication = publication;
        this.socket = socket;
        this.probeBuffer = probeBuffer;
        probe = new RttMeasurementFlyweight(probeBuffer);
        this.clock = clock;
        isReliable = publication.streamId() != StreamIds.HEARTBEATS_STREAM_ID;
        isBetweenMembers = StreamIds.isBetweenMembers(publication.streamId());
    }

    /**
     * Sends a datagram that Aeron has built, and returns its length. Returns 0 if the window is full: Aeron then offers
     * it again in its next cycle.
     */
    int send(final ByteBuffer datagram, final InetSocketAddress to)
    {
        address = to;
        final int length = datagram.remaining();
        if (!SentStream.hasData(datagram))
        {
            return sendWithoutData(datagram);
        }
        if (!path.allows(length))
        {
            probeIfOverdue();
            return 0;
        }
        final long position = stream.onSend(datagram) + stream.position(
            SentStream.intAt(datagram, DataHeaderFlyweight.TERM_ID_FIELD_OFFSET),
            SentStream.intAt(datagram, DataHeaderFlyweight.TERM_OFFSET_FIELD_OFFSET));
        final int sent = socket.emit(datagram, this, to);
        if (sent == length)
        {
            onSent(length, position);
        }
        return sent;
    }

    /** Sends a setup frame or a heartbeat. While no data is sent, these trigger probes and retransmissions. */
    private int sendWithoutData(final ByteBuffer datagram)
    {
        path.quiet.expire(clock.nanoTime());
        final boolean isInTransit = deliveredPosition < sentPosition.getPlain() && isReliable;
        // An idle stream waits a little longer than a client does between keep-alives, which then replace heartbeats.
        final long intervalNs = isInTransit ? quietNs() / 2 : quietNs() + quietNs() / 8;
        if (intervalNs > 0 && SentStream.isPlainHeartbeat(datagram) && clock.nanoTime() - sentNs < intervalNs)
        {
            return datagram.remaining();
        }
        sentNs = clock.nanoTime();
        stream.onSend(datagram);
        path.window.onStream(stream.mtuLength());
        final int sent = socket.emit(datagram, this, address);
        if (isInTransit)
        {
            probe();
        }
        probeIfDue();
        resendWaiting();
        return sent;
    }

    /**
     * The path's {@link QuietInterval}. It is 0 between members, whose failure detection needs all their heartbeats.
     * Any thread may call this.
     */
    public long quietNs()
    {
        return isBetweenMembers ? 0 : path.quiet.ns();
    }

    /** Whether a datagram could start a {@link Burst}: more data follows it, and the window is not full. */
    boolean hasBacklog(final ByteBuffer datagram)
    {
        final int length = datagram.remaining();
        final int limit = datagram.limit();
        if (length <= PathFlow.SHORT_LENGTH || 2 * length > Burst.MAX_LENGTH || limit == datagram.capacity() ||
            isResending || !path.allows(length))
        {
            return false;
        }
        // The buffer is the whole term, in which a frame gets a positive length when it is complete.
        final boolean isFollowed = SentStream.intAt(datagram.limit(datagram.capacity()), length) > 0;
        datagram.limit(limit);
        return isFollowed;
    }

    private void onSent(final int length, final long position)
    {
        sentNs = clock.nanoTime();
        path.onSent(length, isResending, sentNs);
        if (isResending)
        {
            firstResentLength = firstResentLength == 0 ? length : firstResentLength;
            resentPosition = position;
        }
        else
        {
            sentPosition.setRelease(position);
        }
        probeIfDue();
    }

    /** Handles a status message. Its position can lag by a quarter of the receiver's window, even on an idle stream. */
    void onStatus(final int termId, final int termOffset)
    {
        onDelivered(stream.position(termId, termOffset));
    }

    /** Handles a probe's echo, which reports the receiver's gap-free position plus 1. */
    void onEcho(final long value, final long report)
    {
        onDelivered(report - 1);
        path.onEcho(value, clock.nanoTime());
    }

    private void onDelivered(final long position)
    {
        if (position > deliveredPosition && position <= sentPosition.getPlain())
        {
            deliveredPosition = position;
        }
        retransmissions.onDelivered(deliveredPosition, path.window.cleared());
    }

    /** Handles a NAK that {@link SentStream#allowsNak} has accepted. */
    void onNak(final int termId, final int termOffset, final int length)
    {
        final long start = stream.position(termId, termOffset);
        final long limit = Math.min(start + length, sentPosition.getPlain());
        if (start < deliveredPosition || start >= limit)
        {
            return;
        }
        final long lost = retransmissions.onNak(start, limit, path.window.cleared());
        if (lost > 0)
        {
            path.window.minDatagrams =
                quietNs() > 0 ? CongestionWindow.MIN_NARROW_DATAGRAMS : CongestionWindow.MIN_DATAGRAMS;
            // Cap the loss at the window. A lost range may include the padding at the end of a term, which is not sent,
            // and can be longer than all recently sent data.
            path.onLost(Math.min(lost, path.window.length()), clock.nanoTime());
        }
        probeIfOverdue();
    }

    /** Retransmits as much as the window allows. */
    void resendWaiting()
    {
        final long sentBefore = path.window.sent();
        int index = retransmissions.firstWaiting();
        while (index != Retransmissions.NONE && path.allows(stream.mtuLength()))
        {
            resend(index);
            index = retransmissions.firstWaiting();
        }
        if (path.window.sent() > sentBefore)
        {
            probe();
        }
    }

    private void resend(final int index)
    {
        final long start = retransmissions.start(index);
        final int length = (int)(retransmissions.limit(index) - start);
        final int termOffset = (int)start & stream.termLength() - 1;
        firstResentLength = 0;
        // Validate the range again. It may start where an earlier NAK ended, and that offset has not been checked.
        if (stream.allowsNak(termOffset, length))
        {
            final int shift = LogBufferDescriptor.positionBitsToShift(stream.termLength());
            isResending = true;
            try
            {
                publication.resend(
                    LogBufferDescriptor.computeTermIdFromPosition(start, shift, stream.initialTermId()),
                    termOffset, length);
            }
            finally
            {
                isResending = false;
            }
        }
        if (firstResentLength == 0)
        {
            retransmissions.remove(index, 1);
            return;
        }
        // Repeated loss of a long datagram means that it is too long for the path. The path is not simply down, because
        // each retransmission follows the echo of a (short) probe.
        final int repeats = path.dropsLongDatagrams() ? REPEATS_OF_KNOWN_BLACK_HOLE : REPEATS_OF_BLACK_HOLE;
        if (firstResentLength > SAFE_MTU_LENGTH && retransmissions.repeats(index) >= repeats)
        {
            path.onLongDatagramsDropped();
            isStuck = true;
        }
        retransmissions.onResent(index, resentPosition, path.window.sent());
    }

    private void probeIfDue()
    {
        if (path.isProbeDue(clock.nanoTime(), quietNs() / PROBES_PER_QUIET_INTERVAL))
        {
            probe();
        }
    }

    private void probeIfOverdue()
    {
        if (path.isProbeOverdue(clock.nanoTime(), quietNs() / PROBES_PER_QUIET_INTERVAL))
        {
            probe();
        }
    }

    private void probe()
    {
        // Aeron ignores a probe's receptionDelta, so that field carries the round-trip time to ReceiverFeedback.
        probe.sessionId(publication.sessionId())
            .streamId(publication.streamId())
            .echoTimestampNs(path.nextProbe(clock.nanoTime()))
            .receptionDelta(path.window.roundTrip.baseNs())
            .receiverId(0)
            .version(HeaderFlyweight.CURRENT_VERSION)
            .flags(RttMeasurementFlyweight.REPLY_FLAG)
            .headerType(HeaderFlyweight.HDR_TYPE_RTTM)
            .frameLength(RttMeasurementFlyweight.HEADER_LENGTH);
        socket.emit(probeBuffer.clear(), this, address);
    }

    /** The position up to which the stream has been sent at least once. Any thread may call this. */
    public long sentPosition()
    {
        return sentPosition.get();
    }

    /** The position up to which the receiver is known to have the stream. Any thread may call this. */
    public long deliveredPosition()
    {
        return deliveredPosition;
    }

    /** Whether the stream cannot continue, because a datagram is too long for the path. Any thread may call this. */
    public boolean isStuck()
    {
        return isStuck;
    }
}
