// SPDX-License-Identifier: Apache-2.0
package io.synod.topics;

import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.stream.IntStream;

import org.agrona.DirectBuffer;

import io.synod.Codec;
import io.synod.OrderedLog;
import io.synod.Start;
import io.synod.Subscription;
import io.synod.SynodException;
import io.synod.store.Store;
import io.synod.topics.format.GroupKeys;
import io.synod.topics.lag.LogEnd;

/**
 * An open topic, from {@link Topics}. It is thread-safe and need not be closed. It is usable until its client or node
 * is closed, or the topic is dropped.
 */
public final class Topic
{
    private final TopicInfo info;
    private final List<OrderedLog> partitions;
    private final OrderedLog groups;

    Topic(final TopicInfo info, final List<OrderedLog> partitions, final OrderedLog groups)
    {
        this.info = info;
        this.partitions = partitions;
        this.groups = groups;
    }

    /** Returns the topic's name. */
    public String name()
    {
        return info.name();
    }

    /** Returns the number of partitions. They are numbered from 0. */
    public int partitions()
    {
        return info.partitions();
    }

    /** Returns the topic's id and options. */
    public TopicInfo info()
    {
        return info;
    }

    /** Returns the partition of a key: its murmur2 hash modulo the number of partitions, as in Kafka's Java client. */
    public int partitionOf(final byte[] key)
    {
        return Murmur2.partitionOf(Objects.requireNonNull(key, "key must not be null"), partitions());
    }

    /**
     * Returns a producer. It is thread-safe and need not be closed.
     *
     * @param codec encodes the values.
     * @param <T>   the type of the values.
     */
    public <T> Producer<T> producer(final Codec<T> codec)
    {
        return new Producer<>(this, Objects.requireNonNull(codec, "codec must not be null"));
    }

    /**
     * Joins a consumer group with the default options, and calls a handler for each record on a dedicated thread. This
     * is the simplest way to consume.
     *
     * @param group    the group's name; see {@link ConsumerOptions#group(String)}.
     * @param codec    decodes the values.
     * @param onRecord receives the records, one at a time and in order for each key.
     * @param <T>      the type of the values.
     * @return a running listener. Close it to leave the group.
     * @throws InterruptedException if this thread is interrupted.
     * @throws SynodException as for {@link #consumer}.
     */
    public <T> TopicListener listen(final String group, final Codec<T> codec, final Consumer<TopicRecord<T>> onRecord)
        throws InterruptedException
    {
        return listen(ConsumerOptions.group(group), codec, onRecord);
    }

    /**
     * Like {@link #listen(String, Codec, Consumer)}, with options.
     *
     * @param <T> the type of the values.
     * @throws InterruptedException if this thread is interrupted.
     */
    public <T> TopicListener listen(
        final ConsumerOptions options, final Codec<T> codec, final Consumer<TopicRecord<T>> onRecord)
        throws InterruptedException
    {
        return TopicListener.start(consumer(options, codec, onRecord));
    }

    /**
     * Opens a consumer that the application polls. It joins its group at the first poll. If the group is new, this
     * method first stores its {@linkplain ConsumerOptions#withStart start} in the cluster.
     *
     * @param options  the group, and how to take part in it.
     * @param codec    decodes the values.
     * @param onRecord receives the records during {@link TopicConsumer#poll}, in order for each key.
     * @param <T>      the type of the values.
     * @return a consumer. Close it to leave the group.
     * @throws InterruptedException if this thread is interrupted.
     * @throws SynodException if the cluster rejects a request, or does not respond to it within 30 seconds.
     */
    public <T> TopicConsumer consumer(
        final ConsumerOptions options, final Codec<T> codec, final Consumer<TopicRecord<T>> onRecord)
        throws InterruptedException
    {
        Objects.requireNonNull(options, "options must not be null");
        Objects.requireNonNull(codec, "codec must not be null");
        Objects.requireNonNull(onRecord, "onRecord must not be null");
        final Readers<T> readers = new Readers<>(this, codec, onRecord, options.listener());
        if (options.group().isEmpty())
        {
            // The beginning needs no lookup, so a partition without a leader can be read.
            final long[] offsets = options.start().kind() == Start.Kind.BEGINNING ?
                new long[partitions()] : offsetsOf(allPartitions(), options.start());
            readers.assign(IntStream.range(0, partitions())
                .mapToObj(partition -> new Assignment(partition, offsets[partition], null, null, 0)).toList());
            return new TopicConsumer(this, readers, null);
        }
        group(options.group().get()).createIfAbsent(options.start());
        return new TopicConsumer(this, readers, new GroupMember(this, Store.on(groups), options, readers));
    }

