// SPDX-License-Identifier: Apache-2.0
package io.synod.transport.aeron;

import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.concurrent.TimeUnit;

import io.aeron.driver.MediaDriver;
import io.aeron.driver.NetworkPublication;
import io.aeron.driver.media.SendChannelEndpoint;
import io.aeron.driver.media.UdpChannel;
import io.aeron.protocol.DataHeaderFlyweight;
import org.agrona.collections.Long2ObjectHashMap;
import org.agrona.concurrent.CachedNanoClock;
import org.agrona.concurrent.status.AtomicCounter;

import io.synod.transport.keys.Session;

/**
 * The socket of a sender, which is polled less often than Aeron would. It receives only status messages and requests
 * for lost frames. But a member has one such socket for each peer and client, and polling all of them in each cycle
 * takes longer than polling the one that receives commands. So it is read only if there is a datagram; where that is
 * not known, at intervals. These are times, not numbers of cycles, because a cycle may take milliseconds if many
 * threads share a processor.
 */
public class SendEndpoint extends SendChannelEndpoint
{
    /** Much shorter than the time that it takes to send {@link TransportConfig#receiverWindowLength()} bytes. */
    private static final long INTERVAL_NS = TimeUnit.MICROSECONDS.toNanos(200);

    private final CachedNanoClock clock;
    /** The sessions of streams to clients, by the ids of stream and publication. */
    private final Long2ObjectHashMap<Session> sessions = new Long2ObjectHashMap<>();
    /** Null if its datagrams wake nobody. */
    private SocketSleeper sleeper;
    /** Null if nobody tells whether there are datagrams. */
    private SocketSleeper.Ear ear;
    /** Null if there are no keys. */
    private SealedSockets sealed;
    private long nextReceiveNs;

    /** A socket that is not open yet. */
    public SendEndpoint(
        final UdpChannel udpChannel, final AtomicCounter statusIndicator, final MediaDriver.Context context)
    {
        super(udpChannel, statusIndicator, context);
        clock = context.senderCachedNanoClock();
        nextReceiveNs = clock.nanoTime();
    }

    /** What it needs of its media driver. Each may be null. */
    final void use(final SocketSleeper newSleeper, final SealedSockets newSealed)
    {
        sleeper = newSleeper;
        sealed = newSealed;
    }

    @Override
    public void registerForSend(final NetworkPublication publication)
    {
        final Session session =
            sealed == null ? null : sealed.sessionOf(publication.streamId(), udpChannel().remoteData().getPort());
        if (session != null)
        {
            sessions.put(SealedSockets.key(publication.streamId(), publication.sessionId()), session);
        }
        super.registerForSend(publication);
    }

    @Override
    public void unregisterForSend(final NetworkPublication publication)
    {
        super.unregisterForSend(publication);
        sessions.remove(SealedSockets.key(publication.streamId(), publication.sessionId()));
    }

    /** Data and setups have the ids in the same place. */
    private Session sessionOf(final ByteBuffer frame)
    {
        return sessions.get(SealedSockets.key(
            intAt(frame, DataHeaderFlyweight.STREAM_ID_FIELD_OFFSET),
            intAt(frame, DataHeaderFlyweight.SESSION_ID_FIELD_OFFSET)));
    }

    private static int intAt(final ByteBuffer frame, final int offset)
    {
        final int value = frame.getInt(frame.position() + offset);
        return frame.order() == ByteOrder.LITTLE_ENDIAN ? value : Integer.reverseBytes(value);
    }

    @Override
    public void openDatagramChannel(final AtomicCounter statusIndicator)
    {
        super.openDatagramChannel(statusIndicator);
        if (sleeper != null)
        {
            ear = sleeper.hear(receiveDatagramChannel);
        }
    }

    @Override
    public void close()
    {
        super.close();
        if (sleeper != null)
        {
            sleeper.forgetClosed();
        }
    }

    @Override
    public int send(final ByteBuffer buffer)
    {
        final int length = buffer.remaining();
        if (sealed == null || sendDatagramChannel == null)
        {
            return super.send(buffer);
        }
        final ByteBuffer datagram = sealed.seal(buffer, sessionOf(buffer), connectAddress, sendDatagramChannel);
        return datagram != null && super.send(datagram) > 0 ? length : 0;
    }

    @Override
    public int send(final ByteBuffer buffer, final InetSocketAddress address)
    {
        final int length = buffer.remaining();
        if (sealed == null || sendDatagramChannel == null)
        {
            return super.send(buffer, address);
        }
        final ByteBuffer datagram = sealed.seal(buffer, sessionOf(buffer), address, sendDatagramChannel);
        return datagram != null && super.send(datagram, address) > 0 ? length : 0;
    }

    @Override
    public InetSocketAddress receive(final ByteBuffer buffer)
    {
        final InetSocketAddress source =
            ear == null ? receiveAtIntervals(buffer) : ear.takeReady() ? super.receive(buffer) : null;
        return source == null || sealed == null || sealed.open(buffer, source, sendDatagramChannel) != null ?
            source : null;
    }

    private InetSocketAddress receiveAtIntervals(final ByteBuffer buffer)
    {
        final long nowNs = clock.nanoTime();
        if (nowNs - nextReceiveNs < 0)
        {
            return null;
        }
        final InetSocketAddress source = super.receive(buffer);
        if (source == null)
        {
            nextReceiveNs = nowNs + INTERVAL_NS;
        }
        return source;
    }
}
