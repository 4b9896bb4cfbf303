// SPDX-License-Identifier: Apache-2.0
package io.synod.node;

import java.time.Duration;
import java.util.concurrent.ScheduledExecutorService;
import java.util.function.Consumer;
import java.util.function.Supplier;

import io.synod.Appender;
import io.synod.CommandHandler;
import io.synod.OrderedLog;
import io.synod.Querier;
import io.synod.Subscription;
import io.synod.client.aeron.PollingThreads;
import io.synod.client.aeron.RemoteClient;
import io.synod.client.futures.LogFutures;
import io.synod.client.futures.LoopPolling;
import io.synod.handle.Handle;

/**
 * The log of a node for a server that does its work on an event loop: the loop's own thread sends the commands and
 * queries of {@code append}, {@code submit} and {@code query}, and runs the callbacks of their futures. That is
 * faster than handing them from thread to thread. Callbacks must not wait: the loop would wait for itself. All else is
 * as on the node.
 */
public final class LoopLog extends FutureLog
{
    /** What the node closes at its end. */
    private final class Kept implements Handle
    {
        @Override
        public boolean isHandling()
        {
            return isTold && futures.isInCallback();
        }

        @Override
        public void close()
        {
            LoopLog.this.close();
        }
    }

    private final SynodNode node;
    private final PollingThreads threads;
    private final Consumer<Handle> onClose;
    private final Handle kept = new Kept();
    private final LoopPolling polling;
    private final Runnable wake;
    /** False if nobody would wake the loop for answers: then the futures are those of the node. */
    private final boolean isTold;
    private final LogFutures futures;
    private volatile boolean isClosed;

    /** Begins to listen for answers. Parameters as for {@link LogFutures}. */
    LoopLog(
        final SynodNode node,
        final Supplier<RemoteClient> clients,
        final ScheduledExecutorService loop,
        final PollingThreads threads,
        final Consumer<Handle> onClose)
    {
        this.node = node;
        this.threads = threads;
        this.onClose = onClose;
        polling = new LoopPolling(loop);
        wake = polling::wake;
        isTold = threads.tell(wake);
        futures = isTold ? new LogFutures(clients, polling, this::refuseIfClosed) : node.futures();
        if (isTold)
        {
            node.onFault(() -> futures.onFault(node.fault()));
        }
        else
        {
            polling.close();
        }
    }

    Handle kept()
    {
        return kept;
    }

    /**
     * Opens the log on an event loop. Call this from another thread than the loop's. If nobody could wake the loop for
     * answers, because the media driver of the node has threads of its own, the futures are those of the node.
     *
     * @param node stays open when this is closed, and closes it at its own end.
     * @param loop runs one task after the other on one thread, and must not end before this is closed. The member's
     *             own threads give it tasks, so taking one must never wait. An {@code EventLoop} of Netty is one.
     * @return close it after use.
     */
    public static OrderedLog on(final SynodNode node, final ScheduledExecutorService loop)
    {
        return node.onLoop(loop);
    }

    private void refuseIfClosed()
    {
        if (isClosed)
        {
            throw new IllegalStateException("the log on this event loop was closed");
        }
    }

    @Override
    LogFutures futures()
    {
        return futures;
    }

    @Override
    public Appender newAppender()
    {
        return node.newAppender();
    }

    @Override
    public Appender newSubmitter()
    {
        return node.newSubmitter();
    }

    @Override
    public Querier newQuerier()
    {
        return node.newQuerier();
    }

    @Override
    public Subscription subscribe(final long fromSequence, final CommandHandler handler)
    {
        return node.subscribe(fromSequence, handler);
    }

    @Override
    public Subscription subscribe(final String name, final long fromSequence, final CommandHandler handler)
    {
        return node.subscribe(name, fromSequence, handler);
    }

    @Override
    public boolean awaitLeader(final Duration timeout) throws InterruptedException
    {
        return node.awaitLeader(timeout);
    }

    /** The node stays open. */
    @Override
    public void close()
    {
        isClosed = true;
        polling.close();
        if (isTold)
        {
            futures.close();
            futures.awaitCallbacks();
            threads.forget(wake);
        }
        onClose.accept(kept);
    }
}
