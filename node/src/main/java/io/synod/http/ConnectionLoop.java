// SPDX-License-Identifier: Apache-2.0
package io.synod.http;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.util.HashSet;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.BiConsumer;

import org.agrona.CloseHelper;

/**
 * Serves all connections of a {@link PageServer} on one thread. A slow client occupies a connection, but no thread. At
 * the connection limit, a new connection displaces the one that has waited longest for its client. So slow clients can
 * neither block a health check nor use up the file descriptors that the journal needs.
 */
final class ConnectionLoop implements Runnable
{
    static final int MAX_CONNECTIONS = 256;

    /** Kept low, so that a flood of new connections cannot displace a connection before its request has been read. */
    private static final int ACCEPTS_PER_ROUND = 8;
    private static final long TICK_MS = 250;

    private final ServerSocketChannel listener;
    private final Selector selector;
    private final SelectionKey accepting;
    private final long timeoutNs;
    private final BiConsumer<BufferedExchange, Runnable> handlers;
    /** The connections that wait for their clients, with the start of the wait, oldest first. */
    private final Map<HttpConnection, Long> waiting = new LinkedHashMap<>();
    private final Set<HttpConnection> handling = new HashSet<>();
    private final Queue<HttpConnection> handled = new ConcurrentLinkedQueue<>();
    private volatile boolean isStopped;

    /**
     * Takes ownership of a bound channel.
     *
     * @param timeoutNs the time in which a client must read a response and send its next request.
     * @param handlers  receives each request, and an action to run on any thread when the response is complete.
     */
    ConnectionLoop(
        final ServerSocketChannel listener, final long timeoutNs, final BiConsumer<BufferedExchange, Runnable> handlers)
        throws IOException
    {
        this.listener = listener;
        this.timeoutNs = timeoutNs;
        this.handlers = handlers;
        listener.configureBlocking(false);
        selector = Selector.open();
        accepting = listener.register(selector, SelectionKey.OP_ACCEPT);
    }

    @Override
    public void run()
    {
        try (listener; selector)
        {
            while (!isStopped)
            {
                doRound();
            }
        }
        catch (final IOException ex)
        {
            throw new UncheckedIOException(ex);
        }
        finally
        {
            waiting.keySet().forEach(HttpConnection::close);
            handling.forEach(HttpConnection::close);
        }
    }

    private void doRound() throws IOException
    {
        selector.select(TICK_MS);
        final boolean isAcceptable = selector.selectedKeys().remove(accepting);
        selector.selectedKeys().forEach(key -> advance((HttpConnection)key.attachment()));
        selector.selectedKeys().clear();
        for (HttpConnection connection = handled.poll(); connection != null; connection = handled.poll())
        {
            handling.remove(connection);
            waiting.put(connection, System.nanoTime());
            connection.respond();
        }
        while (!waiting.isEmpty() && System.nanoTime() - waiting.values().iterator().next() > timeoutNs)
        {
            closeOldest();
        }
        // While nothing can be accepted, new connections wait in the kernel's backlog until a later round.
        final boolean canAccept = handling.size() < MAX_CONNECTIONS && (!isAcceptable || accept());
        accepting.interestOps(canAccept ? SelectionKey.OP_ACCEPT : 0);
    }

    /** Returns false if the system fails to accept a connection, typically for lack of file descriptors. */
    private boolean accept()
    {
        for (int i = 0; i < ACCEPTS_PER_ROUND; i++)
        {
            SocketChannel channel = null;
            try
            {
                channel = listener.accept();
                if (channel == null)
                {
                    break;
                }
                if (waiting.size() + handling.size() >= MAX_CONNECTIONS)
                {
                    closeOldest();
                }
                waiting.put(new HttpConnection(channel, selector), System.nanoTime());
            }
            catch (final IOException ex)
            {
                CloseHelper.quietClose(channel);
                closeOldest();
                return false;
            }
        }
        return true;
    }

    private void closeOldest()
    {
        final Iterator<HttpConnection> oldest = waiting.keySet().iterator();
        if (oldest.hasNext())
        {
            oldest.next().close();
            oldest.remove();
        }
    }

    private void advance(final HttpConnection connection)
    {
        try
        {
            final BufferedExchange exchange = connection.advance();
            if (exchange != null)
            {
                waiting.remove(connection);
                handling.add(connection);
                handlers.accept(exchange, () ->
                {
                    handled.add(connection);
                    selector.wakeup();
                });
            }
        }
        catch (final IOException ex)
        {
            connection.close();
        }
        if (!connection.isOpen())
        {
            waiting.remove(connection);
        }
    }

    /** Makes {@link #run} close all sockets and return. Any thread may call this. */
    void stop()
    {
        isStopped = true;
        selector.wakeup();
    }
}
