// SPDX-License-Identifier: Apache-2.0
package io.synod.topics;

import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.OptionalInt;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;

import io.synod.Codec;
import io.synod.OrderedLog;
import io.synod.SynodException;
import io.synod.node.FutureLog;
import io.synod.spi.CommandTracker;
import io.synod.topics.format.BatchCodec;
import io.synod.topics.format.RecordFormat;

/**
 * Sends records to a topic. Any thread may call it. Records are pipelined: for throughput, send many before you wait
 * for their futures.
 * <p>
 * <b>Order.</b> Records with the same key go to the same partition, in the order of the calls. Records without a key
 * are distributed round-robin. A record is stored once, even if a failover makes the client resend it. When {@linkplain
 * Topics#increasePartitions partitions are added}, most keys move to another partition.
 * <p>
 * <b>Failures, timeouts and callbacks</b> are as for {@link OrderedLog#append(byte[])}. So if a record fails, the
 * thread's later records for that partition fail too, until the application has read one of their futures; and closing
 * the client waits for the queued records, and reports those that it could not store. If the codec fails, or a record
 * for a compacted topic has no key, nothing is sent, and the future fails with {@link IllegalArgumentException}.
 *
 * @param <T> the type of the values.
 */
public final class Producer<T>
{
    /** Converts the outcomes of one partition's appends: afterwards, or as a command is appended. */
    private record Ids(Function<Long, RecordId> ofSequence, CommandTracker.Converter<RecordId> converter)
    {
    }

    private final Topic topic;
    private final UnaryOperator<Throwable> explain = this::explain;
    private final Codec<T> codec;
    /** Null unless this producer compresses. */
    private final CompressedSends compressed;
    private volatile List<Ids> ids = List.of();
    private final AtomicInteger nextUnkeyed = new AtomicInteger(ThreadLocalRandom.current().nextInt());

    Producer(final Topic topic, final Codec<T> codec)
    {
        this(topic, codec, null);
    }

    private Producer(final Topic topic, final Codec<T> codec, final CompressedSends compressed)
    {
        this.topic = topic;
        this.codec = codec;
        this.compressed = compressed;
    }

    /**
     * Returns a new producer that stores its records in compressed batches. Keep it, and send many records before you
     * wait: while one batch is in flight, the next records of its partition form the next batch. Its records are
     * ordered among themselves, but not with those of another {@code Producer}. A callback must not wait for another
     * of its records.
     * <p>
     * The topic must {@linkplain Topics#withBatches store batches}. Otherwise the producer logs a warning, and sends
     * single, uncompressed records.
     *
     * @param compression {@code lz4}, {@code zstd}, {@code snappy} or {@code gzip}; or {@code none} for uncompressed
     *                    batches.
     * @throws IllegalArgumentException if the name is unknown.
     */
    public Producer<T> withCompression(final String compression)
    {
        return new Producer<>(topic, codec, new CompressedSends(topic, BatchCodec.named(compression)));
    }

    /**
     * Sends a record without headers.
     *
     * @param key   selects the partition; null for none.
     * @param value may be null; see {@link ProducerRecord}.
     * @return a future that completes when the record is committed.
     * @throws InterruptedException if this thread is interrupted while it waits for capacity.
     */
    public CompletableFuture<RecordId> send(final String key, final T value) throws InterruptedException
    {
        return send(key, value, Map.of());
    }

    /**
     * Like {@link #send(String, Object)}, with headers.
     *
     * @throws InterruptedException if this thread is interrupted while it waits for capacity.
     */
    public CompletableFuture<RecordId> send(final String key, final T value, final Map<String, String> headers)
        throws InterruptedException
    {
        return sendBinary(key == null ? null : RecordFormat.utf8(key), value, headers);
    }

    /**
     * Like {@link #send(String, Object, Map)}, with a key that is not text.
     *
     * @throws InterruptedException if this thread is interrupted while it waits for capacity.
     */
    public CompletableFuture<RecordId> sendBinary(final byte[] key, final T value, final Map<String, String> headers)
        throws InterruptedException
    {
        return send(() -> encodeBinary(key, value, headers), key, OptionalInt.empty());
    }

    /**
     * Like {@link #send(String, Object)}, for a record that may have a timestamp, any headers, or a chosen partition.
     *
     * @throws InterruptedException if this thread is interrupted while it waits for capacity.
     */
    public CompletableFuture<RecordId> send(final ProducerRecord<T> record) throws InterruptedException
    {
        return send(() -> encode(record), record.key(), record.partition());
    }

    /** The key and the chosen partition say where the record leaves a gap if it cannot be encoded. */
    private CompletableFuture<RecordId> send(
        final Supplier<EncodedRecord> encoder, final byte[] key, final OptionalInt chosen) throws InterruptedException
    {
        final EncodedRecord record;
        try
        {
            record = encoder.get();
        }
        catch (final IllegalArgumentException ex)
        {
            return unencoded(topic.trackerOf(partitionOfUnsent(key, chosen)), ex);
        }
        catch (final SynodException ex)
        {
            return topic.trackerOf(partitionOfUnsent(key, chosen)).refuse(topic.explained(ex));
        }
        try
        {
            return compressed == null ?
                append(record.partition(), record.command()) : append(record.partition(), List.of(record.command()));
        }
        catch (final SynodException ex)
        {
            throw topic.explained(ex);
        }
    }

    private CompletableFuture<RecordId> append(final int partition, final byte[] command) throws InterruptedException
    {
        final OrderedLog log = topic.partitionLog(partition);
        return FutureLog.trackerOf(log).mayHaveGap() ?
            append(partition, List.of(command)) : idsOf(partition).converter().append(log, command);
    }

