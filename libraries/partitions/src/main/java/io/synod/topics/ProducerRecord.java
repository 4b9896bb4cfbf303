// SPDX-License-Identifier: Apache-2.0
package io.synod.topics;

import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.OptionalInt;
import java.util.OptionalLong;

import io.synod.topics.format.RecordFormat;

/**
 * A record to send with a {@link Producer}. It is immutable: each {@code with} method returns a changed copy. A
 * value of type {@code byte[]} is copied. A value of any other type is encoded only when the record is sent.
 * <pre>{@code
 * producer.send(ProducerRecord.of("ann", order).withTimestamp(order.placedAt()).withHeader("source", "web"));
 * }</pre>
 *
 * @param <T> the type of the value.
 */
public final class ProducerRecord<T>
{
    private final byte[] key;
    private final T value;
    private final List<RecordFormat.Field> headers;
    private final OptionalLong timestampMs;
    private final OptionalInt partition;

    private ProducerRecord(
        final byte[] key, final T value, final List<RecordFormat.Field> headers, final OptionalLong timestampMs,
        final OptionalInt partition)
    {
        this.key = key;
        this.value = value;
        this.headers = headers;
        this.timestampMs = timestampMs;
        this.partition = partition;
    }

    /**
     * Returns a record without headers and without a timestamp.
     *
     * @param key   selects the partition; null for none.
     * @param value may be null. The codec is not called for null.
     * @param <T>   the type of the value.
     * @throws IllegalArgumentException if the key is not valid Unicode.
     */
    public static <T> ProducerRecord<T> of(final String key, final T value)
    {
        return wrap(key == null ? null : RecordFormat.utf8(key), owned(value), Map.of());
    }

    /**
     * Like {@link #of}, with a key that is not text. The key is copied.
     *
     * @param <T> the type of the value.
     */
    public static <T> ProducerRecord<T> ofBinary(final byte[] key, final T value)
    {
        return wrap(key == null ? null : key.clone(), owned(value), Map.of());
    }

    @SuppressWarnings("unchecked") // The copy has the value's class.
    private static <T> T owned(final T value)
    {
        return value instanceof byte[] bytes ? (T)bytes.clone() : value;
    }

    /** Creates a record with text headers, without copying the key. */
    static <T> ProducerRecord<T> wrap(final byte[] key, final T value, final Map<String, String> texts)
    {
        Objects.requireNonNull(texts, "headers must not be null");
        final List<RecordFormat.Field> headers = texts.isEmpty() ? List.of() :
            texts.entrySet().stream().map(each -> Header.of(each.getKey(), each.getValue()).field()).toList();
        return new ProducerRecord<>(key, value, headers, OptionalLong.empty(), OptionalInt.empty());
    }

    static <T> ProducerRecord<T> like(final RecordFormat parts, final T value)
    {
        return new ProducerRecord<>(
            parts.key(), owned(value), parts.headers(), parts.timestampMs(), OptionalInt.empty());
    }

    /** Adds a header with a text value, as {@link Header#of} does. Earlier headers of that name stay. */
    public ProducerRecord<T> withHeader(final String name, final String text)
    {
        return withHeaders(List.of(Header.of(name, text)));
    }

    /** Adds headers, after those that the record already has. */
    public ProducerRecord<T> withHeaders(final List<Header> added)
    {
        final List<RecordFormat.Field> all = new ArrayList<>(headers);
        added.forEach(header -> all.add(header.field()));
        return new ProducerRecord<>(key, value, all, timestampMs, partition);
    }

    /**
     * Sets the time of the event, which consumers get from {@link TopicRecord#timestamp}. The cluster does not
     * interpret it: retention and seeking by time use {@link TopicRecord#time}. Kafka clients do search by it.
     *
     * @param timestamp rounded down to milliseconds.
     * @throws ArithmeticException if its milliseconds do not fit in a {@code long}.
     */
    public ProducerRecord<T> withTimestamp(final Instant timestamp)
    {
        final long millis = Objects.requireNonNull(timestamp, "timestamp must not be null").toEpochMilli();
        return new ProducerRecord<>(key, value, headers, OptionalLong.of(millis), partition);
    }

    /** Sends the record to this partition, whatever its key. The send fails if the topic has no such partition. */
    public ProducerRecord<T> withPartition(final int number)
    {
        return new ProducerRecord<>(key, value, headers, timestampMs, OptionalInt.of(number));
    }

    /**
     * Replaces the value, which may change its type.
     *
     * @param other may be null.
     * @param <U>   the type of the new value.
     */
    public <U> ProducerRecord<U> withValue(final U other)
    {
        return new ProducerRecord<>(key, owned(other), headers, timestampMs, partition);
    }

    /** Adds a header, and removes others with that name, which a record may have if it was copied from a topic. */
    ProducerRecord<T> withOnly(final RecordFormat.Field header)
    {
        final List<RecordFormat.Field> all = new ArrayList<>(headers.size() + 1);
        all.addAll(headers);
        all.removeIf(each -> each.name().equals(header.name()));
        all.add(header);
        return new ProducerRecord<>(key, value, all, timestampMs, partition);
    }

    /**
     * Checks that the records go to the same partition. It compares keys, not their partitions, so that the result does
     * not depend on the partition count.
     */
    static <T> void requireOnePartition(final List<ProducerRecord<T>> records)
    {
        if (Objects.requireNonNull(records, "records must not be null").isEmpty())
        {
            throw new IllegalArgumentException("an atomic send needs at least one record");
        }
        final ProducerRecord<T> first = records.get(0);
        for (final ProducerRecord<T> each : records)
        {
            if (!each.partition.equals(first.partition) ||
                (first.partition.isEmpty() && !Arrays.equals(each.key, first.key)))
            {
                throw new IllegalArgumentException("the records of an atomic send must have the same key, or the " +
                    "same chosen partition: use an AtomicAppender for several partitions");
            }
        }
    }

    byte[] key()
    {
        return key;
    }

    T value()
    {
        return value;
    }

    OptionalInt partition()
    {
        return partition;
    }

    byte[] command(final byte[] encodedValue)
    {
        return new RecordFormat(key, headers, timestampMs, encodedValue).encode();
    }

    @Override
    public String toString()
    {
        return "ProducerRecord[key=" + (key == null ? null : new String(key, StandardCharsets.UTF_8)) + ", headers=" +
            headers.stream().map(Header::new).toList() + ", value=" + value + "]";
    }
}
