// SPDX-License-Identifier: Apache-2.0
package io.synod.node;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.DatagramChannel;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.util.HashMap;
import java.util.Map;

import org.agrona.CloseHelper;

/**
 * Passes the datagrams for one address on to another one, and replies back, as NAT does: each sender has a port of its
 * own towards the inner address, at which only replies from there are accepted.
 */
final class PortMapping implements AutoCloseable
{
    private final Selector selector = Selector.open();
    private final DatagramChannel outer;
    private final InetSocketAddress inner;
    private final Map<SocketAddress, DatagramChannel> bySource = new HashMap<>();
    private final ByteBuffer datagram = ByteBuffer.allocateDirect(1 << 16);
    private volatile int passed;
    private volatile int maxLength = Integer.MAX_VALUE;
    private volatile boolean isChanging;
    private final Thread thread = new Thread(this::run, "port-mapping");

    PortMapping(final InetSocketAddress outer, final InetSocketAddress inner) throws IOException
    {
        this.inner = inner;
        this.outer = open();
        this.outer.bind(outer);
        this.outer.register(selector, SelectionKey.OP_READ);
        thread.start();
    }

    private DatagramChannel open() throws IOException
    {
        final DatagramChannel channel = DatagramChannel.open();
        channel.configureBlocking(false);
        return channel;
    }

    private void run()
    {
        try
        {
            while (!Thread.interrupted())
            {
                selector.select(this::pass);
                if (isChanging)
                {
                    CloseHelper.closeAll(bySource.values());
                    bySource.clear();
                    isChanging = false;
                }
            }
        }
        catch (final IOException ex)
        {
            throw new AssertionError(ex);
        }
        finally
        {
            CloseHelper.closeAll(bySource.values());
            CloseHelper.closeAll(outer, selector);
        }
    }

    private void pass(final SelectionKey key)
    {
        try
        {
            final DatagramChannel from = (DatagramChannel)key.channel();
            datagram.clear();
            final SocketAddress source = from.receive(datagram);
            datagram.flip();
            if (datagram.remaining() > maxLength)
            {
                return;
            }
            if (source != null && from == outer)
            {
                passed = towardsInner(source).send(datagram, inner);
            }
            else if (source != null)
            {
                outer.send(datagram, (SocketAddress)key.attachment());
            }
        }
        catch (final IOException ex)
        {
            // Nobody listens there now: as if it were lost.
            datagram.clear();
        }
    }

    private DatagramChannel towardsInner(final SocketAddress source) throws IOException
    {
        DatagramChannel channel = bySource.get(source);
        if (channel == null)
        {
            channel = open();
            channel.bind(new InetSocketAddress(inner.getAddress(), 0));
            channel.connect(inner);
            channel.register(selector, SelectionKey.OP_READ, source);
            bySource.put(source, channel);
        }
        return channel;
    }

    /** Silently drops longer datagrams from now on, in both directions. */
    void limitLength(final int length)
    {
        maxLength = length;
    }

    /** Forgets all mappings, so that each sender gets another port. */
    void changeMappings()
    {
        isChanging = true;
        selector.wakeup();
        TestCluster.await("mappings forgotten", () -> !isChanging);
    }

    /** Bytes of the last datagram that came from outside; 0 if none has. */
    int passed()
    {
        return passed;
    }

    @Override
    public void close()
    {
        thread.interrupt();
        TestCluster.await("the port is free again", () -> !thread.isAlive());
    }
}
