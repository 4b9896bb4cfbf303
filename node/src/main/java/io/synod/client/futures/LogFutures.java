// SPDX-License-Identifier: Apache-2.0
package io.synod.client.futures;

import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.Supplier;

import org.agrona.CloseHelper;
import org.agrona.concurrent.IdleStrategy;

import io.synod.Consistency;
import io.synod.LogProducer;
import io.synod.OrderedLog;
import io.synod.ProducerOptions;
import io.synod.ReplicatedStateMachine;
import io.synod.client.aeron.AdminCall;
import io.synod.client.aeron.RemoteClient;

/**
 * Implements a log's {@code append}, {@code submit} and {@code query}, and its administrative calls. All share one
 * connection and its polling thread, which are created by the first call, and again after a fault.
 */
public final class LogFutures implements AutoCloseable
{
    /** The number of a command that has no producer. */
    public static final long NO_NUMBER = Commands.NO_NUMBER;

    /** Longest wait for running callbacks when the log is closed. */
    private static final long CALLBACKS_TIMEOUT_NS = 10_000_000_000L;

    private final Supplier<RemoteClient> clients;
    private final Function<FutureClient, Pollers.Polled> polling;
    private final Runnable refuseIfClosed;
    private final Callbacks callbacks;
    private volatile FutureClient current;

    /**
     * Starts no thread yet. Later there is one polling thread, and others for callbacks.
     *
     * @param clients        opens a connection.
     * @param idleStrategies creates the polling thread's idle strategy.
     * @param refuseIfClosed throws if the log was closed.
     */
    public LogFutures(
        final Supplier<RemoteClient> clients,
        final Supplier<IdleStrategy> idleStrategies,
        final Runnable refuseIfClosed)
    {
        this(clients, new DedicatedThread(idleStrategies), refuseIfClosed, new CallbackThreads());
    }

    /**
     * Starts no thread: all work runs on an event loop.
     *
     * @param loop stays open when this is closed.
     */
    public LogFutures(final Supplier<RemoteClient> clients, final LoopPolling loop, final Runnable refuseIfClosed)
    {
        this(clients, loop, refuseIfClosed, loop);
    }

    LogFutures(
        final Supplier<RemoteClient> clients,
        final Pollers pollers,
        final Runnable refuseIfClosed,
        final Callbacks callbacks)
    {
        this(clients, refuseIfClosed, callbacks, client -> pollers.start(client, client::isResting, client::onError));
    }

    private LogFutures(
        final Supplier<RemoteClient> clients,
        final Runnable refuseIfClosed,
        final Callbacks callbacks,
        final Function<FutureClient, Pollers.Polled> polling)
    {
        this.clients = clients;
        this.polling = polling;
        this.refuseIfClosed = refuseIfClosed;
        this.callbacks = callbacks;
    }

    /**
     * Returns the futures of a named log, which share this instance's threads and are closed with it.
     *
     * @param childClients opens a connection that leaves the transport's work to others.
     * @param lingerNs     how long the connection stays open without a request.
     */
    public LogFutures newChild(final Supplier<RemoteClient> childClients, final long lingerNs)
    {
        return new LogFutures(childClients, refuseIfClosed, callbacks,
            child -> client().children().add(child, lingerNs));
    }

    /** Opens the connection now, if it is not open, without a session. */
    public void connect()
    {
        client();
    }

    FutureClient client()
    {
        final FutureClient known = current;
        return known == null || known.hasEnded() ? start() : known;
    }

    private synchronized FutureClient start()
    {
        refuseIfClosed.run();
        if (current == null || current.hasEnded())
        {
            current = new FutureClient(clients, polling, callbacks);
        }
        return current;
    }

    private synchronized FutureClient last()
    {
        return current;
    }

    /** The queue for single commands. */
    public RequestQueue commands()
    {
        return client().commands;
    }

