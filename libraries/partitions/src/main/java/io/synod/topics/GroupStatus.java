// SPDX-License-Identifier: Apache-2.0
package io.synod.topics;

import java.util.List;

/**
 * The state of a consumer group.
 *
 * @param topic      the topic's name.
 * @param group      the group's name.
 * @param consumers  the names of the live consumers, oldest first.
 * @param partitions one for each partition, in order.
 */
public record GroupStatus(String topic, String group, List<String> consumers, List<PartitionStatus> partitions)
{
    /** Copies the lists. */
    public GroupStatus
    {
        consumers = List.copyOf(consumers);
        partitions = List.copyOf(partitions);
    }

    /** Returns the sum of the lag of all partitions; {@link PartitionStatus#UNKNOWN} if any is unknown. */
    public long lag()
    {
        return partitions.stream().anyMatch(each -> each.lag() == PartitionStatus.UNKNOWN) ?
            PartitionStatus.UNKNOWN : partitions.stream().mapToLong(PartitionStatus::lag).sum();
    }
}
