// SPDX-License-Identifier: Apache-2.0
package io.synod.topics;

import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

import io.synod.Codec;
import io.synod.LogPosition;
import io.synod.topics.format.RecordFormat;

/**
 * A record that a consumer has received. It may be kept and passed to other threads.
 *
 * @param <T> the type of the value.
 */
public final class TopicRecord<T>
{
    private final int partition;
    private final int logId;
    private final long sequence;
    private final long timeNs;
    private final RecordFormat parts;
    private final T value;

    TopicRecord(
        final int partition, final int logId, final long sequence, final long timeNs, final RecordFormat parts,
        final T value)
    {
        this.partition = partition;
        this.logId = logId;
        this.sequence = sequence;
        this.timeNs = timeNs;
        // The encoded value is not kept, because the application may keep many records.
        this.parts = new RecordFormat(parts.key(), parts.headers(), parts.timestampMs(), null);
        this.value = value;
    }

    /** Returns the record's partition. */
    public int partition()
    {
        return partition;
    }

    /** Returns the record's position in its partition, from 1. The same record always has the same position. */
    public long sequence()
    {
        return sequence;
    }

    /** Returns the position after this record. Store it with your results, and resume with {@link Assignment#seek}. */
    public LogPosition logPosition()
    {
        return LogPosition.after(logId, sequence, timeNs);
    }

    /** Returns when the partition's leader received the record. It never decreases within a partition. */
    public Instant time()
    {
        return Instant.ofEpochSecond(0, timeNs);
    }

    /** Returns the {@linkplain ProducerRecord#withTimestamp producer's timestamp}, if it has set one. */
    public Optional<Instant> timestamp()
    {
        return parts.timestampMs().stream().mapToObj(Instant::ofEpochMilli).findAny();
    }

    /** Returns the key, decoded as UTF-8; null if the record has none. */
    public String key()
    {
        return parts.key() == null ? null : new String(parts.key(), StandardCharsets.UTF_8);
    }

    /** Returns a copy of the key's bytes; null if the record has no key. */
    public byte[] keyBytes()
    {
        return parts.key() == null ? null : parts.key().clone();
    }

    /**
     * Returns the headers as {@linkplain Header#text text}, unmodifiable and in the order in which they were sent. A
     * repeated name maps to its last value, and is omitted if that value is null. {@link #headerList} returns the
     * headers exactly as they were sent.
     */
    public Map<String, String> headers()
    {
        if (parts.headers().isEmpty())
        {
            return Map.of();
        }
        final Map<String, String> texts = new LinkedHashMap<>();
        headerList().forEach(header -> texts.compute(header.name(), (name, earlier) -> header.text()));
        return Collections.unmodifiableMap(texts);
    }

    /** Returns all headers, unmodifiable and in the order in which they were sent. */
    public List<Header> headerList()
    {
        return parts.headers().stream().map(Header::new).toList();
    }

    /** Returns the result of {@link Codec#decode}; null if the record was sent with a null value. */
    public T value()
    {
        return value;
    }

    /** Returns a record to send, with this record's key, value, headers and timestamp, but not its partition. */
    public ProducerRecord<T> toProducerRecord()
    {
        return ProducerRecord.like(parts, value);
    }

    @Override
    public String toString()
    {
        return "TopicRecord[partition=" + partition + ", sequence=" + sequence + ", key=" + key() + ", headers=" +
            headers() + ", value=" + value + "]";
    }
}
