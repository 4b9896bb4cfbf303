// SPDX-License-Identifier: Apache-2.0
package io.synod.client.futures;

import java.util.List;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;

import org.agrona.CloseHelper;
import org.agrona.concurrent.IdleStrategy;

import io.synod.client.aeron.RemoteClient;
import io.synod.spi.CommandTracker;

/**
 * Provides the {@link FutureClient} of one log. The first request starts the client, and the first request after a
 * fault starts another. Thread-safe.
 */
public final class LogFutures implements AutoCloseable
{
    /** Longest wait for running callbacks when the log is closed. */
    private static final long CALLBACKS_TIMEOUT_NS = 10_000_000_000L;

    private final Supplier<RemoteClient> clients;
    private final Function<FutureClient, Polled> polling;
    private final Runnable refuseIfClosed;
    private final ClientContext context;
    private final CommandLedger ledger;
    private final CommandTracker tracker;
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
        this(clients, refuseIfClosed, new ClientContext(new CallbackThreads()),
            new DedicatedThread(idleStrategies)::start);
    }

    /** Starts no thread: all work runs on an event loop, which stays open when this is closed. */
    public LogFutures(final Supplier<RemoteClient> clients, final LoopPolling loop, final Runnable refuseIfClosed)
    {
        this(clients, refuseIfClosed, new ClientContext(loop),
            client -> loop.start(client, client::isResting, client::onError));
    }

    LogFutures(
        final Supplier<RemoteClient> clients,
        final Runnable refuseIfClosed,
        final ClientContext context,
        final Function<FutureClient, Polled> polling)
    {
        this.clients = clients;
        this.polling = polling;
        this.refuseIfClosed = refuseIfClosed;
        this.context = context;
        ledger = new CommandLedger(context);
        tracker = new LedgerTracker(ledger, context);
    }

    public CommandTracker tracker()
    {
        return tracker;
    }

    /**
     * Creates the instance for a named log or a producer. It shares this instance's threads, and is closed with it.
     *
     * @param childClients opens a connection that leaves the transport's work to other connections.
     * @param lingerNs     how long the connection stays open without a request.
     */
    public LogFutures newChild(final Supplier<RemoteClient> childClients, final long lingerNs)
    {
        return new LogFutures(childClients, refuseIfClosed, context,
            child -> client().children.add(child, lingerNs));
    }

    /** Returns the running client, and starts one if necessary. A new client has no session yet. */
    public FutureClient client()
    {
        final FutureClient known = current;
        return known == null || known.hasEnded() ? start() : known;
    }

    private synchronized FutureClient start()
    {
        refuseIfClosed.run();
        if (current == null || current.hasEnded())
        {
            current = new FutureClient(clients, polling, context, ledger);
        }
        return current;
    }

    private synchronized FutureClient last()
    {
        return current;
    }

    /**
     * Fails the unsent commands because the node has stopped. This is not left to the polling thread, which might take
     * seconds to notice the stop if it is connecting to the media driver.
     */
    public void onFault(final Throwable fault)
    {
        final FutureClient last = last();
        if (last != null)
        {
            last.end(fault);
        }
    }

    /** Whether the caller is a callback of one of the futures, and so must not wait for callbacks. */
    public boolean isInCallback()
    {
        return context.callbacks.isInside();
    }

    /**
     * Waits a bounded time for the queued commands of this log or producer.
     *
     * @return an action that throws if commands were not stored, and the application would not notice that.
     */
    public Runnable flush()
    {
        return new FinalFlush(context, List.of(ledger)).run(gap -> gap.ledger == ledger);
    }

    /** As {@link #flush}, and for all children too. */
    public Runnable flushAll()
    {
        final FutureClient last = last();
        final Stream<CommandLedger> children = last == null ? Stream.empty() : last.children.ledgers();
        return new FinalFlush(context, Stream.of(Stream.of(ledger), children, context.holdingLedgers.stream())
            .flatMap(ledgers -> ledgers).distinct().toList()).run(gap -> true);
    }

    /**
     * Closes the connection without waiting for callbacks. By now {@code refuseIfClosed} must throw, so that no new
     * client starts.
     */
    @Override
    public void close()
    {
        CloseHelper.close(last());
    }

    /** Waits for running callbacks, for a few seconds at most. Callbacks must not call this. */
    public void awaitCallbacks()
    {
        context.callbacks.awaitAll(CALLBACKS_TIMEOUT_NS);
    }
}
