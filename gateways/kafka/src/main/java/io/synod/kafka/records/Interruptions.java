// SPDX-License-Identifier: Apache-2.0
package io.synod.kafka.records;

import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.Map;

import org.apache.kafka.common.errors.RetriableException;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.record.internal.BaseRecords;
import org.apache.kafka.common.record.internal.DefaultRecordBatch;
import org.apache.kafka.common.record.internal.MemoryRecords;

import io.synod.NamedLogs;

/**
 * Remembers, for one connection, the first batch of each idempotent producer and partition that has failed with a
 * retriable error. The client will resend that batch, and the batches that were already on their way must wait for it.
 * Thread-safe.
 */
final class Interruptions
{
    private static final int MAX_ENTRIES = 4096;
    private static final int PRODUCER_ID_OFFSET = 43;
    private static final int EPOCH_OFFSET = PRODUCER_ID_OFFSET + Long.BYTES;
    private static final int SEQUENCE_OFFSET = EPOCH_OFFSET + Short.BYTES;

    private record Stream(String topic, int partition, long producerId, short epoch)
    {
    }

    /** A batch's position among those of its producer. The stream is null unless the producer is idempotent. */
    record Mark(Stream stream, int sequence)
    {
        /** Reads the header without validating it, because a batch can fail before it is parsed. */
        static Mark of(final String topic, final int partition, final BaseRecords records)
        {
            final ByteBuffer bytes = records instanceof MemoryRecords memory ? memory.buffer().slice() : null;
            if (bytes == null || bytes.remaining() < DefaultRecordBatch.RECORD_BATCH_OVERHEAD ||
                bytes.getLong(PRODUCER_ID_OFFSET) < 0 || topic.length() > NamedLogs.MAX_NAME_LENGTH)
            {
                return new Mark(null, 0);
            }
            return new Mark(
                new Stream(topic, partition, bytes.getLong(PRODUCER_ID_OFFSET), bytes.getShort(EPOCH_OFFSET)),
                bytes.getInt(SEQUENCE_OFFSET));
        }
    }

    private final Map<Stream, Integer> failed = new HashMap<>();

    /** Returns the sequence number of an earlier batch that the client will resend, or else that of this batch. */
    synchronized int firstSequenceFor(final Mark batch)
    {
        final int first = failed.getOrDefault(batch.stream, batch.sequence);
        // The shift makes the comparison hold when the sequence numbers wrap around at 2^31.
        return ((batch.sequence - first) << 1) > 0 ? first : batch.sequence;
    }

    /**
     * Notes a batch's result, and returns the error for the client. A gap after a failed batch gets a retriable error
     * too. For the gap's own error, librdkafka would stop, or would resend the failed batch under a new epoch, and so
     * duplicate what is stored of it.
     */
    synchronized Errors onResult(final Mark batch, final Errors error)
    {
        if (error != Errors.NONE && firstSequenceFor(batch) != batch.sequence)
        {
            return error == Errors.UNKNOWN_PRODUCER_ID || error == Errors.OUT_OF_ORDER_SEQUENCE_NUMBER ?
                Errors.NOT_ENOUGH_REPLICAS : error;
        }
        failed.remove(batch.stream);
        if (batch.stream != null && error.exception() instanceof RetriableException)
        {
            if (failed.size() == MAX_ENTRIES)
            {
                failed.clear();
            }
            failed.put(batch.stream, batch.sequence);
        }
        return error;
    }
}
