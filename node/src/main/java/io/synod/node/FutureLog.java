// SPDX-License-Identifier: Apache-2.0
package io.synod.node;

import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.BiFunction;

import io.synod.Appender;
import io.synod.CommandHandler;
import io.synod.Consistency;
import io.synod.Dependent;
import io.synod.LogProducer;
import io.synod.OrderedLog;
import io.synod.ProducerOptions;
import io.synod.Querier;
import io.synod.Start;
import io.synod.Subscription;
import io.synod.annotation.Internal;
import io.synod.client.futures.LogFutures;
import io.synod.client.futures.Outcome;
import io.synod.client.logs.LogAccess;
import io.synod.client.logs.Starts;
import io.synod.transport.keys.Party.Right;

/** Implements the future-based methods of {@link OrderedLog} for both nodes and clients. */
public abstract class FutureLog implements OrderedLog
{
    FutureLog()
    {
        // Only this package extends it.
    }

    abstract LogAccess access();

    /**
     * Returns the connections and rights behind a log, for the tools.
     *
     * @hidden
     */
    @SuppressWarnings("InvalidBlockTag")
    @Internal
    public static LogAccess accessOf(final FutureLog log)
    {
        return log.access();
    }

    LogFutures futures()
    {
        return access().futures();
    }

    private void require(final Right right)
    {
        access().require(right);
    }

    /** Throws if this process may not read the log. */
    Starts starts()
    {
        return access().starts(this);
    }

    @Override
    public Appender newAppender()
    {
        return access().newAppender();
    }

    @Override
    public Appender newSubmitter()
    {
        return access().newSubmitter();
    }

    @Override
    public Querier newQuerier()
    {
        return access().newQuerier();
    }

    @Override
    public Runnable closeFirst(final Dependent dependent)
    {
        return access().connector().handles().closeFirst(dependent);
    }

    @Override
    public Subscription subscribe(final long fromSequence, final CommandHandler handler)
    {
        return access().subscribe(this, fromSequence, handler);
    }

    @Override
    public Subscription subscribe(final String name, final long fromSequence, final CommandHandler handler)
    {
        return access().subscribe(this, name, fromSequence, handler);
    }

    @Override
    public Subscription subscribe(final Start start, final CommandHandler handler)
    {
        return Starts.needsLookup(start) ?
            starts().subscribe(start, handler) : OrderedLog.super.subscribe(start, handler);
    }

    @Override
    public Subscription subscribe(final String name, final Start start, final CommandHandler handler)
    {
        return starts().subscribe(name, start, handler);
    }

    @Override
    public CompletableFuture<Long> endSequence()
    {
        // The members would silently drop the request of a client that may not read the log.
        starts();
        return futures().endSequence();
    }

    @Override
    public CompletableFuture<Long> append(final byte[] command) throws InterruptedException
    {
        require(Right.APPEND);
        return futures().commands().add(command, Outcome.SEQUENCE);
    }

    @Override
    public CompletableFuture<Long> appendAll(final List<byte[]> commands) throws InterruptedException
    {
        require(Right.APPEND);
        return futures().appendAll(LogFutures.NO_NUMBER, commands);
    }

    @Override
    public CompletableFuture<Long> appendAllAsync(final List<byte[]> commands)
    {
        require(Right.APPEND);
        return futures().appendAllAsync(LogFutures.NO_NUMBER, commands);
    }

    @Override
    public CompletableFuture<LogProducer> openProducer(final String name, final ProducerOptions options)
    {
        return access().openProducer(name, options);
    }

    @Override
    public CompletableFuture<byte[]> submit(final byte[] command) throws InterruptedException
    {
        require(Right.APPEND);
        return futures().commands().add(command, Outcome.ANSWER);
    }

    @Override
    public CompletableFuture<Void> submitWithoutAnswer(final byte[] command) throws InterruptedException
    {
        require(Right.APPEND);
        return futures().commands().add(command, Outcome.NOTHING);
    }

    @Override
    public CompletableFuture<byte[]> query(final byte[] query, final Consistency consistency)
        throws InterruptedException
    {
        require(Right.READ);
        return futures().query(query, consistency, Outcome.ANSWER);
    }

    @Override
    public <T> CompletableFuture<T> submit(
        final byte[] command, final BiFunction<byte[], Throwable, ? extends CompletionStage<T>> next)
        throws InterruptedException
    {
        require(Right.APPEND);
        return futures().commands().add(command, new Outcome.Continued<>(next));
    }

    @Override
    public <T> CompletableFuture<T> query(
        final byte[] query,
        final Consistency consistency,
        final BiFunction<byte[], Throwable, ? extends CompletionStage<T>> next)
        throws InterruptedException
    {
        require(Right.READ);
        return futures().query(query, consistency, new Outcome.Continued<>(next));
    }

    @Override
    public CompletableFuture<Long> appendAsync(final byte[] command)
    {
        require(Right.APPEND);
        return futures().commands().tryAdd(command, Outcome.SEQUENCE);
    }

    @Override
    public CompletableFuture<byte[]> submitAsync(final byte[] command)
    {
        require(Right.APPEND);
        return futures().commands().tryAdd(command, Outcome.ANSWER);
    }

    @Override
    public CompletableFuture<byte[]> queryAsync(final byte[] query, final Consistency consistency)
    {
        require(Right.READ);
        return futures().queryAsync(query, consistency);
    }
}
