// SPDX-License-Identifier: Apache-2.0
package io.synod.topics;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.IntStream;

import org.agrona.DirectBuffer;

import io.synod.Codec;
import io.synod.DeadLetter;
import io.synod.ErrorPolicy;
import io.synod.LogPosition;
import io.synod.OrderedLog;
import io.synod.Start;
import io.synod.Subscription;
import io.synod.SynodException;
import io.synod.annotation.Internal;
import io.synod.failure.Reason;
import io.synod.messaging.AtomicAppender;
import io.synod.node.FutureLog;
import io.synod.spi.CommandTracker;
import io.synod.spi.PositionChecks;
import io.synod.store.Store;
import io.synod.topics.compaction.CompactedSearch;
import io.synod.topics.compaction.Compaction;
import io.synod.topics.compaction.Scan;
import io.synod.topics.format.GroupKeys;
import io.synod.topics.format.GroupOffset;
import io.synod.topics.format.TopicLogs;
import io.synod.topics.lag.PartitionEnd;

/**
 * An open topic, from {@link Topics}. It is thread-safe and need not be closed. It is usable until its client or node
 * is closed, one of its logs is dropped, or the cluster is restored from a backup. After a drop or a restore, open it
 * again.
 * <p>
 * It notices {@linkplain Topics#increasePartitions added partitions} within 5 seconds, as long as the catalog is
 * available. If the topic was not used for 5 seconds, the next call that depends on the number of partitions waits up
 * to a second for a lookup.
 */
public final class Topic implements DeadLetter.Target
{
    private final KnownPartitions known;
    private final OrderedLog groups;

    Topic(final KnownPartitions known, final OrderedLog groups)
    {
        this.known = known;
        this.groups = groups;
    }

    /** Returns the topic's name. */
    public String name()
    {
        return known.info().name();
    }

    /** Returns the number of partitions, which may grow between two calls. They are numbered from 0. */
    public int partitions()
    {
        return info().partitions();
    }

    /** Returns the topic's id and options. */
    public TopicInfo info()
    {
        known.refreshIfStale();
        return known.info();
    }

    /** Returns the partition of a key: its murmur2 hash modulo the number of partitions, as in Kafka's Java client. */
    public int partitionOf(final byte[] key)
    {
        return Murmur2.partitionOf(Objects.requireNonNull(key, "key must not be null"), partitions());
    }

    CommandTracker trackerOf(final int partition)
    {
        return FutureLog.trackerOf(partitionLog(partition));
    }

    /** The partitions as they were last looked up. */
    KnownPartitions known()
    {
        return known;
    }

