// SPDX-License-Identifier: Apache-2.0
package io.synod.soak.workloads;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;

import io.synod.Codec;
import io.synod.DeadLetter;
import io.synod.ErrorPolicy;
import io.synod.ListenerStatus;
import io.synod.topics.ConsumerOptions;
import io.synod.topics.Topic;
import io.synod.topics.TopicListener;
import io.synod.topics.TopicRecord;

/**
 * One listener of {@link DeadLetters}, with two threads. Its handler fails for some orders, and pauses the partition
 * after others. Sending a dead letter sometimes fails once on purpose, which stops the order's partition. The handler
 * checks that no order overtakes a failed one whose dead letter is not acknowledged yet.
 */
final class Inspector
{
    private static final int FAILURE_ODDS = 7;
    private static final int PAUSE_ODDS = 11;
    private static final String REJECTION = "a deliberate rejection";
    /**
     * Has an entry for each order whose dead letter is acknowledged. All processes share it, because another one may
     * take over a partition, send the dead letter, and hand the partition back.
     */
    private static final Path ACKNOWLEDGED = Path.of("dead-letters");

    private final Topic deadLetters;
    private final boolean isConfined;

    // Guarded by this object's monitor. The maps are keyed by partition.
    private final Map<Integer, TopicRecord<String>> lastFailed = new HashMap<>();
    /**
     * The thread that paused each partition. That thread must get no further record from the partition. Other threads
     * are not checked, because one that has just lost its lease on the partition may still get one record.
     */
    private final Map<Integer, Thread> pausedBy = new HashMap<>();
    private final Set<String> rejected = new HashSet<>();
    private TopicListener listener;

    /** A deliberate failure. It has no stack trace, which would fill the log file and the dead-letter topic. */
    private static final class BadOrder extends RuntimeException
    {
        private static final long serialVersionUID = 1;

        BadOrder(final String message)
        {
            super(message, null, false, false);
        }
    }

    Inspector(final Topic deadLetters, final boolean isConfined)
    {
        this.deadLetters = deadLetters;
        this.isConfined = isConfined;
    }

    /**
     * Runs the listener. Throws if the whole listener stops. Returns if a partition stops for any reason but a
     * deliberate rejection.
     */
    void consume(final Topic orders) throws Exception
    {
        final ErrorPolicy policy = ErrorPolicy.deadLetter(this::sendDeadLetter).withRetries(1);
        try (TopicListener running = start(orders, isConfined ? policy.confinedToPartition() : policy))
        {
            while (!running.completion().isDone())
            {
                Thread.sleep(500);
                if (!resumeAll())
                {
                    return;
                }
            }
            running.completion().get();
        }
    }

    private synchronized TopicListener start(final Topic orders, final ErrorPolicy policy) throws InterruptedException
    {
        listener = orders.listen(ConsumerOptions.group(DeadLetters.GROUP).withThreads(2).withErrorPolicy(policy),
            Codec.utf8(), this::handle);
        return listener;
    }

    private synchronized boolean resumeAll()
    {
        final Set<Integer> partitions = new HashSet<>(pausedBy.keySet());
        for (final ListenerStatus.Failure failure : listener.status().failures())
        {
            if (failure.isStopped() && isConfined)
            {
                if (!failure.cause().contains(REJECTION))
                {
                    return false;
                }
                partitions.add(failure.partition());
            }
        }
        pausedBy.clear();
        partitions.forEach(listener::resume);
        return true;
    }

    private synchronized void handle(final TopicRecord<String> order)
    {
        final int partition = order.partition();
        final TopicRecord<String> failed = lastFailed.get(partition);
        if (failed != null && order.sequence() > failed.sequence() && !isDeadLetter(failed))
        {
            Event.VIOLATION.report("an order overtakes one that is neither handled nor a dead letter", order.value());
        }
        if (Thread.currentThread().equals(pausedBy.get(partition)))
        {
            Event.VIOLATION.report("a paused partition is delivered", order.value());
        }
        if (order.sequence() % FAILURE_ODDS == 0)
        {
            if (!isDeadLetter(order))
            {
                lastFailed.put(partition, order);
            }
            throw new BadOrder(order.value());
        }
        Event.DELIVERED.report(DeadLetters.GROUP, order.value());
        if (order.sequence() % PAUSE_ODDS == 0)
        {
            pausedBy.put(partition, Thread.currentThread());
            listener.pause(partition);
        }
    }

    private CompletableFuture<?> sendDeadLetter(final DeadLetter letter)
    {
        return rejects(letter) ? CompletableFuture.failedFuture(new BadOrder(REJECTION)) :
            deadLetters.sendDeadLetter(letter).thenRun(() -> onAcknowledged(letter.cause().getMessage()));
    }

    private synchronized boolean rejects(final DeadLetter letter)
    {
        return isConfined && letter.sequence() % 2 == 0 && rejected.add(letter.cause().getMessage());
    }

    private static boolean isDeadLetter(final TopicRecord<String> order)
    {
        return Files.exists(ACKNOWLEDGED.resolve(order.value()));
    }

    private static void onAcknowledged(final String id)
    {
        try
        {
            Files.createDirectories(ACKNOWLEDGED.resolve(id));
        }
        catch (final IOException ex)
        {
            throw new UncheckedIOException(ex);
        }
    }
}
