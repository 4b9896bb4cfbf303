// SPDX-License-Identifier: Apache-2.0
package io.synod.kafka.records;

import java.util.List;

/**
 * A validated record batch from a Produce request, converted to one log command for each record.
 *
 * @param producerId    negative unless the producer is idempotent.
 * @param firstSequence Kafka's sequence number of the first record.
 * @param entries       the commands, in groups that each fit an ordinary atomic append. Usually there is one group.
 * @param large         the records that are too long for a command. Their stubs in the only entry are still empty.
 * @param heapBytes     an estimate of the memory that the commands take.
 * @param highestTimestampMs the highest timestamp of the records; -1 if none has one.
 * @param usesStorageTime    whether a record has no timestamp, so that consumers see the time of its storage.
 * @param isLong whether the batch has several groups, or would have as single records: see {@link LongBatches}.
 */
record Batch(
    long producerId, short epoch, int firstSequence, List<List<byte[]>> entries, List<LargeWrites.Large> large,
    long heapBytes, long highestTimestampMs, boolean usesStorageTime, boolean isLong)
{
    boolean isIdempotent()
    {
        return producerId >= 0;
    }

    /** Returns this batch once its large records have their stubs. */
    Batch withStubs(final List<byte[]> entry)
    {
        return new Batch(producerId, epoch, firstSequence, List.of(entry), List.of(), heapBytes, highestTimestampMs,
            usesStorageTime, isLong);
    }

    int count()
    {
        return entries.stream().mapToInt(List::size).sum();
    }

    /** Whether the batch may need several entries, between which the log could put other producers' records. */
    boolean isSplit()
    {
        return entries.size() > 1;
    }
}
