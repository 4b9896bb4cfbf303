// SPDX-License-Identifier: Apache-2.0
package io.synod.kafka.records;

import java.util.List;

/**
 * A validated record batch from a Produce request, with each record converted to a log command.
 *
 * @param producerId    negative unless the producer is idempotent.
 * @param firstSequence Kafka's sequence number of the first record.
 * @param entries       the commands, in groups that each fit one entry of the log. Usually there is one group.
 * @param large         the records that are too long for a command. Their stubs in the only entry are still empty.
 * @param heapBytes     an estimate of the memory that the commands take.
 */
record Batch(
    long producerId, short epoch, int firstSequence, List<List<byte[]>> entries, List<LargeWrites.Large> large,
    long heapBytes)
{
    boolean isIdempotent()
    {
        return producerId >= 0;
    }

    int count()
    {
        return entries.stream().mapToInt(List::size).sum();
    }

    /** Whether the batch needs several entries, between which the log could put other producers' records. */
    boolean isSplit()
    {
        return entries.size() > 1;
    }
}
