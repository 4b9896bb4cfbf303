// SPDX-License-Identifier: Apache-2.0
package io.synod.zookeeper;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;

import org.agrona.collections.Long2ObjectHashMap;
import org.agrona.concurrent.NanoClock;

import io.synod.OrderedLog;
import io.synod.tree.Applied;
import io.synod.tree.TreeRequest;

/** All clients of a gateway. Only the connection thread uses this class. */
final class Clients implements TreeChannel.Listener
{
    /** How often the gateway reports its active sessions to the members. */
    static final long TOUCH_MS = 1_000;
    /**
     * The maximum time without a response from the members. After it, clients should move to another server before
     * their sessions expire.
     */
    private static final long MAX_SILENCE_NS = TimeUnit.SECONDS.toNanos(4);
    /** How long handshakes may wait for a leader. An election takes less time, so most clients do not notice it. */
    private static final long ELECTION_NS = TimeUnit.SECONDS.toNanos(2);

    private final TreeChannel line;
    private final Watches watches = new Watches();
    private final ReadRequests reads = new ReadRequests(watches);
    private final ServerCounts counts = new ServerCounts();
    private final Digests digests;
    private final int maxTimeoutMs;
    private final NanoClock clock;
    private final Set<Connection> all = new HashSet<>();
    private final Long2ObjectHashMap<Connection> bySession = new Long2ObjectHashMap<>();
    /** Connections with responses or events that were written but not flushed. */
    private final List<Connection> unsent = new ArrayList<>();
    /** The connections that are waiting to send a request while the {@link TreeChannel} is full. They take turns. */
    private final Set<Connection> awaitingRoom = new LinkedHashSet<>();
    private final ClusterHealth cluster;
    /** When a leader was last known, or the gateway started. */
    private long ledNs;
    private boolean isSweeping;
    /** When the unconfirmed report of active sessions was sent; 0 if there is none. */
    private long reportedNs;

    Clients(final OrderedLog log, final Executor loop, final GatewayConfig config, final ClusterHealth cluster)
    {
        this.cluster = cluster;
        line = new TreeChannel(log, loop, this);
        digests = new Digests(config.superDigest());
        maxTimeoutMs = config.maxTimeoutMs();
        clock = config.clock();
        ledNs = clock.nanoTime();
    }

    TreeChannel line()
    {
        return line;
    }

    Watches watches()
    {
        return watches;
    }

    ReadRequests reads()
    {
        return reads;
    }

    ServerCounts counts()
    {
        return counts;
    }

    Digests digests()
    {
        return digests;
    }

    /** Negotiates a session timeout by clamping the requested value to the allowed range. */
    int timeoutOf(final int wantedMs)
    {
        return Math.max(GatewayConfig.MIN_TIMEOUT_MS, Math.min(maxTimeoutMs, wantedMs));
    }

    List<Connection> all()
    {
        return List.copyOf(all);
    }

    Upgrade upgrade()
    {
        return Upgrade.of(cluster.version().getAsInt());
    }

    long nowNs()
    {
        return clock.nanoTime();
    }

    private long leaderlessNs()
    {
        final long nowNs = clock.nanoTime();
        if (cluster.hasLeader().getAsBoolean())
        {
            ledNs = nowNs;
        }
        return nowNs - ledNs;
    }

    /** Whether the members are slow or unreachable, so that clients should use another server. */
    private boolean isStalled()
    {
        return leaderlessNs() > MAX_SILENCE_NS || !cluster.isCurrent().getAsBoolean() ||
            reportedNs != 0 && clock.nanoTime() - reportedNs > MAX_SILENCE_NS;
    }

    /** The result for health checks. As in ZooKeeper, a server without a leader does not serve. */
    boolean isServing()
    {
        return cluster.hasLeader().getAsBoolean() && !isStalled();
    }

    /** Whether a handshake that arrived at {@code sinceNs} may still start, or keep waiting for the members. */
    boolean allowsHandshake(final long sinceNs)
    {
        return !isStalled() && leaderlessNs() <= ELECTION_NS && clock.nanoTime() - sinceNs <= MAX_SILENCE_NS;
    }

    void add(final Connection connection)
    {
        all.add(connection);
    }

    /** Forgets a connection. Its session stays open until it times out. */
    void remove(final Connection connection)
    {
        all.remove(connection);
        awaitingRoom.remove(connection);
        watches.removeAll(connection);
        if (bySession.get(connection.session()) == connection)
        {
            bySession.remove(connection.session());
        }
    }

    void onSession(final Connection connection)
    {
        bySession.put(connection.session(), connection);
    }

    /** Keeps the active sessions alive, and checks timeouts. Called every {@link #TOUCH_MS}. */
    void touch()
    {
        // This only keeps the statistics current. Each response also calls catchUp().
        line.catchUp();
        all().forEach(Connection::onSecond);
        if (isStalled())
        {
            closeAll();
        }
        if (reportedNs != 0)
        {
            return;
        }
        final List<Long> heard =
            bySession.values().stream().filter(Connection::takeHeard).map(Connection::session).sorted().toList();
        if (!heard.isEmpty())
        {
            reportedNs = clock.nanoTime();
            line.report(origin -> TreeRequest.touch(origin, heard), () -> reportedNs = 0);
        }
    }

    /**
     * Asks the members to delete emptied containers and expired TTL nodes, if there are any at this wall-clock time.
     */
    void sweep(final long timeMs)
    {
        line.catchUp();
        if (!isSweeping && upgrade() == Upgrade.COMPLETE && !line.isFull() && line.view() != null &&
            line.view().hasExpiredNodes(timeMs))
        {
            isSweeping = true;
            line.report(TreeRequest::sweep, () -> isSweeping = false);
        }
        onRest();
    }

    @Override
    public void onStep(final Applied step)
    {
        step.changes().forEach(watches::onChange);
        final Applied.SessionState session = step.session();
        final Connection connection = session == null ? null : bySession.get(session.id());
        if (connection != null && connection.attachment() != session.attachment())
        {
            connection.onSessionGone(step);
        }
    }

    /**
     * Closes all connections, because steps were missed and clients may have missed events. They reconnect and set
     * their watches again.
     */
    @Override
    public void onReplaced()
    {
        closeAll();
    }

    void awaitRoom(final Connection connection)
    {
        awaitingRoom.add(connection);
    }

    @Override
    public void onRoom()
    {
        if (awaitingRoom.isEmpty())
        {
            return;
        }
        while (!awaitingRoom.isEmpty() && !line.isFull())
        {
            final Connection next = awaitingRoom.iterator().next();
            awaitingRoom.remove(next);
            next.goOn();
        }
        onRest();
    }

    /**
     * Resumes a connection whose socket is writable again. This is deferred, because Netty reports it during a flush.
     */
    void goOnLater(final Connection connection)
    {
        line.execute(() ->
        {
            connection.goOn();
            onRest();
        });
    }

    void sendLater(final Connection connection)
    {
        unsent.add(connection);
    }

    /** Flushes all connections, so that one system call sends many responses. */
    @Override
    public void onRest()
    {
        for (int i = 0; i < unsent.size(); i++)
        {
            unsent.get(i).flush();
        }
        unsent.clear();
        line.watch(!watches.isEmpty());
    }

    void closeAll()
    {
        all().forEach(Connection::close);
    }
}