    /** As {@link OrderedLog#query(byte[], Consistency)}. */
    public <T> CompletableFuture<T> query(final byte[] query, final Consistency consistency, final Outcome<T> outcome)
        throws InterruptedException
    {
        Objects.requireNonNull(consistency, "consistency must not be null");
        if (isTooLong(query))
        {
            return tooLong(query);
        }
        final RequestQueue queue = client().queries;
        return queue.add(queue.newRequest(query.clone(), consistency, outcome));
    }

    private static boolean isTooLong(final byte[] query)
    {
        return query.length > ReplicatedStateMachine.Query.MAX_LENGTH;
    }

    private static <T> CompletableFuture<T> tooLong(final byte[] query)
    {
        return CompletableFuture.failedFuture(new TooLongException("a query of " + query.length +
            " bytes is longer than " + ReplicatedStateMachine.Query.MAX_LENGTH +
            ": shorten it, or submit it as a command"));
    }

    /** As {@link OrderedLog#queryAsync}. */
    public CompletableFuture<byte[]> queryAsync(final byte[] query, final Consistency consistency)
    {
        Objects.requireNonNull(consistency, "consistency must not be null");
        if (isTooLong(query))
        {
            return tooLong(query);
        }
        final RequestQueue queue = client().queries;
        return queue.tryAdd(queue.newRequest(query.clone(), consistency, Outcome.ANSWER));
    }

    /** As {@link OrderedLog#appendAll}. The first number is a producer's, or {@link #NO_NUMBER}. */
    public CompletableFuture<Long> appendAll(final long firstNumber, final List<byte[]> commands)
        throws InterruptedException
    {
        try
        {
            final RequestQueue queue = commands();
            return queue.add(queue.newRequest(Commands.copyOf(firstNumber, commands)));
        }
        catch (final TooLongException ex)
        {
            return CompletableFuture.failedFuture(ex);
        }
    }

    /** As {@link #appendAll}, but never blocks. */
    public CompletableFuture<Long> appendAllAsync(final long firstNumber, final List<byte[]> commands)
    {
        try
        {
            final RequestQueue queue = commands();
            return queue.tryAdd(queue.newRequest(Commands.copyOf(firstNumber, commands)));
        }
        catch (final TooLongException ex)
        {
            return CompletableFuture.failedFuture(ex);
        }
    }

    /** As {@link OrderedLog#openProducer}. The producer is a child of these futures, as in {@link #newChild}. */
    public CompletableFuture<LogProducer> openProducer(
        final String name,
        final ProducerOptions options,
        final Supplier<RemoteClient> childClients,
        final long lingerNs)
    {
        return new FutureProducer(name, options, this, childClients, lingerNs).open(callbacks);
    }

    /** As {@link OrderedLog#endSequence}. */
    public CompletableFuture<Long> endSequence()
    {
        return EndLookup.start(client(), callbacks);
    }

    /** Runs an administrative call on the polling thread. Cancelling the future ends the call. */
    public CompletableFuture<Void> call(final AdminCall call)
    {
        return client().call(call);
    }

    /**
     * Fails the unsent commands because the node has stopped. The polling thread may take seconds to notice that
     * itself, if it is connecting to the media driver.
     */
    public void onFault(final Throwable fault)
    {
        final FutureClient last = last();
        if (last != null)
        {
            last.end(fault);
        }
    }

    /**
     * Whether this is called by a callback of one of the futures.
     *
     * @return true if the caller must not wait for callbacks.
     */
    public boolean isInCallback()
    {
        return callbacks.isInside();
    }

    /** Closes the connection, without waiting for callbacks. {@code refuseIfClosed} must already throw. */
    @Override
    public void close()
    {
        CloseHelper.close(last());
    }

    /** Waits for running callbacks, for a few seconds at most. Callbacks must not call this. */
    public void awaitCallbacks()
    {
        callbacks.awaitAll(CALLBACKS_TIMEOUT_NS);
    }
}
