// SPDX-License-Identifier: Apache-2.0
package io.synod.connections;

import java.util.concurrent.Future;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.TimeUnit;

import io.netty.channel.EventLoop;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.ServerChannel;
import io.netty.channel.epoll.Epoll;
import io.netty.channel.epoll.EpollEventLoopGroup;
import io.netty.channel.epoll.EpollServerSocketChannel;
import io.netty.channel.nio.NioEventLoopGroup;
import io.netty.channel.socket.nio.NioServerSocketChannel;
import io.netty.util.concurrent.DefaultThreadFactory;

import io.synod.annotation.Internal;

/**
 * The I/O threads of a gateway. They only forward requests and responses, so there are fewer of them than Netty would
 * create by default. More threads would be costly: each response has to wake one of them, and a cluster member in the
 * same process needs CPU too.
 */
@Internal
public final class ConnectionThreads implements AutoCloseable
{
    /** One thread per two cores. Netty's system property overrides it, for servers under heavy TLS load. */
    public static final int DEFAULT_COUNT =
        Math.max(1, Integer.getInteger("io.netty.eventLoopThreads", Runtime.getRuntime().availableProcessors() / 2));
    private static final long CLOSE_SECONDS = 3;

    /**
     * Whether to use epoll, with which waking a thread takes one system call instead of three. It is available only on
     * Linux, on common architectures.
     */
    private static final boolean HAS_EPOLL = Epoll.isAvailable();

    private final EventLoopGroup loops;
    private final EventLoop loop;

    // The replacements for these classes need Netty 4.2, and Spring Boot 3 selects 4.1 for its applications.
    @SuppressWarnings("deprecation")
    public ConnectionThreads(final int count)
    {
        final ThreadFactory threads = new DefaultThreadFactory("synod-connections", true);
        loops = HAS_EPOLL ? new EpollEventLoopGroup(count, threads) : new NioEventLoopGroup(count, threads);
        loop = loops.next();
    }

    /** Returns all event loops, to pass to a server builder. */
    public EventLoopGroup loops()
    {
        return loops;
    }

    /** Returns the server channel type that matches these event loops. */
    public static Class<? extends ServerChannel> channelType()
    {
        return HAS_EPOLL ? EpollServerSocketChannel.class : NioServerSocketChannel.class;
    }

    /** Returns one event loop, always the same, for other work that should run on an I/O thread. */
    public EventLoop loop()
    {
        return loop;
    }

    /** Stops the daemon threads once they are idle, and does not wait. Call this after the server has stopped. */
    @Override
    public void close()
    {
        final Future<?> unused = loops.shutdownGracefully(0, CLOSE_SECONDS, TimeUnit.SECONDS);
    }
}
