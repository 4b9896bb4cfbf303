// SPDX-License-Identifier: Apache-2.0
package io.synod.http;

import java.io.IOException;
import java.lang.System.Logger.Level;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Stream;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpHandler;

import io.synod.diagnosis.Redundancy;
import io.synod.member.config.LogLevel;
import io.synod.member.metrics.MemberMetrics;
import io.synod.member.metrics.Metric;
import io.synod.process.NodeCore;
import io.synod.process.NodeProcess;
import io.synod.protocol.ConfigException;
import io.synod.protocol.ConfigException.Prospect;
import io.synod.protocol.MemberSet;
import io.synod.spi.MetricVisitor;
import io.synod.spi.MetricsPage;
import io.synod.transport.client.AlarmKind;
import io.synod.transport.client.NamedLogsStatus;

/**
 * A member's HTTP endpoints: the status page, {@code /metrics}, {@code /livez} and {@code /readyz}. The server starts
 * before the member opens its journal, because that can take a long time. It listens until the member has stopped.
 */
public final class MemberPages implements AutoCloseable
{
    private static final int UNAUTHORIZED = 401;
    private static final int FORBIDDEN = 403;
    private static final int UNAVAILABLE = 503;
    /** A replica thread that is stalled for longer than this has missed heartbeats. */
    private static final long STALLED_NS = TimeUnit.SECONDS.toNanos(1);

    private final int memberId;
    private final String clusterName;
    private final PageAccess access;
    private final PageServer server;
    private final Page page = Page.read();
    /** Null while the member starts. */
    private volatile NodeProcess process;
    private volatile Supplier<ClusterView> cluster;
    private volatile Consumer<MetricVisitor> numbers;

    private MemberPages(
        final int memberId, final String clusterName, final InetSocketAddress address, final PageAccess access)
        throws IOException
    {
        this.memberId = memberId;
        this.clusterName = clusterName;
        this.access = access;
        server = PageServer.open("synod-http-" + memberId, address, this::reply);
    }

    /**
     * Starts listening on an address such as {@code 127.0.0.1:9190}.
     *
     * @param hosts further host names under which the status page may be opened.
     * @throws ConfigException if the server cannot listen on the address.
     */
    public static MemberPages open(
        final int memberId,
        final String clusterName,
        final String address,
        final Stream<String> hosts,
        final LogLevel logLevel)
    {
        final InetSocketAddress socket = socketOf(address);
        try
        {
            final MemberPages pages = new MemberPages(
                memberId, clusterName, socket, new PageAccess(Stream.concat(hosts, Stream.of(address)).toList()));
            if (logLevel.includes(Level.INFO))
            {
                System.getLogger("io.synod").log(Level.INFO, "member " + memberId +
                    ": serves the status page at http://" + socket.getHostString() + ':' + pages.port() + '/');
            }
            return pages;
        }
        catch (final IOException ex)
        {
            throw new ConfigException(Prospect.LATER, "http=" + address + " cannot be used: " + ex.getMessage() +
                ". Choose a free port on one of this machine's addresses, or stop the process that listens there");
        }
    }

    /** Whether only this machine can reach an address for {@link #open}. */
    public static boolean isLocal(final String address)
    {
        return socketOf(address).getAddress().isLoopbackAddress();
    }

    private static InetSocketAddress socketOf(final String address)
    {
        return Addresses.parse("http", address, "127.0.0.1:9190");
    }

    /** Starts serving the data of a running member. The supplier returns the latest cluster view without blocking. */
    public void show(
        final NodeProcess started, final Supplier<ClusterView> newCluster, final Consumer<MetricVisitor> newNumbers)
    {
        numbers = newNumbers;
        cluster = newCluster;
        process = started;
    }

    public static String metrics(final Consumer<MetricVisitor> source)
    {
        final MetricsPage page = new MetricsPage();
        source.accept(page);
        return page.process().toString();
    }

    public int port()
    {
        return server.port();
    }

    private void reply(final HttpExchange exchange) throws IOException
    {
        switch (exchange.getRequestURI().getPath())
        {
            case "/" -> sendToKnownHost(exchange, page::send);
            case "/cluster.json" -> sendToKnownHost(exchange, this::sendCluster);
            case "/metrics" -> sendMetrics(exchange);
            case "/metrics/logs" -> sendToKnownHost(exchange, this::sendLogMetrics);
            case "/livez" -> sendHealth(exchange, livenessProblem());
            case "/readyz" -> sendReadiness(exchange);
            default -> PageServer.send(exchange, PageServer.NOT_FOUND, PageServer.TEXT,
                "not found; the paths are /, /metrics, /metrics/logs, /livez and /readyz\n");
        }
    }

    /**
     * Serves a page only if the Host header is allowed. {@code /metrics} and the health checks skip this check, because
     * they expose no names and are fetched under many host names.
     */
    private void sendToKnownHost(final HttpExchange exchange, final HttpHandler sender) throws IOException
    {
        if (access.allowsHost(exchange.getRequestHeaders().getFirst("Host")))
        {
            sender.handle(exchange);
        }
        else
        {
            PageServer.send(exchange, FORBIDDEN, PageServer.TEXT, "The status page is not served under this host " +
                "name, to prevent DNS rebinding. Use the IP address, or add the name to the option httpHosts.\n");
        }
    }

