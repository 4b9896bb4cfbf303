// SPDX-License-Identifier: Apache-2.0
package io.synod.node;

import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.BiFunction;

import io.synod.CommandHandler;
import io.synod.Consistency;
import io.synod.LogProducer;
import io.synod.OrderedLog;
import io.synod.ProducerOptions;
import io.synod.Start;
import io.synod.Subscription;
import io.synod.client.aeron.ClientConnection;
import io.synod.client.futures.LogFutures;
import io.synod.transport.keys.Party.Right;

/** Implements the future-based methods of {@link OrderedLog} for both nodes and clients. */
public abstract class FutureLog implements OrderedLog
{
    FutureLog()
    {
        // Only this package extends it.
    }

    /** Set once, before this object is published. */
    abstract LogFutures futures();

    abstract LogConnector connector();

    /** Opens a connection to this log. */
    ClientConnection newConnection()
    {
        return connector().channels.newConnection();
    }

    /** Throws if this process may not read the log. */
    abstract Starts starts();

    /** Throws if this process's credentials lack a right. */
    void require(final Right right)
    {
        // A member may do everything.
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
        return futures().append(command);
    }

    @Override
    public CompletableFuture<Long> appendAll(final List<byte[]> commands) throws InterruptedException
    {
        require(Right.APPEND);
        return futures().appendAll(commands);
    }

    @Override
    public CompletableFuture<Long> appendAllAsync(final List<byte[]> commands)
    {
        require(Right.APPEND);
        return futures().appendAllAsync(commands);
    }

    @Override
    public CompletableFuture<LogProducer> openProducer(final String name, final ProducerOptions options)
    {
        require(Right.APPEND);
        return connector().openProducer(name, options, this::newConnection);
    }

    @Override
    public CompletableFuture<byte[]> submit(final byte[] command) throws InterruptedException
    {
        require(Right.APPEND);
        return futures().submit(command);
    }

    @Override
    public CompletableFuture<Void> submitWithoutAnswer(final byte[] command) throws InterruptedException
    {
        require(Right.APPEND);
        return futures().submitWithoutAnswer(command);
    }

    @Override
    public CompletableFuture<byte[]> query(final byte[] query, final Consistency consistency)
        throws InterruptedException
    {
        require(Right.READ);
        return futures().query(query, consistency);
    }

    @Override
    public <T> CompletableFuture<T> submit(
        final byte[] command, final BiFunction<byte[], Throwable, ? extends CompletionStage<T>> next)
        throws InterruptedException
    {
        require(Right.APPEND);
        return futures().submit(command, next);
    }

    @Override
    public <T> CompletableFuture<T> query(
        final byte[] query,
        final Consistency consistency,
        final BiFunction<byte[], Throwable, ? extends CompletionStage<T>> next)
        throws InterruptedException
    {
        require(Right.READ);
        return futures().query(query, consistency, next);
    }

    @Override
    public CompletableFuture<Long> appendAsync(final byte[] command)
    {
        require(Right.APPEND);
        return futures().appendAsync(command);
    }

    @Override
    public CompletableFuture<byte[]> submitAsync(final byte[] command)
    {
        require(Right.APPEND);
        return futures().submitAsync(command);
    }

    @Override
    public CompletableFuture<byte[]> queryAsync(final byte[] query, final Consistency consistency)
    {
        require(Right.READ);
        return futures().queryAsync(query, consistency);
    }
}
