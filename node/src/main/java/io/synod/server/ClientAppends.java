// SPDX-License-Identifier: Apache-2.0
package io.synod.server;

import java.util.Objects;
import java.util.function.Consumer;

import org.agrona.DirectBuffer;

import io.synod.protocol.AppendRequest;
import io.synod.protocol.CommandList;
import io.synod.protocol.Proposal;
import io.synod.protocol.Rejection;
import io.synod.protocol.Role;
import io.synod.replica.Replica;
import io.synod.transport.client.AckMode;
import io.synod.transport.client.SessionEnd;
import io.synod.transport.upgrade.PreviousClientSchema;

/**
 * Offers clients' commands to the replica, subject to the limits on rate, requests in flight and state size. If the
 * replica does not accept a command, this class records which response is due to the client.
 */
final class ClientAppends
{
    private static final int WIDE_FACTOR = 8;
    /** As many commands of 100 bytes fill the time of an fsync on a fast disk. */
    private static final int MAX_WIDE_WINDOW = 8192;

    private final Replica replica;
    private final int maxInFlight;
    private final ConnectionTable connections;
    private final MemberServices services;
    private final SessionWatch watch;
    private final DueReplies replies;
    private final ClientThrottle throttle;
    private final Consumer<String> onThrottled;
    private final CommandSubstitution admission;
    private final AppendRequest substituted = new AppendRequest();
    private final boolean isNamedLog;
    private long commands;

    ClientAppends(
        final Replica replica,
        final int maxInFlight,
        final ResponseLinks links,
        final ConnectionTable connections,
        final MemberServices services,
        final SessionWatch watch,
        final DueReplies replies)
    {
        this.replica = replica;
        this.maxInFlight = maxInFlight;
        this.connections = connections;
        this.services = services;
        this.watch = watch;
        this.replies = replies;
        throttle = links.clients().throttle;
        isNamedLog = links.isNamedLog();
        onThrottled = services::onRefused;
        admission = new CommandSubstitution((buffer, offset, length) ->
            Objects.requireNonNullElse(services.refusalOf(buffer, offset, length), buffer));
    }

    /** The number of commands that the replica has accepted. */
    long commands()
    {
        return commands;
    }

    /** Offers one command, or an atomic append. Returns false if the request must stay in its stream. */
    boolean append(final long connectionId, final AppendRequest request, final long nowNs)
    {
        final Connection connection = connections.served(connectionId);
        return connection == null || take(connection, request, request.buffer(), nowNs);
    }

    /** See {@link DeniedAppends#onAppendDenied}. */
    boolean appendDenied(
        final long connectionId, final AppendRequest request, final DirectBuffer substitute, final long nowNs)
    {
        final Connection connection = connections.served(connectionId);
        return connection == null || substitute == null && !recordsRefusals(connection) ||
            take(connection, request, substitute, nowNs);
    }

    /** {@code allowed} is the request's buffer if the client's rights allow it, and else its substitute, or null. */
    private boolean take(
        final Connection connection, final AppendRequest request, final DirectBuffer allowed, final long nowNs)
    {
        final long sessionId = request.sessionId();
        final long requestId = request.firstRequestId();
        final int count = request.count();
        connections.use(connection, sessionId, replies);
        connection.lead(replica.leaderBallot(), requestId, windowOf(connection));
        if (connection.dropped.drops(requestId, nowNs))
        {
            return true;
        }
        if (services.tryHoldCommand())
        {
            return onNoCapacity(connection, requestId, nowNs);
        }
        // Retransmitted commands have already been counted toward the rate limit.
        final boolean isThrottled =
            !throttle.isOff() && replica.role() == Role.LEADER && requestId > connection.takenThrough;
        if (isThrottled && !throttle.mayAppend(services.client(), nowNs, onThrottled))
        {
            return onNoCapacity(connection, requestId, nowNs);
        }
        final long result = requestId > connection.ackedThrough + windowOf(connection) ?
            replies.tooMany(sessionId) : admit(connection, request, allowed);
        if (result > 0)
        {
            commands += Rejection.isRejection(result) ? 0 : count;
            if (isThrottled)
            {
                final int length = request.length() - (request.isPlainCommand() ? CommandList.HEAD_LENGTH : 0);
                throttle.onAppended(services.client(), count, length, nowNs);
            }
            if (requestId > connection.takenThrough)
            {
                connection.dropped.clear();
            }
            connection.takenThrough = Math.max(connection.takenThrough, request.lastRequestId());
            // If an acknowledged request comes again, the acknowledgement was lost: send it again.
            connection.ackedThrough = Math.min(connection.ackedThrough, requestId - 1);
            connections.wake(connection);
            watch.onHeard(sessionId, nowNs);
            return true;
        }
        return result == Proposal.WINDOW_FULL ?
            onNoCapacity(connection, requestId, nowNs) : onNotTaken(connection, sessionId, result, nowNs);
    }

    /** See {@link io.synod.transport.client.RunInbox}. Only continues what {@link #append} has just accepted. */
    int appendRun(final long connectionId, final AppendRequest request)
    {
        final Connection connection = connections.served(connectionId);
        if (connection == null || connection.sessionId != request.sessionId() ||
            connection.takenThrough != request.firstRequestId() - 1 ||
            !throttle.isOff() || services.checksCommands() || services.tryHoldCommand())
        {
            return 0;
        }
        final int maxCount = (int)Math.max(0, connection.ackedThrough + windowOf(connection) - connection.takenThrough);
        final int count = replica.offerRun(request, maxCount);
        if (count > 0)
        {
            commands += count;
            connection.dropped.clear();
            connection.takenThrough += count;
        }
        return count;
    }

