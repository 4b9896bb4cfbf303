// SPDX-License-Identifier: Apache-2.0
package io.synod.zookeeper;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import io.synod.node.SynodNode;
import io.synod.spi.GatewayTools;
import io.synod.spi.GatewayTools.Page;
import io.synod.support.Json;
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
    private static final int OK = 200;
    private static final String TEXT = "text/plain; charset=utf-8";
    private static final int FORBIDDEN = 403;
    private static final int NOT_FOUND = 404;
    private static final long MAX_WAIT_SECONDS = 10;

    private final Predicate<String> isKnownHost;
    /** Whether only the superuser may see more than health and counts. */
    private final boolean needsSuperuser;
    private final Reports reports;
    private final Digests digests;
    /** The connection thread, which owns the state that the reports read. */
    private final ScheduledExecutorService loop;
    private final GatewayTools.HttpServer server;

    AdminServer(
        final GatewayConfig config,
        final boolean needsSuperuser,
        final Reports reports,
        final Digests digests,
        final ScheduledExecutorService loop)
        throws IOException
    {
        isKnownHost = SynodNode.gatewayTools().hostCheck(
            Stream.concat(config.hosts.stream(), Stream.of(config.admin.getHostString())).toList());
        this.needsSuperuser = needsSuperuser;
        this.digests = digests;
        this.reports = reports;
        this.loop = loop;
        server = SynodNode.gatewayTools().servePages("synod-zookeeper-admin", config.admin, this::reply);
    }

    int port()
    {
        return server.port();
    }

    private Page reply(final String path, final String host, final String proof) throws IOException
    {
        if (path.equals(COMMANDS) || path.equals(COMMANDS + "/"))
        {
            return new Page(OK, "text/html; charset=utf-8", reports.names().stream()
                .map(name -> "<a href=\"" + COMMANDS + "/" + name + "\">" + name + "</a>\n<br/>\n")
                .collect(Collectors.joining()));
        }
        return path.startsWith(COMMANDS + "/") ? answer(path.substring(COMMANDS.length() + 1), host, proof) :
            new Page(NOT_FOUND, TEXT, "not found: see " + COMMANDS + "\n");
    }

    private Page answer(final String name, final String host, final String proof) throws IOException
    {
        // HTTP servers decode headers as ISO 8859-1, so this restores the bytes that the caller sent.
        final List<Identity> caller = proof == null || !proof.startsWith(DIGEST) ? List.of() :
            digests.identitiesOf(proof.substring(DIGEST.length()).getBytes(StandardCharsets.ISO_8859_1));
        if (!reports.isProbe(name) && !isKnownHost.test(host))
        {
            return new Page(FORBIDDEN, TEXT, "This command is not served under this host name, to prevent DNS " +
                "rebinding. Use the IP address, or add the name to the option gateway.hosts.\n");
        }
        if (!reports.isProbe(name) && needsSuperuser && !caller.contains(Digests.SUPERUSER))
        {
            return new Page(FORBIDDEN, TEXT, "This command needs the superuser of zookeeper.superDigest: send the " +
                "header 'Authorization: digest NAME:PASSWORD'.\n");
        }
        try
        {
            final String json =
                loop.submit(() -> Json.of(reports.answer(name, caller))).get(MAX_WAIT_SECONDS, TimeUnit.SECONDS);
            return new Page(OK, "application/json", json + "\n");
        }
        catch (final InterruptedException ex)
        {
            // The server is being closed.
            Thread.currentThread().interrupt();
            throw new IOException(ex);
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
