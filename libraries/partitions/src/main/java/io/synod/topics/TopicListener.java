// SPDX-License-Identifier: Apache-2.0
package io.synod.topics;

import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicReference;

import io.synod.ErrorPolicy;
import io.synod.ListenerStatus;
import io.synod.node.AtExit;
import io.synod.support.ListenerLoop;

/**
 * Delivers the records of a topic to a handler on dedicated daemon threads, one by default. Each thread polls a {@link
 * TopicConsumer}, so the guarantees of that class apply. Start a listener with {@link Topic#listen(String, Codec,
 * Consumer)}. The handler may block.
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

    private final List<TopicConsumer> consumers;
    private final ListenerLoop loop;
    /** The records that were failing when a failure stopped the listener; null until then. */
    private final AtomicReference<List<ListenerStatus.Failure>> failuresAtStop = new AtomicReference<>();
    /** The shutdown hook; null if there is none. */
    private AtExit hook;

    private TopicListener(final List<TopicConsumer> consumers, final int maxBatch)
    {
        this.consumers = consumers;
        loop = new ListenerLoop("synod-listener-" + consumers.get(0).topic().name(),
            consumers.stream().map(consumer -> new ConsumerTask(this, consumer, maxBatch)).toList());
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
            listener.loop.start();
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
            // The JVM is already exiting. The shutdown hook that started this listener must close it.
        }
    }

    private void cancelHook()
    {
        if (hook != null)
        {
            hook.cancel();
        }
    }

    /** Polls one of the listener's consumers. */
    private record ConsumerTask(TopicListener listener, TopicConsumer consumer, int maxBatch)
        implements ListenerLoop.Task
    {
        @Override
        public boolean isClosing()
        {
            return consumer.isClosed();
        }

        @Override
        public int poll(final int limit) throws InterruptedException
        {
            return consumer.poll(maxBatch > 1 ? maxBatch : limit, WAIT);
        }

        @Override
        public boolean hasHandlerFailed()
        {
            return consumer.hasCallbackFailed();
        }

        /** Stops all threads. The failing records are saved first, because a closed consumer has no partitions. */
        @Override
        public void onError(final Throwable failure)
        {
            try
            {
                if (failure != null)
                {
                    listener.failuresAtStop.compareAndSet(null, listener.failures());
                    consumer.reports().log(Level.ERROR, "a listener of " + consumer.topic() + " has stopped", failure);
                }
            }
            finally
            {
                listener.consumers.forEach(TopicConsumer::stop);
            }
        }

        @Override
        public void release()
        {
            consumer.close();
        }

        @Override
        public void onStopped()
        {
            listener.cancelHook();
        }
    }

    /**
     * Returns a future that completes when the listener has stopped: normally if the listener or its client was closed,
     * and otherwise with the cause. Completing or cancelling it does not stop the listener.
     */
    public CompletableFuture<Void> completion()
    {
        return loop.completion();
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
        final boolean isStopped = loop.isStopped();
        final Throwable cause = loop.failure();
        // Read the current failures before failuresAtStop. A failing listener sets that field before it closes the
        // consumers, so at least one of the two reads finds the failures.
        final List<ListenerStatus.Failure> current = failures();
        return consumers.get(0).reports()
            .status(isStopped, cause, Objects.requireNonNullElse(failuresAtStop.get(), current));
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
        if (!loop.isOwnThread())
        {
            loop.awaitCompletion();
        }
    }
}