    private CompletableFuture<RecordId> append(final int partition, final List<byte[]> commands)
        throws InterruptedException
    {
        final OrderedLog log = topic.partitionLog(partition);
        CompletableFuture<Long> first = FutureLog.trackerOf(log).<Long>refuseAfterGap().orElse(null);
        if (first == null && compressed != null)
        {
            first = compressed.add(partition, commands);
        }
        if (first == null)
        {
            first = commands.size() == 1 ? log.append(commands.get(0)) : log.appendAll(commands);
        }
        return CommandTracker.translate(first, idsOf(partition).ofSequence(), explain);
    }

    /** The functions are kept, so that no record allocates one. A race only creates some again. */
    private Ids idsOf(final int partition)
    {
        final List<Ids> known = ids;
        if (partition < known.size())
        {
            return known.get(partition);
        }
        final List<Ids> more = IntStream.range(0, Math.max(partition + 1, 2 * known.size()))
            .<Function<Long, RecordId>>mapToObj(each -> sequence -> new RecordId(each, sequence))
            .map(idOf -> new Ids(idOf, FutureLog.converter(idOf, explain))).toList();
        ids = more;
        return more.get(partition);
    }

    private Throwable explain(final Throwable failure)
    {
        return failure instanceof SynodException ended ? topic.explained(ended) : failure;
    }

    /** The partition in which a record that cannot be sent leaves a gap; 0 if the record has no valid one. */
    private int partitionOfUnsent(final byte[] key, final OptionalInt chosen)
    {
        final int partition = chosen.orElseGet(() -> key == null ? 0 : topic.partitionOf(key));
        return partition < topic.partitions() ? partition : 0;
    }

    /**
     * Sends several records to one partition atomically: all are stored, with consecutive sequences, or none is. It
     * has the limits of {@link OrderedLog#appendAll}.
     *
     * @param records at least one. They must have the same key, which may be null, or the same chosen partition.
     * @return a future that completes with the partition and sequence of the first record.
     * @throws IllegalArgumentException if the records could belong to different partitions.
     * @throws InterruptedException if this thread is interrupted while it waits for capacity.
     */
    public CompletableFuture<RecordId> sendAll(final List<ProducerRecord<T>> records) throws InterruptedException
    {
        ProducerRecord.requireOnePartition(records);
        final ProducerRecord<T> first = records.get(0);
        try
        {
            final List<byte[]> commands = records.stream().map(this::commandOf).toList();
            final int partition = partitionOf(first);
            topic.known().requireComplete();
            return append(partition, commands);
        }
        catch (final IllegalArgumentException ex)
        {
            return unencoded(topic.trackerOf(partitionOfUnsent(first.key(), first.partition())), ex);
        }
        catch (final SynodException ex)
        {
            return topic.trackerOf(partitionOfUnsent(first.key(), first.partition())).refuse(topic.explained(ex));
        }
    }

    /** The result of a send whose record is invalid, or whose codec has failed. */
    static <R> CompletableFuture<R> unencoded(final CommandTracker tracker, final IllegalArgumentException failure)
        throws InterruptedException
    {
        if (failure.getCause() instanceof InterruptedException interrupt && Thread.interrupted())
        {
            throw interrupt;
        }
        return tracker.refuse(failure);
    }

    /**
     * Encodes a record and selects its partition, but does not send it. Use this to append records in a transaction.
     *
     * @param key selects the partition; null for none.
     * @throws IllegalArgumentException if the codec fails, or the key or a header is not valid Unicode.
     * @throws SynodException if partitions were added that cannot be opened.
     */
    public EncodedRecord encode(final String key, final T value, final Map<String, String> headers)
    {
        return encodeBinary(key == null ? null : RecordFormat.utf8(key), value, headers);
    }

    /** Like {@link #encode(String, Object, Map)}, with a key that is not text. */
    public EncodedRecord encodeBinary(final byte[] key, final T value, final Map<String, String> headers)
    {
        return encode(ProducerRecord.wrap(key, value, headers));
    }

    /** Like {@link #encode(String, Object, Map)}, for any record. */
    public EncodedRecord encode(final ProducerRecord<T> record)
    {
        Objects.requireNonNull(record, "record must not be null");
        final byte[] command = commandOf(record);
        final int partition = partitionOf(record);
        topic.known().requireComplete();
        return new EncodedRecord(topic.name(), partition, command);
    }

    byte[] commandOf(final ProducerRecord<T> record)
    {
        if (record.key() == null && topic.removesKeys())
        {
            throw new IllegalArgumentException(
                "the record was not sent, because it has no key, and the " + topic + " is compacted by key");
        }
        return record.command(record.value() == null ? null : bytesOf(record.value()));
    }

    private int partitionOf(final ProducerRecord<T> record)
    {
        if (record.partition().isPresent())
        {
            return topic.checked(record.partition().getAsInt());
        }
        return record.key() == null ?
            Math.floorMod(nextUnkeyed.getAndIncrement(), topic.partitions()) : topic.partitionOf(record.key());
    }

    private byte[] bytesOf(final T value)
    {
        try
        {
            return Objects.requireNonNull(codec.encode(value), "the codec returned null");
        }
        catch (final Exception ex)
        {
            if (ex instanceof InterruptedException)
            {
                Thread.currentThread().interrupt();
            }
            throw new IllegalArgumentException(
                "a " + value.getClass().getName() + " cannot be encoded, so it was not sent: " + ex, ex);
        }
    }
}
