// SPDX-License-Identifier: Apache-2.0
package io.synod.http;

import java.io.IOException;
import java.lang.System.Logger.Level;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

import com.sun.net.httpserver.HttpExchange;

import io.synod.diagnosis.ClusterLook;
import io.synod.member.LogLevel;
import io.synod.member.MemberMetrics;
import io.synod.member.Metric;
import io.synod.process.NodeProcess;
import io.synod.protocol.Ballot;
import io.synod.protocol.ConfigException;
import io.synod.protocol.ConfigException.Prospect;
import io.synod.protocol.MemberSet;
import io.synod.transport.client.AlarmKind;

/**
 * The HTTP server of a member: a page for people, {@code /metrics}, {@code /livez} and {@code /readyz}. It listens
 * before the member opens its journal, because reading a long one takes time, and until the member has ended.
 */
public final class MemberPages implements AutoCloseable
{
    private static final int UNAVAILABLE = 503;
    /** Heartbeats come more often than this. */
    private static final long STALLED_NS = TimeUnit.SECONDS.toNanos(1);

    private final int memberId;
    private final PageServer server;
    private final Page page = Page.read();
    /** Null while the member starts. */
    private volatile NodeProcess process;
    private volatile Supplier<ClusterLook> cluster;

    private MemberPages(final int memberId, final InetSocketAddress address) throws IOException
    {
        this.memberId = memberId;
        server = PageServer.open("synod-http-" + memberId, address, this::reply);
    }

    /**
     * Begins to listen at an address such as {@code 127.0.0.1:9190}.
     *
     * @throws ConfigException if it cannot listen there.
     */
    public static MemberPages open(final int memberId, final String address, final LogLevel logLevel)
    {
        final InetSocketAddress socket = Addresses.parse("http", address, "127.0.0.1:9190");
        try
        {
            final MemberPages pages = new MemberPages(memberId, socket);
            final boolean isLocal = socket.getAddress().isLoopbackAddress();
            final Level level = isLocal ? Level.INFO : Level.WARNING;
            if (logLevel.includes(level))
            {
                System.getLogger("io.synod").log(level, "member " + memberId +
                    ": shows how the cluster is at http://" + socket.getHostString() + ':' + pages.port() + '/' +
                    (isLocal ? "" : ", to everybody who reaches that address"));
            }
            return pages;
        }
        catch (final IOException ex)
        {
            throw new ConfigException(Prospect.LATER, "http=" + address + " cannot be used: " + ex.getMessage() +
                ". Choose a free port of an address that this machine has, or end what listens there");
        }
    }

    /** From now on this tells of a member that has started. The supplier gives the last look at all members at once. */
    public void show(final NodeProcess started, final Supplier<ClusterLook> newCluster)
    {
        cluster = newCluster;
        process = started;
    }

    /** What {@code /metrics} shows of a member. */
    public static String metrics(final int memberId, final NodeProcess shown)
    {
        return MemberNumbers.of(memberId, shown);
    }

    /** The TCP port that it listens at. */
    public int port()
    {
        return server.port();
    }

    private void reply(final HttpExchange exchange) throws IOException
    {
        switch (exchange.getRequestURI().getPath())
        {
            case "/" -> page.send(exchange);
            case "/cluster.json" -> sendCluster(exchange);
            case "/metrics" -> sendMetrics(exchange);
            case "/livez" -> sendHealth(exchange, problemOfLife());
            case "/readyz" -> sendHealth(exchange, problemOfService());
            default -> PageServer.send(exchange, PageServer.NOT_FOUND, PageServer.TEXT,
                "there are /, /metrics, /livez and /readyz\n");
        }
    }

    private void sendMetrics(final HttpExchange exchange) throws IOException
    {
        final NodeProcess shown = process;
        if (shown == null)
        {
            sendHealth(exchange, "the member starts");
        }
        else
        {
            PageServer.send(exchange, PageServer.OK, MetricsPage.TYPE, metrics(memberId, shown));
        }
    }

    private void sendCluster(final HttpExchange exchange) throws IOException
    {
        final NodeProcess shown = process;
        PageServer.send(exchange, PageServer.OK, "application/json",
            ClusterState.of(memberId, shown == null ? null : cluster.get(),
                shown == null ? List.of() : shown.leaderChanges(),
                shown == null ? List.of() : shown.stateTables()));
    }

    private static void sendHealth(final HttpExchange exchange, final String problem) throws IOException
    {
        PageServer.send(exchange, problem == null ? PageServer.OK : UNAVAILABLE, PageServer.TEXT,
            (problem == null ? "ok" : problem) + '\n');
    }

    /** Only what a new start may help against: null if there is nothing. */
    private String problemOfLife()
    {
        final NodeProcess shown = process;
        return shown == null || shown.fault() == null ? null : "the member has ended by a fault";
    }

    /** Why clients cannot work here, or another member should not be stopped now; null if all is well. */
    private String problemOfService()
    {
        final NodeProcess shown = process;
        if (shown == null || problemOfLife() != null)
        {
            return shown == null ? "the member starts" : problemOfLife();
        }
        final MemberMetrics metrics = shown.member().metrics();
        if (!shown.takesPart())
        {
            return "the member waits for members " + MemberSet.toString(shown.membersNotMet());
        }
        if (shown.stalledNs() > STALLED_NS || metrics.alarms().isRaised(AlarmKind.DISK_STALLED))
        {
            return "the member stands still";
        }
        if (metrics.get(Metric.LEADER_BALLOT) == Ballot.NONE)
        {
            return "no leader is known";
        }
        return metrics.get(Metric.CAUGHT_UP) == 0 ?
            "the member has not caught up yet: another one that is stopped now may be missing" : null;
    }

    @Override
    public void close()
    {
        server.close();
    }
}
