// SPDX-License-Identifier: Apache-2.0
package io.synod.simulator.cluster;

import java.util.ArrayList;
import java.util.List;

import org.agrona.BitUtil;
import org.agrona.DirectBuffer;
import org.agrona.collections.Long2LongHashMap;
import org.agrona.concurrent.UnsafeBuffer;

import io.synod.AckHandler;
import io.synod.Acknowledged;
import io.synod.AnswerHandler;
import io.synod.Append;
import io.synod.Appender;
import io.synod.ConflictException;
import io.synod.Consistency;
import io.synod.SynodException;
import io.synod.UnknownOutcomeException;
import io.synod.client.ClientCore;
import io.synod.client.Members;
import io.synod.client.TaggedCommands;
import io.synod.failure.Reason;
import io.synod.simulator.check.OrderChecker;
import io.synod.simulator.check.Violation;
import io.synod.support.Buffers;

/**
 * Sends a client's commands and queries through the production {@link ClientCore}, opening new sessions as needed.
 * Reports each outcome to the listener.
 */
public final class SimSession implements AckHandler
{
    public static final AnswerHandler NO_QUERIES = (queryId, sequence, buffer, offset, length) ->
    {
        throw new IllegalStateException("an answer arrived for a query that was never sent: " + queryId);
    };
    public static final int WINDOW_REQUESTS = 8;
    private static final int REQUEST_HEADER_LENGTH = 64;

    /** An offered command. It has ended once no further outcome can arrive for it. */
    private static final class Request
    {
        private final int number;
        private final boolean wantsAnswer;
        private boolean isAcknowledged;
        private boolean isAnswered;

        private Request(final int number, final boolean wantsAnswer)
        {
            this.number = number;
            this.wantsAnswer = wantsAnswer;
            isAnswered = !wantsAnswer;
        }

        private boolean hasEnded()
        {
            return isAcknowledged && isAnswered;
        }
    }

    private final int client;
    private final SimLinks links;
    private final OrderChecker order;
    private final ClientListener listener;
    public final ClientCore core;
    /** The offered commands, indexed by request id. */
    private final List<Request> requests = new ArrayList<>();
    /** The numbers of the unanswered queries, by query id. */
    private final Long2LongHashMap queries = new Long2LongHashMap(0);
    private final AnswerHandler queryHandler = new AnswerHandler()
    {
        @Override
        public void onAnswer(
            final long queryId, final long sequence, final DirectBuffer buffer, final int offset, final int length)
        {
            listener.onAnswer(client, (int)queries.remove(queryId), sequence, Buffers.copy(buffer, offset, length));
        }

        @Override
        public void onRefused(final long queryId, final long reason)
        {
            listener.onNoAnswer(
                client, (int)queries.remove(queryId), SynodException.of(reason));
        }
    };
    private long sessionBefore;
    private long outcomeThrough;

    public SimSession(
        final int client,
        final SimClients clients,
        final SimLinks links,
        final long seed,
        final ClientListener listener)
    {
        this.client = client;
        this.links = links;
        order = clients.order;
        this.listener = listener;
        final int maxLength = clients.options.limits().maxCommandLength();
        core = new ClientCore(links, clients.times(), Members.NOBODY, WINDOW_REQUESTS,
            BitUtil.findNextPositivePowerOfTwo(4 * (maxLength + REQUEST_HEADER_LENGTH)), maxLength, seed);
        links.deliverRepliesTo(core);
    }

    public void poll(final long nowNs)
    {
        core.onTime(nowNs, this, queryHandler);
        links.pollReplies();
        if (core.sessionId() != sessionBefore)
        {
            sessionBefore = core.sessionId();
            final long base = outcomeThrough;
            if (sessionBefore != 0)
            {
                final long sessionId = sessionBefore;
                listener.onSession(client, sessionId,
                    place -> requests.get((int)(base + order.requestIdOf(sessionId, place)) - 1).number);
            }
        }
        core.work();
    }

    /**
     * Offers a command. Returns false if there is no session, or no capacity. If {@code wantsAnswer} is false, the
     * command needs only an acknowledgement.
     */
    public boolean offer(final int number, final byte[] command, final boolean wantsAnswer)
    {
        final UnsafeBuffer bytes = new UnsafeBuffer(command);
        final long requestId =
            wantsAnswer ? core.submit(bytes, 0, command.length) : core.offer(bytes, 0, command.length);
        return requestId > 0 && requests.add(new Request(number, wantsAnswer));
    }

