// SPDX-License-Identifier: Apache-2.0
package io.synod.topics;

import java.lang.System.Logger.Level;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;

import io.synod.ErrorReports;
import io.synod.Start;
import io.synod.store.Store;
import io.synod.topics.format.GroupKeys;
import io.synod.topics.format.GroupOffset;

/**
 * Opens the consumers of a listener, one for each thread. In a group, each consumer is a member with its own lease, so
 * a partition moves between threads exactly as it does between processes. Without a group, the partitions are assigned
 * to the threads round-robin.
 */
final class Consumers
{
    /** How long the JVM's exit waits for running handlers. {@link io.synod.node.AtExit} has a similar timeout. */
    private static final long EXIT_NS = TimeUnit.SECONDS.toNanos(5);

    private Consumers()
    {
    }

    static List<TopicConsumer> open(final Topic topic, final ConsumerOptions options, final Delivery<?> delivery)
        throws InterruptedException
    {
        if (Objects.requireNonNull(options, "options must not be null").errorPolicy().target().orElse(null)
            instanceof Topic target && target.name().equals(topic.name()) &&
            target.known().info().id() == topic.known().info().id())
        {
            throw new IllegalArgumentException("the " + topic + " cannot take its own dead letters, because each " +
                "would be consumed and fail again: create another topic for them");
        }
        if (options.errorPolicy().target().orElse(null) instanceof Topic letters && letters.removesKeys())
        {
            throw DeadLetterRecords.compacted(letters);
        }
        final List<GroupOffset> offsets = options.group().isEmpty() ? offsetsOf(topic, options.start()) : List.of();
        if (options.group().isPresent())
        {
            topic.group(options.group().get()).createIfAbsent(options.start());
        }
        final ErrorReports reports = new ErrorReports(Level.ALL);
        final List<TopicConsumer> consumers = new ArrayList<>();
        try
        {
            for (int thread = 0; thread < options.threads(); thread++)
            {
                final Readers<?> readers = new Readers<>(topic, options, delivery, reports);
                if (options.group().isEmpty())
                {
                    readers.assignShare(thread, offsets);
                }
                consumers.add(TopicConsumer.open(topic, readers, options.group().isEmpty() ?
                    null : new GroupMember(topic, Store.on(topic.groupsLog()), options, readers)));
            }
            return List.copyOf(consumers);
        }
        catch (final RuntimeException | Error ex)
        {
            consumers.forEach(TopicConsumer::close);
            throw ex;
        }
    }

    /** Returns the start offsets. {@link Start#oldest} needs no lookup, so it works for leaderless partitions. */
    private static List<GroupOffset> offsetsOf(final Topic topic, final Start start) throws InterruptedException
    {
        if (start.kind() == Start.Kind.TIME && !topic.isCompacted())
        {
            // Unlike a group, this consumer fails if retention may have deleted records since that time.
            return topic.offsetsOf(topic.allPartitions(), start).stream()
                .map(found -> GroupOffset.of(found.logId(), Math.max(1, found.sequence()))).toList();
        }
        return start.kind() != Start.Kind.OLDEST ? topic.offsetsOf(topic.allPartitions(), start) :
            IntStream.range(0, topic.partitions())
            .mapToObj(each -> GroupOffset.of(topic.partitionLog(each).logId(), GroupKeys.BEGINNING)).toList();
    }

    /** Opens a consumer for a simulation. It does not log failures, because a simulation has too many. */
    static TopicConsumer simulated(
        final Topic topic, final Store store, final ConsumerOptions options, final Delivery<?> delivery)
    {
        final Readers<?> readers = new Readers<>(topic, options, delivery, new ErrorReports(Level.OFF));
        return TopicConsumer.open(topic, readers, new GroupMember(topic, store, options, readers));
    }

    /** Closes consumers at JVM exit. Unlike a normal close, commits finished records even if a handler hangs. */
    static void closeAtExit(final List<TopicConsumer> consumers)
    {
        final long deadlineNs = System.nanoTime() + EXIT_NS;
        consumers.forEach(TopicConsumer::beginClose);
        consumers.forEach(consumer -> consumer.finishClose(deadlineNs));
    }
}
