// SPDX-License-Identifier: Apache-2.0
package io.synod.node;

import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.UnaryOperator;

import io.synod.Append;
import io.synod.Appender;
import io.synod.CommandHandler;
import io.synod.Consistency;
import io.synod.Dependent;
import io.synod.ForwardingLog;
import io.synod.LogProducer;
import io.synod.OrderedLog;
import io.synod.ProducerOptions;
import io.synod.Querier;
import io.synod.Start;
import io.synod.Subscription;
import io.synod.annotation.Internal;
import io.synod.client.futures.LogFutures;
import io.synod.client.futures.Outcome;
import io.synod.client.futures.Request;
import io.synod.client.futures.RequestQueue;
import io.synod.client.logs.LogAccess;
import io.synod.client.logs.Starts;
import io.synod.client.loop.RemoteAppender;
import io.synod.client.loop.RemoteQuerier;
import io.synod.spi.CommandTracker;
import io.synod.support.SubjectFilter;
import io.synod.transport.keys.Party.Right;

/**
 * Implements {@link OrderedLog} for nodes, clients and named logs: checks the rights, and queues the requests.
 * <p>
 * Only Synod extends this class.
 */
public abstract class FutureLog implements OrderedLog
{
    FutureLog()
    {
        // Only this package extends it.
    }

    abstract LogAccess access();

    /**
     * Returns a log's connections and rights. Only Synod's tools use this.
     *
     * @hidden
     */
    @SuppressWarnings("InvalidBlockTag")
    @Internal
    public static LogAccess accessOf(final FutureLog log)
    {
        return log.access();
    }

    /**
     * Returns a log with the filter of {@code view}, if that has one. Only Synod's sinks use this.
     *
     * @hidden
     */
    @SuppressWarnings("InvalidBlockTag")
    @Internal
    public static OrderedLog filteredLike(final FutureLog view, final OrderedLog log)
    {
        return view instanceof FilteredLog filtered ? log.filter(filtered.patterns()) : log;
    }

    /**
     * Returns the patterns of a view's filter, also through wrappers; empty if there is none.
     *
     * @hidden
     */
    @SuppressWarnings("InvalidBlockTag")
    @Internal
    public static List<String> filterOf(final OrderedLog view)
    {
        return ForwardingLog.unwrap(view) instanceof FilteredLog filtered ? List.of(filtered.patterns()) : List.of();
    }

    /**
     * Returns the tracker for commands that a layer above a log encodes or queues.
     *
     * @hidden
     */
    @SuppressWarnings({"InvalidBlockTag", "exports"})
    @Internal
    public static CommandTracker trackerOf(final OrderedLog log)
    {
        return log instanceof FutureLog real ? real.futures().tracker() : CommandTracker.NONE;
    }

    /**
     * Returns a converter that needs no second future for a command. Both functions must be quick, and must not throw,
     * because the client's loop calls them.
     *
     * @hidden
     */
    @SuppressWarnings({"InvalidBlockTag", "exports"})
    @Internal
    public static <T> CommandTracker.Converter<T> converter(
        final Function<Long, T> value, final UnaryOperator<Throwable> failure)
    {
        final Outcome<T> outcome = Outcome.appended(value::apply, failure);
        return (log, command) -> log instanceof FutureLog real ?
            real.commands().add(Request.command(command, outcome)) :
            CommandTracker.translate(log.append(command), value, failure);
    }

    LogFutures futures()
    {
        return access().futures();
    }

    /** Throws if this process may not append. */
    private RequestQueue commands()
    {
        access().require(Right.APPEND);
        return futures().client().commands();
    }

    /**
     * Checks the right to read, then the query's length. Both checks come before the log's client is created, which
     * happens on first use.
     */
    private <T> CompletableFuture<T> ask(final byte[] query, final Consistency consistency, final Outcome<T> outcome)
        throws InterruptedException
    {
        access().require(Right.READ);
        final Request<T> request = Request.query(query, consistency, outcome);
        return request.isTooLong() ? request.rejection() : futures().client().queries().add(request);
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
        access().require(Right.APPEND);
        return access().open(RemoteAppender.Kind.SUBMITTER);
    }