    private void sendMetrics(final HttpExchange exchange) throws IOException
    {
        final NodeProcess running = process;
        if (running == null)
        {
            sendHealth(exchange, "the member is starting");
        }
        else
        {
            PageServer.send(exchange, PageServer.OK, MetricsPage.TYPE, metrics(numbers));
        }
    }

    private void sendLogMetrics(final HttpExchange exchange) throws IOException
    {
        final NodeProcess running = process;
        final NamedLogsStatus status = running == null ? null : running.member().metrics().namedLogs();
        if (status == null)
        {
            sendHealth(exchange, "the member is starting, or does not have the option namedLogs=true");
        }
        else if (namesFor(exchange, running) != PageAccess.Names.SHOWN)
        {
            PageServer.send(exchange, FORBIDDEN, PageServer.TEXT, "The names of logs need a bearer token from 'synod " +
                "keys page-token'. Without a key file, they are served only to this machine.\n");
        }
        else
        {
            final MetricsPage metrics = new MetricsPage();
            NamedLogNumbers.visitEach(running.replicaManager(), status, metrics);
            PageServer.send(exchange, PageServer.OK, MetricsPage.TYPE, metrics.toString());
        }
    }

    private static PageAccess.Names namesFor(final HttpExchange exchange, final NodeProcess running)
    {
        return PageAccess.names(
            exchange.getRequestHeaders(), exchange.getRemoteAddress().getAddress(), running.driver().keys());
    }

    private void sendCluster(final HttpExchange exchange) throws IOException
    {
        final NodeProcess running = process;
        // While the member starts, nothing is hidden, because nothing is known yet.
        final PageAccess.Names names = running == null ? PageAccess.Names.SHOWN : namesFor(exchange, running);
        final boolean lacksToken = names == PageAccess.Names.NEEDS_TOKEN || names == PageAccess.Names.BAD_TOKEN;
        final ClusterState state = new ClusterState(memberId, clusterName, names);
        if (running == null || lacksToken)
        {
            state.add(List.of(), List::of);
        }
        else
        {
            state.add(running.leaderChanges(), running::stateTables).add(cluster.get());
        }
        if (lacksToken)
        {
            exchange.getResponseHeaders().set("WWW-Authenticate", "Bearer");
        }
        PageServer.send(exchange, lacksToken ? UNAUTHORIZED : PageServer.OK, "application/json", state.toString());
    }

    /**
     * A lack of redundancy affects all members at once. A probe that routes traffic must therefore not see it, or the
     * loss of one member would take all the others out of service. Kubernetes' probes always route traffic.
     */
    private void sendReadiness(final HttpExchange exchange) throws IOException
    {
        final NodeProcess running = process;
        final String problem = readinessProblem(running);
        final String query = Objects.requireNonNullElse(exchange.getRequestURI().getQuery(), "");
        final String agent = Objects.requireNonNullElse(exchange.getRequestHeaders().getFirst("User-Agent"), "");
        final boolean routesTraffic =
            List.of(query.split("&")).contains("exclude=redundancy") || agent.startsWith("kube-probe/");
        sendHealth(exchange, problem != null || routesTraffic ? problem : lackOfRedundancy(running));
    }

    /** Why no member may stop, and the remedy; null unless one more failure would stop a log. */
    private static String lackOfRedundancy(final NodeProcess ready)
    {
        final MemberMetrics metrics = ready.member().metrics();
        return Optional.ofNullable(ready.member().control().membership())
            .flatMap(membership -> Redundancy.of(membership.voters(), metrics.voterSets(), metrics.get(Metric.HEARS)))
            .map(symptom -> symptom.found() + ": " + symptom.remedy()).orElse(null);
    }

    private static void sendHealth(final HttpExchange exchange, final String problem) throws IOException
    {
        PageServer.send(exchange, problem == null ? PageServer.OK : UNAVAILABLE, PageServer.TEXT,
            (problem == null ? "ok" : problem) + '\n');
    }

    /** Why the member is not live; null if it is. Only a problem that a restart may fix counts. */
    private String livenessProblem()
    {
        final NodeProcess running = process;
        return running == null || running.fault() == null ? null : "the member has stopped after a fault";
    }

    /**
     * Why the member is not ready; null if it is. It is not ready while it cannot serve clients, or while stopping
     * another member would be unsafe.
     */
    private String readinessProblem(final NodeProcess running)
    {
        if (running == null || livenessProblem() != null)
        {
            return running == null ? "the member is starting" : livenessProblem();
        }
        final MemberMetrics metrics = running.member().metrics();
        if (!running.takesPart())
        {
            return "the member is waiting for " + MemberSet.describe(running.membersNotMet());
        }
        final String machineProblem = running.machineProblem();
        if (machineProblem != null)
        {
            return "member " + memberId + ": " + machineProblem;
        }
        if (metrics.alarms().isRaised(AlarmKind.DIRECTORY_GONE))
        {
            return "the member has lost its data directory" + NodeCore.RISK;
        }
        if (running.stalledNs() > STALLED_NS || metrics.alarms().isRaised(AlarmKind.DISK_STALLED))
        {
            return "the member is stalled";
        }
        return running.unreadiness();
    }

    @Override
    public void close()
    {
        server.close();
    }
}
