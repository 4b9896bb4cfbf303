// SPDX-License-Identifier: Apache-2.0
package io.synod.server;

import java.util.function.LongPredicate;
import java.util.function.LongSupplier;

import org.agrona.DirectBuffer;

import io.synod.feed.Selection;
import io.synod.protocol.AppendRequest;
import io.synod.protocol.Proposal;
import io.synod.protocol.Role;
import io.synod.replica.Replica;
import io.synod.server.PendingProposal.Kind;
import io.synod.session.Claimant;
import io.synod.session.NameReader;
import io.synod.session.ProducerClaim;
import io.synod.support.SubjectFilter;
import io.synod.transport.client.AckMode;
import io.synod.transport.client.Alarm;
import io.synod.transport.client.AlarmKind;
import io.synod.transport.client.BackupKind;
import io.synod.transport.client.ClientVersions;
import io.synod.transport.client.MemberOrder;
import io.synod.transport.client.MemberStatus;
import io.synod.transport.client.RunInbox;
import io.synod.transport.client.SkipRequest;

/**
 * Dispatches the requests of a member's clients: commands to {@link ClientAppends}, other requests that need a log
 * entry to a {@link PendingProposal}, and subscriptions to {@link Feeds}. It keeps no list of pending commands. A
 * command is acknowledged once it appears in the session table, which reflects only decided entries. So nothing has to
 * be undone when leadership is lost. Runs on the replica thread, with no sockets and no clock.
 */
public final class ClientService implements RunInbox, DeniedAppends
{
    private static final int STEPS_PER_TIMEOUT = 10;

    private final Replica replica;
    private final DeskConfig config;
    private final ConnectionTable connections;
    private final Feeds feeds;
    private final MemberServices services;
    private final SessionWatch watch;
    private final DueReplies replies;
    private final FollowerAcks followerAcks;
    private final PositionReplies positions;
    private final StartLookups starts;
    private final ClientThrottle throttle;
    private final OutdatedClients outdated;
    private final ClientAppends appends;
    private final MachineAnswers machineAnswers;
    private final boolean isNamedLog;
    private long nowNs;

    /** {@code services} serves the requests that do not concern the log itself. */
    public ClientService(
        final Replica replica,
        final DeskConfig config,
        final ResponseLinks links,
        final Feeds feeds,
        final MemberServices services)
    {
        this.replica = replica;
        this.config = config;
        this.feeds = feeds;
        this.services = services;
        final NodeClients clients = links.clients();
        connections = new ConnectionTable(links, clients, config.sessionTimeoutNs());
        watch = new SessionWatch(replica, config.sessionTimeoutNs());
        replies = new DueReplies(replica, config, services);
        followerAcks = new FollowerAcks(replica, connections);
        positions = new PositionReplies(replica, services);
        starts = new StartLookups(replica, connections, positions, feeds);
        throttle = clients.throttle;
        outdated = clients.outdated;
        appends = new ClientAppends(replica, config.maxInFlight(), links, connections, services, watch, replies);
        machineAnswers = new MachineAnswers(replica, connections);
        isNamedLog = links.isNamedLog();
        if (isNamedLog)
        {
            links.onClose(() -> connections.dismissAll(replies::sendClosing));
        }
    }

    /** Sends replies that are due, and drops clients that are gone. {@code now} is from the replica's clock. */
    public int work(final long now)
    {
        nowNs = now;
        connections.onTime(nowNs);
        if (replies.pollStateChange())
        {
            connections.wakeAll();
        }
        followerAcks.work();
        return watch.work(nowNs) + starts.work() + connections.sendDue(replies, replica.isJournalFull());
    }

    /** For how long {@link #work} need not be called if no request arrives, as in {@link Replica#restNs}. */
    public long restNs()
    {
        if (connections.isAnyBusy() || starts.isPending())
        {
            return 0;
        }
        final boolean watchesSessions = replica.role() == Role.LEADER && replica.sessions().openSessions() > 0;
        // Wake up often enough that the sleep is not mistaken for a process pause, which would restart the timeouts.
        return watchesSessions || connections.size() > 0 ?
            config.sessionTimeoutNs() / STEPS_PER_TIMEOUT : Replica.UNTIL_WOKEN;
    }

    /** Sets the clients' rate limits, which cover all logs together. Has no effect on a named log. */
    public void limits(final ClientLimits limits)
    {
        if (!isNamedLog)
        {
            throttle.use(limits);
        }
    }

    /** The number of clients that were throttled in the last second. */
    public int throttledClients()
    {
        return throttle.throttled(nowNs);
    }

    public int connectionCount()
    {
        return connections.size();
    }

    public long commands()
    {
        return appends.commands();
    }

    /** The number of commands whose acknowledgement was left to the client's own member. */
    public long omittedAcks()
    {
        return replies.omittedAcks();
    }

    public long refusedClients()
    {
        return connections.refusedClients();
    }

    public MachineAnswers machineAnswers()
    {
        return machineAnswers;
    }

    /** Returns false if the client has disconnected, or was silent for too long. */
    public boolean isConnected(final long connectionId)
    {
        return connections.find(connectionId) != null;
    }

