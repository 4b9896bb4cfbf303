// SPDX-License-Identifier: Apache-2.0
package io.synod.simulator.application;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.LongToIntFunction;

import io.synod.Append;
import io.synod.Appender;
import io.synod.CommandHandler;
import io.synod.Consistency;
import io.synod.LogProducer;
import io.synod.OrderedLog;
import io.synod.ProducerOptions;
import io.synod.Querier;
import io.synod.Start;
import io.synod.Subscription;
import io.synod.SynodException;
import io.synod.failure.Reason;
import io.synod.simulator.ProgramLog;
import io.synod.simulator.cluster.ClientListener;
import io.synod.simulator.cluster.SimLink;
import io.synod.simulator.cluster.SimLinks;
import io.synod.simulator.cluster.SimSession;
import io.synod.simulator.environment.SimFuture;
import io.synod.support.AppendPart;

/**
 * The log that a user's program calls in a simulated process. Commands and queries go through one production {@code
 * ClientCore}, and their futures complete in virtual time.
 */
final class SimLog implements ProgramLog, ClientListener
{
    private static final int LONGEST = 1 << 20;

    /** A command that waits until there is a session with capacity for it. */
    @SuppressWarnings("ArrayRecordComponent") // Instances are never compared.
    private record Unsent(int number, byte[] command, boolean wantsAnswer, Append append)
    {
    }

    private final SimProgram program;
    private final SimProcess process;
    private final Application application;
    private final ArrayDeque<Unsent> unsent = new ArrayDeque<>();
    private final Map<Integer, SimFuture<Long>> sequences = new TreeMap<>();
    private final Map<Integer, SimFuture<byte[]>> answers = new TreeMap<>();
    /** The links and the session are null until the first request. */
    private SimLinks links;
    private SimSession session;
    private boolean isCalm;
    private boolean isClosed;

    SimLog(final SimProgram program, final SimProcess process)
    {
        this.program = program;
        this.process = process;
        application = program.application;
    }

    // Called by the program.

    @Override
    public CompletableFuture<Long> append(final byte[] command)
    {
        final SimFuture<Long> future = newFuture(command);
        if (admit(future))
        {
            sequences.put(send(command, false), future);
        }
        return future;
    }

    @Override
    public CompletableFuture<byte[]> submit(final byte[] command)
    {
        final SimFuture<byte[]> future = newFuture(command);
        if (admit(future))
        {
            answers.put(send(command, true), future);
        }
        return future;
    }

    @Override
    public CompletableFuture<byte[]> query(final byte[] query, final Consistency consistency)
    {
        Objects.requireNonNull(consistency, "consistency must not be null");
        final SimFuture<byte[]> future = newFuture(query);
        if (admit(future))
        {
            connect();
            final int number = program.nextNumber();
            application.onQuery(program.client, number, query.clone(), consistency);
            answers.put(number, future);
            session.ask(number, query, consistency);
        }
        return future;
    }

    @Override
    public CompletableFuture<Long> appendAsync(final byte[] command)
    {
        return append(command);
    }

    @Override
    public CompletableFuture<Long> publishAsync(final Append append)
    {
        final int length = SimAppends.lengthOf(append);
        final SimFuture<Long> future = newFuture(new byte[length]);
        if (admit(future))
        {
            connect();
            application.onLength(length);
            int last = 0;
            for (final AppendPart part : append.parts())
            {
                last = program.nextNumber();
                application.onCommand(program.client, last, part.command().clone());
            }
            final int first = last + 1 - append.parts().size();
            unsent.add(new Unsent(first, null, false, append));
            sequences.put(first, future);
        }
        return future;
    }

    @Override
    public CompletableFuture<byte[]> submitAsync(final byte[] command)
    {
        return submit(command);
    }

    @Override
    public CompletableFuture<byte[]> queryAsync(final byte[] query, final Consistency consistency)
    {
        return query(query, consistency);
    }

    private <T> SimFuture<T> newFuture(final byte[] asked)
    {
        Objects.requireNonNull(asked, "a command or query must not be null");
        if (asked.length > LONGEST)
        {
            throw new IllegalArgumentException(
                "a command of " + asked.length + " bytes is longer than " + LONGEST + ", the limit of simulations");
        }
        return new SimFuture<>(process.executor());
    }

    /**
     * Returns whether a request may be sent. If the log is closed, fails the future. If the log is open but the process
     * is dead, the future never completes.
     */
    private boolean admit(final SimFuture<?> future)
    {
        if (isClosed)
        {
            future.completeExceptionally(notSent());
        }
        return !isClosed && process.isAlive();
    }

    private static RuntimeException notSent()
    {
        return new SynodException(Reason.CLOSED, "the log was closed before this was sent");
    }

    private void connect()
    {
        if (session == null)
        {
            links = program.clients.newLinks(program.random);
            session = new SimSession(program.client, program.clients, links, program.random.nextLong(), this);
            if (isCalm)
            {
                links.calm();
            }
        }
    }