    /** As {@link #offer}, for an append whose commands get consecutive numbers. They need only an acknowledgement. */
    public boolean publish(final int firstNumber, final Append append)
    {
        final DirectBuffer list = TaggedCommands.of(append);
        final int count = append.parts().size();
        final boolean isTaken = core.offerTagged(list, list.capacity(), count, false) > 0;
        for (int i = 0; i < count && isTaken; i++)
        {
            requests.add(new Request(firstNumber + i, false));
        }
        return isTaken;
    }

    public void ask(final int number, final byte[] query, final Consistency consistency)
    {
        final long queryId =
            core.queries().ask(consistency.leastSequence(), new UnsafeBuffer(query), 0, query.length);
        if (queryId > 0)
        {
            queries.put(queryId, number);
        }
        else
        {
            listener.onNoAnswer(client, number, SynodException.of(queryId));
        }
    }

    public void close()
    {
        core.closeSession();
        core.members().disconnect();
    }

    public long waiting()
    {
        return requests.stream().filter(request -> !request.hasEnded()).count();
    }

    public boolean isAsking()
    {
        return !queries.isEmpty();
    }

    /** Fails all pending requests, after the client has crashed or closed. Pending commands get an unknown outcome. */
    public void loseAll(final String reason)
    {
        final RuntimeException unknown = new UnknownOutcomeException(reason);
        requests.stream().filter(request -> !request.hasEnded()).forEach(
            request -> listener.onNoAnswer(client, request.number, unknown));
        queries.values().forEach(
            number -> listener.onNoAnswer(client, (int)(long)number, new SynodException(Reason.CLOSED, reason)));
        queries.clear();
    }

    @Override
    public void onAck(final long requestId, final long sequence, final Acknowledged durability)
    {
        final Request request = requests.get((int)requestId - 1);
        outcomeThrough = requestId;
        request.isAcknowledged = true;
        listener.onAcknowledged(client, request.number, sequence);
    }

    @Override
    public void onUnknown(final long requestId)
    {
        outcomeThrough = requestId;
        end(requestId, "the session ended before request " + requestId + " was acknowledged");
    }

    @Override
    public void onConflict(final long requestId, final long sequence)
    {
        onRejected(requestId, new ConflictException(sequence));
    }

    @Override
    public void onRefused(final long requestId, final long reason)
    {
        onRejected(requestId, reason == Appender.AFTER_GAP ?
            new UnknownOutcomeException(Reason.AFTER_GAP, Appender.describe(reason)) : SynodException.of(reason));
    }

    @Override
    public void onReplaced(final long requestId, final long sequence, final long reason)
    {
        if (requests.get((int)requestId - 1).wantsAnswer)
        {
            onAck(requestId, sequence, Acknowledged.WRITTEN);
        }
        else
        {
            onRefused(requestId, reason);
        }
    }

    private void onRejected(final long requestId, final RuntimeException reason)
    {
        final Request request = requests.get((int)requestId - 1);
        outcomeThrough = requestId;
        request.isAcknowledged = true;
        request.isAnswered = true;
        listener.onNoAnswer(client, request.number, reason);
    }

    @Override
    public void onAnswerLost(final long requestId)
    {
        Violation.check(core.sessionId() == 0, "V2",
            "client {} lost the result of request {}, although its session is still open", client, requestId);
        end(requestId, "the command is in the log, but no member has the result of request " + requestId +
            ": its session has ended");
    }

    private void end(final long requestId, final String reason)
    {
        final Request request = requests.get((int)requestId - 1);
        final boolean isUnreported = request.wantsAnswer ? !request.isAnswered : !request.isAcknowledged;
        request.isAcknowledged = true;
        request.isAnswered = true;
        if (isUnreported)
        {
            listener.onNoAnswer(client, request.number, new UnknownOutcomeException(reason));
        }
    }

    @Override
    public void onResult(
        final long requestId, final long sequence, final DirectBuffer buffer, final int offset, final int length)
    {
        final Request request = requests.get((int)requestId - 1);
        if (request.wantsAnswer)
        {
            request.isAnswered = true;
            listener.onAnswer(client, request.number, sequence, Buffers.copy(buffer, offset, length));
        }
    }
}