    /**
     * Sets the formation id, which distinguishes this cluster from earlier ones. A client that sees a new id ends its
     * sessions, because they are not in this log.
     *
     * @param formation the same on all members, and different for each cluster that is formed.
     */
    public void formation(final long formation)
    {
        replies.formation(formation);
    }

    @Override
    public void onConnect(
        final long connectionId,
        final int repliesStreamId,
        final int commandsStreamId,
        final String responseChannel,
        final int version)
    {
        if (version < ClientVersions.OLDEST)
        {
            outdated.onRefused(responseChannel, services, nowNs);
        }
        connections.connect(
            connectionId, repliesStreamId, commandsStreamId, responseChannel, version, config.maxConnections());
    }

    @Override
    public void onDisconnect(final long connectionId)
    {
        final Connection connection = connections.heard(connectionId);
        if (connection != null)
        {
            connections.forget(connection);
        }
    }

    @Override
    public void onKeepAlive(
        final long connectionId, final long sessionId, final long ackedThrough, final AckMode ackMode)
    {
        // Keep the session alive even if the connection is unknown here, because the client may be reconnecting.
        watch.onHeard(sessionId, nowNs);
        final Connection connection = connections.heard(connectionId);
        if (connection != null)
        {
            connection.isStateDue = true;
            // Commands use a separate stream, so the next session's commands may have overtaken this keep-alive.
            final boolean isLate = replies.isClosed(sessionId) && replica.sessions().isOpen(connection.sessionId);
            if (sessionId > 0 && !isLate)
            {
                connections.use(connection, sessionId, replies);
                connection.isClosedDue |= replies.isClosed(sessionId);
                if (replies.isClosed(sessionId))
                {
                    connection.confirmedThrough = ackedThrough;
                }
                else
                {
                    services.onAnswersTaken(sessionId, ackedThrough);
                    followerAcks.onKeepAlive(connection, ackMode, ackedThrough);
                }
            }
            connections.wake(connection);
        }
    }

    private void request(final Connection connection, final PendingProposal request, final LongPredicate isValid)
    {
        connection.request(request, isValid);
        connections.wake(connection);
    }

    /** Sends the member's state instead of a reply. The state names the leader, which the client then asks. */
    private static boolean sendState(final Connection connection)
    {
        connection.isStateDue = true;
        return true;
    }

    @Override
    public void onOpenSession(final long connectionId, final long nonce)
    {
        final Connection connection = connections.served(connectionId);
        if (connection != null)
        {
            final long owner = services.sessionOwner();
            request(connection, new PendingProposal(Kind.SESSION, nonce, () -> replica.openSession(owner),
                result -> result == Proposal.NOT_LEADER ? sendState(connection) :
                    connection.answers.sendSessionOpened(nonce, result)), replica.sessions()::isOpen);
        }
    }

    @Override
    public void onOpenProducer(final long connectionId, final long nonce, final ProducerClaim claim)
    {
        final Connection connection = connections.served(connectionId);
        if (connection != null)
        {
            final ProducerOpening opening = new ProducerOpening(replica, services, claim);
            final LongPredicate reply = result ->
                result == Proposal.NOT_LEADER ? sendState(connection) : opening.respond(connection, nonce, result);
            request(connection, new PendingProposal(Kind.SESSION, nonce, opening::propose, reply),
                replica.sessions()::isOpen);
        }
    }

    @Override
    public void onSavePosition(
        final long connectionId, final long nonce, final String name, final long nextSequence, final NameReader reader)
    {
        final Connection connection = connections.served(connectionId);
        if (connection != null)
        {
            final Claimant claimant = services.claimant();
            requestPosition(connection, nonce, name, () -> positions.propose(name, nextSequence, reader, claimant));
        }
    }

    @Override
    public void onSaveStart(
        final long connectionId, final long nonce, final String name, final long sequence, final long timeNs)
    {
        final Connection connection = connections.served(connectionId);
        if (connection != null)
        {
            final Claimant claimant = services.claimant();
            requestPosition(connection, nonce, name, () -> positions.proposeStart(name, sequence, timeNs, claimant));
        }
    }

    @Override
    public void onAssignSubscription(final long connectionId, final long nonce, final String name, final String owner)
    {
        final Connection connection = connections.served(connectionId);
        if (connection != null)
        {
            requestPosition(connection, nonce, name, () -> positions.assign(name, owner));
        }
    }

    private void requestPosition(
        final Connection connection, final long nonce, final String name, final LongSupplier proposer)
    {
        request(connection, new PendingProposal(Kind.POSITION, nonce, proposer,
            result -> result == Proposal.NOT_LEADER ? sendState(connection) :
                positions.send(connection, nonce, name, result)), slot -> slot > 0);
    }

    @Override
    public void onChangeMember(final long connectionId, final long nonce, final MemberOrder order)
    {
        final Connection connection = connections.heard(connectionId);
        if (connection != null)
        {
            request(connection, new PendingProposal(Kind.MEMBERS, nonce, () -> services.changeMember(order),
                result -> connection.answers.sendMemberChanged(nonce, result)), slot -> slot > 0);
        }
    }

