// SPDX-License-Identifier: Apache-2.0
package io.synod.client;

import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

import io.synod.AckHandler;
import io.synod.Acknowledged;
import io.synod.AnswerHandler;
import io.synod.Appender;
import io.synod.annotation.Internal;
import io.synod.protocol.CommandList;
import io.synod.protocol.Proposal;
import io.synod.session.ProducerState;
import io.synod.transport.client.AckRuns;
import io.synod.transport.client.Alarm;
import io.synod.transport.client.AnswerPart;
import io.synod.transport.client.KeyStatus;
import io.synod.transport.client.LinkStatus;
import io.synod.transport.client.LogStatus;
import io.synod.transport.client.MemberState;
import io.synod.transport.client.MemberStatus;
import io.synod.transport.client.NamedLogsStatus;
import io.synod.transport.client.PlacementStatus;
import io.synod.transport.client.SavedPosition;
import io.synod.transport.client.SessionEnd;
import io.synod.transport.client.SnapshotAnswer;
import io.synod.transport.client.StartFound;

/**
 * A client's connection to all members: its session if it has one, its queries, and its administrative requests. It
 * sends commands to the leader in order, and resends them until they are acknowledged. Single-threaded, with no sockets
 * and no clock.
 * <p>
 * If a session ends early, the outcome of the requests sent in it stays unknown. Unsent requests go to the next
 * session. A producer's next session reports which requests were stored, so a producer has no unknown outcomes.
 */
@Internal
public final class ClientCore extends MemberCore
{
    /** For a client that offers no commands. */
    public static final AckHandler NO_COMMANDS = (requestId, sequence, durability) ->
    {
    };

    /** For a client that asks no queries. */
    public static final AnswerHandler NO_QUERIES = (queryId, sequence, buffer, offset, length) ->
    {
    };

    /** The leader runs a release without atomic appends. */
    public static final long UNSUPPORTED = -100;

    private final RequestWindow window;
    private final int maxRequests;
    private final int maxBytes;
    private final int maxCommandLength;
    private final Outcomes outcomes = new Outcomes();
    private final SessionRequest sessionRequest;
    private final RequestSender sender;
    private final ReplyWindow answers;
    private final QueryCore queries;
    private final AdminRequests admin;
    private final LongReplies longReplies = new LongReplies();
    private boolean isSessionWanted;
    /** Null unless the sessions are a producer's. */
    private ProducerCore producer;
    /** The leader has closed a producer's session unasked, which it does only for a group that fits no entry. */
    private boolean wasGroupRejected;
    private long resultThrough;
    private long knownChanges;
    /** The buffer that the handler gets. It ends with the answer, and is emptied after the call. */
    private final UnsafeBuffer answer = new UnsafeBuffer(0, 0);
    private AckHandler handler;

    /**
     * Starts without a session.
     *
     * @param nearest          the member for queries that any member may answer; {@link Members#NOBODY} for none.
     * @param maxRequests      the maximum number of unacknowledged requests; a power of two.
     * @param maxBytes         their maximum total size; a power of two.
     * @param maxCommandLength the limit in bytes until the leader reports its own.
     * @param seed             a random number, different for each client.
     */
    public ClientCore(
        final MemberLinks links,
        final ClientTimes times,
        final int nearest,
        final int maxRequests,
        final int maxBytes,
        final int maxCommandLength,
        final long seed)
    {
        super(links, times);
        this.maxRequests = maxRequests;
        this.maxBytes = maxBytes;
        this.maxCommandLength = maxCommandLength;
        window = new RequestWindow(maxRequests, maxBytes);
        sessionRequest = new SessionRequest(seed, times.retryIntervalNs());
        sender = new RequestSender(window, members, links, times.retryIntervalNs());
        answers = new ReplyWindow(maxRequests, times.retryIntervalNs(), sender);
        queries = new QueryCore(members, links, times, nearest);
        admin = new AdminRequests(members, links, seed);
    }

    /** Creates a client without a command buffer, which makes only {@link #admin} requests. */
    public static ClientCore withoutCommands(final MemberLinks links, final ClientTimes times, final long seed)
    {
        return new ClientCore(links, times, Members.NOBODY, 1, 2 * RequestWindow.HEAD_LENGTH, 0, seed);
    }

    /** Opens a session when there is a leader, and another one whenever it ends. */
    public void wantSession()
    {
        isSessionWanted = true;
    }

    /** Opens sessions under a producer's name. Call this first, and then append only with {@link #produce}. */
    public void produceAs(final ProducerCore newProducer)
    {
        producer = newProducer;
        wantSession();
    }