    /**
     * Returns a consumer group, to inspect or reset it. The group need not exist.
     *
     * @param name the group's name; see {@link ConsumerOptions#group(String)}.
     */
    public ConsumerGroup group(final String name)
    {
        return new ConsumerGroup(this, new GroupKeys(name));
    }

    /**
     * Returns the consumers, offsets and lag of all groups, in the order of their names.
     *
     * @throws InterruptedException if this thread is interrupted.
     * @throws SynodException if the cluster rejects a request, or does not respond to it within 30 seconds.
     */
    public List<GroupStatus> groups() throws InterruptedException
    {
        return GroupStatuses.read(this, "");
    }

    /**
     * Returns the log of a partition. Append to it only what {@link Producer#encode} returns.
     *
     * @throws IllegalArgumentException if there is no such partition.
     */
    public OrderedLog partitionLog(final int partition)
    {
        return partitions.get(checked(partition));
    }

    /** Returns the log of the {@link Store} that contains the offsets of all groups. See {@link Assignment#fence}. */
    public OrderedLog groupsLog()
    {
        return groups;
    }

    int checked(final int partition)
    {
        if (partition < 0 || partition >= partitions())
        {
            throw new IllegalArgumentException("the topic '" + name() + "' has no partition " + partition +
                ": use 0 to " + (partitions() - 1));
        }
        return partition;
    }

    /** Looks up the offset of a start in each of these partitions. */
    long[] offsetsOf(final int[] selected, final Start start) throws InterruptedException
    {
        if (start.kind() == Start.Kind.SEQUENCE)
        {
            return IntStream.of(selected).mapToLong(partition -> start.sequence()).toArray();
        }
        final List<CompletableFuture<Long>> ends = IntStream.of(selected)
            .mapToObj(partition -> LogEnd.of(partitionLog(partition), Duration.ofSeconds(Futures.TIMEOUT_S))).toList();
        final long[] offsets = new long[selected.length];
        for (int index = 0; index < selected.length; index++)
        {
            final long end =
                Futures.await(ends.get(index), "find the end of partition " + selected[index] + " of " + this);
            // An empty partition gets an exact offset, so that a group notices if retention deletes its first records.
            offsets[index] = end == 1 || start.kind() == Start.Kind.NOW ? end :
                start.kind() == Start.Kind.TIME ? offsetAt(selected[index], start) : GroupKeys.BEGINNING;
        }
        return offsets;
    }

    int[] allPartitions()
    {
        return IntStream.range(0, partitions()).toArray();
    }

    private long offsetAt(final int partition, final Start time)
    {
        try (Subscription lookup = partitionLog(partition).subscribe(time, Topic::ignore))
        {
            // A time before the oldest retained record is reported as 1.
            return lookup.nextSequence() == 1 ? GroupKeys.BEGINNING : lookup.nextSequence();
        }
    }

    private static void ignore(
        final long sequence, final long timeNs, final long sessionId, final DirectBuffer buffer, final int offset,
        final int length)
    {
        // The subscription is never polled.
    }

    @Override
    public String toString()
    {
        return "topic '" + name() + "'";
    }
}
