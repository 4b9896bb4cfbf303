// SPDX-License-Identifier: Apache-2.0
package io.synod.etcd.http;

import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

import io.grpc.Attributes;
import io.grpc.Channel;
import io.grpc.Grpc;
import io.grpc.ServerCredentials;
import io.grpc.ServerServiceDefinition;
import io.grpc.netty.GrpcHttp2ConnectionHandler;
import io.grpc.netty.InternalNettyServerCredentials;
import io.grpc.netty.InternalProtocolNegotiationEvent;
import io.grpc.netty.InternalProtocolNegotiator;
import io.grpc.netty.InternalProtocolNegotiators;
import io.netty.buffer.ByteBuf;
import io.netty.channel.ChannelHandler;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.group.ChannelGroup;
import io.netty.channel.group.DefaultChannelGroup;
import io.netty.handler.codec.ByteToMessageDecoder;
import io.netty.handler.codec.http.HttpObjectAggregator;
import io.netty.handler.codec.http.HttpServerCodec;
import io.netty.handler.ssl.SslContext;
import io.netty.handler.ssl.SslHandler;
import io.netty.handler.timeout.IdleStateHandler;
import io.netty.util.AsciiString;
import io.netty.util.concurrent.GlobalEventExecutor;

/** Serves gRPC and HTTP/1.1 on one port, as etcd does. The first bytes of a connection select the protocol. */
public final class SharedPort implements InternalProtocolNegotiator.ProtocolNegotiator
{
    private static final int MAX_BODY_BYTES = 4 << 20;

    /** How long a connection may take for its handshake, and an HTTP/1.1 connection for its next request. */
    private final long idleMs = Long.getLong("synod.etcd.idleMs", 120_000);
    private final InternalProtocolNegotiator.ProtocolNegotiator grpc = InternalProtocolNegotiators.serverPlaintext();
    private final Supplier<SslContext> tls;
    private final HttpCalls.Backend backend;
    /** The HTTP connections, which gRPC does not close when its server stops. */
    private final ChannelGroup connections = new DefaultChannelGroup(GlobalEventExecutor.INSTANCE);

    /**
     * Creates the protocol negotiator.
     *
     * @param tls      supplies the TLS context for each connection; null for no TLS.
     * @param services the services that handle JSON calls.
     * @param version  the etcd version for {@code /version}.
     * @param metrics  supplies the body of {@code /metrics}.
     * @param isFull   whether the {@code NOSPACE} alarm is active. {@code /health} reports it to any caller.
     */
    public SharedPort(
        final Supplier<SslContext> tls,
        final List<ServerServiceDefinition> services,
        final Channel channel,
        final String version,
        final Supplier<CompletableFuture<String>> metrics,
        final Supplier<CompletableFuture<Boolean>> isFull,
        final WebAccess web)
    {
        this.tls = tls;
        backend = new HttpCalls.Backend(
            channel, new Routes(services), version, metrics, new HealthChecks(channel, isFull), web);
    }

    /** Returns the credentials that install this negotiator in a gRPC server. */
    public ServerCredentials credentials()
    {
        return InternalNettyServerCredentials.create(this);
    }

    @Override
    public AsciiString scheme()
    {
        return AsciiString.of(tls == null ? "http" : "https");
    }

    @Override
    public ChannelHandler newHandler(final GrpcHttp2ConnectionHandler handler)
    {
        return new FirstBytes(handler);
    }

    @Override
    public void close()
    {
        // No need to wait here: the server waits for its connections to close.
        final Future<?> unused = connections.close();
    }

    /** Detects the protocol, installs its handlers, and passes the bytes on to them. */
    private final class FirstBytes extends ByteToMessageDecoder
    {
        private final GrpcHttp2ConnectionHandler handler;
        private Future<?> deadline;

        private FirstBytes(final GrpcHttp2ConnectionHandler handler)
        {
            this.handler = handler;
        }

        @Override
        public void handlerAdded(final ChannelHandlerContext context)
        {
            deadline = context.executor().schedule(() ->
            {
                if (!handler.decoder().prefaceReceived())
                {
                    final Future<?> unused = context.channel().close();
                }
            }, idleMs, TimeUnit.MILLISECONDS);
            context.channel().closeFuture().addListener(closed -> deadline.cancel(false));
            if (tls != null)
            {
                context.pipeline().addFirst(tls.get().newHandler(context.alloc()));
            }
        }

        @Override
        public void userEventTriggered(final ChannelHandlerContext context, final Object event) throws Exception
        {
            // Defer gRPC's start event until the connection is known to be gRPC.
            if (event != InternalProtocolNegotiationEvent.getDefault())
            {
                super.userEventTriggered(context, event);
            }
        }

        @Override
        protected void decode(final ChannelHandlerContext context, final ByteBuf in, final List<Object> out)
        {
            if (in.readableBytes() < 2)
            {
                return;
            }
            // The HTTP/2 preface starts with PRI, and no HTTP/1.1 method starts with PR.
            if (in.getByte(in.readerIndex()) == 'P' && in.getByte(in.readerIndex() + 1) == 'R')
            {
                context.pipeline().addAfter(context.name(), null, grpc.newHandler(handler));
                final SslHandler encryption = context.pipeline().get(SslHandler.class);
                context.fireUserEventTriggered(encryption == null ? InternalProtocolNegotiationEvent.getDefault() :
                    InternalProtocolNegotiationEvent.withAttributes(InternalProtocolNegotiationEvent.getDefault(),
                        Attributes.newBuilder().set(Grpc.TRANSPORT_ATTR_SSL_SESSION, encryption.engine().getSession())
                            .build()));
            }
            else
            {
                deadline.cancel(false);
                connections.add(context.channel());
                context.pipeline().addAfter(context.name(), null, new HttpCalls(backend));
                // After the aggregator, so that only complete requests count.
                context.pipeline().addAfter(
                    context.name(), null, new IdleStateHandler(0, 0, idleMs, TimeUnit.MILLISECONDS));
                context.pipeline().addAfter(context.name(), null, new HttpObjectAggregator(MAX_BODY_BYTES));
                context.pipeline().addAfter(context.name(), null, new HttpServerCodec());
            }
            context.pipeline().remove(this);
        }
    }
}
