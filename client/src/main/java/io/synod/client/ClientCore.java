// SPDX-License-Identifier: Apache-2.0
package io.synod.client;

import org.agrona.DirectBuffer;
import org.agrona.collections.LongLongConsumer;

import io.synod.AckHandler;
import io.synod.AnswerHandler;
import io.synod.Appender;
import io.synod.protocol.CommandList;
import io.synod.protocol.MemberSet;
import io.synod.protocol.Rejection;
import io.synod.session.ProducerState;
import io.synod.transport.client.AckRuns;
import io.synod.transport.client.AnswerPart;
import io.synod.transport.client.MachineMethod;
import io.synod.transport.client.MemberState;
import io.synod.transport.client.SessionEnd;
import io.synod.transport.upgrade.PreviousClientSchema;

/**
 * A client's connection to all members. It opens and closes the session, if there is one, and routes the members'
 * responses to the {@link PendingCommands}, the {@link QueryCore} and the {@link AdminRequests}. Single-threaded, with
 * no sockets and no clock.
 */
public final class ClientCore extends MemberCore
{
    /** For a connection that has no commands, or that is closing and has reported them. */
    public static final AckHandler NO_COMMANDS = NoRequests.INSTANCE;

    public static final AnswerHandler NO_QUERIES = NoRequests.INSTANCE;

    private final SessionRequest sessionRequest;
    private final PendingCommands commands;
    private final RequestSender sender;
    private final SessionDoubt doubt;
    private final AckRace race;
    private final QueryCore queries;
    private final AdminRequests admin;
    private final LongAnswers longAnswers = new LongAnswers();
    private final IdleTimer idle = new IdleTimer();
    private boolean isSessionWanted;
    private LongLongConsumer onSession = (formation, sessionId) -> {};
    /** The producer under whose name sessions are opened; null for an ordinary client. */
    private ProducerCore producer;
    /** Whether the last session has ended with {@link SessionEnd#TOO_LONG}. */
    private boolean wasAtomicRejected;
    private long knownChanges;

    /**
     * Creates a client that has no session yet.
     *
     * @param nearest          the member in this process, or {@link Members#NOBODY}. It gets the queries that any
     *                         member may answer, and may acknowledge commands.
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
        sessionRequest = new SessionRequest(seed, times.retryIntervalNs());
        commands =
            new PendingCommands(members, links, times.retryIntervalNs(), maxRequests, maxBytes, maxCommandLength);
        sender = commands.sender();
        doubt = new SessionDoubt(members, sender, times);
        race = new AckRace(members, sender, nearest, times);
        members.askForAcks(race::modeOf);
        queries = new QueryCore(members, links, times, nearest);
        admin = new AdminRequests(members, links, seed);
    }

    /** Creates a client without a command buffer, which makes only {@link #admin} requests. */
    public static ClientCore withoutCommands(final MemberLinks links, final ClientTimes times, final long seed)
    {
        return new ClientCore(links, times, Members.NOBODY, 1, 2 * RequestWindow.HEAD_LENGTH, 0, seed);
    }

    /** The code of {@link Appender} for a {@link Rejection}. */
    public static long codeOf(final long rejection)
    {
        return switch (Rejection.kind(rejection))
        {
            case Rejection.CONFLICT -> Appender.CONFLICT;
            case Rejection.TOO_OLD -> Appender.CONDITION_TOO_OLD;
            case Rejection.BEYOND_END -> Appender.CONDITION_BEYOND_END;
            default ->
                Rejection.cause(rejection) == Rejection.NOT_PERMITTED ? Appender.NOT_PERMITTED : Appender.LIMIT_REACHED;
        };
    }

    /** Opens a session when there is a leader, and another one whenever it ends. */
    public void wantSession()
    {
        isSessionWanted = true;
    }

    /** Reports the cluster's formation id and the id of each new session, before any command is sent in it. */
    public void onSession(final LongLongConsumer listener)
    {
        onSession = listener;
    }

