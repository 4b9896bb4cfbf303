// SPDX-License-Identifier: Apache-2.0
package io.synod.processes;

import java.net.InetSocketAddress;
import java.nio.ByteBuffer;

import io.aeron.driver.Configuration;
import io.aeron.driver.DataPacketDispatcher;
import io.aeron.driver.MediaDriver;
import io.aeron.driver.ReceiveChannelEndpointSupplier;
import io.aeron.driver.SendChannelEndpointSupplier;
import io.aeron.driver.media.ReceiveChannelEndpoint;
import io.aeron.driver.media.SendChannelEndpoint;
import io.aeron.driver.media.UdpChannel;
import io.aeron.protocol.DataHeaderFlyweight;
import io.aeron.protocol.SetupFlyweight;
import io.aeron.protocol.StatusMessageFlyweight;
import org.agrona.concurrent.UnsafeBuffer;
import org.agrona.concurrent.status.AtomicCounter;

import io.synod.transport.aeron.MemberAddresses;
import io.synod.transport.aeron.ReceiveEndpoint;
import io.synod.transport.aeron.SendEndpoint;

/**
 * Replaces the sockets of a member's Aeron media driver with ones that drop all datagrams on cut links.
 *
 * <pre>
 *   member 0                                member 1
 *   Sender to 1  --- data, setup --------&gt;  Receiver
 *                &lt;-- status, NAK ---------
 *   Receiver     &lt;-- data, setup ---------  Sender to 0
 *                --- status, NAK --------&gt;
 * </pre>
 * Each stream has its own {@code Sender}, which knows the address of the other end. A {@code Receiver} cannot identify
 * peers by address. So traffic between two members is dropped by their two senders, which together see all of it.
 * Client traffic must be dropped by the receiver too, because the clients' senders are not replaced.
 */
record LossySockets(CutLinks links, int memberId, MemberAddresses members)
{
    /** Clients never send on these two streams. See docs/internals/wire.md. */
    private static final int HEARTBEATS_STREAM_ID = 0;
    private static final int PEERS_STREAM_ID = 1;

    /** The sockets of this process's only member. */
    private static volatile LossySockets installed;

    /**
     * Makes every media driver that this process starts from now on use these sockets. All members must have different
     * ports. The state of the link is looked up for each datagram.
     */
    static void install(final CutLinks links, final int memberId, final MemberAddresses members)
    {
        installed = new LossySockets(links, memberId, members);
        System.setProperty(Configuration.SEND_CHANNEL_ENDPOINT_SUPPLIER_PROP_NAME, Supplier.class.getName());
        System.setProperty(Configuration.RECEIVE_CHANNEL_ENDPOINT_SUPPLIER_PROP_NAME, Supplier.class.getName());
    }

    private int partyAt(final int port)
    {
        final int[] party = {CutLinks.CLIENTS};
        members.forEach(member -> party[0] = member.port() == port ? member.memberId() : party[0]);
        return party[0];
    }

    private boolean isLost(final int streamId)
    {
        return streamId != PEERS_STREAM_ID && streamId != HEARTBEATS_STREAM_ID &&
            links.isCut(memberId, CutLinks.CLIENTS);
    }

    /** Public because Aeron instantiates it by name. */
    public static final class Supplier implements SendChannelEndpointSupplier, ReceiveChannelEndpointSupplier
    {
        @Override
        public SendChannelEndpoint newInstance(
            final UdpChannel udpChannel, final AtomicCounter statusIndicator, final MediaDriver.Context context)
        {
            return installed.new Sender(udpChannel, statusIndicator, context);
        }

        @Override
        public ReceiveChannelEndpoint newInstance(
            final UdpChannel udpChannel,
            final DataPacketDispatcher dispatcher,
            final AtomicCounter statusIndicator,
            final MediaDriver.Context context)
        {
            return installed.new Receiver(udpChannel, dispatcher, statusIndicator, context);
        }
    }

    /** Sends to one peer or client, and receives its status messages and NAKs. */
    private final class Sender extends SendEndpoint
    {
        private final int party;

        private Sender(
            final UdpChannel udpChannel,
            final AtomicCounter statusIndicator,
            final MediaDriver.Context context)
        {
            super(udpChannel, statusIndicator, context);
            party = partyAt(udpChannel.remoteData().getPort());
        }

        @Override
        protected boolean losesDatagram()
        {
            return links.isCut(memberId, party);
        }

        @Override
        public InetSocketAddress receive(final ByteBuffer buffer)
        {
            final InetSocketAddress source = super.receive(buffer);
            return links.isCut(memberId, party) ? null : source;
        }
    }

    /** Receives from all peers and clients. While clients are cut off, drops their data and the responses to it. */
    private final class Receiver extends ReceiveEndpoint
    {
        /** All messages that a receiver sends have the stream id at the same offset, so this can read any of them. */
        private final StatusMessageFlyweight message = new StatusMessageFlyweight();

        private Receiver(
            final UdpChannel udpChannel,
            final DataPacketDispatcher dispatcher,
            final AtomicCounter statusIndicator,
            final MediaDriver.Context context)
        {
            super(udpChannel, dispatcher, statusIndicator, context);
        }

        @Override
        public int onDataPacket(
            final DataHeaderFlyweight header,
            final UnsafeBuffer buffer,
            final int length,
            final InetSocketAddress source,
            final int transportIndex)
        {
            return isLost(header.streamId()) ? 0 :
                super.onDataPacket(header, buffer, length, source, transportIndex);
        }

        @Override
        public void onSetupMessage(
            final SetupFlyweight header,
            final UnsafeBuffer buffer,
            final int length,
            final InetSocketAddress source,
            final int transportIndex)
        {
            if (!isLost(header.streamId()))
            {
                super.onSetupMessage(header, buffer, length, source, transportIndex);
            }
        }

        @Override
        public int sendTo(final ByteBuffer buffer, final InetSocketAddress address)
        {
            message.wrap(buffer);
            return isLost(message.streamId()) ? buffer.remaining() : super.sendTo(buffer, address);
        }
    }
}
