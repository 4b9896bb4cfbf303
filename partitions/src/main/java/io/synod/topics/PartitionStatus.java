// SPDX-License-Identifier: Apache-2.0
package io.synod.topics;

/**
 * The progress of a consumer group in one partition.
 *
 * @param partition    the partition.
 * @param owner        the name of the consumer that has the partition; empty if none has it.
 * @param offset       the committed sequence of the next record to process; 0 for the oldest retained record.
 * @param lastSequence the sequence of the newest record; 0 if the partition has never had one.
 */
public record PartitionStatus(int partition, String owner, long offset, long lastSequence)
{
    /** Returns the number of records from the offset on, including any that retention has deleted. */
    public long lag()
    {
        return Math.max(0, lastSequence + 1 - Math.max(1, offset));
    }
}