    private int send(final byte[] command, final boolean wantsAnswer)
    {
        connect();
        final int number = program.nextNumber();
        application.onCommand(program.client, number, command.clone());
        unsent.add(new Unsent(number, command.clone(), wantsAnswer, null));
        return number;
    }

    @Override
    public Subscription subscribe(final String name, final Start start, final CommandHandler handler)
    {
        throw needsThread("subscribe");
    }

    @Override
    public OrderedLog filter(final String... patterns)
    {
        throw needsThread("filter");
    }

    @Override
    public Querier newQuerier()
    {
        throw needsThread("newQuerier");
    }

    @Override
    public CompletableFuture<Long> appendAll(final List<byte[]> commands)
    {
        throw new UnsupportedOperationException("a simulated program cannot call appendAll");
    }

    @Override
    public CompletableFuture<Long> appendAllAsync(final List<byte[]> commands)
    {
        throw new UnsupportedOperationException("a simulated program cannot call appendAllAsync");
    }

    @Override
    public CompletableFuture<LogProducer> openProducer(final String name, final ProducerOptions options)
    {
        throw new UnsupportedOperationException("a simulated program cannot call openProducer");
    }

    @Override
    public boolean isOwn(final long sessionId)
    {
        throw new UnsupportedOperationException("a simulated program cannot call isOwn");
    }

    @Override
    public CompletableFuture<Long> endSequence()
    {
        return CompletableFuture.failedFuture(
            new SynodException(Reason.UNSUPPORTED, "a simulated program's log does not report its end"));
    }

    @Override
    public int logId()
    {
        return 0;
    }

    @Override
    public String logName()
    {
        return "@default";
    }

    @Override
    public void close()
    {
        if (!isClosed && process.isAlive())
        {
            isClosed = true;
            unsent.forEach(command -> onNoAnswer(program.client, command.number, notSent()));
            if (session != null)
            {
                session.loseAll("the log was closed before this was acknowledged or answered");
                session.close();
            }
            crash();
        }
    }

    // Called by the simulator.

    void poll(final long nowNs)
    {
        if (isClosed || session == null)
        {
            return;
        }
        session.poll(nowNs);
        while (!unsent.isEmpty() &&
            offer(unsent.peek()))
        {
            unsent.remove();
        }
        session.core.flush();
    }

    private boolean offer(final Unsent next)
    {
        return next.append == null ?
            session.offer(next.number, next.command, next.wantsAnswer) : session.publish(next.number, next.append);
    }

    void calm()
    {
        isCalm = true;
        if (links != null)
        {
            links.calm();
        }
    }

    void crash()
    {
        if (links != null)
        {
            links.crash();
        }
    }

    List<SimLink> linksTo(final int memberId)
    {
        return links == null ? List.of() : List.of(links.link(memberId));
    }

    boolean isWaiting()
    {
        return !sequences.isEmpty() || !answers.isEmpty();
    }

    String describe()
    {
        final List<Integer> waiting = new ArrayList<>(sequences.keySet());
        waiting.addAll(answers.keySet());
        return "it is waiting for the result of request " + waiting.get(0) +
            (waiting.size() == 1 ? "" : ", and " + (waiting.size() - 1) + " more");
    }

    @Override
    public void onSession(final int client, final long sessionId, final LongToIntFunction numbersOfSession)
    {
        application.onSession(client, sessionId, numbersOfSession);
    }

    @Override
    public void onAcknowledged(final int client, final int number, final long sequence)
    {
        application.onAcknowledged(client, number, sequence);
        final SimFuture<Long> future = sequences.remove(number);
        if (future != null)
        {
            process.after(0, () -> future.complete(sequence));
        }
    }

    @Override
    public void onAnswer(final int client, final int number, final long sequence, final byte[] answer)
    {
        application.onAnswer(client, number, sequence, answer);
        final SimFuture<byte[]> future = answers.remove(number);
        process.after(0, () -> future.complete(answer));
    }

    @Override
    public void onNoAnswer(final int client, final int number, final RuntimeException reason)
    {
        application.onNoAnswer(client, number, reason);
        final SimFuture<?> future = sequences.containsKey(number) ? sequences.remove(number) : answers.remove(number);
        // Only the first command of a group has a future.
        if (future != null)
        {
            process.after(0, () -> future.completeExceptionally(reason));
        }
    }

    private static UnsupportedOperationException needsThread(final String method)
    {
        return new UnsupportedOperationException("a program in a simulation has submit, append and query, but not " +
            method + ": that needs a thread of its own");
    }

    @Override
    public Appender newAppender()
    {
        throw needsThread("newAppender");
    }

    @Override
    public Appender newSubmitter()
    {
        throw needsThread("newSubmitter");
    }

    @Override
    public Subscription subscribe(final Start start, final CommandHandler handler)
    {
        throw needsThread("subscribe");
    }

    @Override
    public Subscription subscribe(final String name, final long fromSequence, final CommandHandler handler)
    {
        throw needsThread("subscribe");
    }

    @Override
    public boolean awaitLeader(final Duration timeout)
    {
        throw needsThread("awaitLeader");
    }
}
