// SPDX-License-Identifier: Apache-2.0
package io.synod.topics;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import io.synod.ErrorReports;
import io.synod.OrderedLog;
import io.synod.Subscription;
import io.synod.support.QueueMemory;
import io.synod.topics.format.GroupOffset;

/**
 * Manages the {@link PartitionReader}s of one consumer: polls them round-robin, and notifies the application of gained
 * and lost partitions. Only the polling thread may call a method, unless its comment states otherwise.
 */
final class Readers<T>
{
    /** While this many decompressed bytes wait for delivery, the other partitions read nothing. */
    private static final long MAX_EXPANDED_BYTES = Math.min(16 << 20, QueueMemory.bytes());

    private final Topic topic;
    private final ConsumerOptions options;
    private final Delivery<T> delivery;
    private final ErrorReports reports;
    private final List<PartitionReader<T>> readers = new ArrayList<>();
    private final Set<Integer> paused = ConcurrentHashMap.newKeySet();
    /** The new assignments for which {@link AssignmentListener#onAssigned} has not yet returned. */
    private final List<Assignment> unannounced = new ArrayList<>();
    private final AtomicLong progress = new AtomicLong();
    private volatile List<Assignment> assignments = List.of();
    private volatile Thread sleeper;
    private volatile boolean isWoken;
    private volatile boolean isStopped;
    /** Whether an application callback is running. It stays true until the next poll if the callback throws. */
    private boolean isInCallback;
    private int lastPolled;
    /**
     * The next partition that this consumer will assign to itself, once that partition exists. Used only without a
     * group, where the partitions are assigned to a listener's threads round-robin.
     */
    private int nextPartition;

    Readers(final Topic topic, final ConsumerOptions options, final Delivery<T> delivery, final ErrorReports reports)
    {
        this.topic = topic;
        this.options = options;
        this.delivery = delivery;
        this.reports = reports;
    }

    ErrorReports reports()
    {
        return reports;
    }

    /** Returns the assignments, in the order of their partitions. Any thread may call this. */
    List<Assignment> assignments()
    {
        return assignments;
    }

    /** Returns a counter that changes with each poll and each record. Any thread may call this. */
    long progress()
    {
        return progress.getOpaque();
    }

    void assign(final List<Assignment> gained)
    {
        unannounced.addAll(gained);
        assignments = Stream.concat(assignments.stream(), gained.stream())
            .sorted(Comparator.comparingInt(Assignment::partition)).toList();
    }

    /** Assigns this thread's share of the partitions, starting at these offsets. Used only without a group. */
    void assignShare(final int thread, final List<GroupOffset> offsets)
    {
        nextPartition = thread;
        assignBelow(offsets.size(), offsets::get);
    }

    /** Assigns this consumer's share of the partitions added since it was opened. Used only without a group. */
    void assignAdded()
    {
        final List<OrderedLog> logs = topic.known().logs();
        if (logs.size() > nextPartition)
        {
            assignBelow(logs.size(), partition -> GroupOffset.first(logs.get(partition).logId()));
        }
    }

    private void assignBelow(final int limit, final IntFunction<GroupOffset> offsets)
    {
        final List<Assignment> gained = new ArrayList<>();
        for (; nextPartition < limit; nextPartition += options.threads())
        {
            gained.add(new Assignment(
                nextPartition, topic.partitionLog(nextPartition).logId(), offsets.apply(nextPartition), null, null, 0));
        }
        assign(gained);
    }

    void revoke(final List<Assignment> lost)
    {
        final Set<Assignment> ending = Set.copyOf(lost);
        final List<Assignment> announced = lost.stream().filter(each -> !unannounced.contains(each)).toList();
        try
        {
            if (!announced.isEmpty())
            {
                final boolean hasFailed = isInCallback;
                isInCallback = true;
                options.listener().onRevoked(announced);
                isInCallback = hasFailed;
            }
        }
        finally
        {
            lost.forEach(Assignment::onRevoked);
            unannounced.removeAll(ending);
            assignments = assignments.stream().filter(each -> !ending.contains(each)).toList();
            final List<PartitionReader<T>> ended =
                readers.stream().filter(reader -> ending.contains(reader.assignment())).toList();
            readers.removeAll(ended);
            ended.forEach(PartitionReader::close);
        }
    }

