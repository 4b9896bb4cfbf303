// SPDX-License-Identifier: Apache-2.0
package io.synod.server;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

import org.agrona.DirectBuffer;
import org.agrona.collections.Long2ObjectHashMap;

import io.synod.transport.client.AckMode;
import io.synod.transport.client.ClientVersions;
import io.synod.transport.client.Refusals;
import io.synod.transport.client.ReplyOutbox;

/**
 * The client connections of one log on this member. It accepts connections, drops those that time out, and keeps a list
 * of the busy ones, which have responses due.
 */
final class ConnectionTable
{
    /** A failed response channel is opened again at most once a second: each attempt may do a DNS lookup. */
    private static final long REOPEN_AFTER_NS = 1_000_000_000L;

    /** The minimum interval between sweeps for dead clients while the connection limit is reached. */
    private static final long FULL_SWEEP_INTERVAL_NS = 100_000_000L;

    /** The most connections served in one iteration, so that a new leader with thousands of them stays responsive. */
    private static final int SERVED_PER_STEP = 256;

    private final ResponseLinks links;
    private final long timeoutNs;
    private final Long2ObjectHashMap<Connection> byId = new Long2ObjectHashMap<>();
    private final Long2ObjectHashMap<Connection> bySession = new Long2ObjectHashMap<>();
    private final List<Connection> busy = new ArrayList<>();
    private final List<Connection> ackedFromLog = new ArrayList<>();
    private final NodeClients clients;
    private int served;
    /** Where the next iteration resumes in the busy list, which is traversed backward. */
    private int nextBusy;
    private boolean hasStarted;
    private long nowNs;
    private long sweptNs;
    private long fullSweptNs = Long.MIN_VALUE / 2;
    /** The number of connection attempts rejected at the limit. */
    private long refusedClients;

    ConnectionTable(final ResponseLinks links, final NodeClients clients, final long timeoutNs)
    {
        this.clients = clients;
        this.links = links;
        this.timeoutNs = timeoutNs;
    }

    int size()
    {
        return byId.size();
    }

    /** Whether something is due to a client. */
    boolean isAnyBusy()
    {
        return !busy.isEmpty();
    }

    /**
     * Records activity on a connection, and returns it; null if it is unknown. A client whose result queue is full
     * stalls the state machine, so its activity is not recorded, and it eventually times out.
     */
    Connection heard(final long connectionId)
    {
        final Connection connection = byId.get(connectionId);
        if (connection != null && !connection.results.isFull())
        {
            connection.heardNs = nowNs;
        }
        return connection;
    }

    /** As {@link #heard}, but also null for a client that was refused. */
    Connection served(final long connectionId)
    {
        final Connection connection = heard(connectionId);
        return connection == null || connection.refusal != Refusals.NONE ? null : connection;
    }

    /** Null if the client is gone. */
    Connection find(final long connectionId)
    {
        return byId.get(connectionId);
    }

    long refusedClients()
    {
        return refusedClients;
    }

    /** Accepts a connection, or reports that the client is outdated or the connection limit is reached. */
    void connect(
        final long connectionId,
        final int repliesStreamId,
        final int commandsStreamId,
        final String responseChannel,
        final int version,
        final int maxConnections)
    {
        final String client = repliesStreamId + " " + responseChannel;
        final Connection previous = connecting(connectionId, client);
        final boolean isServed = previous != null && previous.refusal == Refusals.NONE;
        final boolean isOutdated = version < ClientVersions.OLDEST;
        final boolean isAccepted = isServed || !isOutdated && ensureCapacity(client, maxConnections);
        // Look it up again: freeing capacity drops connections that were refused.
        final Connection known = heard(connectionId);
        if (known != null && (isServed || !isAccepted))
        {
            known.isStateDue = true;
            wake(known);
            return;
        }
        if (known != null)
        {
            forget(known);
        }
        refusedClients += isAccepted || isOutdated ? 0 : 1;
        if (!isAccepted && (byId.size() >= served + NodeClients.MAX_REFUSALS || !clients.countRefusal(nowNs)))
        {
            return;
        }
        final ReplyOutbox outbox =
            links.open(connectionId, repliesStreamId, commandsStreamId, responseChannel, version);
        if (outbox == null)
        {
            return;
        }
        // An outdated client drops a state with a code that it does not know, and CONNECTION_LIMIT would mislead.
        final int refusal =
            isAccepted ? Refusals.NONE : isOutdated ? Refusals.NOT_CONNECTED : Refusals.CONNECTION_LIMIT;
        add(new Connection(connectionId, client, outbox, refusal, version));
    }

    /**
     * Returns the existing connection for a connect request, or null if there is none. If its response channel has
     * failed or changed, the connection is dropped so that it can be opened again, and null is returned.
     */
    private Connection connecting(final long connectionId, final String client)
    {
        final Connection known = heard(connectionId);
        if (known != null && (isLost(known) || !known.client.equals(client)))
        {
            forget(known);
            return null;
        }
        return known;
    }

    /** The connection that used a session last; null if there is none. */
    Connection ofSession(final long sessionId)
    {
        return bySession.get(sessionId);
    }

    /** Sends or queues an answer of the state machine. Returns false if the queue is full. */
    boolean answer(
        final Connection connection,
        final long source,
        final long requestId,
        final long result,
        final DirectBuffer buffer,
        final int offset,
        final int length)
    {
        final boolean isTaken = connection.results.add(source, requestId, result, buffer, offset, length);
        if (!connection.results.isEmpty())
        {
            wake(connection);
        }
        return isTaken;
    }

