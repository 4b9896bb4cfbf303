// SPDX-License-Identifier: Apache-2.0
package io.synod.transport.aeron;

import java.net.InetSocketAddress;
import java.nio.ByteBuffer;

import io.aeron.driver.DataPacketDispatcher;
import io.aeron.driver.MediaDriver;
import io.aeron.driver.media.ReceiveChannelEndpoint;
import io.aeron.driver.media.UdpChannel;
import io.aeron.protocol.DataHeaderFlyweight;
import io.aeron.protocol.SetupFlyweight;
import org.agrona.concurrent.UnsafeBuffer;
import org.agrona.concurrent.status.AtomicCounter;

import io.synod.transport.keys.Session;

/**
 * The socket of a receiver, whose datagrams wake the media driver's thread. It is read only if it has one. Also replies
 * to probes, which are not for Aeron.
 */
public class ReceiveEndpoint extends ReceiveChannelEndpoint
{
    /** Null if the driver has threads of its own. */
    private SocketSleeper sleeper;
    private ProbeResponder probes;
    /** Null if there are no keys. */
    private SealedSockets sealed;
    private SocketSleeper.Ear ear;
    /** Who sent the latest datagram. */
    private Session session;

    /** A socket that is not open yet. */
    public ReceiveEndpoint(
        final UdpChannel udpChannel,
        final DataPacketDispatcher dispatcher,
        final AtomicCounter statusIndicator,
        final MediaDriver.Context context)
    {
        super(udpChannel, dispatcher, statusIndicator, context);
    }

    /** What it needs of its media driver. Sleeper and keys may be null. */
    final void use(
        final SocketSleeper newSleeper, final ProbeResponder newProbes, final SealedSockets newSealed)
    {
        sleeper = newSleeper;
        probes = newProbes;
        sealed = newSealed;
    }

    @Override
    public void openDatagramChannel(final AtomicCounter statusIndicator)
    {
        super.openDatagramChannel(statusIndicator);
        ear = sleeper == null ? null : sleeper.hear(receiveDatagramChannel);
        probes.listen(receiveDatagramChannel);
    }

    @Override
    public InetSocketAddress receive(final ByteBuffer buffer)
    {
        final InetSocketAddress source = ear == null || ear.takeReady() ? super.receive(buffer) : null;
        if (source != null && sealed != null)
        {
            session = sealed.open(buffer, source, receiveDatagramChannel);
            if (session == null)
            {
                return null;
            }
        }
        return source != null && probes.take(buffer, source, receiveDatagramChannel) ? null : source;
    }

    @Override
    public int sendTo(final ByteBuffer buffer, final InetSocketAddress remoteAddress)
    {
        final int length = buffer.remaining();
        if (sealed == null)
        {
            return super.sendTo(buffer, remoteAddress);
        }
        final ByteBuffer datagram = sealed.sealReply(buffer, remoteAddress);
        return datagram != null && super.sendTo(datagram, remoteAddress) > 0 ? length : 0;
    }

    @Override
    public void onSetupMessage(
        final SetupFlyweight header,
        final UnsafeBuffer buffer,
        final int length,
        final InetSocketAddress source,
        final int transportIndex)
    {
        if (sealed == null || sealed.admit(session, header.streamId(), header.sessionId()))
        {
            super.onSetupMessage(header, buffer, length, source, transportIndex);
        }
    }

    @Override
    public int onDataPacket(
        final DataHeaderFlyweight header,
        final UnsafeBuffer buffer,
        final int length,
        final InetSocketAddress source,
        final int transportIndex)
    {
        if (sealed != null && !sealed.admit(session, header.streamId(), header.sessionId()))
        {
            return 0;
        }
        final int received = super.onDataPacket(header, buffer, length, source, transportIndex);
        if (sleeper != null && Channels.isClientsStreamId(header.streamId()))
        {
            sleeper.localClients.wakeAll();
        }
        return received;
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
}