    /** Null unless this is a producer's connection. */
    public ProducerCore producer()
    {
        return producer;
    }

    /** Opens a session for {@link #submit}. */
    public void wantReplies()
    {
        wantSession();
        answers.want(window.nextRequestId() - 1);
    }

    /**
     * Offers a command, as {@link Appender#offer}. Opens a session if there is none.
     *
     * @return a request id, or a code of {@link Appender}.
     */
    public long offer(final DirectBuffer buffer, final int offset, final int length)
    {
        wantSession();
        final long requestId = add(buffer, offset, length);
        if (requestId > 0)
        {
            answers.take(requestId, nowNs);
            sender.sendReady(maxCommandLength(), nowNs);
        }
        return requestId;
    }

    /** As {@link #offer}. The handler also gets the state machine's answer, once, even across failovers. */
    public long submit(final DirectBuffer buffer, final int offset, final int length)
    {
        wantReplies();
        final long requestId = add(buffer, offset, length);
        if (requestId > 0)
        {
            answers.expect(requestId);
            sender.sendReady(maxCommandLength(), nowNs);
        }
        return requestId;
    }

    /**
     * Offers the two or more commands of a {@link CommandList} for one entry. Each gets a request id and an outcome.
     *
     * @return the first request id; or a code of {@link Appender}, or {@link #UNSUPPORTED}.
     */
    public long offerAll(final DirectBuffer list, final int offset, final int length, final int count)
    {
        wantSession();
        if (sessionId() == 0)
        {
            return obstacle();
        }
        if (members.isLeaderTooOld())
        {
            return UNSUPPORTED;
        }
        if (count >= maxRequests || RequestWindow.weight(length, count) > maxCommandLength())
        {
            return Appender.TOO_LONG;
        }
        final long firstId =
            answers.hasRoom(window.nextRequestId() + count - 1) ? window.addAll(list, offset, length, count) : 0;
        if (firstId == 0)
        {
            return members.isJournalFull() ? Appender.JOURNAL_FULL : Appender.BACK_PRESSURED;
        }
        for (long requestId = firstId; requestId < firstId + count; requestId++)
        {
            outcomes.put(requestId, Appender.PENDING);
            answers.take(requestId, nowNs);
        }
        sender.sendReady(maxCommandLength(), nowNs);
        return firstId;
    }

    /**
     * Offers a producer's command, or its {@link CommandList} if the count is above 1.
     *
     * @return as {@link #offerAll}, or a code of {@link ProducerCore}.
     */
    public long produce(
        final long firstNumber, final DirectBuffer buffer, final int offset, final int length, final int count)
    {
        final long code = producer.failure() != null ? ProducerCore.FAILED :
            sessionId() == 0 ? obstacle() : producer.judge(firstNumber, count, window.size());
        return code != 0 ? code : count == 1 ? offer(buffer, offset, length) : offerAll(buffer, offset, length, count);
    }

    private long add(final DirectBuffer buffer, final int offset, final int length)
    {
        if (sessionId() == 0)
        {
            return obstacle();
        }
        if (length > maxCommandLength())
        {
            return Appender.TOO_LONG;
        }
        final long requestId = answers.hasRoom(window.nextRequestId()) ? window.add(buffer, offset, length) : 0;
        if (requestId == 0)
        {
            return members.isJournalFull() ? Appender.JOURNAL_FULL : Appender.BACK_PRESSURED;
        }
        outcomes.put(requestId, Appender.PENDING);
        return requestId;
    }

    /** Sends the commands offered since the last step. Call this before the connection does its work. */
    public int flush()
    {
        return window.isEmpty() ? 0 : sender.send(maxCommandLength(), nowNs);
    }

    /**
     * Sets the time and the handlers. Call this before messages of members are handed to this inbox.
     *
     * @param now          monotonic time in nanoseconds.
     * @param ackHandler   gets the outcomes of commands until the next call.
     * @param queryHandler gets the answers to queries.
     */
    public void onTime(final long now, final AckHandler ackHandler, final AnswerHandler queryHandler)
    {
        nowNs = now;
        handler = ackHandler;
        queries.onTime(now, queryHandler);
        members.onTime(now);
    }

    /** Sets the time of a client that has neither commands nor queries. */
    public void onTime(final long now)
    {
        onTime(now, NO_COMMANDS, NO_QUERIES);
    }

    /** Sends all messages that are due. */
    public int work()
    {
        return members.work(sessionId(), sender.ackedThrough()) + queries.work() + admin.work(nowNs) + workForSession();
    }