    /** Begins a poll. Clears any earlier {@link #wake}, so that only a later one prevents the next sleep. */
    void onPoll()
    {
        isInCallback = false;
        onProgress();
        if (isWoken)
        {
            isWoken = false;
        }
    }

    /** Delivers records. Each poll starts with the partition after the last one read, so that none starves. */
    int poll(final int limit)
    {
        if (!unannounced.isEmpty() && !isStopped)
        {
            isInCallback = true;
            options.listener().onAssigned(List.copyOf(unannounced));
            isInCallback = false;
            unannounced.forEach(
                each -> readers.add(new PartitionReader<>(topic, each, options, delivery, reports, this)));
            unannounced.clear();
        }
        long expanded = 0;
        for (int index = 0; index < readers.size(); index++)
        {
            expanded += readers.get(index).deliverableBytes();
        }
        int delivered = 0;
        for (int left = readers.size(); left > 0 && delivered < limit && !isStopped; left--)
        {
            lastPolled = (lastPolled + 1) % readers.size();
            final PartitionReader<T> reader = readers.get(lastPolled);
            expanded -= reader.deliverableBytes();
            delivered += reader.poll(limit - delivered, expanded < MAX_EXPANDED_BYTES);
            expanded += reader.deliverableBytes();
            if (delivered > 0 && delivery.maxBatch() > 1)
            {
                // End the poll here. Otherwise the next partition's batch would be cut to what is left of the limit.
                break;
            }
        }
        return delivered;
    }

    List<Subscription> subscriptions()
    {
        final List<Subscription> open = new ArrayList<>(readers.size());
        for (final PartitionReader<T> reader : readers)
        {
            final Subscription awaited = reader.awaited();
            if (awaited != null)
            {
                open.add(awaited);
            }
        }
        return open;
    }

    /** The time until a buffered record is due for delivery or for a retry. */
    long waitNs()
    {
        long waitNs = Long.MAX_VALUE;
        for (final PartitionReader<T> reader : readers)
        {
            waitNs = Math.min(waitNs, reader.waitNs());
        }
        return waitNs;
    }

    /** Moves past the records whose dead letters are acknowledged. */
    void settle()
    {
        readers.forEach(PartitionReader::settle);
    }

    /** The assignments with a dead letter in flight. Releasing one would make its next owner resend the letter. */
    Set<Assignment> unsettled()
    {
        return readers.stream().filter(reader -> reader.deadLetter().isPresent()).map(PartitionReader::assignment)
            .collect(Collectors.toSet());
    }

    /** Completes when no dead letter is in flight. It never fails. */
    CompletableFuture<Void> deadLetters()
    {
        return CompletableFuture.allOf(
            readers.stream().flatMap(reader -> reader.deadLetter().stream()).toArray(CompletableFuture<?>[]::new));
    }

    /** Any thread may call this. */
    void pause(final int partition)
    {
        paused.add(partition);
    }

    /** Any thread may call this. */
    void resume(final int partition)
    {
        paused.remove(partition);
        assignments.stream().filter(each -> each.partition() == partition).forEach(Assignment::requestResume);
        wake();
    }

    /** False while the consumer closes, or the partition is paused. */
    boolean isDelivering(final int partition)
    {
        return !isStopped && (paused.isEmpty() || !paused.contains(partition));
    }

    void onProgress()
    {
        progress.setOpaque(progress.getPlain() + 1);
    }

    /** Marks the exception that ends this poll as coming from the application, and not from a request. */
    void onCallbackFailed()
    {
        isInCallback = true;
    }

    /** Sleeps until a subscription may have a record, or until {@link #wake}. It may return early. */
    void await(final List<Subscription> subscriptions, final long maxNs)
    {
        sleeper = Thread.currentThread();
        try
        {
            if (!isWoken && maxNs > 0)
            {
                Subscription.awaitAny(subscriptions, Duration.ofNanos(maxNs));
            }
        }
        finally
        {
            sleeper = null;
        }
    }

    /** Ends the current or next {@link #await}. Any thread may call this. */
    void wake()
    {
        isWoken = true;
        LockSupport.unpark(sleeper);
    }

    /** Delivers no record after the current one. Any thread may call this. */
    void stop()
    {
        isStopped = true;
        wake();
    }

    /** Whether the exception of the last poll came from the application. */
    boolean hasCallbackFailed()
    {
        return isInCallback;
    }

    boolean isStopped()
    {
        return isStopped;
    }
}
