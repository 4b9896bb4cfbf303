// SPDX-License-Identifier: Apache-2.0
package io.synod.simulator.application;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.stream.IntStream;

import org.agrona.DirectBuffer;

import io.synod.failure.Reason;
import io.synod.simulator.check.Violation;
import io.synod.simulator.cluster.ClientProcess;
import io.synod.simulator.cluster.SessionSpy;
import io.synod.simulator.cluster.SimCluster;
import io.synod.simulator.cluster.WholeClient;
import io.synod.support.Causes;

/**
 * Tells the {@link Application} what becomes of one client's futures, and which commands each session has. Futures do
 * not reveal their sessions, or the state that has answered a query, so it reads those from the client's frames.
 */
final class RequestRecorder implements SessionSpy
{
    private static final class Request
    {
        private final int number;
        private final CompletableFuture<?> future;
        /** The session in which the command was last sent; null before that, and for a query. */
        private Session session;
        /** The sequence in the frame that has completed a query's future; -1 before that. */
        private long sequence = -1;

        private Request(final int number, final CompletableFuture<?> future)
        {
            this.number = number;
            this.future = future;
        }
    }

    /** {@code numbers} has the number of each command that was sent, in the order of the request ids. */
    private record Session(long nonce, long id, long formation, List<Integer> numbers)
    {
    }

    private final int client;
    private final SimCluster cluster;
    private final Application application;
    private final ClientProcess process;
    /** By number, the requests whose outcomes have not been reported. */
    private final Map<Integer, Request> waiting = new TreeMap<>();
    private final Deque<Request> commands = new ArrayDeque<>();
    private final Map<Long, Session> sessions = new HashMap<>();
    private boolean isClosing;

    RequestRecorder(
        final int client, final SimCluster cluster, final Application application, final ClientProcess process)
    {
        this.client = client;
        this.cluster = cluster;
        this.application = application;
        this.process = process;
    }

    /** Records commands with consecutive numbers. The result of the returned future is the first one's sequence. */
    CompletableFuture<Long> append(final int firstNumber, final int count, final CompletableFuture<Long> future)
    {
        for (int i = 0; i < count; i++)
        {
            commands.add(new Request(firstNumber + i, future));
        }
        return watch(new Request(firstNumber, future), future, sequence -> IntStream.range(0, count)
            .forEach(i -> application.onAcknowledged(client, firstNumber + i, sequence + i)));
    }

    CompletableFuture<byte[]> submit(final int number, final CompletableFuture<byte[]> future)
    {
        commands.add(new Request(number, future));
        return watch(commands.getLast(), future, answer -> application.onResult(client, number, answer));
    }

    CompletableFuture<byte[]> query(final int number, final CompletableFuture<byte[]> future)
    {
        final Request query = new Request(number, future);
        return watch(query, future, answer ->
        {
            Violation.check(query.sequence >= 0, "I14", "query {} of client {} has a result that no member has sent",
                number, client);
            application.onAnswer(client, number, query.sequence, answer);
        });
    }

    /** Returns a future that completes after the checks. They run in their own event, where nothing catches them. */
    private <T> CompletableFuture<T> watch(
        final Request request, final CompletableFuture<T> future, final Consumer<T> onSuccess)
    {
        final CompletableFuture<T> checked = new CompletableFuture<>();
        waiting.put(request.number, request);
        final CompletableFuture<T> unused = future.whenComplete((value, failure) -> process.after(0, () ->
        {
            waiting.remove(request.number);
            if (failure == null)
            {
                onSuccess.accept(value);
                checked.complete(value);
            }
            else
            {
                onFailure(request, failure);
                checked.completeExceptionally(failure);
            }
        }));
        return checked;
    }

    private void onFailure(final Request request, final Throwable failure)
    {
        WholeClient.checkExpected(failure);
        final Session session = request.session;
        Violation.check(session == null || !Causes.hasReason(failure, Reason.RESULT_LOST) || isClosing ||
            session.formation != cluster.formation || cluster.order.isClosed(session.id), "V2",
            "client {} lost the result of request {}, although its session is still open", client, request.number);
        application.onNoAnswer(client, request.number);
    }

    /** From now on, the client may give up on results. */
    void onClosing()
    {
        isClosing = true;
    }

    void onCrash()
    {
        waiting.keySet().forEach(number -> application.onNoAnswer(client, number));
    }

    /** The numbers of the requests that have no outcome yet, in ascending order. */
    Set<Integer> waiting()
    {
        return waiting.keySet();
    }

    @Override
    public void onOpened(final long nonce, final long sessionId)
    {
        if (!sessions.containsKey(sessionId) || sessions.get(sessionId).nonce != nonce)
        {
            final Session session = new Session(nonce, sessionId, cluster.formation, new ArrayList<>());
            sessions.put(sessionId, session);
            application.onSession(client, sessionId,
                place -> session.numbers.get((int)cluster.order.requestIdOf(sessionId, place) - 1));
        }
    }

    @Override
    public void afterAnswer(final long sequence)
    {
        waiting.values().stream().filter(request -> request.sequence < 0 && request.future.isDone())
            .forEach(request -> request.sequence = sequence);
    }

    /** A new request id belongs to the oldest command that has no outcome, and was not yet sent in the session. */
    @Override
    @SuppressWarnings("ReferenceEquality") // A restored cluster may reuse the id of a session.
    public void onSent(final long sessionId, final long requestId, final DirectBuffer buffer, final int offset)
    {
        final Session session = sessions.get(sessionId);
        if (requestId > session.numbers.size())
        {
            commands.removeIf(command -> command.future.isDone());
            final Request next = commands.stream().filter(command -> command.session != session).findFirst()
                .orElseThrow(() -> new Violation("I14", "client " + client + " sent a command that has an outcome"));
            next.session = session;
            session.numbers.add(next.number);
        }
    }
}