    int initialPartitions()
    {
        return TopicLogs.initialPartitionsOf(known.info().options());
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
     * Opens a producer with a stable name, so that records resent after a crash are dropped as duplicates. Opening it
     * fences the previous producer of that name. The client needs the right to read as well as to produce, because the
     * producer reads its last record in each partition.
     *
     * @param name  1 to 128 printable ASCII characters without spaces.
     * @param codec encodes the values.
     * @param <T>   the type of the values.
     * @throws InterruptedException if this thread is interrupted.
     * @throws SynodException if the cluster rejects a request, or does not respond to it within 30 seconds.
     */
    public <T> NumberedProducer<T> openProducer(final String name, final Codec<T> codec) throws InterruptedException
    {
        return NumberedProducer.open(this, name, producer(codec));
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
        return TopicListener.start(this, options, Delivery.ofRecords(codec, onRecord));
    }

    /**
     * Like {@link #listen(ConsumerOptions, Codec, Consumer)}, but passes several records to each call. It never waits
     * for a batch to fill. If the handler throws, the records of that batch are delivered again in batches of one, and
     * the {@link ErrorPolicy} applies to those that fail.
     *
     * @param onBatch receives from 1 to {@linkplain ConsumerOptions#withMaxBatch maxBatch} records of one partition, in
     *                order. The list is unmodifiable, and may be kept.
     * @param <T>     the type of the values.
     * @throws InterruptedException if this thread is interrupted.
     */
    public <T> TopicListener listenInBatches(
        final ConsumerOptions options, final Codec<T> codec, final Consumer<List<TopicRecord<T>>> onBatch)
        throws InterruptedException
    {
        return TopicListener.start(this, options, Delivery.ofBatches(options, codec, onBatch));
    }

    /**
     * Turns each record of this topic into records of other topics, exactly once. For each input record, the outputs of
     * exactly one call of the function are stored, even if instances crash or stall. They are stored atomically, and in
     * the order of the input partition.
     * <pre>{@code
     * orders.transform(ConsumerOptions.group("billing"), Codec.utf8(), appender,
     *     order -> List.of(invoices.encode(ProducerRecord.of(order.key(), "bill " + order.value()))));
     * }</pre>
     * The function may be called more than once for a record, so it should have no other effects. The {@link
     * ErrorPolicy} applies if it throws, or returns more than 511 KiB. If the cluster rejects the outputs, the listener
     * stops under every policy. Resetting the group does not produce the outputs again; to process records again, use a
     * new group.
     *
     * @param options  a group with automatic commits.
     * @param codec    decodes the values.
     * @param appender stores the group's positions. The output topics must have been created with its
     *                 {@linkplain AtomicAppender#targetOptions target options}.
     * @param function returns any number of records from {@link Producer#encode(ProducerRecord)}.
     * @param <T>      the type of the values.
     * @return a running listener. Close it to leave the group.
     * @throws InterruptedException if this thread is interrupted.
     * @throws SynodException as for {@link #consumer}.
     */
    public <T> TopicListener transform(
        final ConsumerOptions options, final Codec<T> codec, final AtomicAppender appender,
        final Function<TopicRecord<T>, List<EncodedRecord>> function) throws InterruptedException
    {
        return TransformHandler.start(this, options, codec, appender, function);
    }

    /**
     * Stores a dead letter in this topic; listeners call this for {@link ErrorPolicy#deadLetter}. The record keeps its
     * key, value, timestamp and headers, and gains headers whose names start with {@code dead-letter.}. A command that
     * is not a record becomes the value of a record without a key. If the result exceeds the size limit of a command,
     * the added headers are shortened or left out. A letter that a listener repeats after a crash is stored only once.
     */
    @Override
    public CompletableFuture<RecordId> sendDeadLetter(final DeadLetter letter)
    {
        return DeadLetterRecords.send(this, letter);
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
        final Delivery<T> delivery = Delivery.ofRecords(codec, onRecord);
        if (Objects.requireNonNull(options, "options must not be null").threads() > 1)
        {
            throw new IllegalArgumentException("threads=" + options.threads() + " applies only to listeners: use " +
                "Topic.listen, or open one consumer for each of your threads");
        }
        return Consumers.open(this, options, delivery).get(0);
    }

    /**
     * Like {@link #consumer}, for a group that exists, without threads and without blocking. Simulations use this.
     *
     * @param store opened on {@link #groupsLog} with the simulation's executor and clock. The consumer closes it.
     */
    @Internal
    public <T> TopicConsumer simulatedConsumer(
        final Store store, final ConsumerOptions options, final Codec<T> codec, final Consumer<TopicRecord<T>> onRecord)
    {
        return Consumers.simulated(this, store, options, Delivery.ofRecords(codec, onRecord));
    }

    /** Like {@link #simulatedConsumer}, with a handler as for {@link #listenInBatches}. */
    @Internal
    public <T> TopicConsumer simulatedBatchConsumer(
        final Store store, final ConsumerOptions options, final Codec<T> codec,
        final Consumer<List<TopicRecord<T>>> onBatch)
    {
        return Consumers.simulated(this, store, options, Delivery.ofBatches(options, codec, onBatch));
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
        return groupsWithPrefix("");
    }

    List<GroupStatus> groupsWithPrefix(final String prefix) throws InterruptedException
    {
        final int partitions = allPartitions().length;
        return await(() -> GroupStatuses.read(name(), groups, prefix, partitions,
            partition -> endOf(partition).thenApply(Optional::of)), "read the groups of " + this);
    }

    private CompletableFuture<PartitionEnd> endOf(final int partition)
    {
        return PartitionEnd.of(partitionLog(partition), Duration.ofSeconds(Failures.TIMEOUT_S));
    }

    <R> R await(final Supplier<CompletableFuture<R>> request, final String action) throws InterruptedException
    {
        try
        {
            return request.get().get(Failures.TIMEOUT_S, TimeUnit.SECONDS);
        }
        catch (final ExecutionException | TimeoutException ex)
        {
            throw explained(Failures.of(action, ex));
        }
        catch (final SynodException ex)
        {
            throw explained(ex);
        }
    }

    /** If the exception means that this handle is no longer usable, adds advice on how to continue with the topic. */
    SynodException explained(final SynodException ex)
    {
        final String cause = switch (ex.reason())
        {
            case CLUSTER_REPLACED -> "the members now belong to a new cluster, perhaps restored from a backup";
            case NO_SUCH_LOG -> ex.getMessage();
            default -> null;
        };
        if (cause == null)
        {
            return ex;
        }
        final String message = cause + ". Open the " + this + " again with Topics.open";
        return ex.isRetrySafe() ?
            new SynodException(ex.reason(), message, ex) : SynodException.unsafeToRetry(ex.reason(), message, ex);
    }

    /**
     * Returns the log of a partition. Append to it only what {@link Producer#encode} returns.
     *
     * @throws IllegalArgumentException if there is no such partition.
     */
    public OrderedLog partitionLog(final int partition)
    {
        checked(partition);
        return known.logs().get(partition);
    }

    /** Returns the log of the {@link Store} that contains the offsets of all groups. See {@link Assignment#fence}. */
    public OrderedLog groupsLog()
    {
        return groups;
    }

    int checked(final int partition)
    {
        known.lookUp(partition);
        final int partitions = known.logs().size();
        if (partition < 0 || partition >= partitions)
        {
            throw new IllegalArgumentException("the topic '" + name() + "' has no partition " + partition +
                ": use 0 to " + (partitions - 1));
        }
        return partition;
    }

    List<GroupOffset> offsetsOf(final int[] selected, final Start start) throws InterruptedException
    {
        if (start.kind() == Start.Kind.SEQUENCE)
        {
            return IntStream.of(selected).mapToObj(partition -> new GroupOffset(
                partitionLog(partition).logId(), start.sequence(), LogPosition.UNKNOWN_TIME, true)).toList();
        }
        PositionChecks.refuseFutureTime(start);
        final List<CompletableFuture<PartitionEnd>> ends = IntStream.of(selected).mapToObj(this::endOf).toList();
        final List<GroupOffset> offsets = new ArrayList<>();
        for (int index = 0; index < selected.length; index++)
        {
            final CompletableFuture<PartitionEnd> lookup = ends.get(index);
            final PartitionEnd end =
                await(() -> lookup, "find the end of partition " + selected[index] + " of " + this);
            // An empty partition gets offset 1 instead of BEGINNING, so that a group notices if retention deletes its
            // first records.
            final boolean isAtEnd = end.nextSequence() == 1 || start.kind() == Start.Kind.NOW;
            final boolean isByTime = start.kind() == Start.Kind.TIME;
            offsets.add(GroupOffset.of(end.logId(), isAtEnd ? end.nextSequence() :
                isByTime ? offsetAt(selected[index], start) : GroupKeys.BEGINNING)
                .withCleanThrough(isByTime && isCompacted() ? Scan.NEW : 0));
        }
        return offsets;
    }

    /** Returns all partition numbers. Queries the catalog, so as to include every partition added before the call. */
    int[] allPartitions() throws InterruptedException
    {
        await(known::refresh, "look up the partitions of " + this);
        return IntStream.range(0, known.logs().size()).toArray();
    }

    long offsetAt(final int partition, final Start time)
    {
        try (Subscription lookup = partitionLog(partition).subscribe(time, Topic::ignore))
        {
            // The lookup returns 1 if the time is before the oldest retained record.
            if (lookup.nextSequence() > 1)
            {
                return lookup.nextSequence();
            }
        }
        return isCompacted() ? compactedOffsetAt(partition, time.time()) : GroupKeys.BEGINNING;
    }

    private long compactedOffsetAt(final int partition, final Instant time)
    {
        final long timeNs = TimeUnit.NANOSECONDS.convert(Duration.between(Instant.EPOCH, time));
        final String action = "find a time in partition " + partition + " of " + this;
        try
        {
            return await(() -> CompactedSearch.firstAt(partitionLog(partition), timeNs), action);
        }
        catch (final InterruptedException ex)
        {
            Thread.currentThread().interrupt();
            throw new SynodException(Reason.INTERRUPTED, "cannot " + action + ": the thread was interrupted", ex);
        }
    }

    boolean isCompacted()
    {
        return Compaction.isOn(known.info().options());
    }

    /** Whether records need a key, and replace each other. */
    boolean removesKeys()
    {
        return Compaction.removesKeys(known.info().options());
    }

    static void ignore(
        final long sequence, final long timeNs, final long sessionId, final DirectBuffer buffer, final int offset,
        final int length)
    {
        // The subscription only finds or checks a position.
    }

    @Override
    public String toString()
    {
        return "topic '" + name() + "'";
    }
}
