// SPDX-License-Identifier: Apache-2.0
package io.synod.transport.aeron;

import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.util.concurrent.TimeUnit;

import io.aeron.driver.DriverConductorProxy;
import io.aeron.driver.MediaDriver;
import io.aeron.driver.NetworkPublication;
import io.aeron.driver.media.SendChannelEndpoint;
import io.aeron.driver.media.UdpChannel;
import io.aeron.driver.status.SystemCounterDescriptor;
import io.aeron.protocol.DataHeaderFlyweight;
import io.aeron.protocol.HeaderFlyweight;
import io.aeron.protocol.NakFlyweight;
import io.aeron.protocol.StatusMessageFlyweight;
import org.agrona.collections.Long2ObjectHashMap;
import org.agrona.concurrent.CachedNanoClock;
import org.agrona.concurrent.UnsafeBuffer;
import org.agrona.concurrent.status.AtomicCounter;

import io.synod.transport.keys.Party;
import io.synod.transport.keys.Session;

import static java.nio.ByteOrder.LITTLE_ENDIAN;

/**
 * The socket of a sender, which is polled less often than Aeron would. It receives only status messages and requests
 * for lost frames. But a member has one such socket for each peer and client, and polling all of them in each cycle
 * takes longer than polling the one that receives commands. So it is read only if there is a datagram; where that is
 * not known, at intervals. These are times, not numbers of cycles, because a cycle may take milliseconds if many
 * threads share a processor.
 * <p>
 * A datagram that fails the checks of {@link AeronFrames} or {@link SentStream} is dropped, and counted as one of
 * Aeron's invalid packets.
 */
public class SendEndpoint extends SendChannelEndpoint
{
    /** Much shorter than the time that it takes to send {@link TransportConfig#receiverWindowLength()} bytes. */
    private static final long INTERVAL_NS = TimeUnit.MICROSECONDS.toNanos(200);

    private final CachedNanoClock clock;
    private final AtomicCounter invalidPackets;
    /** By the ids of stream and publication. */
    private final Long2ObjectHashMap<SentStream> streams = new Long2ObjectHashMap<>();
    /** Null if its datagrams wake nobody. */
    private SocketSleeper sleeper;
    /** Null if nobody tells whether there are datagrams. */
    private SocketSleeper.Ear ear;
    /** Null if there are no keys. */
    private SealedSockets sealed;
    /** Who sent the latest datagram; null if there are no keys. */
    private Session sender;
    private long nextReceiveNs;

    /** A socket that is not open yet. */
    public SendEndpoint(
        final UdpChannel udpChannel, final AtomicCounter statusIndicator, final MediaDriver.Context context)
    {
        super(udpChannel, statusIndicator, context);
        clock = context.senderCachedNanoClock();
        invalidPackets = context.systemCounters().get(SystemCounterDescriptor.INVALID_PACKETS);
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
        streams.put(SealedSockets.key(publication.streamId(), publication.sessionId()), new SentStream(session));
        super.registerForSend(publication);
    }

    @Override
    public void unregisterForSend(final NetworkPublication publication)
    {
        super.unregisterForSend(publication);
        streams.remove(SealedSockets.key(publication.streamId(), publication.sessionId()));
    }

    /** Records a datagram in its stream, and returns the session to seal it in; null to seal it for the address. */
    private Session onSend(final ByteBuffer frame)
    {
        // Data and setups have the ids in the same place.
        final SentStream stream = streams.get(SealedSockets.key(
            SentStream.intAt(frame, DataHeaderFlyweight.STREAM_ID_FIELD_OFFSET),
            SentStream.intAt(frame, DataHeaderFlyweight.SESSION_ID_FIELD_OFFSET)));
        if (stream == null)
        {
            return null;
        }
        stream.onSend(frame);
        return stream.session;
    }

    /** Whether to lose the datagram that is being sent. For sockets that simulate a faulty network. */
    protected boolean losesDatagram()
    {
        return false;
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
        final Session session = onSend(buffer);
        if (losesDatagram())
        {
            return length;
        }
        if (sealed == null || sendDatagramChannel == null)
        {
            return super.send(buffer);
        }
        final ByteBuffer datagram = sealed.seal(buffer, session, connectAddress, sendDatagramChannel);
        return datagram != null && super.send(datagram) > 0 ? length : 0;
    }

    @Override
    public int send(final ByteBuffer buffer, final InetSocketAddress address)
    {
        final int length = buffer.remaining();
        final Session session = onSend(buffer);
        if (losesDatagram())
        {
            return length;
        }
        if (sealed == null || sendDatagramChannel == null)
        {
            return super.send(buffer, address);
        }
        final ByteBuffer datagram = sealed.seal(buffer, session, address, sendDatagramChannel);
        return datagram != null && super.send(datagram, address) > 0 ? length : 0;
    }

    @Override
    public InetSocketAddress receive(final ByteBuffer buffer)
    {
        final InetSocketAddress source =
            ear == null ? receiveAtIntervals(buffer) : ear.takeReady() ? super.receive(buffer) : null;
        if (source == null || sealed == null)
        {
            return source;
        }
        sender = sealed.open(buffer, source, sendDatagramChannel);
        return sender == null ? null : source;
    }

    @Override
    public boolean isValidFrame(final UnsafeBuffer buffer, final int length)
    {
        return counted(AeronFrames.isWellFormed(buffer, length) && isFromReceiver(buffer)) &&
            super.isValidFrame(buffer, length);
    }

    /** Only a member, or the client that a stream is for, may acknowledge the stream, end it or have it resent. */
    private boolean isFromReceiver(final UnsafeBuffer frame)
    {
        if (sender == null || sender.party().isMember())
        {
            return true;
        }
        // All frames that a receiver sends have the ids right after the common header.
        final SentStream stream = streams.get(SealedSockets.key(
            frame.getInt(HeaderFlyweight.MIN_HEADER_LENGTH + Integer.BYTES, LITTLE_ENDIAN),
            frame.getInt(HeaderFlyweight.MIN_HEADER_LENGTH, LITTLE_ENDIAN)));
        if (stream == null)
        {
            return true;
        }
        // A client's sessions with members are all in the name of that client.
        final Party receiver = stream.session == null ? sealed.keys().party() : stream.session.party();
        return receiver.name().equals(sender.party().name());
    }

    @Override
    public void onStatusMessage(
        final StatusMessageFlyweight status,
        final UnsafeBuffer buffer,
        final int length,
        final InetSocketAddress source,
        final DriverConductorProxy conductor)
    {
        final SentStream stream = streams.get(SealedSockets.key(status.streamId(), status.sessionId()));
        if (stream == null || (status.flags() & StatusMessageFlyweight.SEND_SETUP_FLAG) != 0 ||
            counted(stream.allowsStatus(status.consumptionTermOffset(), status.receiverWindowLength())))
        {
            super.onStatusMessage(status, buffer, length, source, conductor);
        }
    }

    @Override
    public void onNakMessage(
        final NakFlyweight nak, final UnsafeBuffer buffer, final int length, final InetSocketAddress source)
    {
        final SentStream stream = streams.get(SealedSockets.key(nak.streamId(), nak.sessionId()));
        if (stream != null && counted(stream.allowsNak(nak.termOffset(), nak.length())))
        {
            super.onNakMessage(nak, buffer, length, source);
        }
    }

    private boolean counted(final boolean isValid)
    {
        if (!isValid)
        {
            invalidPackets.increment();
        }
        return isValid;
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
