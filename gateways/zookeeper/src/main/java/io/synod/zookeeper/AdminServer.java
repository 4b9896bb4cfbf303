// SPDX-License-Identifier: Apache-2.0
package io.synod.zookeeper;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.stream.Collectors;

import com.sun.net.httpserver.HttpExchange;

import io.synod.http.Json;
import io.synod.http.PageServer;
import io.synod.tree.Identity;

/**
 * Serves the {@link Reports} over HTTP, each at {@code /commands/NAME}. As in ZooKeeper, a caller authenticates with
 * the header {@code Authorization: digest NAME:PASSWORD}. Its IP address is not used as an identity, because it may be
 * a proxy's.
 */
final class AdminServer implements AutoCloseable
{
    private static final String COMMANDS = "/commands";
    private static final String DIGEST = "digest ";
    private static final long MAX_WAIT_SECONDS = 10;

    private final Reports reports;
    private final Digests digests;
    /** The connection thread, which owns the state that the reports read. */
    private final ScheduledExecutorService loop;
    private final PageServer server;

    AdminServer(
        final InetSocketAddress address,
        final Reports reports,
        final Digests digests,
        final ScheduledExecutorService loop)
        throws IOException
    {
        this.digests = digests;
        this.reports = reports;
        this.loop = loop;
        server = PageServer.open("synod-zookeeper-admin", address, this::reply);
    }

    int port()
    {
        return server.port();
    }

    private void reply(final HttpExchange exchange) throws IOException
    {
        final String path = exchange.getRequestURI().getPath();
        if (path.equals(COMMANDS) || path.equals(COMMANDS + "/"))
        {
            PageServer.send(exchange, PageServer.OK, "text/html; charset=utf-8", reports.names().stream()
                .map(name -> "<a href=\"" + COMMANDS + "/" + name + "\">" + name + "</a>\n<br/>\n")
                .collect(Collectors.joining()));
        }
        else if (path.startsWith(COMMANDS + "/"))
        {
            answer(exchange, path.substring(COMMANDS.length() + 1));
        }
        else
        {
            PageServer.send(exchange, PageServer.NOT_FOUND, PageServer.TEXT, "not found: see " + COMMANDS + "\n");
        }
    }

    private void answer(final HttpExchange exchange, final String name) throws IOException
    {
        final String proof = exchange.getRequestHeaders().getFirst("Authorization");
        // HTTP servers decode headers as ISO 8859-1, so this restores the bytes that the caller sent.
        final List<Identity> caller = proof == null || !proof.startsWith(DIGEST) ? List.of() :
            digests.identitiesOf(proof.substring(DIGEST.length()).getBytes(StandardCharsets.ISO_8859_1));
        try
        {
            final String json =
                loop.submit(() -> Json.of(reports.answer(name, caller))).get(MAX_WAIT_SECONDS, TimeUnit.SECONDS);
            PageServer.send(exchange, PageServer.OK, "application/json", json + "\n");
        }
        catch (final InterruptedException ex)
        {
            // The server is being closed.
            Thread.currentThread().interrupt();
        }
        catch (final ExecutionException | TimeoutException ex)
        {
            throw new IOException(ex);
        }
    }

    @Override
    public void close()
    {
        server.close();
    }
}