    /**
     * Decides on a batch that exceeds the requests in flight that every session may have. It is admitted only if the
     * session table will still know the client's oldest open request, however the batch is split among entries. Every
     * member builds the same table from the log, so any later leader can acknowledge that request too.
     */
    boolean admitWide(
        final long connectionId, final long sessionId, final long oldestRequestId, final int count, final long nowNs)
    {
        final Connection connection = connections.served(connectionId);
        if (connection == null)
        {
            return false;
        }
        connection.isWide = true;
        if (replica.retains(sessionId, oldestRequestId, count))
        {
            return true;
        }
        connections.use(connection, sessionId, replies);
        onNotTaken(connection, sessionId, Proposal.REQUEST_GAP, nowNs);
        return false;
    }

    /** How many requests may follow the last one that this member has acknowledged. */
    private int windowOf(final Connection connection)
    {
        final int window = connection.isWide ? wideWindow(maxInFlight) : maxInFlight;
        // The client's own member may have acknowledged a window of requests whose votes are still on their way here.
        return connection.ackMode == AckMode.DIRECT ? window : 2 * window;
    }

    /** The number of requests that a session may have in flight while they form runs. */
    static int wideWindow(final int rememberedRequests)
    {
        return Math.max(rememberedRequests, Math.min(WIDE_FACTOR * rememberedRequests, MAX_WIDE_WINDOW));
    }

    /** Handles a command that cannot be accepted now. Returns false if it stays in its stream. */
    private boolean onNoCapacity(final Connection connection, final long requestId, final long nowNs)
    {
        watch.onHeard(connection.sessionId, nowNs);
        if (isNamedLog)
        {
            connection.dropped.begin(Math.max(requestId, connection.takenThrough + 1), replica.decidedThrough(), nowNs);
            connections.wake(connection);
        }
        return isNamedLog;
    }

    /**
     * Offers a request, unless the client's rights or the limit on the state's size refuse it. The log then records the
     * refusal, so that a later leader cannot execute the request, and reports the same outcome.
     */
    private long admit(final Connection connection, final AppendRequest request, final DirectBuffer allowed)
    {
        if (replica.role() != Role.LEADER)
        {
            return Proposal.NOT_LEADER;
        }
        if (allowed != request.buffer())
        {
            return refuse(connection, request, allowed, Rejection.NOT_PERMITTED);
        }
        final DirectBuffer admitted = services.checksCommands() ? admission.in(request) : allowed;
        return admitted == allowed ?
            offer(connection, request) : refuse(connection, request, admitted, Rejection.LIMIT_REACHED);
    }

    /** A single command gets its substitute, whose answer explains the refusal. An atomic append stores nothing. */
    private long refuse(
        final Connection connection, final AppendRequest request, final DirectBuffer substitute, final int cause)
    {
        // Once this is true for a connection, it stays true.
        final boolean isRecorded = recordsRefusals(connection);
        if (isRecorded && (substitute == null || request.count() > 1))
        {
            return replica.refuse(request, cause);
        }
        replica.substituteFor(isRecorded ? cause : 0);
        final long result = offer(connection, substituted.replacing(request, substitute));
        replica.substituteFor(0);
        return result;
    }

    private boolean recordsRefusals(final Connection connection)
    {
        return !PreviousClientSchema.is(connection.version) && services.allowsRefusals();
    }

    private long offer(final Connection connection, final AppendRequest request)
    {
        final long unpacked = replica.offer(request);
        if (unpacked != Proposal.TOO_LONG || request.isPlainCommand())
        {
            return unpacked;
        }
        final long result = !request.isTagged() && services.allowsPacking() ? replica.offerPacked(request) : unpacked;
        if (result == Proposal.TOO_LONG)
        {
            // Replacements may have made the list too long. The client cannot know that, and would resend it forever.
            // Once the session is closed, no other leader can store the list either.
            connection.isCloseWanted = true;
            connection.closeReason = SessionEnd.TOO_LONG;
        }
        return result;
    }

    private boolean onNotTaken(final Connection connection, final long sessionId, final long result, final long nowNs)
    {
        if (result == Proposal.NOT_LEADER || result == Proposal.HANDING_OVER || result == Proposal.TOO_LONG)
        {
            // Send the member's state, which gives the client the leader and the limit on command length.
            connection.isStateDue = true;
        }
        else if (result == Proposal.SESSION_UNKNOWN)
        {
            connection.isClosedDue |= replies.isClosed(sessionId);
        }
        else if (result == Proposal.REQUEST_GAP || result == Proposal.JOURNAL_FULL)
        {
            // Send the member's state if the journal is full. Do so after a REQUEST_GAP as well, because a full journal
            // may be why the earlier request is missing.
            connection.isStateDue |= replica.isJournalFull();
            connection.isExpectedDue = true;
            watch.onHeard(sessionId, nowNs);
        }
        connections.wake(connection);
        return true;
    }
}
