// SPDX-License-Identifier: Apache-2.0
package io.synod.node;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ScheduledExecutorService;

import io.synod.CommandHandler;
import io.synod.LogProducer;
import io.synod.OrderedLog;
import io.synod.ProducerOptions;
import io.synod.Subscription;
import io.synod.SynodException;
import io.synod.client.futures.LogFutures;
import io.synod.client.futures.LoopPolling;
import io.synod.client.logs.LogAccess;
import io.synod.failure.Reason;
import io.synod.handle.Handle;
import io.synod.support.SubjectFilter;

/**
 * A view of a node's log for servers that run on an event loop. The loop's thread sends the requests of {@code append},
 * {@code submit} and {@code query}, and runs the callbacks of their futures, which avoids thread handoffs. Callbacks
 * must not block, or the loop would deadlock. Everything else behaves as on the node.
 */
public final class LoopLog extends FutureLog
{
    /** The handle through which the node closes this log. */
    private final class NodeHandle implements Handle
    {
        private volatile Runnable report = () -> {};

        @Override
        public boolean isHandling()
        {
            return isNotified && futures.isInCallback();
        }

        @Override
        public void beginFlush()
        {
            // The node closes this log's connection before it closes this handle.
            report = isNotified ? futures.flush() : report;
        }

        @Override
        public void close()
        {
            release();
            report.run();
        }
    }

    private final SynodNode node;
    private final Handle handle = new NodeHandle();
    private final LoopPolling polling;
    private final Runnable wake;
    /** False if nothing can wake the loop when responses arrive. The node's {@link LogFutures} is then used instead. */
    private final boolean isNotified;
    private final LogFutures futures;
    private volatile boolean isClosed;

    private LoopLog(final SynodNode node, final ScheduledExecutorService loop)
    {
        this.node = node;
        polling = new LoopPolling(loop);
        wake = polling::wake;
        isNotified = node.threads.addListener(wake);
        futures = isNotified ? new LogFutures(node.access()::newClient, polling, this::refuseIfClosed) : node.futures();
        if (isNotified)
        {
            node.onFault(() -> futures.onFault(node.fault()));
        }
        else
        {
            polling.close();
        }
    }

    /**
     * Opens the log on an event loop. Do not call this from the loop's thread. If the node's media driver runs on
     * separate threads, it cannot wake the loop. In that case, requests and callbacks run as they do on the node, not
     * on the loop.
     *
     * @param node the node. Closing the log leaves the node open, and closing the node closes the log.
     * @param loop a single-threaded executor, such as a Netty {@code EventLoop}, that outlives the log. The member's
     *             threads submit tasks to it, so submitting must never block.
     * @return a log that the caller must close.
     */
    public static OrderedLog on(final SynodNode node, final ScheduledExecutorService loop)
    {
        node.connector.refuseIfEnded();
        final LoopLog log = new LoopLog(node, loop);
        node.connector.register(log.handle);
        return log;
    }

    private void refuseIfClosed()
    {
        if (isClosed)
        {
            throw new SynodException(Reason.CLOSED, "the log on this event loop was closed");
        }
    }

    @Override
    LogAccess access()
    {
        return node.access();
    }

    /** Opens a producer, which runs on the node's threads rather than on the event loop. */
    @Override
    public CompletableFuture<LogProducer> openProducer(final String name, final ProducerOptions options)
    {
        refuseIfClosed();
        return node.openProducer(name, options);
    }

    @Override
    public int logId()
    {
        return node.logId();
    }

    @Override
    public String logName()
    {
        return node.logName();
    }

    @Override
    LogFutures futures()
    {
        return futures;
    }

    @Override
    Subscription subscribe(final long fromSequence, final SubjectFilter filter, final CommandHandler handler)
    {
        return node.subscribe(fromSequence, filter, handler);
    }

    @Override
    public boolean awaitLeader(final Duration timeout) throws InterruptedException
    {
        return node.awaitLeader(timeout);
    }

    /** Waits for the queued commands, unless the loop's thread calls this, and closes this log. The node stays open. */
    @Override
    public void close()
    {
        final Runnable report = futures.flush();
        release();
        report.run();
    }

    private void release()
    {
        isClosed = true;
        polling.close();
        if (isNotified)
        {
            futures.close();
            futures.awaitCallbacks();
            node.threads.removeListener(wake);
        }
        access().connector().remove(handle);
    }
}
