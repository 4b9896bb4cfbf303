// SPDX-License-Identifier: Apache-2.0
package io.synod.kafka.net;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Supplier;

import io.netty.bootstrap.ServerBootstrap;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.ChannelOption;
import io.netty.channel.group.ChannelGroup;
import io.netty.channel.group.DefaultChannelGroup;
import io.netty.handler.ssl.SslContext;

import io.synod.connections.ConnectionThreads;
import io.synod.kafka.protocol.Apis;
import io.synod.kafka.protocol.MemoryBudget;
import io.synod.kafka.protocol.Session;
import io.synod.kafka.protocol.Traffic;

/** Accepts the connections of Kafka clients. */
public final class KafkaServer implements AutoCloseable
{
    private static final long CLOSE_SECONDS = 3;

    private final ConnectionThreads threads = new ConnectionThreads(ConnectionThreads.DEFAULT_COUNT);
    private final ChannelGroup channels = new DefaultChannelGroup(threads.loop(), true);
    private final RequestMemory requestMemory = new RequestMemory();
    private final MemoryBudget responseMemory;
    private final Apis apis;
    private final Supplier<SslContext> tls;
    private final Consumer<Session> onConnect;
    private final Traffic traffic = new Traffic();
    private final int maxConnections;
    private final Channel listener;
    private volatile Duration stallLimit = Duration.ofSeconds(20);

    /**
     * Binds the address, but accepts no connection before {@link #start}.
     *
     * @param responseMemory the budget that is charged for responses that clients have not read yet.
     * @param tls            returns the context for a new connection; null for plain text.
     * @param onConnect      gives a new connection its rights, before its first request.
     * @throws IOException if the address cannot be bound.
     */
    public KafkaServer(
        final InetSocketAddress address, final int maxConnections, final Apis apis, final MemoryBudget responseMemory,
        final Supplier<SslContext> tls, final Consumer<Session> onConnect) throws IOException
    {
        this.tls = tls;
        this.onConnect = onConnect;
        this.apis = apis;
        this.maxConnections = maxConnections;
        this.responseMemory = responseMemory;
        ApiVersions.addTo(apis);
        final ChannelFuture bound = new ServerBootstrap().group(threads.loops())
            .channel(ConnectionThreads.channelType()).option(ChannelOption.AUTO_READ, false)
            .option(ChannelOption.SO_REUSEADDR, true).childOption(ChannelOption.TCP_NODELAY, true)
            // A failed write must not close the socket, which may still hold requests.
            .childOption(ChannelOption.AUTO_CLOSE, false)
            .childOption(ChannelOption.SO_KEEPALIVE, true).childHandler(new Acceptor()).bind(address)
            .awaitUninterruptibly();
        if (!bound.isSuccess())
        {
            threads.close();
            throw new IOException("the Kafka gateway cannot listen at " + address.getHostString() + ":" +
                address.getPort() + ": " + bound.cause().getMessage(), bound.cause());
        }
        listener = bound.channel();
        channels.add(listener);
    }

    public int port()
    {
        return ((InetSocketAddress)listener.localAddress()).getPort();
    }

    /** Changes how long a client may take to send one request, or to read one response. */
    void stallLimit(final Duration limit)
    {
        stallLimit = limit;
    }

    /** The {@linkplain MemoryBudget#load load} of the memory for ordinary requests. */
    public double requestLoad()
    {
        return requestMemory.budgetFor(0).load();
    }

    public Traffic traffic()
    {
        return traffic;
    }

    /** Begins to accept connections. */
    public void start()
    {
        listener.config().setAutoRead(true);
    }

    @Override
    public void close()
    {
        channels.forEach(channel -> channel.pipeline().fireUserEventTriggered(Connection.STOP));
        channels.close().awaitUninterruptibly(CLOSE_SECONDS, TimeUnit.SECONDS);
        threads.close();
    }

    private final class Acceptor extends ChannelInitializer<Channel>
    {
        @Override
        protected void initChannel(final Channel channel)
        {
            // The test is > rather than >=, because the channel group also contains the listener.
            if (channels.size() > maxConnections)
            {
                traffic.onDrop();
                final Future<?> unused = channel.close();
                return;
            }
            channels.add(channel);
            traffic.onConnect();
            channel.closeFuture().addListener(closed -> traffic.onDisconnect());
            if (tls != null)
            {
                channel.pipeline().addLast(tls.get().newHandler(channel.alloc()));
            }
            final Connection connection =
                new Connection(channel, apis, requestMemory, responseMemory, stallLimit, traffic);
            onConnect.accept(connection.session());
            channel.pipeline().addLast(connection);
        }
    }
}
