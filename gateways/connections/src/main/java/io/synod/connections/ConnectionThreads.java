// SPDX-License-Identifier: Apache-2.0
package io.synod.connections;

import java.util.concurrent.TimeUnit;

import io.netty.channel.EventLoop;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.ServerChannel;
import io.netty.channel.epoll.Epoll;
import io.netty.channel.epoll.EpollIoHandler;
import io.netty.channel.epoll.EpollServerSocketChannel;
import io.netty.channel.nio.NioIoHandler;
import io.netty.channel.socket.nio.NioServerSocketChannel;
import io.netty.util.concurrent.DefaultThreadFactory;

import io.synod.annotation.Internal;

/**
 * The threads that read and write the connections of a server. They only hand on, so there are fewer than Netty would
 * start: each answer wakes one of them, and the member beside them needs processors, too.
 */
@Internal
public final class ConnectionThreads implements AutoCloseable
{
    /** Netty's own option, for servers that encrypt much. */
    public static final int DEFAULT_COUNT =
        Math.max(1, Integer.getInteger("io.netty.eventLoopThreads", Runtime.getRuntime().availableProcessors() / 2));
    private static final long CLOSE_SECONDS = 3;

    /** Only on Linux, on common processors. Then it takes one system call to wake a thread, not three. */
    private static final boolean HAS_EPOLL = Epoll.isAvailable();

    private final EventLoopGroup loops;
    private final EventLoop loop;

    public ConnectionThreads(final int count)
    {
        loops = new MultiThreadIoEventLoopGroup(count, new DefaultThreadFactory("synod-connections", true),
            HAS_EPOLL ? EpollIoHandler.newFactory() : NioIoHandler.newFactory());
        loop = loops.next();
    }

    /** All of them, for a server that is being built. */
    public EventLoopGroup loops()
    {
        return loops;
    }

    /** What such a server listens with. */
    public static Class<? extends ServerChannel> channelType()
    {
        return HAS_EPOLL ? EpollServerSocketChannel.class : NioServerSocketChannel.class;
    }

    /** One of them, always the same, for other work that is to be done there. */
    public EventLoop loop()
    {
        return loop;
    }

    /** Ends them when they have nothing to do; does not wait for that. Call this after the server has ended. */
    @Override
    public void close()
    {
        loops.shutdownGracefully(0, CLOSE_SECONDS, TimeUnit.SECONDS).addListener(ended ->
        {
            // Nobody waits for them: they are daemons.
        });
    }
}