    /** Opens sessions under a producer's name. Call this first, and then append only with {@link #produce}. */
    public void produceAs(final ProducerCore newProducer)
    {
        producer = newProducer;
        commands.produceAs(newProducer);
        wantSession();
    }

    /** Null unless this is a producer's connection. */
    public ProducerCore producer()
    {
        return producer;
    }

    public void wantAnswers()
    {
        wantSession();
        commands.wantAnswers();
    }

    /** As {@link Appender#offer}. Opens a session if there is none. */
    public long offer(final DirectBuffer buffer, final int offset, final int length)
    {
        wantSession();
        return sessionId() == 0 ? obstacle() : commands.add(buffer, offset, length, false);
    }

    /** As {@link #offer}. The handler also gets the state machine's answer, once, even across failovers. */
    public long submit(final DirectBuffer buffer, final int offset, final int length)
    {
        wantAnswers();
        return sessionId() == 0 ? obstacle() : commands.add(buffer, offset, length, true);
    }

    /**
     * Offers a {@link CommandList} of two or more commands, to be appended atomically in one entry. Each command gets a
     * request id and an outcome.
     *
     * @return the first request id; or a code of {@link Appender}.
     */
    public long offerAll(final DirectBuffer list, final int offset, final int length, final int count)
    {
        wantSession();
        return sessionId() == 0 ? obstacle() : commands.addAll(list, offset, length, count);
    }

    /**
     * As {@link #offerAll}, for a list from {@link TaggedCommands}. With {@code expectsAnswer}, a single command is
     * like one of {@link #submit}.
     */
    public long offerTagged(final DirectBuffer list, final int length, final int count, final boolean expectsAnswer)
    {
        wantSession();
        return sessionId() == 0 ? obstacle() : commands.addTagged(list, length, count, expectsAnswer);
    }

    /**
     * Offers a producer's command, or a {@link CommandList} if {@code count} is greater than 1.
     *
     * @return as {@link #offerAll}, or a code of {@link ProducerCore}.
     */
    public long produce(
        final long firstNumber, final DirectBuffer buffer, final int offset, final int length, final int count)
    {
        final long code = producer.failure() != null ? ProducerCore.FAILED :
            sessionId() == 0 ? obstacle() : producer.validate(firstNumber, count, commands.size());
        return code != 0 ? code : count == 1 ? offer(buffer, offset, length) : offerAll(buffer, offset, length, count);
    }

    /** Sends the commands offered since the last poll. Call this before the connection's {@code work} method. */
    public int flush()
    {
        return commands.flush();
    }

    /**
     * Sets the time and the handlers. Call this before passing members' messages to this object.
     *
     * @param now          monotonic time in nanoseconds.
     * @param ackHandler   gets the outcomes of commands until the next call.
     * @param queryHandler gets the answers to queries.
     */
    public void onTime(final long now, final AckHandler ackHandler, final AnswerHandler queryHandler)
    {
        nowNs = now;
        commands.onTime(now, ackHandler);
        queries.onTime(now, queryHandler);
        members.onTime(now);
    }

    public void onTime(final long now)
    {
        onTime(now, NO_COMMANDS, NO_QUERIES);
    }

    /** Call this with the wall clock's time after passing members' messages, and before {@link #work}. */
    public void onHeard(final long timeMs)
    {
        doubt.onHeard(timeMs);
    }

    /** Call this with the wall clock's time before offering commands, in case the machine has just woken from sleep. */
    public void checkSilence(final long timeMs)
    {
        doubt.check(timeMs);
    }

    public int work()
    {
        if (idle.poll(commands.firstRequestId() + queries.askedCount(), nowNs))
        {
            trim();
        }
        race.work(nowNs);
        return members.work(sessionId(), sender.ackedThrough()) + queries.work() + admin.work(nowNs) + workForSession();
    }

