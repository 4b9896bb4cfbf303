// SPDX-License-Identifier: Apache-2.0
package io.synod.server;

import java.util.Objects;
import java.util.function.Consumer;
import java.util.function.LongPredicate;
import java.util.function.LongSupplier;

import org.agrona.DirectBuffer;

import io.synod.desk.DeskConfig;
import io.synod.protocol.CommandList;
import io.synod.protocol.Proposal;
import io.synod.protocol.Role;
import io.synod.replica.Replica;
import io.synod.server.PendingProposal.Kind;
import io.synod.session.Claimant;
import io.synod.session.ProducerClaim;
import io.synod.transport.client.Alarm;
import io.synod.transport.client.AlarmKind;
import io.synod.transport.client.AnswerPart;
import io.synod.transport.client.MachineReplies;
import io.synod.transport.client.MemberOrder;
import io.synod.transport.client.MemberStatus;
import io.synod.transport.client.Refusals;
import io.synod.transport.client.RequestInbox;

/**
 * Serves a member's clients: passes their requests to the replica, and sends the replies. It keeps no list of pending
 * commands. A command is acknowledged once the session table at {@code decidedThrough} has it, so nothing has to be
 * undone when leadership is lost. Other requests that need a log entry are {@link PendingProposal}s. Runs on the
 * replica thread, with no sockets and no clock.
 */
public final class ClientService implements RequestInbox
{
    private static final int STEPS_PER_TIMEOUT = 10;

    private final Replica replica;
    private final DeskConfig config;
    private final ConnectionTable connections;
    private final Feeds feeds;
    private final MemberServices services;
    private final SessionWatch watch;
    private final DueReplies replies;
    private final PositionReplies positions;
    private final StartLookups starts;
    private final LeaderNews leaderNews;
    private final ClientPaces paces;
    private final Consumer<String> heldBack;
    private final Substitutes.Check admission;
    private final boolean isNamedLog;
    private long nowNs;
    private long commands;

