// SPDX-License-Identifier: Apache-2.0
package io.synod.simulator.application;

import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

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
import io.synod.client.logs.Starts;
import io.synod.failure.Reason;
import io.synod.simulator.ProgramLog;
import io.synod.simulator.environment.SimExecutor;
import io.synod.simulator.environment.SimListeners;

/**
 * The log that a user's program calls: a production client whose requests are recorded for the checks, and whose
 * futures do not let the program block.
 */
final class ProcessLog implements ProgramLog, SimListeners
{
    private static final int LONGEST = 1 << 20;

    private final SimProcess process;
    private final SimProgram program;
    private final Application application;
    /** The client, or a filtered view of it. */
    private final OrderedLog log;

    ProcessLog(final SimProcess process, final OrderedLog log)
    {
        this.process = process;
        this.log = log;
        program = process.program;
        application = program.application;
    }

    @Override
    public CompletableFuture<Long> append(final byte[] command)
    {
        checkLength(command);
        return call(() -> process.requests.append(number(command), 1, log.appendAsync(command)));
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
        checkLength(new byte[length]);
        return call(() ->
        {
            application.onLength(length);
            final List<Integer> numbers = append.parts().stream().map(part -> number(part.command())).toList();
            return process.requests.append(numbers.get(0), numbers.size(), log.publishAsync(append));
        });
    }

    @Override
    public CompletableFuture<byte[]> submit(final byte[] command)
    {
        checkLength(command);
        return call(() -> process.requests.submit(number(command), log.submitAsync(command)));
    }

    @Override
    public CompletableFuture<byte[]> submitAsync(final byte[] command)
    {
        return submit(command);
    }

    @Override
    public CompletableFuture<byte[]> query(final byte[] query, final Consistency consistency)
    {
        Objects.requireNonNull(consistency, "consistency must not be null");
        checkLength(query);
        return call(() ->
        {
            final int number = program.nextNumber();
            application.onQuery(program.client, number, query.clone(), consistency);
            return process.requests.query(number, log.queryAsync(query, consistency));
        });
    }

    @Override
    public CompletableFuture<byte[]> queryAsync(final byte[] query, final Consistency consistency)
    {
        return query(query, consistency);
    }

    @Override
    public CompletableFuture<Long> endSequence()
    {
        return call(log::endSequence);
    }

    private static void checkLength(final byte[] asked)
    {
        if (Objects.requireNonNull(asked, "a command or query must not be null").length > LONGEST)
        {
            throw new IllegalArgumentException(
                "a command of " + asked.length + " bytes is longer than " + LONGEST + ", the limit of simulations");
        }
    }

    private int number(final byte[] command)
    {
        final int number = program.nextNumber();
        application.onCommand(program.client, number, command.clone());
        return number;
    }

    /** Makes a request. If the process is dead, its future never completes. */
    private <T> CompletableFuture<T> call(final Supplier<CompletableFuture<T>> request)
    {
        final CompletableFuture<T> result = executor().newFuture();
        if (process.client.isClosed())
        {
            result.completeExceptionally(new SynodException(Reason.CLOSED, "the log was closed before this was sent"));
        }
        else if (process.isAlive())
        {
            process.await(request.get(), result);
        }
        return result;
    }

    @Override
    public Subscription subscribe(final Start start, final CommandHandler handler)
    {
        if (Starts.needsLookup(start))
        {
            throw unsupported("the start " + start);
        }
        return log.subscribe(start, handler);
    }

    @Override
    public Subscription subscribe(final String name, final Start start, final CommandHandler handler)
    {
        if (!start.equals(Start.beginning()) && !start.equals(Start.oldest()))
        {
            throw unsupported("a name with the start " + start);
        }
        return log.subscribe(name, start, handler);
    }

    @Override
    public Subscription subscribe(final String name, final long fromSequence, final CommandHandler handler)
    {
        return log.subscribe(name, fromSequence, handler);
    }

    @Override
    public OrderedLog filter(final String... patterns)
    {
        return new ProcessLog(process, log.filter(patterns));
    }

    @Override
    public boolean isOwn(final long sessionId)
    {
        return log.isOwn(sessionId);
    }

    @Override
    public int logId()
    {
        return log.logId();
    }

    @Override
    public String logName()
    {
        return log.logName();
    }

    @Override
    public void close()
    {
        if (process.isAlive())
        {
            process.requests.onClosing();
            process.client.close();
        }
    }

    @Override
    public SimExecutor executor()
    {
        return process.executor();
    }

    @Override
    public CompletableFuture<Long> appendAll(final List<byte[]> commands)
    {
        throw unsupported("appendAll");
    }

    @Override
    public CompletableFuture<Long> appendAllAsync(final List<byte[]> commands)
    {
        throw unsupported("appendAllAsync");
    }

    @Override
    public CompletableFuture<LogProducer> openProducer(final String name, final ProducerOptions options)
    {
        throw unsupported("openProducer");
    }

    @Override
    public Appender newAppender()
    {
        throw unsupported("newAppender");
    }

    @Override
    public Appender newSubmitter()
    {
        throw unsupported("newSubmitter");
    }

    @Override
    public Querier newQuerier()
    {
        throw unsupported("newQuerier");
    }

    @Override
    public boolean awaitLeader(final Duration timeout)
    {
        throw unsupported("awaitLeader");
    }

    private static UnsupportedOperationException unsupported(final String feature)
    {
        return new UnsupportedOperationException("a program in a simulation cannot use " + feature);
    }
}