    private int workForSession()
    {
        if (members.changes() != knownChanges)
        {
            knownChanges = members.changes();
            commands.rewind();
            sessionRequest.clearRetryTimer();
            doubt.askAgain();
        }
        if (members.leader() == Members.NOBODY || !isSessionWanted)
        {
            return 0;
        }
        if (sessionId() == 0)
        {
            return producer == null ? sessionRequest.open(links.outbox(members.leader()), nowNs) : openProducer();
        }
        doubt.work(nowNs);
        final int asked = commands.retry();
        final long refusal = commands.refusalOfFirst();
        return asked + (refusal != 0 ? refuseFirst(refusal) : flush());
    }

    private int openProducer()
    {
        return producer.failure() == null ? sessionRequest.open(links.outbox(members.leader()), producer, nowNs) : 0;
    }

    /**
     * Fails the oldest request or atomic append, because the current leader would not accept it. If any request was
     * already sent in this session, the session is closed first, and the request fails in the next session. The session
     * must end because another leader might have stored the sent requests, and a session's request ids must have no
     * gaps.
     */
    private int refuseFirst(final long reason)
    {
        if (sender.hasSentAnything())
        {
            return sessionRequest.close(links.outbox(members.leader()), sessionId(), nowNs);
        }
        commands.refuseFirst(reason);
        return 1;
    }

    /** As {@link Appender#obstacle}. */
    public long obstacle()
    {
        return sessionId() == 0 && members.leader() != Members.NOBODY ? sessionRequest.obstacle() : members.obstacle();
    }

    /** Whether commands or queries wait for an answer, while the leader's state machine is stuck. */
    public boolean waitsForStuckMachine()
    {
        return (commands.awaitsAnswers() || queries.waiting() > 0) && members.leader() != Members.NOBODY &&
            MemberSet.contains(members.stuck(), members.leader());
    }

    /** Asks the leader to close the session. Repeat this call, and keep polling, until it returns true. */
    public boolean closeSession()
    {
        // Do not reopen a producer's session. The producer may continue on another connection, and a late response on
        // this connection must not disturb it.
        isSessionWanted &= producer == null;
        if (isConnected())
        {
            links.outbox(members.leader()).sendCloseSession(sessionId());
        }
        return sessionId() == 0;
    }

    /** Whether a session is open and a leader is known, so that commands can be offered and sent. */
    public boolean isConnected()
    {
        return sessionId() != 0 && members.leader() != Members.NOBODY;
    }

    /** Holds back the commands or queries that have not been sent yet, while their answers could not be stored. */
    public void pause(final boolean areCommandsPaused, final boolean areQueriesPaused)
    {
        sender.pause(areCommandsPaused);
        queries.pause(areQueriesPaused);
    }

    /** The size of the buffer for commands, in bytes. */
    public int bufferLength()
    {
        return commands.bufferLength();
    }

    /** Frees the buffers for requests, if they are large and empty. {@link #work} does that after an idle second. */
    public void trim()
    {
        commands.trim();
        queries.trim();
    }

    public QueryCore queries()
    {
        return queries;
    }

