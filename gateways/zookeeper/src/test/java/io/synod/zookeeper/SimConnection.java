// SPDX-License-Identifier: Apache-2.0
package io.synod.zookeeper;

import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.util.ArrayDeque;
import java.util.Deque;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelOutboundBuffer;
import io.netty.channel.embedded.EmbeddedChannel;
import org.agrona.concurrent.UnsafeBuffer;

import io.synod.tree.RecordReader;
import io.synod.tree.RecordWriter;

/** A connection between a client and a gateway. What is under way takes its time in both directions. */
final class SimConnection
{
    private static final SocketAddress ADDRESS = new InetSocketAddress(InetAddress.getLoopbackAddress(), 1);

    /** Has the address of a client. */
    private static final class Socket extends EmbeddedChannel
    {
        private boolean isClogged;

        private Socket(final Clients clients)
        {
            super(new FrameDecoder(), new ConnectionHandler(clients, null));
        }

        @Override
        protected SocketAddress remoteAddress0()
        {
            return ADDRESS;
        }

        @Override
        protected void doWrite(final ChannelOutboundBuffer unsent) throws Exception
        {
            if (!isClogged)
            {
                super.doWrite(unsent);
            }
        }
    }

    private final Socket channel;
    private final Deque<byte[]> requests = new ArrayDeque<>();
    private boolean isLeft;

    SimConnection(final Clients clients)
    {
        channel = new Socket(clients);
    }

    // The client's side.

    void send(final RecordWriter request)
    {
        sendBytes(new RecordWriter().writeBytes(request.toBytes()).toBytes());
    }

    /** Any part of what goes over the connection. */
    void sendBytes(final byte[] bytes)
    {
        requests.add(bytes);
    }

    /** While the client does not read, all that the gateway writes stays there. */
    void clog(final boolean isClogged)
    {
        channel.isClogged = isClogged;
        channel.flush();
    }

    /** The next answer or event without its length; null if there is none now. */
    RecordReader receive()
    {
        for (ByteBuf next = channel.readOutbound(); next != null; next = channel.readOutbound())
        {
            final byte[] frame = new byte[next.readableBytes()];
            next.readBytes(frame).release();
            if (frame.length > 0)
            {
                return new RecordReader(new UnsafeBuffer(frame), Integer.BYTES, frame.length - Integer.BYTES);
            }
        }
        return null;
    }

    boolean isOpen()
    {
        return channel.isActive();
    }

    /** The gateway finds out later. */
    void leave()
    {
        isLeft = true;
    }

    boolean isLeft()
    {
        return isLeft;
    }

    // The gateway's side.

    boolean isReading()
    {
        return channel.config().isAutoRead();
    }

    /** What the gateway keeps for the client. */
    long unsentBytes()
    {
        return channel.unsafe().outboundBuffer().totalPendingWriteBytes();
    }

    /** Hands a request to the gateway. Returns false if there is none. */
    boolean deliver()
    {
        final byte[] next = requests.poll();
        if (next != null && channel.isActive())
        {
            channel.writeInbound(Unpooled.wrappedBuffer(next));
        }
        return next != null;
    }

    void work()
    {
        channel.runPendingTasks();
    }

    void close()
    {
        final var unused = channel.close();
        channel.runPendingTasks();
    }
}
