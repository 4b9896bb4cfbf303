// SPDX-License-Identifier: Apache-2.0
package io.synod.kafka.records;

import java.nio.ByteBuffer;
import java.util.concurrent.TimeUnit;
import java.util.function.IntUnaryOperator;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufAllocator;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.apache.kafka.common.record.TimestampType;
import org.apache.kafka.common.record.internal.BaseRecords;
import org.apache.kafka.common.record.internal.CompressionType;
import org.apache.kafka.common.record.internal.ControlRecordType;
import org.apache.kafka.common.record.internal.DefaultRecordBatch;
import org.apache.kafka.common.record.internal.EndTransactionMarker;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.RecordBatch;

import io.synod.kafka.protocol.PooledRecords;
import io.synod.topics.format.StoredBatch;

/**
 * The batches of one partition in a Fetch response, all of one leader epoch. They are copied into pooled direct
 * memory, from which they are sent. Each run of single records between stored batches becomes a batch.
 */
final class FetchedRecords
{
    static final int MARKER_LENGTH = 78;

    /** A batch stores offsets as differences of 32 bits, and compaction can leave longer gaps. */
    private static final long MAX_SPAN = 1 << 30;

    private final int leaderEpoch;
    private final IntUnaryOperator growth;
    /** The same memory as {@link #buffer}. */
    private final UnsafeBuffer view = new UnsafeBuffer(0, 0);
    private ByteBuffer buffer = ByteBuffer.allocate(0);
    /** The owner of the buffer's memory; null while there is none. */
    private ByteBuf pooled;
    /** The offset after the last record or marker. */
    private long nextOffset;

    // The open batch of single records, whose header is not written yet. There is none while its count is 0.
    private int singlesCount;
    private int singlesStart;
    private long singlesOffset;
    private long baseTimestampMs;
    private long highestTimestampMs;

    /** {@code growth} returns the capacity for a new buffer that must have at least the given one. */
    FetchedRecords(final int leaderEpoch, final IntUnaryOperator growth)
    {
        this.leaderEpoch = leaderEpoch;
        this.growth = growth;
    }

    int bytes()
    {
        return buffer.position();
    }

    /** About how many bytes a record adds to these records, which may be null. */
    static int lengthOf(final FetchedRecords records, final SingleRecord record)
    {
        return (records == null || records.singlesCount == 0 ? DefaultRecordBatch.RECORD_BATCH_OVERHEAD : 0) +
            record.length();
    }

    void add(final long offset, final SingleRecord record)
    {
        if (offset - singlesOffset > MAX_SPAN)
        {
            endSingles();
        }
        if (singlesCount == 0)
        {
            reserve(lengthOf(this, record));
            singlesStart = bytes();
            singlesOffset = offset;
            baseTimestampMs = record.timestampMs();
            highestTimestampMs = baseTimestampMs;
            buffer.position(singlesStart + DefaultRecordBatch.RECORD_BATCH_OVERHEAD);
        }
        final int delta = (int)(offset - singlesOffset);
        reserve(record.length(delta, baseTimestampMs));
        buffer.position(record.write(view, bytes(), delta, baseTimestampMs));
        highestTimestampMs = Math.max(highestTimestampMs, record.timestampMs());
        singlesCount++;
        nextOffset = offset + 1;
    }

    /** Adds the payload of a {@link StoredBatch}. */
    void addBatch(
        final long baseOffset, final long timeNs, final DirectBuffer payload, final int offset, final int length)
    {
        endSingles();
        reserve(StoredBatch.kafkaLength(length));
        StoredBatch.copyForKafka(payload, offset, length, timeNs, baseOffset, leaderEpoch, buffer);
        nextOffset = baseOffset + StoredBatch.count(payload, offset);
    }

    /**
     * Adds a control batch, with which clients advance past a marker. Aborted records are omitted, so it needs no
     * producer.
     */
    void addMarker(final long offset, final long timeNs, final boolean isCommit)
    {
        add(MemoryRecords.withEndTransactionMarker(
            offset, TimeUnit.NANOSECONDS.toMillis(timeNs), leaderEpoch, 0, (short)0,
            new EndTransactionMarker(isCommit ? ControlRecordType.COMMIT : ControlRecordType.ABORT, 0)));
        nextOffset = offset + 1;
    }

    private void add(final MemoryRecords batch)
    {
        endSingles();
        reserve(batch.sizeInBytes());
        buffer.put(batch.buffer());
    }

    /** Returns a batch without records, with which clients advance past these offsets. */
    static MemoryRecords gap(final long firstOffset, final long lastOffset)
    {
        final ByteBuffer empty = ByteBuffer.allocate(DefaultRecordBatch.RECORD_BATCH_OVERHEAD);
        DefaultRecordBatch.writeEmptyHeader(empty, RecordBatch.MAGIC_VALUE_V2, RecordBatch.NO_PRODUCER_ID,
            RecordBatch.NO_PRODUCER_EPOCH, RecordBatch.NO_SEQUENCE, Math.max(firstOffset, lastOffset - MAX_SPAN),
            lastOffset,
            RecordBatch.NO_PARTITION_LEADER_EPOCH, TimestampType.CREATE_TIME, RecordBatch.NO_TIMESTAMP, false, false);
        return MemoryRecords.readableRecords(empty.flip());
    }

    private void reserve(final int length)
    {
        if (buffer.remaining() < length)
        {
            final int capacity = growth.applyAsInt(bytes() + length);
            final ByteBuf larger = ByteBufAllocator.DEFAULT.directBuffer(capacity, capacity);
            buffer = larger.nioBuffer(0, capacity).slice().put(buffer.flip());
            view.wrap(buffer);
            release();
            pooled = larger;
        }
    }

    /** Frees the pooled memory. Call this unless the result of {@link #build} goes to a connection. */
    void release()
    {
        if (pooled != null)
        {
            pooled.release();
            pooled = null;
        }
    }

    private void endSingles()
    {
        if (singlesCount > 0)
        {
            final int length = bytes() - singlesStart;
            DefaultRecordBatch.writeHeader(buffer.slice(singlesStart, length), singlesOffset,
                (int)(nextOffset - 1 - singlesOffset), length, RecordBatch.MAGIC_VALUE_V2, CompressionType.NONE,
                TimestampType.CREATE_TIME, baseTimestampMs, highestTimestampMs, RecordBatch.NO_PRODUCER_ID,
                RecordBatch.NO_PRODUCER_EPOCH, RecordBatch.NO_SEQUENCE, false, false, false, leaderEpoch, singlesCount);
            singlesCount = 0;
        }
    }

    /** Returns the batches, whose range of offsets ends at {@code lastOffset}. */
    BaseRecords build(final long lastOffset)
    {
        if (singlesCount > 0 && lastOffset - singlesOffset <= MAX_SPAN)
        {
            nextOffset = lastOffset + 1;
        }
        else if (lastOffset >= nextOffset)
        {
            add(gap(nextOffset, lastOffset));
        }
        endSingles();
        return pooled == null ? MemoryRecords.EMPTY : new PooledRecords(pooled.writerIndex(buffer.position()));
    }
}
