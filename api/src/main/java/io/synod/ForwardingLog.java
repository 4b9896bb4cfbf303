// SPDX-License-Identifier: Apache-2.0
package io.synod;

import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.BiFunction;

import io.synod.annotation.Internal;
import io.synod.failure.Reason;
import io.synod.support.ListenerScheduler;

/**
 * The base class for wrappers of a log. It forwards to another log, so a wrapper overrides only the methods that it
 * changes, and also supports the methods that later releases add.
 * <p>
 * The methods that this class does not declare, such as {@code listen}, {@code publisher} and all methods with a {@link
 * Codec}, call the wrapper's other methods. Each declared method goes straight to the other log.
 * <p>
 * So that no data bypasses a wrapper that changes it, such as by encryption, the methods come in three groups: those
 * that append or submit, those that query, and those that subscribe. If a wrapper overrides a method of a group, the
 * group's declared methods that it does not override, and {@link #filter}, throw {@link SynodException} with {@link
 * Reason#MISUSE}. A wrapper that only observes calls can {@linkplain #allowsBypass allow them}.
 */
public abstract class ForwardingLog implements OrderedLog
{
    private static final Bypasses BYPASSES = new Bypasses();

    private final OrderedLog delegate;
    private final Set<String> bypasses = BYPASSES.get(getClass());

    /**
     * Creates a wrapper.
     *
     * @param delegate the log to forward to. Closing the wrapper closes it, unless {@link #close} is overridden.
     */
    protected ForwardingLog(final OrderedLog delegate)
    {
        this.delegate = Objects.requireNonNull(delegate, "delegate");
    }

    /**
     * Returns the log inside all wrappers.
     *
     * @hidden
     */
    @SuppressWarnings("InvalidBlockTag")
    @Internal
    public static OrderedLog unwrap(final OrderedLog log)
    {
        return log instanceof ForwardingLog wrapper ? unwrap(wrapper.delegate) : log;
    }

    /** Returns what runs the listeners of a simulated log, or of a wrapper of one; null for a real log. */
    static ListenerScheduler schedulerOf(final OrderedLog log)
    {
        if (log instanceof ListenerScheduler scheduler)
        {
            return scheduler;
        }
        return log instanceof ForwardingLog wrapper ? schedulerOf(wrapper.delegate) : null;
    }

    /**
     * Returns whether commands and queries may pass through the methods that this wrapper does not override. The
     * default is false. Override it in a wrapper that changes no data, such as one that counts calls.
     */
    protected boolean allowsBypass()
    {
        return false;
    }

    private OrderedLog forward(final String method)
    {
        if (bypasses.contains(method) && !allowsBypass())
        {
            throw new SynodException(Reason.MISUSE, getClass().getName() + " does not override " + method + ", so " +
                "data would bypass the methods that it does override. Override that too, or allowsBypass() if the " +
                "wrapper changes no data");
        }
        return delegate;
    }

    @Override
    public Appender newAppender()
    {
        return forward("newAppender()").newAppender();
    }

    @Override
    public Appender newSubmitter()
    {
        return forward("newSubmitter()").newSubmitter();
    }

    @Override
    public Subscription subscribe(final String name, final long fromSequence, final CommandHandler handler)
    {
        return forward("subscribe(String, long, CommandHandler)").subscribe(name, fromSequence, handler);
    }

    @Override
    public Subscription subscribe(final Start start, final CommandHandler handler)
    {
        return forward("subscribe(Start, CommandHandler)").subscribe(start, handler);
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
        return forward("subscribe(String, Start, CommandHandler)").subscribe(name, start, handler);
    }

    @Override
    public CompletableFuture<Long> append(final byte[] command) throws InterruptedException
    {
        return forward("append(byte[])").append(command);
    }

    @Override
    public CompletableFuture<Long> appendAll(final List<byte[]> commands) throws InterruptedException
    {
        return forward("appendAll(List)").appendAll(commands);
    }

    @Override
    public CompletableFuture<Long> appendAllAsync(final List<byte[]> commands)
    {
        return forward("appendAllAsync(List)").appendAllAsync(commands);
    }

    @Override
    public CompletableFuture<Long> publish(final Append append) throws InterruptedException
    {
        return forward("publish(Append)").publish(append);
    }

    @Override
    public CompletableFuture<Long> publishAsync(final Append append)
    {
        return forward("publishAsync(Append)").publishAsync(append);
    }

    /** Returns the other log's view. A wrapper that changes what readers get must override this, and wrap that view. */
    @Override
    public OrderedLog filter(final String... patterns)
    {
        return forward("filter(String[])").filter(patterns);
    }

    @Override
    public boolean isOwn(final long sessionId)
    {
        return delegate.isOwn(sessionId);
    }

    @Override
    public CompletableFuture<LogProducer> openProducer(final String name, final ProducerOptions options)
    {
        return forward("openProducer(String, ProducerOptions)").openProducer(name, options);
    }

    @Override
    public CompletableFuture<byte[]> submit(final byte[] command) throws InterruptedException
    {
        return forward("submit(byte[])").submit(command);
    }

    @Override
    public <T> CompletableFuture<T> submit(
        final byte[] command, final BiFunction<byte[], Throwable, ? extends CompletionStage<T>> next)
        throws InterruptedException
    {
        return forward("submit(byte[], BiFunction)").submit(command, next);
    }

    @Override
    public CompletableFuture<Void> submitWithoutAnswer(final byte[] command) throws InterruptedException
    {
        return forward("submitWithoutAnswer(byte[])").submitWithoutAnswer(command);
    }

    @Override
    public CompletableFuture<byte[]> query(final byte[] query, final Consistency consistency)
        throws InterruptedException
    {
        return forward("query(byte[], Consistency)").query(query, consistency);
    }

    @Override
    public <T> CompletableFuture<T> query(
        final byte[] query,
        final Consistency consistency,
        final BiFunction<byte[], Throwable, ? extends CompletionStage<T>> next)
        throws InterruptedException
    {
        return forward("query(byte[], Consistency, BiFunction)").query(query, consistency, next);
    }

    @Override
    public CompletableFuture<Long> appendAsync(final byte[] command)
    {
        return forward("appendAsync(byte[])").appendAsync(command);
    }

    @Override
    public CompletableFuture<byte[]> submitAsync(final byte[] command)
    {
        return forward("submitAsync(byte[])").submitAsync(command);
    }

    @Override
    public CompletableFuture<byte[]> queryAsync(final byte[] query, final Consistency consistency)
    {
        return forward("queryAsync(byte[], Consistency)").queryAsync(query, consistency);
    }

    @Override
    public Querier newQuerier()
    {
        return forward("newQuerier()").newQuerier();
    }

    @Override
    public boolean awaitLeader(final Duration timeout) throws InterruptedException
    {
        return delegate.awaitLeader(timeout);
    }

    /**
     * Only Synod uses this.
     *
     * @hidden
     */
    @Override
    @SuppressWarnings("InvalidBlockTag")
    @Internal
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
