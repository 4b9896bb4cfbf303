// SPDX-License-Identifier: Apache-2.0
package io.synod.topics;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

import io.synod.failure.Reason;

/**
 * A dedicated daemon thread that polls a {@link TopicConsumer}, with the same guarantees. Start one with
 * {@link Topic#listen(String, Codec, Consumer)}. The handler may block.
 * <p>
 * <b>Failures.</b> A listener never skips a record. If the handler throws anything, or {@link TopicConsumer#poll}
 * fails, the listener logs the cause, leaves its group and fails {@link #completion}. The next owner of the partition
 * starts with the same record.
 * <p>
 * Any thread may call these methods.
 */
public final class TopicListener implements AutoCloseable
{
    private static final int MAX_LIMIT = 1024;
    /** Partitions move between polls, so a slow handler gets fewer records per poll. */
    private static final long SLOW_POLL_NS = TimeUnit.MILLISECONDS.toNanos(10);
    private static final Duration WAIT = Duration.ofMillis(500);

    private final TopicConsumer consumer;
    private final Thread thread;
    /** Completes with the failure, or null. Has no application callbacks. */
    private final CompletableFuture<Throwable> stopped = new CompletableFuture<>();
    private final CompletableFuture<Void> completion = new CompletableFuture<>();

    private TopicListener(final TopicConsumer consumer)
    {
        this.consumer = consumer;
        thread = new Thread(this::run, "synod-listener-" + consumer.topic().name());
        thread.setDaemon(true);
    }

    static TopicListener start(final TopicConsumer consumer)
    {
        final TopicListener listener = new TopicListener(consumer);
        try
        {
            listener.thread.start();
        }
        catch (final OutOfMemoryError ex)
        {
            consumer.close();
            throw ex;
        }
        return listener;
    }

    private void run()
    {
        Throwable failure = null;
        try (consumer)
        {
            pollUntilClosed();
        }
        catch (final Throwable ex)
        {
            final boolean isClosed = !consumer.hasCallbackFailed() && Futures.reasonOf(ex) == Reason.CLOSED;
            failure = isClosed ? null : ex;
        }
        try
        {
            if (failure != null)
            {
                System.getLogger("io.synod")
                    .log(System.Logger.Level.ERROR, "a listener of " + consumer.topic() + " has stopped", failure);
            }
        }
        finally
        {
            stopped.complete(failure);
            complete(failure);
        }
    }

    private void pollUntilClosed() throws InterruptedException
    {
        int limit = 1;
        while (!consumer.isClosed())
        {
            final long startNs = System.nanoTime();
            try
            {
                final int delivered = consumer.poll(limit, WAIT);
                final boolean isSlow = System.nanoTime() - startNs > SLOW_POLL_NS;
                limit = isSlow ? 1 : delivered == limit ? Math.min(2 * limit, MAX_LIMIT) : limit;
            }
            catch (final InterruptedException ex)
            {
                // A handler may leave its thread interrupted, which does not stop the listener.
                if (consumer.hasCallbackFailed())
                {
                    throw ex;
                }
            }
        }
    }

    private void complete(final Throwable failure)
    {
        if (failure == null)
        {
            completion.complete(null);
        }
        else
        {
            completion.completeExceptionally(failure);
        }
    }

    /**
     * Returns a future that completes when the listener has stopped: normally if the listener or its client was closed,
     * and otherwise with the cause. Completing or cancelling it does not stop the listener.
     */
    public CompletableFuture<Void> completion()
    {
        return completion;
    }

    /** Returns the listener's partitions, in ascending order. */
    public List<Assignment> assignments()
    {
        return consumer.assignments();
    }

    /** Stops the listener like {@link TopicConsumer#close}. It does not interrupt a running handler. */
    @Override
    public void close()
    {
        consumer.stop();
        if (!Thread.currentThread().equals(thread))
        {
            complete(stopped.join());
        }
    }
}
