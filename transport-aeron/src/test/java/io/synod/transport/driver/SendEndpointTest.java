// SPDX-License-Identifier: Apache-2.0
package io.synod.transport.driver;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.DatagramChannel;
import java.nio.file.Path;

import io.aeron.driver.MediaDriver;
import io.aeron.driver.media.UdpChannel;
import io.aeron.driver.status.SystemCounterDescriptor;
import org.agrona.concurrent.CachedNanoClock;
import org.agrona.concurrent.status.AtomicCounter;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;

final class SendEndpointTest
{
    private static final long START_NS = 1_000_000_000L;

    private final CachedNanoClock clock = new CachedNanoClock();
    private final ByteBuffer buffer = ByteBuffer.allocateDirect(64);

    @TempDir
    private Path directory;

    @Test
    void isNotAskedAgainSoonAfterItHadNothing() throws IOException
    {
        clock.update(START_NS);
        final MediaDriver.Context context = new MediaDriver.Context()
            .aeronDirectoryName(directory.toString()).senderCachedNanoClock(clock).conclude();
        try (DatagramChannel peer = DatagramChannel.open())
        {
            peer.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0));
            final AtomicCounter status = context.systemCounters().get(SystemCounterDescriptor.ERRORS);
            final int port = ((InetSocketAddress)peer.getLocalAddress()).getPort();
            final SendEndpoint endpoint =
                new SendEndpoint(UdpChannel.parse("aeron:udp?endpoint=127.0.0.1:" + port), status, context);
            endpoint.openDatagramChannel(status);

            assertNull(endpoint.receive(buffer));
            for (int i = 0; i < 2; i++)
            {
                peer.send(ByteBuffer.wrap(new byte[8]), endpoint.receiveDatagramChannel().getLocalAddress());
            }
            clock.update(START_NS + 199_999);
            assertNull(endpoint.receive(buffer), "asked in vain a moment ago");

            clock.update(START_NS + 200_000);
            assertNotNull(endpoint.receive(buffer));
            assertEquals(16, buffer.position(), "both datagrams are read in one cycle");
            endpoint.close();
        }
        finally
        {
            context.close();
        }
    }
}
