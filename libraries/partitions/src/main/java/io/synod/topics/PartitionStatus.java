// SPDX-License-Identifier: Apache-2.0
package io.synod.topics;

/**
 * The progress of a consumer group in one partition.
 *
 * @param partition    the partition.
 * @param owner        the name of the consumer that has the partition; empty if none has it.
 * @param offset the sequence of the next record to process, as the group has stored it; 0 for the oldest retained
 *     record. {@link #UNKNOWN} if the stored offset belongs to another log or is beyond the end of the partition; see
 *     {@link ConsumerGroup#resetToUnread}.
 * @param lastSequence the sequence of the newest record; 0 if the partition has never had one. {@link #UNKNOWN} if the
 *                     partition is missing or has no leader.
 */
public record PartitionStatus(int partition, String owner, long offset, long lastSequence)
{
    /** The value of an offset, a sequence or a lag that is not known: -1. */
    public static final long UNKNOWN = -1;

    /** Returns the number of records from the offset on, including any that retention has deleted; or UNKNOWN. */
    public long lag()
    {
        if (offset == UNKNOWN || lastSequence == UNKNOWN)
        {
            return UNKNOWN;
        }
        return Math.max(0, lastSequence + 1 - Math.max(1, offset));
    }
}
