// SPDX-License-Identifier: Apache-2.0
package io.synod.bench.floor;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.DatagramChannel;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.util.Arrays;

import org.agrona.CloseHelper;
import org.agrona.concurrent.YieldingIdleStrategy;

import io.synod.bench.system.ClusterSetup;

/**
 * The UDP socket of a {@link Floor} member or client. A datagram contains a kind ({@link #COMMAND} or {@link #VOTE})
 * and a command's number. A command also has a body.
 */
final class FloorSocket implements AutoCloseable
{
    static final byte COMMAND = 0;
    static final byte VOTE = 1;
    static final int MAX_LENGTH = 65_507;

    private static final int HEADER_LENGTH = 1 + Long.BYTES;
    private static final int YIELDS = 16;

    private final InetSocketAddress[] addresses;
    private final DatagramChannel channel = DatagramChannel.open();
    private final Selector selector = Selector.open();
    private final ByteBuffer received = ByteBuffer.allocateDirect(MAX_LENGTH);
    private final ThreadLocal<ByteBuffer> sent = ThreadLocal.withInitial(() -> ByteBuffer.allocateDirect(MAX_LENGTH));
    private int length;

    /** Opens the socket of a member, or of the client if {@code id} is the number of members. */
    FloorSocket(final ClusterSetup setup, final int id) throws IOException
    {
        addresses = new InetSocketAddress[setup.members() + 1];
        Arrays.setAll(addresses, each -> new InetSocketAddress(InetAddress.getLoopbackAddress(), setup.port(each)));
        channel.bind(addresses[id]).configureBlocking(false).register(selector, SelectionKey.OP_READ);
    }

    /** Sends a datagram to the member or client with the id {@code to}. Any thread may call this. */
    void send(final int to, final byte kind, final long number, final int bodyLength)
    {
        try
        {
            channel.send(sent.get().clear().put(kind).putLong(number).position(0).limit(HEADER_LENGTH + bodyLength),
                addresses[to]);
        }
        catch (final IOException ex)
        {
            throw new UncheckedIOException(ex);
        }
    }

    boolean tryReceive()
    {
        try
        {
            final boolean isReceived = channel.receive(received.clear()) != null;
            length = isReceived ? received.position() : length;
            return isReceived;
        }
        catch (final IOException ex)
        {
            throw new UncheckedIOException(ex);
        }
    }

    /** Waits for a datagram as Synod's threads do: it polls a few times, and then blocks. */
    void receive() throws IOException
    {
        for (int turns = 0; !tryReceive(); turns++)
        {
            if (turns < YIELDS)
            {
                YieldingIdleStrategy.INSTANCE.idle();
            }
            else
            {
                selector.select(key -> {});
            }
        }
    }

    byte kind()
    {
        return received.get(0);
    }

    long number()
    {
        return received.getLong(1);
    }

    int bodyLength()
    {
        return length - HEADER_LENGTH;
    }

    @Override
    public void close()
    {
        CloseHelper.closeAll(selector, channel);
    }
}
