// SPDX-License-Identifier: Apache-2.0
package io.synod;

import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.BiFunction;

/**
 * The base class for wrappers of a log. It forwards to another log, so a wrapper overrides only the methods that it
 * changes, and also supports the methods that later releases add. A wrapper that implements {@link OrderedLog} directly
 * compiles without most methods, but then rejects their calls or reports a wrong id and name.
 * <p>
 * The methods that this class does not declare, such as {@code listen}, {@code publisher} and all methods with a {@link
 * Codec}, call the wrapper's other methods. Each declared method goes straight to the other log. So a wrapper that must
 * see every command overrides all declared methods that carry commands, not only {@link #append(byte[])}.
 */
public abstract class ForwardingLog implements OrderedLog
{
    private final OrderedLog delegate;

    /**
     * Creates a wrapper.
     *
     * @param delegate the log to forward to. Closing the wrapper closes it, unless {@link #close} is overridden.
     */
    protected ForwardingLog(final OrderedLog delegate)
    {
        this.delegate = Objects.requireNonNull(delegate, "delegate");
    }

    @Override
    public Appender newAppender()
    {
        return delegate.newAppender();
    }

    @Override
    public Appender newSubmitter()
    {
        return delegate.newSubmitter();
    }

    @Override
    public Subscription subscribe(final long fromSequence, final CommandHandler handler)
    {
        return delegate.subscribe(fromSequence, handler);
    }

    @Override
    public Subscription subscribe(final String name, final long fromSequence, final CommandHandler handler)
    {
        return delegate.subscribe(name, fromSequence, handler);
    }

    @Override
    public Subscription subscribe(final Start start, final CommandHandler handler)
    {
        return delegate.subscribe(start, handler);
    }

    @Override
    public int logId()
    {
        return delegate.logId();
    }

    @Override
    public String logName()
    {
        return delegate.logName();
    }

    @Override
    public CompletableFuture<Long> endSequence()
    {
        return delegate.endSequence();
    }

    @Override
    public Subscription subscribe(final String name, final Start start, final CommandHandler handler)
    {
        return delegate.subscribe(name, start, handler);
    }

    @Override
    public CompletableFuture<Long> append(final byte[] command) throws InterruptedException
    {
        return delegate.append(command);
    }

    @Override
    public CompletableFuture<Long> appendAll(final List<byte[]> commands) throws InterruptedException
    {
        return delegate.appendAll(commands);
    }

    @Override
    public CompletableFuture<Long> appendAllAsync(final List<byte[]> commands)
    {
        return delegate.appendAllAsync(commands);
    }

    @Override
    public CompletableFuture<Long> publish(final Append append) throws InterruptedException
    {
        return delegate.publish(append);
    }

    @Override
    public CompletableFuture<Long> publishAsync(final Append append)
    {
        return delegate.publishAsync(append);
    }

    /** Returns the other log's view. A wrapper that changes what readers get must override this, and wrap that view. */
    @Override
    public OrderedLog filter(final String... patterns)
    {
        return delegate.filter(patterns);
    }

    @Override
    public boolean isOwn(final long sessionId)
    {
        return delegate.isOwn(sessionId);
    }

    @Override
    public CompletableFuture<LogProducer> openProducer(final String name, final ProducerOptions options)
    {
        return delegate.openProducer(name, options);
    }

    @Override
    public CompletableFuture<byte[]> submit(final byte[] command) throws InterruptedException
    {
        return delegate.submit(command);
    }

    @Override
    public <T> CompletableFuture<T> submit(
        final byte[] command, final BiFunction<byte[], Throwable, ? extends CompletionStage<T>> next)
        throws InterruptedException
    {
        return delegate.submit(command, next);
    }

    @Override
    public CompletableFuture<Void> submitWithoutAnswer(final byte[] command) throws InterruptedException
    {
        return delegate.submitWithoutAnswer(command);
    }

    @Override
    public CompletableFuture<byte[]> query(final byte[] query, final Consistency consistency)
        throws InterruptedException
    {
        return delegate.query(query, consistency);
    }

    @Override
    public <T> CompletableFuture<T> query(
        final byte[] query,
        final Consistency consistency,
        final BiFunction<byte[], Throwable, ? extends CompletionStage<T>> next)
        throws InterruptedException
    {
        return delegate.query(query, consistency, next);
    }

    @Override
    public CompletableFuture<Long> appendAsync(final byte[] command)
    {
        return delegate.appendAsync(command);
    }

    @Override
    public CompletableFuture<byte[]> submitAsync(final byte[] command)
    {
        return delegate.submitAsync(command);
    }

    @Override
    public CompletableFuture<byte[]> queryAsync(final byte[] query, final Consistency consistency)
    {
        return delegate.queryAsync(query, consistency);
    }

    @Override
    public Querier newQuerier()
    {
        return delegate.newQuerier();
    }

    @Override
    public boolean awaitLeader(final Duration timeout) throws InterruptedException
    {
        return delegate.awaitLeader(timeout);
    }

    @Override
    public Runnable closeFirst(final Dependent dependent)
    {
        return delegate.closeFirst(dependent);
    }

    @Override
    public void close()
    {
        delegate.close();
    }
}
