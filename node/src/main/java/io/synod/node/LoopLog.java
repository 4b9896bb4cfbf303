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
import io.synod.client.futures.ExecutorCallbacks;
import io.synod.client.futures.LogFutures;
import io.synod.client.logs.LogAccess;
import io.synod.failure.Reason;
import io.synod.handle.Handle;
import io.synod.support.SubjectFilter;

/**
 * A view of a node's log for servers that run on an event loop. The callbacks of the futures of {@code append}, {@code
 * submit} and {@code query} run on the loop's thread, which saves a thread handoff. Callbacks must not block, or the
 * loop would deadlock. Everything else behaves as on the node.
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
            return futures.isInCallback();
        }

        @Override
        public void beginFlush()
        {
            // The node waits for the commands of all its logs before it closes any.
            report = futures.flush();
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
    private final ExecutorCallbacks callbacks;
    private final LogFutures futures;
    private volatile boolean isClosed;

    private LoopLog(final SynodNode node, final ScheduledExecutorService loop)
    {
        this.node = node;
        callbacks = new ExecutorCallbacks(loop, loop::isTerminated);
        futures = new LogFutures(node.connector.loop(), callbacks, node.access()::connect, this::refuseIfClosed);
        node.onFault(() -> futures.onFault(node.fault()));
    }

    /**
     * Opens the log on an event loop. Do not call this from the loop's thread.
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
        callbacks.stopWaiting();
        futures.close();
        futures.awaitCallbacks();
        access().connector().remove(handle);
    }
}
