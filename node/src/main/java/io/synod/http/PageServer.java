// SPDX-License-Identifier: Apache-2.0
package io.synod.http;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.concurrent.SynchronousQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpHandler;
import com.sun.net.httpserver.HttpServer;

import io.synod.transport.aeron.Daemon;

import static java.nio.charset.StandardCharsets.UTF_8;

/** An HTTP server for pages that only show things: it takes no other requests. */
public final class PageServer implements AutoCloseable
{
    public static final String TEXT = "text/plain; charset=utf-8";
    public static final int OK = 200;
    public static final int NOT_FOUND = 404;
    /** There from the beginning: the system may not make a thread while another one of the process waits for a disk. */
    private static final int READY_THREADS = 4;
    private static final int MAX_THREADS = 64;

    private final HttpServer server;
    private final ThreadPoolExecutor threads;

    private PageServer(final String name, final HttpServer server, final HttpHandler pages)
    {
        this.server = server;
        threads = new ThreadPoolExecutor(
            READY_THREADS, MAX_THREADS, 1, TimeUnit.SECONDS, new SynchronousQueue<>(), new Daemon(name));
        threads.prestartAllCoreThreads();
        server.setExecutor(threads);
        server.createContext("/", exchange -> reply(exchange, pages));
        server.start();
    }

    /**
     * Frees the threads of clients that never end a request, or never read the reply. This applies to all HTTP servers
     * of the JDK, so only programs that own the JVM call it, before their first server opens.
     */
    public static void limitSlowClients()
    {
        System.setProperty("sun.net.httpserver.maxReqTime", "10");
        System.setProperty("sun.net.httpserver.maxRspTime", "10");
        System.setProperty("sun.net.httpserver.nodelay", "true");
    }

    /**
     * Begins to listen, on threads of the given name. {@code pages} replies to each GET and HEAD.
     *
     * @throws IOException if it cannot listen there.
     */
    public static PageServer open(final String name, final InetSocketAddress address, final HttpHandler pages)
        throws IOException
    {
        return new PageServer(name, HttpServer.create(address, 0), pages);
    }

    /** The TCP port that it listens at. */
    public int port()
    {
        return server.getAddress().getPort();
    }

    private static void reply(final HttpExchange exchange, final HttpHandler pages) throws IOException
    {
        try (exchange)
        {
            final String method = exchange.getRequestMethod();
            if ("GET".equals(method) || "HEAD".equals(method))
            {
                pages.handle(exchange);
            }
            else
            {
                exchange.getResponseHeaders().set("Allow", "GET, HEAD");
                send(exchange, 405, TEXT, "only GET and HEAD\n");
            }
        }
    }

    /** Sends a page. */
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

    @Override
    public void close()
    {
        server.stop(0);
        threads.shutdownNow();
    }
}
