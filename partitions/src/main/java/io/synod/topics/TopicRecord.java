// SPDX-License-Identifier: Apache-2.0
package io.synod.topics;

import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.Map;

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
    private final byte[] key;
    private final Map<String, String> headers;
    private final T value;

    TopicRecord(
        final int partition, final int logId, final long sequence, final long timeNs, final RecordFormat parts,
        final T value)
    {
        this.partition = partition;
        this.logId = logId;
        this.sequence = sequence;
        this.timeNs = timeNs;
        this.key = parts.key();
        this.headers = parts.headers();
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

    /** Returns the key, decoded as UTF-8; null if the record has none. */
    public String key()
    {
        return key == null ? null : new String(key, StandardCharsets.UTF_8);
    }

    /** Returns a copy of the key's bytes; null if the record has no key. */
    public byte[] keyBytes()
    {
        return key == null ? null : key.clone();
    }

    /** Returns the headers, unmodifiable and in the order in which they were sent. */
    public Map<String, String> headers()
    {
        return headers;
    }

    /** Returns the result of {@link Codec#decode}. */
    public T value()
    {
        return value;
    }

    @Override
    public String toString()
    {
        return "TopicRecord[partition=" + partition + ", sequence=" + sequence + ", key=" + key() + ", headers=" +
            headers + ", value=" + value + "]";
    }
}
