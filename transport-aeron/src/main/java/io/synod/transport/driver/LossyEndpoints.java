// SPDX-License-Identifier: Apache-2.0
package io.synod.transport.driver;

import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.util.function.BooleanSupplier;
import java.util.function.IntFunction;

import io.aeron.driver.DataPacketDispatcher;
import io.aeron.driver.MediaDriver;
import io.aeron.driver.media.UdpChannel;
import io.aeron.protocol.DataHeaderFlyweight;
import io.aeron.protocol.SetupFlyweight;
import io.aeron.protocol.StatusMessageFlyweight;
import org.agrona.concurrent.UnsafeBuffer;
import org.agrona.concurrent.status.AtomicCounter;

/**
 * Replaces the sockets of a member's Aeron media driver with ones that drop all datagrams on cut links.
 * Tests on real processes use it.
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
public final class LossyEndpoints
{
    private final IntFunction<BooleanSupplier> linkToPort;
    private final BooleanSupplier linkToClients;

    private LossyEndpoints(final IntFunction<BooleanSupplier> linkToPort, final BooleanSupplier linkToClients)
    {
        this.linkToPort = linkToPort;
        this.linkToClients = linkToClients;
    }

    /**
     * Makes every media driver that this process starts from now on use these sockets. A link is a supplier that is
     * called for each datagram, and returns true while the link is cut.
     *
     * @param linkToPort returns the link to the peer or client that receives at a port.
     */
    public static void install(final IntFunction<BooleanSupplier> linkToPort, final BooleanSupplier linkToClients)
    {
        new LossyEndpoints(linkToPort, linkToClients).suppliers().install();
    }

    private EndpointSuppliers suppliers()
    {
        return new EndpointSuppliers(Sender::new, Receiver::new);
    }

    private boolean isLost(final int streamId)
    {
        return !StreamIds.isBetweenMembers(streamId) && linkToClients.getAsBoolean();
    }

    /** Sends to one peer or client, and receives its status messages and NAKs. */
    private final class Sender extends SendEndpoint
    {
        private final BooleanSupplier isCut;

        private Sender(
            final UdpChannel udpChannel,
            final AtomicCounter statusIndicator,
            final MediaDriver.Context context)
        {
            super(udpChannel, statusIndicator, context);
            isCut = linkToPort.apply(udpChannel.remoteData().getPort());
        }

        @Override
        protected boolean losesDatagram()
        {
            return isCut.getAsBoolean();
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