    /**
     * Starts without clients.
     *
     * @param services serves the requests that do not concern the log itself.
     */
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
        leaderNews = new LeaderNews(replica, services);
        replies = new DueReplies(replica, config, services);
        positions = new PositionReplies(replica, services);
        starts = new StartLookups(replica, connections, positions, feeds);
        paces = clients.paces;
        heldBack = services::onHeldBack;
        admission = (buffer, offset, length) ->
            Objects.requireNonNullElse(services.refusalOf(buffer, offset, length), buffer);
        isNamedLog = links.isNamedLog();
        if (isNamedLog)
        {
            links.onClose(() -> connections.dismissAll(replies::tellClosing));
        }
    }

    /**
     * Sends replies that are due, and drops clients that are gone.
     *
     * @param now monotonic time, from the same clock as the replica's.
     */
    public int work(final long now)
    {
        nowNs = now;
        connections.onTime(nowNs);
        tellLeadership();
        return watch.work(nowNs) + starts.work() + connections.tell(replies, replica.isJournalFull());
    }

    /** For how long {@link #work} need not be called if no request arrives, as in {@link Replica#restNs}. */
    public long restNs()
    {
        if (connections.isAnyBusy() || starts.isPending())
        {
            return 0;
        }
        final boolean watchesSessions = replica.role() == Role.LEADER && replica.sessions().openSessions() > 0;
        // Often enough that the timeouts do not mistake the sleep for a process pause, which would reset them.
        return watchesSessions || connections.size() > 0 ?
            config.sessionTimeoutNs() / STEPS_PER_TIMEOUT : Replica.UNTIL_WOKEN;
    }

    private void tellLeadership()
    {
        if (leaderNews.pollChange())
        {
            connections.wakeAll();
        }
    }

    /** Sets the clients' rate limits, which cover all logs together. Only log 0 sets them. */
    public void limits(final ClientLimits limits)
    {
        if (!isNamedLog)
        {
            paces.use(limits);
        }
    }

    /** The number of clients that were throttled in the last second. */
    public int heldClients()
    {
        return paces.held(nowNs);
    }

    public int connectionCount()
    {
        return connections.size();
    }

    public long commands()
    {
        return commands;
    }

    public long refusedClients()
    {
        return connections.refusedClients();
    }

    public boolean isJournalFull()
    {
        return replica.isJournalFull();
    }

    /**
     * Whether a client is still there.
     *
     * @return false if it has disconnected, or was silent for too long.
     */
    public boolean isConnected(final long connectionId)
    {
        return connections.find(connectionId) != null;
    }

    /**
     * Sets the cluster's formation id. Clients of an earlier cluster then end their sessions, which are not in this
     * log.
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
    public void onKeepAlive(final long connectionId, final long sessionId, final long ackedThrough)
    {
        // Keep the session alive even if the connection is unknown here: the client has to connect again first.
        watch.onHeard(sessionId, nowNs);
        final Connection connection = heard(connectionId);
        if (connection != null)
        {
            connection.isStateDue = true;
            // Commands use a separate stream, so the next session's commands may have overtaken this keep-alive.
            final boolean isLate = replies.isClosed(sessionId) && replica.sessions().isOpen(connection.sessionId);
            if (sessionId > 0 && !isLate)
            {
                use(connection, sessionId);
                connection.isClosedDue |= replies.isClosed(sessionId);
                if (!replies.isClosed(sessionId))
                {
                    services.onRepliesTaken(sessionId, ackedThrough);
                }
            }
            connections.wake(connection);
        }
    }

    /**
     * A closed session has no owner any more, so any client can name it, while the state machine may not yet have
     * answered its last commands. Those replies must not follow the session to another connection.
     */
    private void use(final Connection connection, final long sessionId)
    {
        if (sessionId != connection.sessionId)
        {
            connections.use(connection, sessionId);
            if (!replies.isClosed(sessionId))
            {
                connections.sendRepliesTo(connection);
            }
        }
    }

    /** Records activity on a connection, and returns it; null if it is unknown. */
    private Connection heard(final long connectionId)
    {
        return connections.heard(connectionId);
    }

    /** As {@link #heard}, but also null for a client that was refused. */
    private Connection served(final long connectionId)
    {
        final Connection connection = heard(connectionId);
        return connection == null || connection.refusal != Refusals.NONE ? null : connection;
    }

    private void request(final Connection connection, final PendingProposal request, final LongPredicate holds)
    {
        connection.request(request, holds);
        connections.wake(connection);
    }

    /** Sends the member's state instead of a reply. It names the leader, which the client then asks. */
    private static boolean tellState(final Connection connection)
    {
        connection.isStateDue = true;
        return true;
    }

    @Override
    public void onOpenSession(final long connectionId, final long nonce)
    {
        final Connection connection = served(connectionId);
        if (connection != null)
        {
            final long owner = services.sessionOwner();
            request(connection, new PendingProposal(Kind.SESSION, nonce, () -> replica.openSession(owner),
                result -> result == Proposal.NOT_LEADER ? tellState(connection) :
                    connection.answers.sendSessionOpened(nonce, result)), replica.sessions()::isOpen);
        }
    }

    @Override
    public void onOpenProducer(final long connectionId, final long nonce, final ProducerClaim claim)
    {
        final Connection connection = served(connectionId);
        if (connection != null)
        {
            final ProducerOpening opening = new ProducerOpening(replica, services, claim, nowNs);
            final LongPredicate reply = result ->
                result == Proposal.NOT_LEADER ? tellState(connection) : opening.respond(connection, nonce, result);
            request(connection, new PendingProposal(Kind.SESSION, nonce, () -> opening.propose(nowNs), reply),
                replica.sessions()::isOpen);
        }
    }

    @Override
    public void onSavePosition(final long connectionId, final long nonce, final String name, final long nextSequence)
    {
        final Connection connection = served(connectionId);
        if (connection != null)
        {
            final Claimant claimant = services.claimant();
            requestPosition(connection, nonce, name, () -> positions.propose(name, nextSequence, claimant));
        }
    }

    @Override
    public void onAssignSubscription(final long connectionId, final long nonce, final String name, final String owner)
    {
        final Connection connection = served(connectionId);
        if (connection != null)
        {
            requestPosition(connection, nonce, name, () -> positions.assign(name, owner));
        }
    }

    private void requestPosition(
        final Connection connection, final long nonce, final String name, final LongSupplier proposer)
    {
        request(connection, new PendingProposal(Kind.POSITION, nonce, proposer,
            result -> result == Proposal.NOT_LEADER ? tellState(connection) :
                positions.tell(connection, nonce, name, result)), slot -> slot > 0);
    }

    @Override
    public void onChangeMember(final long connectionId, final long nonce, final MemberOrder order)
    {
        final Connection connection = heard(connectionId);
        if (connection != null)
        {
            request(connection, new PendingProposal(Kind.MEMBERS, nonce, () -> services.changeMember(order),
                result -> connection.answers.sendMemberChanged(nonce, result)), slot -> slot > 0);
        }
    }

    @Override
    public boolean onAppend(
        final long connectionId,
        final long sessionId,
        final long requestId,
        final DirectBuffer buffer,
        final int offset,
        final int length)
    {
        return append(connectionId, sessionId, requestId, 1, buffer, offset, length);
    }

    @Override
    public boolean onAppendAtomic(
        final long connectionId,
        final long sessionId,
        final long requestId,
        final DirectBuffer list,
        final int offset,
        final int length)
    {
        final int count = CommandList.count(list, offset, length);
        return append(connectionId, sessionId, requestId, count, list, offset, length);
    }

    /** The bytes are a {@link CommandList} if there are several commands. */
    private boolean append(
        final long connectionId,
        final long sessionId,
        final long requestId,
        final int count,
        final DirectBuffer buffer,
        final int offset,
        final int length)
    {
        final Connection connection = served(connectionId);
        if (connection == null)
        {
            return true;
        }
        use(connection, sessionId);
        connection.lead(replica.leaderBallot(), requestId);
        if (connection.dropped.drops(requestId, nowNs))
        {
            return true;
        }
        // Retransmitted commands have already been counted.
        final boolean isPaced =
            !paces.isOff() && replica.role() == Role.LEADER && requestId > connection.takenThrough;
        if (isPaced && !paces.mayAppend(services.client(), nowNs, heldBack))
        {
            return onNoCapacity(connection, requestId);
        }
        final long result = requestId > connection.ackedThrough + config.maxInFlight() ?
            replies.tooMany(connection, sessionId) : count == 1 ? offer(sessionId, requestId, buffer, offset, length) :
            offerAll(connection, requestId, buffer, offset, length);
        if (result > 0)
        {
            commands += count;
            if (isPaced)
            {
                paces.onAppended(services.client(), count, length, nowNs);
            }
            if (requestId > connection.takenThrough)
            {
                connection.dropped.clear();
            }
            connection.takenThrough = Math.max(connection.takenThrough, requestId + count - 1);
            // If an acknowledged request comes again, the acknowledgement was lost: send it again.
            connection.ackedThrough = Math.min(connection.ackedThrough, requestId - 1);
            connections.wake(connection);
            watch.onHeard(sessionId, nowNs);
            return true;
        }
        return result == Proposal.WINDOW_FULL ?
            onNoCapacity(connection, requestId) : onNotTaken(connection, sessionId, result);
    }

    /** Returns false if the command stays in its stream. */
    private boolean onNoCapacity(final Connection connection, final long requestId)
    {
        watch.onHeard(connection.sessionId, nowNs);
        if (isNamedLog)
        {
            connection.dropped.begin(Math.max(requestId, connection.takenThrough + 1), replica.decidedThrough(), nowNs);
            connections.wake(connection);
        }
        return isNamedLog;
    }

    /** A rejection replaces the command in the log, so that a later leader cannot execute the rejected command. */
    private long offer(
        final long sessionId, final long requestId, final DirectBuffer buffer, final int offset, final int length)
    {
        final DirectBuffer refusal =
            replica.role() == Role.LEADER ? services.refusalOf(buffer, offset, length) : null;
        return refusal == null ? replica.offer(sessionId, requestId, buffer, offset, length) :
            replica.offer(sessionId, requestId, refusal, 0, refusal.capacity());
    }

    private long offerAll(
        final Connection connection, final long requestId, final DirectBuffer list, final int offset, final int length)
    {
        final DirectBuffer admitted =
            replica.role() == Role.LEADER ? Substitutes.in(list, offset, length, admission) : list;
        final long result = admitted == list ? replica.offerAll(connection.sessionId, requestId, list, offset, length) :
            replica.offerAll(connection.sessionId, requestId, admitted, 0, admitted.capacity());
        // Substitutes may be longer than the commands. The client cannot know that, and would resend them forever.
        connection.isCloseWanted |= result == Proposal.TOO_LONG;
        return result;
    }

    private boolean onNotTaken(final Connection connection, final long sessionId, final long result)
    {
        if (result == Proposal.NOT_LEADER || result == Proposal.HANDING_OVER || result == Proposal.TOO_LONG)
        {
            // The member's state names the leader and the limit on command length.
            connection.isStateDue = true;
        }
        else if (result == Proposal.SESSION_UNKNOWN)
        {
            connection.isClosedDue |= replies.isClosed(sessionId);
        }
        else if (result == Proposal.REQUEST_GAP || result == Proposal.JOURNAL_FULL)
        {
            // The gap may come from an earlier request that did not fit into the journal.
            connection.isStateDue |= replica.isJournalFull();
            connection.isExpectedDue = true;
            watch.onHeard(sessionId, nowNs);
        }
        connections.wake(connection);
        return true;
    }

    @Override
    public void onCloseSession(final long connectionId, final long sessionId)
    {
        final Connection connection = heard(connectionId);
        if (connection != null)
        {
            use(connection, sessionId);
            connection.isCloseWanted = true;
            connections.wake(connection);
        }
    }

    @Override
    public void onAskStatus(final long connectionId, final long nonce)
    {
        final Connection connection = heard(connectionId);
        if (connection != null)
        {
            final MemberStatus status = new MemberStatus();
            services.fill(status);
            if (!services.mayReadLog())
            {
                status.alarms = status.alarms.stream().map(ClientService::withoutStoredData).toList();
            }
            connection.tell(nonce, status);
        }
    }

    /** The text of an error may quote a command or the state. */
    private static Alarm withoutStoredData(final Alarm alarm)
    {
        return alarm.kind() != AlarmKind.ERRORS ? alarm :
            new Alarm(alarm.kind(), alarm.ageMs(), "the text is shown only to credentials that may read the log");
    }

    @Override
    public void onAskPosition(final long connectionId, final long nonce, final String after)
    {
        final Connection connection = heard(connectionId);
        if (connection != null)
        {
            // Under back pressure the response is dropped, and the client asks again.
            positions.tellNext(connection, nonce, after);
        }
    }

    @Override
    public void onAskStart(final long connectionId, final long nonce, final long timeNs, final String name)
    {
        final Connection connection = heard(connectionId);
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
        final Connection connection = served(connectionId);
        if (connection != null)
        {
            services.askMachine(connectionId, nonce, leastSequence, query, offset, length);
        }
    }

    @Override
    public void onSubscribe(final long connectionId, final long subscriptionId, final long fromSequence)
    {
        final Connection connection = served(connectionId);
        if (connection != null)
        {
            feeds.subscribe(connectionId, subscriptionId, fromSequence);
        }
    }

    @Override
    public void onCredit(final long connectionId, final long subscriptionId, final long byteLimit)
    {
        if (served(connectionId) != null)
        {
            feeds.credit(connectionId, subscriptionId, byteLimit);
        }
    }

    @Override
    public void onUnsubscribe(final long connectionId, final long subscriptionId)
    {
        if (heard(connectionId) != null)
        {
            feeds.unsubscribe(connectionId, subscriptionId);
        }
    }

    @Override
    public void onAskBackup(
        final long connectionId, final long backupId, final long leastSlot, final long bytesPerSecond)
    {
        final Connection connection = served(connectionId);
        if (connection != null)
        {
            feeds.backUp(connectionId, backupId, leastSlot, bytesPerSecond);
        }
    }

    @Override
    public void onTakeSnapshot(final long connectionId, final long nonce)
    {
        final Connection connection = heard(connectionId);
        if (connection != null)
        {
            connection.answers.sendSnapshotTaken(nonce, services.takeSnapshot(connectionId, nonce));
        }
    }

    @Override
    public void onAskAnswers(final long connectionId, final long sessionId, final long requestId)
    {
        final Connection connection = served(connectionId);
        if (connection != null)
        {
            use(connection, sessionId);
            services.onRepliesAsked(connectionId, sessionId, requestId);
        }
    }

    /**
     * Sends the state machine's reply to the client, if it is connected to this member. Queues it under back pressure.
     *
     * @param sequence the command's sequence; 0 if the replies up to this request are lost.
     * @param buffer   copied before the call returns, unless the reply is longer than {@link
     *                 io.synod.transport.client.MachineReplies#MAX_PART_LENGTH}: then it must never change.
     * @param length   the reply's length; may be 0.
     * @return false if the client's queue is full. The caller must then offer the same reply again before it applies
     *     the next command.
     */
    public boolean onResult(
        final long sessionId,
        final long requestId,
        final long sequence,
        final DirectBuffer buffer,
        final int offset,
        final int length)
    {
        return replica.role() != Role.LEADER ||
            answer(connections.ofSession(sessionId), sessionId, requestId, sequence, buffer, offset, length);
    }

    /**
     * Sends the state machine's answer to a query. If the client is gone or its queue is full, the answer is dropped,
     * and the client asks again.
     *
     * @param result the last applied sequence, or a code of {@link io.synod.transport.client.MachineReplies}.
     * @param buffer holds the answer, as in {@link ClientService#onResult}.
     */
    public void onMachineAnswer(
        final long connectionId,
        final long nonce,
        final long result,
        final DirectBuffer buffer,
        final int offset,
        final int length)
    {
        final Connection connection = connections.find(connectionId);
        if (!answer(connection, nonce, AnswerPart.QUERY, result, buffer, offset, length) &&
            connection.version >= MachineReplies.PARTS_SINCE_VERSION)
        {
            // Queued after the answers that have filled the queue.
            answer(connection, nonce, AnswerPart.QUERY, MachineReplies.AGAIN, buffer, offset, 0);
        }
    }

    /**
     * Sends or queues an answer of the state machine. Returns false if the client's queue is full. A client of an
     * earlier release that cannot receive the answer gets an error code instead.
     */
    private boolean answer(
        final Connection connection,
        final long source,
        final long requestId,
        final long result,
        final DirectBuffer buffer,
        final int offset,
        final int length)
    {
        if (connection == null)
        {
            return true;
        }
        final boolean isTooLong = length > MachineReplies.MAX_PART_LENGTH;
        final boolean isLost = requestId != AnswerPart.QUERY && result == WaitingReplies.LOST;
        if (connection.version >= MachineReplies.PARTS_SINCE_VERSION || !isTooLong && !isLost)
        {
            return connections.answer(connection, source, requestId, result, buffer, offset, length);
        }
        if (isTooLong)
        {
            services.onReplyRefused();
        }
        final long code = requestId == AnswerPart.QUERY ? MachineReplies.FAILED : MachineReplies.NO_MACHINE;
        // Version 0 has no message for this, and its clients do not wait for answers.
        return connection.version == 0 ||
            connections.answer(connection, source, AnswerPart.QUERY, code, buffer, offset, 0);
    }
}
