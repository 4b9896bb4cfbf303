// SPDX-License-Identifier: Apache-2.0
package io.synod.http;

import java.io.IOException;
import java.lang.System.Logger.Level;
import java.net.InetSocketAddress;
import java.nio.channels.ServerSocketChannel;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpHandler;

import io.synod.support.Daemon;

import static java.nio.charset.StandardCharsets.UTF_8;

/**
 * A read-only HTTP server: it accepts only GET and HEAD. The JDK's server is not used, because it occupies a thread for
 * each incomplete request, and its limits are system properties that affect the whole application.
 */
public final class PageServer implements AutoCloseable
{
    public static final String TEXT = "text/plain; charset=utf-8";
    public static final int OK = 200;
    public static final int NOT_FOUND = 404;
    /**
     * The number of handler threads. All start in advance, because the operating system may block the creation of a
     * thread while another thread of the process waits for a disk.
     */
    private static final int HANDLER_THREADS = 4;
    private static final int BACKLOG = 1024;
    private static final long TIMEOUT_NS = TimeUnit.SECONDS.toNanos(20);

    private final int port;
    private final ThreadPoolExecutor threads;
    private final ConnectionLoop loop;
    private final Thread loopThread;

    private PageServer(
        final String name, final ServerSocketChannel listener, final long timeoutNs, final HttpHandler pages)
        throws IOException
    {
        port = listener.socket().getLocalPort();
        threads = new ThreadPoolExecutor(HANDLER_THREADS, HANDLER_THREADS, 0, TimeUnit.SECONDS,
            new LinkedBlockingQueue<>(), new Daemon(name), new ThreadPoolExecutor.DiscardPolicy());
        loop = new ConnectionLoop(
            listener, timeoutNs, (exchange, onDone) -> threads.execute(() -> reply(exchange, pages, onDone)));
        threads.prestartAllCoreThreads();
        loopThread = Daemon.start(name, loop);
    }

    /**
     * Starts listening, on threads of the given name. {@code pages} handles each GET and HEAD request, and must have
     * written the whole response when it returns.
     *
     * @throws IOException if it cannot listen at the address.
     */
    public static PageServer open(final String name, final InetSocketAddress address, final HttpHandler pages)
        throws IOException
    {
        return open(name, address, TIMEOUT_NS, pages);
    }

    static PageServer open(
        final String name, final InetSocketAddress address, final long timeoutNs, final HttpHandler pages)
        throws IOException
    {
        final ServerSocketChannel listener = ServerSocketChannel.open();
        try
        {
            return new PageServer(name, listener.bind(address, BACKLOG), timeoutNs, pages);
        }
        catch (final IOException | RuntimeException ex)
        {
            listener.close();
            throw ex;
        }
    }

    public int port()
    {
        return port;
    }

    private static void reply(final BufferedExchange exchange, final HttpHandler pages, final Runnable onDone)
    {
        boolean isComplete = false;
        try
        {
            final String method = exchange.getRequestMethod();
            if ("GET".equals(method) || "HEAD".equals(method))
            {
                pages.handle(exchange);
            }
            else
            {
                exchange.getResponseHeaders().set("Allow", "GET, HEAD");
                send(exchange, 405, TEXT, "only GET and HEAD are allowed\n");
            }
            isComplete = exchange.getResponseCode() > 0;
        }
        catch (final IOException | RuntimeException ex)
        {
            System.getLogger("io.synod").log(Level.DEBUG, "an HTTP handler failed", ex);
        }
        finally
        {
            if (!isComplete)
            {
                exchange.sendResponseHeaders(500, -1);
            }
            onDone.run();
        }
    }

    public static void send(final HttpExchange exchange, final int status, final String type, final String text)
        throws IOException
    {
        final byte[] body = text.getBytes(UTF_8);
        exchange.getResponseHeaders().set("Content-Type", type);
        exchange.getResponseHeaders().set("Cache-Control", "no-store");
        exchange.getResponseHeaders().set("X-Content-Type-Options", "nosniff");
        final boolean hasBody = !"HEAD".equals(exchange.getRequestMethod());
        exchange.sendResponseHeaders(status, hasBody ? body.length : -1);
        if (hasBody)
        {
            exchange.getResponseBody().write(body);
        }
    }

    /** The port is free when this method returns, even if the caller is interrupted. */
    @Override
    public void close()
    {
        loop.stop();
        threads.shutdownNow();
        Daemon.joinUninterruptibly(loopThread);
    }
}
