// SPDX-License-Identifier: Apache-2.0
package io.synod.client.futures;

import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.BiFunction;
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
        this(clients, new OwnThread(idleStrategies), refuseIfClosed, new CallbackThreads());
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
     * @param guestClients opens a connection that leaves the transport's work to others.
     * @param lingerNs     how long the connection stays open without a request.
     */
    public LogFutures newGuest(final Supplier<RemoteClient> guestClients, final long lingerNs)
    {
        return new LogFutures(guestClients, refuseIfClosed, callbacks, guest -> client().guests().add(guest, lingerNs));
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

    /**
     * As {@link OrderedLog#append}.
     *
     * @param command must not be changed before the future is done.
     * @return completed with the sequence.
     * @throws InterruptedException if this thread is interrupted while it waits for room.
     */
    public CompletableFuture<Long> append(final byte[] command) throws InterruptedException
    {
        return client().add(command, Outcome.SEQUENCE);
    }

    /**
     * As {@link OrderedLog#submit}.
     *
     * @param command must not be changed before the future is done.
     * @return completed with the answer.
     * @throws InterruptedException if this thread is interrupted while it waits for room.
     */
    public CompletableFuture<byte[]> submit(final byte[] command) throws InterruptedException
    {
        return client().add(command, Outcome.ANSWER);
    }

    /** As {@link OrderedLog#submit(byte[], BiFunction)}. The command must not be changed before the future is done. */
    public <T> CompletableFuture<T> submit(
        final byte[] command, final BiFunction<byte[], Throwable, ? extends CompletionStage<T>> next)
        throws InterruptedException
    {
        return client().add(command, new Outcome.Continued<>(next));
    }

    /**
     * As {@link OrderedLog#submitWithoutAnswer}.
     *
     * @param command must not be changed before the future is done.
     * @return done when the command is in the log.
     * @throws InterruptedException if this thread is interrupted while it waits for room.
     */
    public CompletableFuture<Void> submitWithoutAnswer(final byte[] command) throws InterruptedException
    {
        return client().add(command, Outcome.NOTHING);
    }

    /** As {@link OrderedLog#query(byte[], Consistency)}. */
    public CompletableFuture<byte[]> query(final byte[] query, final Consistency consistency)
        throws InterruptedException
    {
        return ask(query, consistency, Outcome.ANSWER);
    }

    /** As {@link OrderedLog#query(byte[], Consistency, BiFunction)}. */
    public <T> CompletableFuture<T> query(
        final byte[] query,
        final Consistency consistency,
        final BiFunction<byte[], Throwable, ? extends CompletionStage<T>> next)
        throws InterruptedException
    {
        return ask(query, consistency, new Outcome.Continued<>(next));
    }

    private <T> CompletableFuture<T> ask(final byte[] query, final Consistency consistency, final Outcome<T> outcome)
        throws InterruptedException
    {
        Objects.requireNonNull(consistency, "consistency must not be null");
        return isTooLong(query) ? tooLong(query) : client().ask(query.clone(), consistency, outcome);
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

    /** As {@link OrderedLog#appendAsync}. */
    public CompletableFuture<Long> appendAsync(final byte[] command)
    {
        return client().tryAdd(command, Outcome.SEQUENCE);
    }

    /** As {@link OrderedLog#submitAsync}. */
    public CompletableFuture<byte[]> submitAsync(final byte[] command)
    {
        return client().tryAdd(command, Outcome.ANSWER);
    }

    /** As {@link OrderedLog#queryAsync}. */
    public CompletableFuture<byte[]> queryAsync(final byte[] query, final Consistency consistency)
    {
        Objects.requireNonNull(consistency, "consistency must not be null");
        return isTooLong(query) ? tooLong(query) : client().tryAsk(query.clone(), consistency);
    }

    /** As {@link OrderedLog#appendAll}. */
    public CompletableFuture<Long> appendAll(final List<byte[]> commands) throws InterruptedException
    {
        return appendAll(Commands.NO_NUMBER, commands);
    }

    /** As {@link OrderedLog#appendAllAsync}. */
    public CompletableFuture<Long> appendAllAsync(final List<byte[]> commands)
    {
        return appendAllAsync(Commands.NO_NUMBER, commands);
    }

    CompletableFuture<Long> appendAll(final long firstNumber, final List<byte[]> commands) throws InterruptedException
    {
        try
        {
            return client().add(Commands.copyOf(firstNumber, commands));
        }
        catch (final TooLongException ex)
        {
            return CompletableFuture.failedFuture(ex);
        }
    }

    CompletableFuture<Long> appendAllAsync(final long firstNumber, final List<byte[]> commands)
    {
        try
        {
            return client().tryAdd(Commands.copyOf(firstNumber, commands));
        }
        catch (final TooLongException ex)
        {
            return CompletableFuture.failedFuture(ex);
        }
    }

    /** As {@link OrderedLog#openProducer}. The producer is a guest of these futures, as in {@link #newGuest}. */
    public CompletableFuture<LogProducer> openProducer(
        final String name,
        final ProducerOptions options,
        final Supplier<RemoteClient> guestClients,
        final long lingerNs)
    {
        return new FutureProducer(name, options, this, guestClients, lingerNs).open(callbacks);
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