    @Override
    public boolean onAppend(final long connectionId, final AppendRequest request)
    {
        return appends.append(connectionId, request, nowNs);
    }

    @Override
    public int onAppendRun(final long connectionId, final AppendRequest request)
    {
        return appends.appendRun(connectionId, request);
    }

    @Override
    public boolean onAppendDenied(final long connectionId, final AppendRequest request, final DirectBuffer substitute)
    {
        return appends.appendDenied(connectionId, request, substitute, nowNs);
    }

    @Override
    public boolean onAppendWide(
        final long connectionId, final long sessionId, final long oldestRequestId, final int count)
    {
        return appends.admitWide(connectionId, sessionId, oldestRequestId, count, nowNs);
    }

    @Override
    public void onCloseSession(final long connectionId, final long sessionId)
    {
        final Connection connection = connections.heard(connectionId);
        if (connection != null)
        {
            connections.use(connection, sessionId, replies);
            connection.isCloseWanted = true;
            connections.wake(connection);
        }
    }

    @Override
    public void onAskStatus(final long connectionId, final long nonce)
    {
        final Connection connection = connections.heard(connectionId);
        if (connection != null)
        {
            final MemberStatus status = new MemberStatus();
            services.fill(status);
            if (!services.mayReadLog())
            {
                status.alarms = status.alarms.stream().map(ClientService::withoutStoredData).toList();
            }
            connection.sendStatus(nonce, status);
        }
    }

    /** Hides the text of an error, which may quote a command or the state. */
    private static Alarm withoutStoredData(final Alarm alarm)
    {
        return alarm.kind() != AlarmKind.ERRORS ? alarm :
            new Alarm(alarm.kind(), alarm.ageMs(), "the text is shown only to credentials that may read the log");
    }

    @Override
    public void onAskPosition(final long connectionId, final long nonce, final String after)
    {
        final Connection connection = connections.heard(connectionId);
        if (connection != null)
        {
            // Under back pressure the response is dropped, and the client asks again.
            positions.sendNext(connection, nonce, after);
        }
    }

    @Override
    public void onAskStart(final long connectionId, final long nonce, final long timeNs, final String name)
    {
        final Connection connection = connections.heard(connectionId);
        if (connection != null)
        {
            starts.onRequest(connection, nonce, timeNs, name);
        }
    }

    @Override
    public void onAskMachine(
        final long connectionId,
        final long nonce,
        final long leastSequence,
        final DirectBuffer query,
        final int offset,
        final int length)
    {
        if (connections.served(connectionId) != null)
        {
            services.askMachine(connectionId, nonce, leastSequence, query, offset, length);
        }
    }

    @Override
    public void onSubscribe(final long connectionId, final long subscriptionId, final long fromSequence)
    {
        onSubscribeFiltered(connectionId, subscriptionId, fromSequence, null);
    }

    @Override
    public void onSubscribeFiltered(
        final long connectionId, final long subscriptionId, final long fromSequence, final SubjectFilter filter)
    {
        if (connections.served(connectionId) != null)
        {
            final int version = connections.find(connectionId).version;
            feeds.subscribe(connectionId, subscriptionId, fromSequence, new Selection(filter, version));
        }
    }

    @Override
    public void onCredit(final long connectionId, final long subscriptionId, final long byteLimit)
    {
        if (connections.served(connectionId) != null)
        {
            feeds.credit(connectionId, subscriptionId, byteLimit);
        }
    }

    @Override
    public void onUnsubscribe(final long connectionId, final long subscriptionId)
    {
        if (connections.heard(connectionId) != null)
        {
            feeds.unsubscribe(connectionId, subscriptionId);
        }
    }

    @Override
    public void onAskBackup(
        final long connectionId, final BackupKind kind, final long backupId, final long leastSlot,
        final long bytesPerSecond)
    {
        if (connections.served(connectionId) != null)
        {
            feeds.backUp(connectionId, kind, backupId, leastSlot, bytesPerSecond);
        }
    }

    @Override
    public void onTakeSnapshot(final long connectionId, final long nonce)
    {
        final Connection connection = connections.heard(connectionId);
        if (connection != null)
        {
            connection.answers.sendSnapshotTaken(nonce, services.takeSnapshot(connectionId, nonce));
        }
    }

    @Override
    public void onSkip(final long connectionId, final long nonce, final SkipRequest request)
    {
        final Connection connection = connections.heard(connectionId);
        if (connection != null)
        {
            connection.answers.sendSkipStatus(nonce, services.skip(request));
        }
    }

    @Override
    public void onActivateVersions(final long connectionId, final long nonce)
    {
        if (isConnected(connectionId))
        {
            services.activateVersions();
        }
        onAskStatus(connectionId, nonce);
    }

    @Override
    public void onAskAnswers(final long connectionId, final long sessionId, final long requestId)
    {
        final Connection connection = connections.served(connectionId);
        if (connection != null)
        {
            connections.use(connection, sessionId, replies);
            services.onAnswersAsked(connectionId, sessionId, requestId);
        }
    }
}