    private int workForSession()
    {
        if (members.changes() != knownChanges)
        {
            knownChanges = members.changes();
            sender.rewind(window.firstRequestId(), nowNs);
            sessionRequest.hurry();
        }
        if (members.leader() == Members.NOBODY || !isSessionWanted)
        {
            return 0;
        }
        if (sessionId() == 0)
        {
            return producer == null ? sessionRequest.open(links.outbox(members.leader()), nowNs) : openProducer();
        }
        sender.retry(nowNs);
        final int asked = answers.ask(
            links.outbox(members.leader()), members.changes(), window.firstRequestId() - 1, nowNs);
        final long refusal = window.isEmpty() ? 0 : refusalOf(window.firstRequestId());
        return asked + (refusal != 0 ? refuseFirst(refusal) : flush());
    }

    private int openProducer()
    {
        if (producer.failure() == null && members.isLeaderTooOld())
        {
            onProducerRejected(Proposal.OLDER_MEMBER, 0);
        }
        return producer.failure() == null ? sessionRequest.open(links.outbox(members.leader()), producer, nowNs) : 0;
    }

    /** Why this leader would reject a request that was acceptable to an earlier one; 0 if it would not. */
    private long refusalOf(final long requestId)
    {
        if (window.weight(requestId) > maxCommandLength())
        {
            return Appender.TOO_LONG;
        }
        return members.isLeaderTooOld() && window.groupSize(requestId) > 1 ? UNSUPPORTED : 0;
    }

    /**
     * Rejects the oldest request or group, which this leader would not accept. A session's requests have no gaps, and
     * another leader may have stored those already sent. So if any was sent, the session is closed first, and the
     * request is rejected in the next session.
     */
    private int refuseFirst(final long reason)
    {
        if (sender.hasSentAnything())
        {
            return sessionRequest.close(links.outbox(members.leader()), sessionId(), nowNs);
        }
        refuseUnsent(reason);
        return 1;
    }

    private void refuseUnsent(final long reason)
    {
        refuse(window.groupSize(window.firstRequestId()), reason);
        if (producer != null)
        {
            // The numbers of its later commands no longer follow the last one.
            refuse(window.size(), ProducerCore.OUT_OF_ORDER);
        }
    }

    private void refuse(final int count, final long reason)
    {
        for (int i = 0; i < count; i++)
        {
            final long requestId = window.firstRequestId();
            window.removeFirst();
            sender.skipRemoved();
            outcomes.put(requestId, reason);
            answers.take(requestId, nowNs);
            handler.onRefused(requestId, reason);
        }
    }

    /**
     * As {@link Appender#outcomeOf}.
     *
     * @return its sequence, or a code of {@link Appender}.
     */
    public long outcomeOf(final long requestId)
    {
        return outcomes.get(requestId, window.firstRequestId(), window.nextRequestId());
    }

    /**
     * As {@link Appender#obstacle}.
     *
     * @return a code of {@link Appender}; 0 if there is no obstacle.
     */
    public long obstacle()
    {
        return sessionId() == 0 && members.leader() != Members.NOBODY ? sessionRequest.obstacle() : members.obstacle();
    }

    /**
     * Asks the leader to close the session. Call this again, with {@link #work} and the messages of members, until it
     * returns true.
     */
    public boolean closeSession()
    {
        // The producer may continue on another connection, which a late response to this one must not disturb.
        isSessionWanted &= producer == null;
        if (isConnected())
        {
            links.outbox(members.leader()).sendCloseSession(sessionId());
        }
        return sessionId() == 0;
    }

    /**
     * Whether commands can be offered and sent.
     *
     * @return true if a session is open and a leader known.
     */
    public boolean isConnected()
    {
        return sessionId() != 0 && members.leader() != Members.NOBODY;
    }

    public QueryCore queries()
    {
        return queries;
    }

    public AdminRequests admin()
    {
        return admin;
    }

    public long sessionId()
    {
        return sender.sessionId();
    }

    public int inFlight()
    {
        return window.size();
    }

    /**
     * The longest command that can be offered now, in bytes.
     *
     * @return the minimum of the leader's limit, a frame's payload, and the size of the request buffer.
     */
    public int maxCommandLength()
    {
        final int taken = members.maxCommandLength() == 0 ? maxCommandLength : members.maxCommandLength();
        return Math.min(taken, Math.min(links.maxCommandLength(), maxBytes - RequestWindow.HEAD_LENGTH));
    }

