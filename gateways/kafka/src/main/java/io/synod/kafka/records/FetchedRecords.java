// SPDX-License-Identifier: Apache-2.0
package io.synod.kafka.records;

import java.nio.ByteBuffer;

import org.agrona.DirectBuffer;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.record.TimestampType;
import org.apache.kafka.common.record.internal.DefaultRecord;
import org.apache.kafka.common.record.internal.DefaultRecordBatch;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.MemoryRecordsBuilder;
import org.apache.kafka.common.record.internal.RecordBatch;
import org.apache.kafka.common.record.internal.SimpleRecord;

import io.synod.topics.format.StoredBatch;

/**
 * The batches of one partition in a Fetch response, all of one leader epoch. Stored batches are copied, and each run of
 * single records between them becomes a batch.
 */
final class FetchedRecords
{
    private static final int INITIAL_CAPACITY = 512;

    private final int leaderEpoch;
    private ByteBuffer buffer = ByteBuffer.allocate(0);
    /** The open batch of single records, or null. While there is one, it owns the buffer, and may replace it. */
    private MemoryRecordsBuilder singles;

    FetchedRecords(final int leaderEpoch)
    {
        this.leaderEpoch = leaderEpoch;
    }

    int bytes()
    {
        return (singles == null ? buffer : singles.buffer()).position();
    }

    /** About how many bytes a record adds to these records, which may be null. */
    static int lengthOf(final FetchedRecords records, final SimpleRecord record)
    {
        return (records == null || records.singles == null ? DefaultRecordBatch.RECORD_BATCH_OVERHEAD : 0) +
            DefaultRecord.sizeInBytes(0, 0, record.key(), record.value(), record.headers());
    }

    /** {@code length} is the result of {@link #lengthOf}. */
    void add(final long offset, final SimpleRecord record, final int length)
    {
        final int needed = length + DefaultRecord.MAX_RECORD_OVERHEAD;
        if (singles == null)
        {
            reserve(needed, Math.max(INITIAL_CAPACITY, 2 * buffer.position()));
            singles = MemoryRecords.builder(buffer, RecordBatch.MAGIC_VALUE_V2, Compression.NONE,
                TimestampType.CREATE_TIME, offset, RecordBatch.NO_TIMESTAMP, leaderEpoch);
        }
        else if (singles.buffer().remaining() < needed)
        {
            // Double the buffer, because the builder itself grows it too slowly for megabyte responses.
            singles.bufferStream().ensureRemaining(Math.max(bytes(), 2 * length));
        }
        singles.appendWithOffset(offset, record);
    }

    /**
     * Adds the payload of a {@link StoredBatch}.
     *
     * @param expectedBytes how long the records will probably become, so that the buffer need not grow again.
     */
    void addBatch(
        final long baseOffset, final long timeNs, final DirectBuffer payload, final int offset, final int length,
        final int expectedBytes)
    {
        endSingles();
        reserve(StoredBatch.kafkaLength(length), expectedBytes);
        StoredBatch.copyForKafka(payload, offset, length, timeNs, baseOffset, leaderEpoch, buffer);
    }

    private void reserve(final int length, final int wantedCapacity)
    {
        if (buffer.remaining() < length)
        {
            buffer = ByteBuffer.allocate(Math.max(buffer.position() + length, wantedCapacity)).put(buffer.flip());
        }
    }

    private void endSingles()
    {
        if (singles != null)
        {
            singles.close();
            buffer = singles.buffer();
            singles = null;
        }
    }

    /** If the last batch has single records, its range of offsets ends at {@code lastOffset}. */
    MemoryRecords build(final long lastOffset)
    {
        if (singles != null)
        {
            singles.overrideLastOffset(lastOffset);
        }
        endSingles();
        return MemoryRecords.readableRecords(buffer.flip());
    }
}
