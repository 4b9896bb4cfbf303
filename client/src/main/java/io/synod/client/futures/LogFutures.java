// SPDX-License-Identifier: Apache-2.0
package io.synod.client.futures;

import java.util.List;
import java.util.stream.Stream;

import io.synod.client.loop.ClientLoop;
import io.synod.client.loop.RemoteClient;
import io.synod.spi.CommandTracker;

/**
 * Provides the {@link FutureClient} of one log. The first request starts the client, and the first request after a
 * fault starts another. Thread-safe.
 */
public final class LogFutures implements AutoCloseable
{
    /** Longest wait for running callbacks when the log is closed. */
    private static final long CALLBACKS_TIMEOUT_NS = 10_000_000_000L;

    private final RemoteClient.Opener opener;
    private final long lingerNs;
    private final Runnable refuseIfClosed;
    private final ClientContext context;
    private final CommandLedger ledger;
    private final CommandTracker tracker;
    private volatile FutureClient current;

    /**
     * Creates the instance for a main log, whose connection stays open from the first request until {@link #close}.
     *
     * @param refuseIfClosed throws if the log was closed.
     */
    public LogFutures(
        final ClientLoop loop,
        final Callbacks callbacks,
        final RemoteClient.Opener opener,
        final Runnable refuseIfClosed)
    {
        this(new ClientContext(loop, callbacks), opener, FutureClient.FOREVER, refuseIfClosed);
    }

    private LogFutures(
        final ClientContext context,
        final RemoteClient.Opener opener,
        final long lingerNs,
        final Runnable refuseIfClosed)
    {
        this.context = context;
        this.opener = opener;
        this.lingerNs = lingerNs;
        this.refuseIfClosed = refuseIfClosed;
        ledger = new CommandLedger(context);
        tracker = new LedgerTracker(ledger, context);
    }

    long nextRandom()
    {
        return context.loop.nextRandom();
    }

    public CommandTracker tracker()
    {
        return tracker;
    }

    /**
     * Creates the instance for a named log, a producer or a lookup. It shares this instance's callbacks, and is closed
     * with it. Its connection closes after {@code childLingerNs} without a request.
     */
    public LogFutures newChild(final RemoteClient.Opener childOpener, final long childLingerNs)
    {
        return new LogFutures(context, childOpener, childLingerNs, refuseIfClosed);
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
            final FutureClient started = new FutureClient(opener, lingerNs, context, ledger);
            if (lingerNs == FutureClient.FOREVER)
            {
                started.wake();
            }
            current = started;
        }
        return current;
    }

    private synchronized FutureClient last()
    {
        return current;
    }

    /** Fails the unsent commands of this log and its children at once, because the node has stopped. */
    public void onFault(final Throwable fault)
    {
        context.end(fault);
    }

    /** Runs a task on the thread of the callbacks. */
    public void execute(final Runnable task)
    {
        context.callbacks.add(task::run);
        context.callbacks.wake();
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
        final Stream<CommandLedger> children = context.active().stream().map(client -> client.commands().ledger());
        return new FinalFlush(context, Stream.of(Stream.of(ledger), children, context.holdingLedgers.stream())
            .flatMap(ledgers -> ledgers).distinct().toList()).run(gap -> true);
    }

    /**
     * Closes the connection without waiting for callbacks. A main log also closes its children, and waits until their
     * futures have failed. By now {@code refuseIfClosed} must throw, so that no new client starts.
     */
    @Override
    public void close()
    {
        final FutureClient last = last();
        if (lingerNs == FutureClient.FOREVER)
        {
            context.end(null);
            context.loop.awaitClosed(() -> context.active().stream().allMatch(FutureClient::isFinished));
        }
        else if (last != null)
        {
            last.close(null);
        }
    }

    /** Waits for running callbacks, for a few seconds at most. Callbacks must not call this. */
    public void awaitCallbacks()
    {
        context.callbacks.awaitAll(CALLBACKS_TIMEOUT_NS);
    }
}
