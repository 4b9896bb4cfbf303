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
import io.synod.tree.TreeView;

/**
 * Tracks a gateway's client connections, stores the state that they share, and keeps their sessions alive. Only the
 * connection thread uses this class. A <em>step</em> is the update of the tree by one applied command; see {@link
 * TreeChannel}.
 */
final class Clients implements TreeChannel.Listener
{
    /** How often the gateway reports its active sessions to the members. */
    static final long TOUCH_MS = 1_000;
    /**
     * How long the members may be silent before the gateway disconnects its clients, so that they can move to another
     * server before their sessions expire.
     */
    private static final long MAX_SILENCE_NS = TimeUnit.SECONDS.toNanos(4);
    /** How long handshakes may wait for a leader. An election takes less time, so most clients do not notice one. */
    private static final long ELECTION_NS = TimeUnit.SECONDS.toNanos(2);

    final TreeChannel treeChannel;
    final Watches watches = new Watches();
    final ReadRequests reads = new ReadRequests(watches);
    final ServerCounts counts = new ServerCounts();
    final Digests digests;
    private final int maxTimeoutMs;
    private final NanoClock clock;
    private final Set<Connection> all = new HashSet<>();
    private final Long2ObjectHashMap<Connection> bySession = new Long2ObjectHashMap<>();
    /** Connections with responses or events that were written but not flushed. */
    private final List<Connection> unflushed = new ArrayList<>();
    /** The connections that wait to send a request while the {@link TreeChannel} is full, in order of arrival. */
    private final Set<Connection> awaitingCapacity = new LinkedHashSet<>();
    private final ClusterHealth cluster;
    /** When a leader was last known, or the gateway started. */
    private long leaderSeenNs;
    private boolean isSweeping;
    /** When the report of active sessions that is in flight was sent; 0 if none is in flight. */
    private long reportedNs;

    Clients(final OrderedLog log, final Executor loop, final GatewayConfig config, final ClusterHealth cluster)
    {
        this.cluster = cluster;
        treeChannel = new TreeChannel(log, loop, this);
        digests = new Digests(config.superDigest);
        maxTimeoutMs = config.maxTimeoutMs;
        clock = config.clock;
        leaderSeenNs = clock.nanoTime();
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

    long nowNs()
    {
        return clock.nanoTime();
    }

    private long leaderlessNs()
    {
        final long nowNs = clock.nanoTime();
        if (cluster.hasLeader().getAsBoolean())
        {
            leaderSeenNs = nowNs;
        }
        return nowNs - leaderSeenNs;
    }

    /** A client would take the nodes that an import has yet to copy for deleted, and create them again. */
    private boolean isImporting()
    {
        final TreeView view = treeChannel.view();
        return view != null && view.isImporting();
    }

    /** Whether clients must be sent away, as when the members are slow or unreachable. */
    private boolean isStalled()
    {
        return leaderlessNs() > MAX_SILENCE_NS || !cluster.isCurrent().getAsBoolean() || isImporting() ||
            reportedNs != 0 && clock.nanoTime() - reportedNs > MAX_SILENCE_NS;
    }

    /** Whether health checks should succeed. As in ZooKeeper, a server without a leader does not serve. */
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
        awaitingCapacity.remove(connection);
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
        // Take the tree's new steps, only to keep the statistics current: requests call catchUp() themselves.
        treeChannel.catchUp();
        all().forEach(Connection::onSecond);
        if (isStalled())
        {
            closeAll();
        }
        if (reportedNs != 0)
        {
            return;
        }
        final List<Long> active =
            bySession.values().stream().filter(Connection::takeActivity).map(Connection::session).sorted().toList();
        if (!active.isEmpty())
        {
            reportedNs = clock.nanoTime();
            treeChannel.report(origin -> TreeRequest.touch(origin, active), () -> reportedNs = 0);
        }
    }

    /** Asks the members to delete any emptied containers and expired TTL nodes. {@code timeMs} is wall-clock time. */
    void sweep(final long timeMs)
    {
        treeChannel.catchUp();
        if (!isSweeping && !treeChannel.isFull() && treeChannel.view() != null &&
            treeChannel.view().hasExpiredNodes(timeMs))
        {
            isSweeping = true;
            treeChannel.report(TreeRequest::sweep, () -> isSweeping = false);
        }
        onBatchEnd();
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

    /** Closes all connections, because missed steps may mean missed events. Clients reconnect and watch again. */
    @Override
    public void onReplaced()
    {
        closeAll();
    }

    void awaitCapacity(final Connection connection)
    {
        awaitingCapacity.add(connection);
    }

    @Override
    public void onCapacity()
    {
        if (awaitingCapacity.isEmpty())
        {
            return;
        }
        while (!awaitingCapacity.isEmpty() && !treeChannel.isFull())
        {
            final Connection next = awaitingCapacity.iterator().next();
            awaitingCapacity.remove(next);
            next.startRequests();
        }
        onBatchEnd();
    }

    /** Resumes a connection in a later task, because Netty reports in mid-flush that a socket is writable again. */
    void resumeLater(final Connection connection)
    {
        treeChannel.execute(() ->
        {
            connection.startRequests();
            onBatchEnd();
        });
    }

    void sendLater(final Connection connection)
    {
        unflushed.add(connection);
    }

    /** Flushes all connections, so that one system call sends many responses. */
    @Override
    public void onBatchEnd()
    {
        for (int i = 0; i < unflushed.size(); i++)
        {
            unflushed.get(i).flush();
        }
        unflushed.clear();
        treeChannel.watch(!watches.isEmpty());
    }

    void closeAll()
    {
        all().forEach(Connection::close);
    }
}
