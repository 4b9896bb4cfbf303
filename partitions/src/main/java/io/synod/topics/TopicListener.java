// SPDX-License-Identifier: Apache-2.0
package io.synod.topics;

import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;

import io.synod.ErrorPolicy;
import io.synod.ListenerStatus;
import io.synod.failure.Reason;
import io.synod.node.AtExit;
import io.synod.support.Causes;
import io.synod.support.PollLimit;
import io.synod.support.Termination;

/**
 * Dedicated daemon threads, one by default, that each poll a {@link TopicConsumer}, with the same guarantees. Start one
 * with {@link Topic#listen(String, Codec, Consumer)}. The handler may block.
 * <p>
 * <b>Failures.</b> By default, a listener never skips a record. If the handler throws anything, or
 * {@link TopicConsumer#poll} fails, the listener logs the cause, leaves its group and fails {@link #completion}. The
 * next owner of the partition starts with the same record, so one bad record stops the whole group. Choose another
 * {@link ErrorPolicy} with {@link ConsumerOptions#withErrorPolicy}.
 * <p>
 * <b>Shutdown.</b> A listener in a group hands its partitions over when it or its client is closed, and when the JVM
 * exits; see {@link ConsumerOptions#withoutShutdownHook}.
 * <p>
 * Any thread may call these methods.
 */
public final class TopicListener implements AutoCloseable
{
    private static final Duration WAIT = Duration.ofMillis(500);

    /** The cause that stopped the listener, and the records that were failing at that time. */
    private record Stop(Throwable cause, List<ListenerStatus.Failure> failures)
    {
    }

    private final List<TopicConsumer> consumers;
    private final int maxBatch;
    private final List<Thread> threads = new ArrayList<>();
    private final AtomicInteger running;
    private final AtomicReference<Stop> failure = new AtomicReference<>();
    private final Termination termination = new Termination();
    /** The shutdown hook; null if there is none. */
    private AtExit hook;

    private TopicListener(final List<TopicConsumer> consumers, final int maxBatch)
    {
        this.consumers = consumers;
        this.maxBatch = maxBatch;
        running = new AtomicInteger(consumers.size());
        for (final TopicConsumer consumer : consumers)
        {
            final Thread thread = new Thread(() -> run(consumer),
                "synod-listener-" + consumer.topic().name() + (consumers.size() > 1 ? "-" + threads.size() : ""));
            thread.setDaemon(true);
            threads.add(thread);
        }
    }

    static TopicListener start(final Topic topic, final ConsumerOptions options, final Delivery<?> delivery)
        throws InterruptedException
    {
        final TopicListener listener = new TopicListener(Consumers.open(topic, options, delivery), delivery.maxBatch());
        try
        {
            if (options.hasShutdownHook())
            {
                listener.closeAtExit();
            }
            listener.threads.forEach(Thread::start);
        }
        catch (final OutOfMemoryError ex)
        {
            listener.cancelHook();
            listener.consumers.forEach(TopicConsumer::close);
            throw ex;
        }
        return listener;
    }

    private void closeAtExit()
    {
        try
        {
            hook = AtExit.close(() -> Consumers.closeAtExit(consumers));
        }
        catch (final IllegalStateException ex)
        {
            // Another shutdown hook has started this listener, and has to close it.
            hook = null;
        }
    }

    private void cancelHook()
    {
        if (hook != null)
        {
            hook.cancel();
        }
    }

    private void run(final TopicConsumer consumer)
    {
        try (consumer)
        {
            pollUntilClosed(consumer);
        }
        catch (final Throwable ex)
        {
            onEnd(consumer, ex);
        }
        finally
        {
            if (running.decrementAndGet() == 0)
            {
                final Stop stop = failure.get();
                termination.onStopped(stop == null ? null : stop.cause);
                cancelHook();
                termination.complete();
            }
        }
    }

    private void pollUntilClosed(final TopicConsumer consumer)
    {
        int limit = maxBatch;
        while (!consumer.isClosed())
        {
            final long startNs = System.nanoTime();
            try
            {
                final int delivered = consumer.poll(limit, WAIT);
                limit = maxBatch > 1 ? maxBatch : PollLimit.next(limit, delivered, System.nanoTime() - startNs);
            }
            catch (final Throwable ex)
            {
                // A handler may leave its thread interrupted, which does not stop the listener.
                if (!(ex instanceof InterruptedException) || consumer.hasCallbackFailed())
                {
                    onEnd(consumer, ex);
                }
            }
        }
    }

    /** Stops all threads. The failing records are noted first, because a closed consumer has no partitions. */
    private void onEnd(final TopicConsumer consumer, final Throwable thrown)
    {
        final boolean isClosed = !consumer.hasCallbackFailed() && Causes.reasonOf(thrown) == Reason.CLOSED;
        try
        {
            if (!isClosed)
            {
                failure.compareAndSet(null, new Stop(thrown, failures()));
                consumer.reports().log(Level.ERROR, "a listener of " + consumer.topic() + " has stopped", thrown);
            }
        }
        finally
        {
            consumers.forEach(TopicConsumer::stop);
        }
    }

    /**
     * Returns a future that completes when the listener has stopped: normally if the listener or its client was closed,
     * and otherwise with the cause. Completing or cancelling it does not stop the listener.
     */
    public CompletableFuture<Void> completion()
    {
        return termination.completion();
    }

    /** Returns the listener's partitions, in ascending order. */
    public List<Assignment> assignments()
    {
        return consumers.stream().flatMap(consumer -> consumer.assignments().stream())
            .sorted(Comparator.comparingInt(Assignment::partition)).toList();
    }

    /** Returns the listener's health, and the counts of its {@link ErrorPolicy}. It does not block. */
    public ListenerStatus status()
    {
        final boolean isStopped = termination.isStopped();
        final Stop stop = failure.get();
        return consumers.get(0).reports()
            .status(isStopped, stop == null ? null : stop.cause, stop == null ? failures() : stop.failures);
    }

    /** Whether the listener was asked to stop. Its handler may still be running. */
    boolean isStopping()
    {
        return consumers.get(0).isClosed();
    }

    private List<ListenerStatus.Failure> failures()
    {
        return TopicConsumer.failuresOf(assignments());
    }

    /** Like {@link TopicConsumer#pause}. */
    public void pause(final int partition)
    {
        consumers.forEach(consumer -> consumer.pause(partition));
    }

    /** Like {@link TopicConsumer#resume}. */
    public void resume(final int partition)
    {
        consumers.forEach(consumer -> consumer.resume(partition));
    }

    /** Stops the listener like {@link TopicConsumer#close}. It does not interrupt a running handler. */
    @Override
    public void close()
    {
        consumers.forEach(TopicConsumer::stop);
        if (!threads.contains(Thread.currentThread()))
        {
            termination.complete();
        }
    }
}