    /**
     * Binds a connection to a session, and routes the session's state machine replies to it. The replies of a closed
     * session are not rerouted: such a session has no owner, so any client could name it and receive its outstanding
     * replies.
     */
    void use(final Connection connection, final long sessionId, final DueReplies replies)
    {
        if (sessionId != connection.sessionId)
        {
            bySession.remove(connection.sessionId, connection);
            connection.use(sessionId);
            use(connection, AckMode.DIRECT);
            if (!replies.isClosed(sessionId))
            {
                bySession.put(sessionId, connection);
            }
        }
    }

    void use(final Connection connection, final AckMode mode)
    {
        if (mode == AckMode.FROM_LOG && connection.ackMode != mode)
        {
            ackedFromLog.add(connection);
        }
        else if (connection.ackMode == AckMode.FROM_LOG && connection.ackMode != mode)
        {
            ackedFromLog.remove(connection);
        }
        connection.ackMode = mode;
    }

    /** The connections in {@link AckMode#FROM_LOG}. */
    List<Connection> ackedFromLog()
    {
        return ackedFromLog;
    }

    private void add(final Connection connection)
    {
        connection.heardNs = nowNs;
        connection.openedNs = nowNs;
        byId.put(connection.connectionId, connection);
        if (connection.refusal == Refusals.NONE)
        {
            served++;
            clients.add(connection.client);
        }
        wake(connection);
    }

    void wake(final Connection connection)
    {
        if (!connection.isBusy)
        {
            connection.isBusy = true;
            busy.add(connection);
        }
    }

    /** Schedules the member's state to be sent to every client. */
    void wakeAll()
    {
        for (final Connection connection : byId.values())
        {
            connection.isStateDue = true;
            wake(connection);
        }
    }

    int sendDue(final DueReplies replies, final boolean isJournalFull)
    {
        int workCount = 0;
        for (int left = Math.min(busy.size(), SERVED_PER_STEP); left > 0; left--)
        {
            nextBusy = nextBusy == 0 ? busy.size() - 1 : Math.min(nextBusy, busy.size()) - 1;
            final Connection connection = busy.get(nextBusy);
            workCount += replies.work(connection, isJournalFull, nowNs);
            if (!connection.isAnythingDue())
            {
                connection.isBusy = false;
                busy.set(nextBusy, busy.get(busy.size() - 1));
                busy.remove(busy.size() - 1);
            }
        }
        if (busy.size() <= SERVED_PER_STEP)
        {
            // Rotate the start for fairness: the connections may share a stream that is too full for all of them.
            nextBusy = Math.max(0, nextBusy - 1);
        }
        return workCount;
    }

    /**
     * Periodically drops the clients that have timed out, or whose response channel has failed. All timeouts restart at
     * startup and after a pause of this thread, because no message could be read meanwhile.
     */
    void onTime(final long now)
    {
        final boolean wasPaused = !hasStarted || now - nowNs >= timeoutNs / 4;
        hasStarted = true;
        nowNs = now;
        if (wasPaused)
        {
            sweptNs = nowNs;
            for (final Connection connection : byId.values())
            {
                connection.heardNs = nowNs;
            }
        }
        else if (nowNs - sweptNs >= timeoutNs / 4)
        {
            sweptNs = nowNs;
            sweep(timeoutNs);
        }
    }

    /**
     * Whether one more connection of a client can be served. At the limit, this first drops the connections that were
     * silent for half the timeout, and so have missed many keep-alives. A reconnecting client must not lose its session
     * because a dead connection occupies its place.
     */
    private boolean ensureCapacity(final String client, final int maxClients)
    {
        // Rate-limited, because a process may have thousands of appenders, and a sweep for each would stall the leader.
        if (!clients.hasCapacity(client, maxClients) && nowNs - fullSweptNs >= FULL_SWEEP_INTERVAL_NS)
        {
            fullSweptNs = nowNs;
            sweep(timeoutNs / 2);
        }
        return clients.hasCapacity(client, maxClients);
    }

    private void sweep(final long silentNs)
    {
        for (final Connection connection : byId.values().toArray(new Connection[0]))
        {
            connection.results.trim();
            final boolean isRefused =
                isLost(connection) || connection.refusal != Refusals.NONE && !connection.isStateDue;
            if (isRefused || nowNs - connection.heardNs >= silentNs)
            {
                forget(connection);
            }
        }
    }

    private boolean isLost(final Connection connection)
    {
        return nowNs - connection.openedNs >= REOPEN_AFTER_NS && links.isFailed(connection.connectionId);
    }

    /** Drops all connections, after a last message to each. */
    void dismissAll(final Consumer<Connection> sendLastMessage)
    {
        for (final Connection connection : byId.values().toArray(new Connection[0]))
        {
            sendLastMessage.accept(connection);
            forget(connection);
        }
    }

    void forget(final Connection connection)
    {
        byId.remove(connection.connectionId);
        use(connection, AckMode.DIRECT);
        bySession.remove(connection.sessionId, connection);
        if (connection.refusal == Refusals.NONE)
        {
            served--;
            clients.remove(connection.client);
        }
        if (connection.isBusy)
        {
            busy.remove(connection);
            connection.isBusy = false;
        }
        links.close(connection.connectionId);
    }
}