    @Override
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
        return commands.size();
    }

    /** The longest command that can be offered now, in bytes. */
    public int maxCommandLength()
    {
        return commands.maxCommandLength();
    }

    @Override
    public void onMemberState(final int memberId, final MemberState state)
    {
        if (members.checkReplaced(state))
        {
            // End the session, because another cluster has replaced the original one. The new cluster may lack
            // acknowledged commands, and may have given this session id to another client.
            endSession(SessionEnd.UNKNOWN);
            commands.onClusterReplaced();
            queries.onClusterReplaced();
        }
        final boolean wasServing = members.isServing(memberId);
        members.onMemberState(memberId, state);
        if (!wasServing && members.isServing(memberId))
        {
            queries.onReconnected(memberId);
        }
        doubt.onMemberState(memberId, state, nowNs);
    }

    @Override
    public void onSessionOpened(final int memberId, final long repliedNonce, final long result)
    {
        if (sessionId() == 0 && sessionRequest.onReply(repliedNonce, result))
        {
            sender.begin(result, nowNs);
            onSession.accept(members.formation(), result);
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
        if (!sessionRequest.onReply(nonce, result))
        {
            onProducerRejected(result, epoch);
            return;
        }
        final long firstNumber = producer.lastNumber() + 1;
        producer.onOpened(state);
        if (producer.failure() == null)
        {
            commands.acknowledgeStored(firstNumber);
        }
        else
        {
            commands.refuseAll(ProducerCore.FAILED);
        }
        sender.begin(result, nowNs);
        onSession.accept(members.formation(), result);
        if (wasAtomicRejected && commands.startsWithAtomic())
        {
            commands.refuseFirst(Appender.TOO_LONG);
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
            commands.refuseAll(ProducerCore.FAILED);
        }
    }

    @Override
    public void onAcks(final int memberId, final AckRuns runs)
    {
        if (runs.sessionId() == sessionId())
        {
            commands.onAcks(runs);
            race.onAcks(memberId, nowNs);
        }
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
        // The leader may know the outcomes that this member has forgotten.
        final boolean awaitsLeader = commands.isInDoubt() && memberId != members.leader();
        if (session == sessionId() && !(reason == SessionEnd.UNKNOWN && awaitsLeader))
        {
            final boolean isTooLong = PreviousClientSchema.mayMeanTooLong(members.versionOf(memberId), reason) &&
                commands.size() > 0 && commands.refusalOfFirst() == 0;
            endSession(isTooLong ? SessionEnd.TOO_LONG : reason);
        }
    }

    @Override
    public void onSessionExpired(final int memberId, final long session, final long lastRequestId)
    {
        // Until a member has sent its state, it may belong to a cluster that has replaced the session's.
        if (session != sessionId() || !members.isServing(memberId))
        {
            return;
        }
        if (commands.isInDoubt() && lastRequestId > commands.acknowledgedNumber() &&
            sender.wasSent(sender.requestId(lastRequestId)))
        {
            // The response to the next keep-alive has the missing acknowledgements.
            commands.onAnswersLost();
            return;
        }
        if (lastRequestId == commands.acknowledgedNumber())
        {
            sender.forgetSent();
        }
        endSession(SessionEnd.EXPIRED);
    }

    private void endSession(final int reason)
    {
        wasAtomicRejected = reason == SessionEnd.TOO_LONG;
        sender.end();
        sessionRequest.renew();
        commands.onSessionEnded();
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
        if (session == sessionId())
        {
            commands.onResult(requestId, sequence, buffer, offset, length);
        }
    }

    @Override
    public void onMachineAnswer(
        final int memberId,
        final long nonce,
        final long result,
        final DirectBuffer buffer,
        final int offset,
        final int length)
    {
        queries.onAnswer(nonce, result, buffer, offset, length);
    }

    @Override
    public void onNoMachine(final int memberId, final long session)
    {
        if (session == sessionId())
        {
            commands.onAnswersLost();
        }
    }

    @Override
    public void onAnswerPart(final int memberId, final AnswerPart part)
    {
        members.onAnswerPart(memberId);
        if (part.requestId() != AnswerPart.QUERY)
        {
            commands.onAnswerPart();
        }
        longAnswers.add(memberId, part, this);
    }

    @Override
    public void onAnswersLost(final int memberId, final long session, final long throughRequest)
    {
        if (session == sessionId())
        {
            commands.onAnswersLost(throughRequest);
        }
    }

    @Override
    public void onCommandSkipped(final int memberId, final long session, final long requestId)
    {
        if (session == sessionId())
        {
            commands.onSkipped(requestId);
        }
    }

    @Override
    public void onMachineStuck(final int memberId, final MachineMethod method)
    {
        super.onMachineStuck(memberId, method);
        if (method == MachineMethod.SNAPSHOT)
        {
            queries.onPaused(memberId);
        }
    }
}