    @Override
    public void onMemberState(final int memberId, final MemberState state)
    {
        if (members.noteCluster(state))
        {
            // The new cluster may lack acknowledged commands, and may have given this session id to another client.
            onSessionClosed(memberId, sessionId(), SessionEnd.UNKNOWN);
            queries.onClusterReplaced();
        }
        final boolean wasServing = members.isServing(memberId);
        members.onMemberState(memberId, state);
        if (!wasServing && members.isServing(memberId))
        {
            queries.onReturned(memberId);
        }
    }

    @Override
    public void onSessionOpened(final int memberId, final long repliedNonce, final long result)
    {
        if (sessionId() == 0 && sessionRequest.onAnswer(repliedNonce, result))
        {
            sender.begin(result, nowNs);
        }
    }

    @Override
    public void onProducerOpened(
        final int memberId, final long nonce, final long result, final long epoch, final ProducerState state)
    {
        if (producer == null || producer.failure() != null || !isSessionWanted || sessionId() != 0 ||
            !sessionRequest.isCurrent(nonce))
        {
            return;
        }
        if (!sessionRequest.onAnswer(nonce, result))
        {
            onProducerRejected(result, epoch);
            return;
        }
        final long firstNumber = producer.lastNumber() + 1;
        producer.onOpened(state);
        if (producer.failure() == null)
        {
            acknowledgeStored(firstNumber);
        }
        else
        {
            refuse(window.size(), ProducerCore.FAILED);
        }
        sender.begin(result, nowNs);
        if (wasGroupRejected && !window.isEmpty() && window.groupSize(window.firstRequestId()) > 1)
        {
            refuseUnsent(Appender.TOO_LONG);
        }
    }

    /** Completes the requests that the producer's previous session has stored, but not acknowledged. */
    private void acknowledgeStored(final long firstNumber)
    {
        long number = firstNumber;
        while (!window.isEmpty() && number <= producer.lastNumber())
        {
            final int size = window.groupSize(window.firstRequestId());
            if (number + size - 1 > producer.lastNumber())
            {
                // Another instance with the same epoch has appended a part of this group.
                refuse(window.size(), ProducerCore.OUT_OF_ORDER);
                return;
            }
            for (int i = 0; i < size; i++)
            {
                done(window.firstRequestId(), producer.sequenceOf(number + i), Acknowledged.WRITTEN);
            }
            number += size;
        }
    }

    private void onProducerRejected(final long code, final long epoch)
    {
        if (producer.onRejected(code, epoch, members.wasReplaced()))
        {
            sessionRequest.renew();
        }
        else if (producer.failure() != null)
        {
            refuse(window.size(), ProducerCore.FAILED);
        }
    }

    @Override
    public void onAcks(final int memberId, final AckRuns runs)
    {
        if (runs.sessionId() != sessionId())
        {
            return;
        }
        final Acknowledged durability = Acknowledged.ofCode(runs.durability());
        for (int i = 0; i < runs.size(); i++)
        {
            final long first = sender.requestId(runs.firstRequestId(i));
            for (int k = 0; k < runs.requests(i); k++)
            {
                // Skip duplicates, and requests that follow one whose acknowledgement was lost.
                final long place = first + k - window.firstRequestId();
                if (place >= 0 && !window.isEmpty() && place < window.groupSize(window.firstRequestId()))
                {
                    acknowledgeFirst(runs.firstSequence(i) + k - place, durability);
                }
            }
        }
    }

    /** Completes the oldest request or group. A group is one entry, so any of its acknowledgements counts for all. */
    private void acknowledgeFirst(final long firstSequence, final Acknowledged durability)
    {
        for (int i = 0, size = window.groupSize(window.firstRequestId()); i < size; i++)
        {
            if (producer != null)
            {
                producer.onAcknowledged(firstSequence + i);
            }
            done(window.firstRequestId(), firstSequence + i, durability);
        }
    }

    private void done(final long requestId, final long sequence, final Acknowledged durability)
    {
        final int length = window.length(requestId);
        window.removeFirst();
        sender.onAnswered(length, nowNs);
        outcomes.put(requestId, sequence);
        handler.onAck(requestId, sequence, durability);
    }

    @Override
    public void onExpected(final int memberId, final long session, final long requestId)
    {
        if (session == sessionId() && memberId == members.leader() && !members.isJournalFull())
        {
            sender.onExpected(requestId, nowNs);
        }
    }

