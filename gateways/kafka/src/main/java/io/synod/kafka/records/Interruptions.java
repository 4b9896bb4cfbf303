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

    /** The sequence numbers of the batch that has failed, and of the last batch that has arrived since. */
    private record Failure(int first, int last)
    {
    }

    private final Map<Stream, Failure> failed = new HashMap<>();

    /**
     * Notes a batch's arrival. Clients resend in order. So if a later batch comes again without the failed one, another
     * broker has acknowledged that, and the later batch takes its place.
     */
    synchronized void onArrival(final Mark batch)
    {
        failed.computeIfPresent(batch.stream, (stream, failure) ->
            isAfter(batch.sequence, failure.first) && !isAfter(batch.sequence, failure.last) ?
            new Failure(batch.sequence, batch.sequence) : new Failure(failure.first, batch.sequence));
    }

    /** Whether the client will resend an earlier batch. */
    synchronized boolean isBehindFailure(final Mark batch)
    {
        final Failure failure = failed.get(batch.stream);
        return failure != null && isAfter(batch.sequence, failure.first);
    }

    /** Whether no earlier batch can be on its way to any gateway: there is none, or this one was resent first. */
    synchronized boolean isOldest(final Mark batch)
    {
        final Failure failure = failed.get(batch.stream);
        return batch.sequence == 0 || (failure != null && batch.sequence == failure.first);
    }

    private static boolean isAfter(final int sequence, final int other)
    {
        // The shift makes the comparison hold when the sequence numbers wrap around at 2^31.
        return ((sequence - other) << 1) > 0;
    }

    /**
     * Notes a batch's result, and returns the error for the client. A gap after a failed batch gets a retriable error
     * too. For the gap's own error, librdkafka would stop, or would resend the failed batch under a new epoch, and so
     * duplicate what is stored of it.
     */
    synchronized Errors onResult(final Mark batch, final Errors error)
    {
        if (error != Errors.NONE && isBehindFailure(batch))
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
            failed.put(batch.stream, new Failure(batch.sequence, batch.sequence));
        }
        return error;
    }
}
