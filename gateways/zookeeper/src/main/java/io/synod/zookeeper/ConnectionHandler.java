// SPDX-License-Identifier: Apache-2.0
package io.synod.zookeeper;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.List;

import javax.net.ssl.SSLPeerUnverifiedException;
import javax.net.ssl.SSLSession;

import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelFutureListener;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.ChannelOption;
import io.netty.handler.codec.DecoderException;
import io.netty.handler.ssl.SslHandler;
import io.netty.handler.ssl.SslHandshakeCompletionEvent;

import io.synod.support.BackgroundLog;
import io.synod.tree.Identity;

/** Passes a socket's frames and events to its {@link Connection}. */
final class ConnectionHandler extends ChannelInboundHandlerAdapter
{
    private final Clients clients;
    private final FourLetterWords words;
    private Connection connection;

    ConnectionHandler(final Clients clients, final FourLetterWords words)
    {
        this.clients = clients;
        this.words = words;
    }

    @Override
    public void channelActive(final ChannelHandlerContext context)
    {
        final InetSocketAddress address = (InetSocketAddress)context.channel().remoteAddress();
        connection = new Connection(context.channel(), clients,
            List.of(new Identity("ip", address.getAddress().getHostAddress())));
        clients.add(connection);
    }

    /** Gives a client with a certificate the {@code x509} identity of its subject. */
    @Override
    public void userEventTriggered(final ChannelHandlerContext context, final Object event)
    {
        if (event instanceof SslHandshakeCompletionEvent handshake && handshake.isSuccess())
        {
            try
            {
                final SSLSession session = context.pipeline().get(SslHandler.class).engine().getSession();
                connection.addIdentity(new Identity("x509", session.getPeerPrincipal().getName()));
            }
            catch (final SSLPeerUnverifiedException ex)
            {
                // The client has no certificate, and none is required.
                context.fireUserEventTriggered(event);
            }
        }
    }

    @Override
    public void channelRead(final ChannelHandlerContext context, final Object message)
    {
        clients.treeChannel.catchUp();
        if (message instanceof String word)
        {
            // Tools such as "nc -N" close their sending side after the word, and still read the whole answer.
            context.channel().config().setOption(ChannelOption.ALLOW_HALF_CLOSURE, true);
            final String answer = words.answer(word, connection.identities());
            context.writeAndFlush(Unpooled.copiedBuffer(answer, StandardCharsets.UTF_8))
                .addListener(ChannelFutureListener.CLOSE);
        }
        else
        {
            connection.onFrame((byte[])message);
        }
    }

    @Override
    public void channelReadComplete(final ChannelHandlerContext context)
    {
        clients.onBatchEnd();
    }

    @Override
    public void channelWritabilityChanged(final ChannelHandlerContext context)
    {
        if (context.channel().isWritable())
        {
            clients.resumeLater(connection);
        }
    }

    @Override
    public void channelInactive(final ChannelHandlerContext context)
    {
        // Stop processing requests, because a read that ran after remove() could set a watch that is never removed.
        connection.close();
        clients.remove(connection);
    }

    /** Closes only this connection, after a network error or a bug. The client reconnects. */
    @Override
    @SuppressWarnings("FutureReturnValueIgnored") // A failed close needs no handling.
    public void exceptionCaught(final ChannelHandlerContext context, final Throwable cause)
    {
        // Netty wraps TLS errors in a DecoderException.
        final Throwable reason =
            cause instanceof DecoderException && cause.getCause() != null ? cause.getCause() : cause;
        if (!(reason instanceof IOException))
        {
            BackgroundLog.log(System.Logger.Level.WARNING,
                "closing a ZooKeeper client connection after an error", cause);
        }
        context.close();
    }
}