    @Override
    public void onSessionClosed(final int memberId, final long session, final int reason)
    {
        if (session != sessionId())
        {
            return;
        }
        wasGroupRejected = reason == SessionEnd.CLOSED && !window.isEmpty() && refusalOf(window.firstRequestId()) == 0;
        sender.end();
        sessionRequest.renew();
        // Members discard a session's answers when it ends.
        answers.lose(window.firstRequestId() - 1, handler, nowNs);
        while (producer == null && !window.isEmpty() && sender.wasSent(window.firstRequestId()))
        {
            final long requestId = window.firstRequestId();
            window.removeFirst();
            outcomes.put(requestId, Appender.UNKNOWN);
            answers.take(requestId, nowNs);
            handler.onUnknown(requestId);
        }
    }

    @Override
    public void onResult(
        final int memberId,
        final long session,
        final long requestId,
        final long sequence,
        final DirectBuffer buffer,
        final int offset,
        final int length)
    {
        final long id = sender.requestId(requestId);
        // A new leader may resend results that an earlier leader already sent.
        final boolean isNew = answers.isWanted() ? answers.lacks(id) : id > resultThrough;
        if (session == sessionId() && isNew && id < window.nextRequestId())
        {
            resultThrough = Math.max(resultThrough, id);
            answers.take(id, length, nowNs);
            answer.wrap(buffer, 0, offset + length);
            handler.onResult(id, sequence, answer, offset, length);
            answer.wrap(answer, 0, 0);
        }
    }

    @Override
    public void onMachineAnswer(
        final int memberId,
        final long source,
        final long result,
        final DirectBuffer buffer,
        final int offset,
        final int length)
    {
        if (PendingQuery.isNonce(source))
        {
            queries.onAnswer(source, result, buffer, offset, length);
        }
        else if (source == sessionId())
        {
            // The leader hosts no state machine, so the acknowledged commands will get no answers.
            answers.lose(window.firstRequestId() - 1, handler, nowNs);
        }
    }

    @Override
    public void onAnswerPart(final int memberId, final AnswerPart part)
    {
        members.onAnswerPart(memberId);
        if (part.requestId() != AnswerPart.QUERY)
        {
            answers.onPart(nowNs);
        }
        longReplies.add(memberId, part, this);
    }

    @Override
    public void onAnswersLost(final int memberId, final long session, final long throughRequest)
    {
        if (session == sessionId())
        {
            answers.lose(Math.min(sender.requestId(throughRequest), window.firstRequestId() - 1), handler, nowNs);
        }
    }

    @Override
    public void onMemberList(final int memberId, final long nonce, final String addresses)
    {
        admin.onMemberList(memberId, nonce, addresses);
    }

    @Override
    public void onLogStatus(final int memberId, final long nonce, final LogStatus log)
    {
        admin.onLogStatus(memberId, nonce, log);
    }

    @Override
    public void onKeyStatus(final int memberId, final long nonce, final KeyStatus keys)
    {
        admin.onKeyStatus(memberId, nonce, keys);
    }

    @Override
    public void onNamedLogsStatus(final int memberId, final long nonce, final NamedLogsStatus namedLogs)
    {
        admin.onNamedLogsStatus(memberId, nonce, namedLogs);
    }

    @Override
    public void onPlacementStatus(final int memberId, final long nonce, final PlacementStatus placement)
    {
        admin.onPlacementStatus(memberId, nonce, placement);
    }

    @Override
    public void onLinkStatus(final int memberId, final long nonce, final LinkStatus link)
    {
        admin.onLinkStatus(memberId, nonce, link);
    }

    @Override
    public void onAlarm(final int memberId, final long nonce, final Alarm alarm)
    {
        admin.onAlarm(memberId, nonce, alarm);
    }

    @Override
    public void onStatus(final int memberId, final long nonce, final MemberStatus status)
    {
        admin.onStatus(memberId, nonce, status);
    }

    @Override
    public void onStartFound(final int memberId, final long nonce, final StartFound found)
    {
        admin.onReply(memberId, nonce, found);
    }

    @Override
    public void onSnapshotTaken(final int memberId, final long nonce, final SnapshotAnswer snapshot)
    {
        admin.onReply(memberId, nonce, snapshot);
    }

    @Override
    public void onMemberChanged(final int memberId, final long nonce, final long result, final boolean isDecided)
    {
        admin.onReply(memberId, nonce, new AdminRequests.Changed(result, isDecided));
    }

    @Override
    public void onSavedPosition(final int memberId, final long nonce, final SavedPosition position, final long result)
    {
        admin.onReply(memberId, nonce, new AdminRequests.Positioned(position, result));
    }
}