    @Override
    public Querier newQuerier()
    {
        access().require(Right.READ);
        return new RemoteQuerier(access().open(RemoteAppender.Kind.QUERIER));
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
        return access().connector().closeFirst(dependent);
    }

    /** The filter is null for all commands. */
    Subscription subscribe(final long fromSequence, final SubjectFilter filter, final CommandHandler handler)
    {
        return access().subscribe(this, fromSequence, filter, handler);
    }

    @Override
    public OrderedLog filter(final String... patterns)
    {
        return new FilteredLog(this, SubjectFilter.of(patterns));
    }

    @Override
    public boolean isOwn(final long sessionId)
    {
        return access().isOwn(sessionId);
    }

    @Override
    public Subscription subscribe(final String name, final long fromSequence, final CommandHandler handler)
    {
        return access().subscribe(this, name, fromSequence, null, handler);
    }

    @Override
    public Subscription subscribe(final Start start, final CommandHandler handler)
    {
        return Starts.needsLookup(start) ? starts().subscribe(start, handler) :
            start.subscribeTo(this, handler, sequence -> subscribe(sequence, null, handler));
    }

    @Override
    public Subscription subscribe(final String name, final Start start, final CommandHandler handler)
    {
        return starts().subscribe(name, start, handler);
    }

    @Override
    public CompletableFuture<Long> endSequence()
    {
        // starts() checks the right to read. The members would silently drop the request of a client that lacks it.
        starts();
        return futures().client().endSequence();
    }

    @Override
    public CompletableFuture<Long> append(final byte[] command) throws InterruptedException
    {
        return commands().add(Request.command(command, Outcome.SEQUENCE));
    }

    @Override
    public CompletableFuture<Long> appendAll(final List<byte[]> commands) throws InterruptedException
    {
        return commands().add(Request.atomic(commands));
    }

    @Override
    public CompletableFuture<Long> appendAllAsync(final List<byte[]> commands)
    {
        return commands().tryAdd(Request.atomic(commands));
    }

    @Override
    public CompletableFuture<Long> publish(final Append append) throws InterruptedException
    {
        return commands().add(Request.tagged(append));
    }

    @Override
    public CompletableFuture<Long> publishAsync(final Append append)
    {
        return commands().tryAdd(Request.tagged(append));
    }

    @Override
    public CompletableFuture<LogProducer> openProducer(final String name, final ProducerOptions options)
    {
        return access().openProducer(name, options);
    }

    @Override
    public CompletableFuture<byte[]> submit(final byte[] command) throws InterruptedException
    {
        return commands().add(Request.command(command, Outcome.ANSWER));
    }

    @Override
    public CompletableFuture<Void> submitWithoutAnswer(final byte[] command) throws InterruptedException
    {
        return commands().add(Request.command(command, Outcome.NOTHING));
    }

    @Override
    public CompletableFuture<byte[]> query(final byte[] query, final Consistency consistency)
        throws InterruptedException
    {
        return ask(query, consistency, Outcome.ANSWER);
    }

    @Override
    public <T> CompletableFuture<T> submit(
        final byte[] command, final BiFunction<byte[], Throwable, ? extends CompletionStage<T>> next)
        throws InterruptedException
    {
        return commands().add(Request.command(command, Outcome.continued(next)));
    }

    @Override
    public <T> CompletableFuture<T> query(
        final byte[] query,
        final Consistency consistency,
        final BiFunction<byte[], Throwable, ? extends CompletionStage<T>> next)
        throws InterruptedException
    {
        return ask(query, consistency, Outcome.continued(next));
    }

    @Override
    public CompletableFuture<Long> appendAsync(final byte[] command)
    {
        return commands().tryAdd(Request.command(command, Outcome.SEQUENCE));
    }

    @Override
    public CompletableFuture<byte[]> submitAsync(final byte[] command)
    {
        return commands().tryAdd(Request.command(command, Outcome.ANSWER));
    }

    @Override
    public CompletableFuture<byte[]> queryAsync(final byte[] query, final Consistency consistency)
    {
        access().require(Right.READ);
        final Request<byte[]> request = Request.query(query, consistency, Outcome.ANSWER);
        return request.isTooLong() ? request.rejection() : futures().client().queries().tryAdd(request);
    }
}
