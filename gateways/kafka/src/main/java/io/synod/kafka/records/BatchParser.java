// SPDX-License-Identifier: Apache-2.0
package io.synod.kafka.records;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.concurrent.TimeUnit;

import org.apache.kafka.common.errors.ApiException;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.record.internal.BaseRecords;
import org.apache.kafka.common.record.internal.CompressionType;
import org.apache.kafka.common.record.internal.DefaultRecord;
import org.apache.kafka.common.record.internal.DefaultRecordBatch;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.MutableRecordBatch;
import org.apache.kafka.common.record.internal.Record;
import org.apache.kafka.common.record.internal.RecordBatch;

import io.synod.OrderedLog;
import io.synod.kafka.cluster.KafkaTopic;
import io.synod.topics.format.LargeRecord;

/** Validates the batch that a Produce request has for one partition, and converts its records to commands. */
final class BatchParser
{
    static final int MAX_EXPANDED_LENGTH = KafkaTopic.MAX_BATCH_BYTES;
    static final int MAX_RECORDS = 250_000;
    /** Kafka's default for {@code message.timestamp.after.max.ms}. {@link TimeSearch} relies on this bound. */
    static final long MAX_TIMESTAMP_LEAD_MS = TimeUnit.HOURS.toMillis(1);

    private static final int FIRST_VERSION_WITH_ZSTD = 7;

    private final int maxCommandLength;

    BatchParser(final int maxCommandLength)
    {
        this.maxCommandLength = maxCommandLength;
    }

    /** Parses a batch. If it is invalid, throws an {@link ApiException} with the error code for the producer. */
    Batch parse(final BaseRecords records, final short version, final long nowMs)
    {
        try
        {
            final ByteBuffer bytes = records instanceof MemoryRecords memory ? memory.buffer() : ByteBuffer.allocate(0);
            final DefaultRecordBatch batch = onlyBatchOf(bytes, version);
            final ByteBuffer body = Decompression.expand(batch.compressionType(),
                bytes.position(bytes.position() + DefaultRecordBatch.RECORD_BATCH_OVERHEAD), MAX_EXPANDED_LENGTH);
            return convert(batch, body, nowMs);
        }
        catch (final ApiException ex)
        {
            throw ex;
        }
        catch (final IOException | RuntimeException ex)
        {
            throw invalid("the batch cannot be decoded: " + ex.getMessage());
        }
    }

    private static DefaultRecordBatch onlyBatchOf(final ByteBuffer bytes, final short version)
    {
        final Iterator<MutableRecordBatch> batches = MemoryRecords.readableRecords(bytes.slice()).batchIterator();
        if (!batches.hasNext() || !(batches.next() instanceof DefaultRecordBatch batch) ||
            batch.sizeInBytes() != bytes.remaining() || batch.magic() != RecordBatch.MAGIC_VALUE_V2)
        {
            throw invalid("each partition must have exactly one batch, in the format of Kafka 0.11 and later");
        }
        batch.ensureValid();
        if (batch.isTransactional())
        {
            throw ProduceApi.noTransactions();
        }
        if (batch.compressionType() == CompressionType.ZSTD && version < FIRST_VERSION_WITH_ZSTD)
        {
            throw Errors.UNSUPPORTED_COMPRESSION_TYPE.exception();
        }
        if (batch.isControlBatch() || batch.countOrNull() < 1 ||
            batch.lastOffset() - batch.baseOffset() + 1 != batch.countOrNull() ||
            (batch.hasProducerId() && (batch.baseSequence() < 0 || batch.producerEpoch() < 0)))
        {
            throw invalid("the header of the batch is not one that a producer may send");
        }
        if (batch.countOrNull() > MAX_RECORDS)
        {
            throw Errors.MESSAGE_TOO_LARGE.exception("the batch has more than " + MAX_RECORDS + " records");
        }
        return batch;
    }

    /**
     * Converts the records to commands, grouped by log entry. A batch always splits in the same places, so each entry
     * of a resent batch exactly matches an entry of the first attempt.
     */
    private Batch convert(final DefaultRecordBatch batch, final ByteBuffer body, final long nowMs)
    {
        final int count = batch.countOrNull();
        final List<List<byte[]>> entries = new ArrayList<>();
        final List<LargeWrites.Large> large = new ArrayList<>();
        List<byte[]> entry = null;
        long entryLength = 0;
        long totalLength = 0;
        for (int index = 0; index < count; index++)
        {
            final Record record = DefaultRecord.readFrom(body, 0, batch.baseTimestamp(), 0, null);
            byte[] command = commandOf(record, nowMs);
            totalLength += command.length + OrderedLog.ATOMIC_COMMAND_OVERHEAD;
            if (command.length > maxCommandLength)
            {
                large.add(new LargeWrites.Large(index, command, RecordMapping.timestampOf(record)));
                command = new byte[LargeRecord.STUB_LENGTH];
            }
            final int length = command.length + OrderedLog.ATOMIC_COMMAND_OVERHEAD;
            if (entry == null || entry.size() == OrderedLog.MAX_ATOMIC_COMMANDS ||
                entryLength + length > maxCommandLength)
            {
                entry = new ArrayList<>();
                entries.add(entry);
                entryLength = 0;
            }
            entry.add(command);
            entryLength += length;
            if (totalLength > LargeRecord.MAX_LENGTH)
            {
                throw Errors.MESSAGE_TOO_LARGE.exception("the batch has too many headers");
            }
        }
        if (body.hasRemaining())
        {
            throw invalid("the batch has more records than its header says");
        }
        if (!large.isEmpty() && (entries.size() > 1 || entryLength > LargeRecord.MAX_DISTANCE))
        {
            throw Errors.MESSAGE_TOO_LARGE.exception("a record above " + maxCommandLength + " bytes shares its " +
                "batch with too many others: lower the producer's batch.size");
        }
        return new Batch(batch.producerId(), batch.producerEpoch(), batch.baseSequence(), entries, large, totalLength);
    }

    private static byte[] commandOf(final Record record, final long nowMs)
    {
        if (record.timestamp() > nowMs + MAX_TIMESTAMP_LEAD_MS)
        {
            throw Errors.INVALID_TIMESTAMP.exception(
                "the timestamp " + record.timestamp() + " is more than an hour ahead of the broker's clock");
        }
        return RecordMapping.toCommand(record);
    }

    private static ApiException invalid(final String message)
    {
        return Errors.INVALID_RECORD.exception(message);
    }
}
