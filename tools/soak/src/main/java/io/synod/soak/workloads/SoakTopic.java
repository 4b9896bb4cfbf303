// SPDX-License-Identifier: Apache-2.0
package io.synod.soak.workloads;

import java.util.List;

/**
 * A topic to which the procedures for topics apply.
 *
 * @param partitions its initial number of partitions.
 * @param isKafka    whether its clients use the Kafka gateways.
 */
public record SoakTopic(String name, int partitions, List<String> groups, boolean isKafka)
{
    public static final SoakTopic ORDERS = new SoakTopic(Orders.TOPIC, Orders.PARTITIONS, Orders.GROUPS, false);
    public static final SoakTopic CLICKS = new SoakTopic("clicks", 2, List.of("clicks-readers"), true);

    /** The arguments of the {@code synod} command that creates the topic. */
    public String creation()
    {
        return "topic create " + name + " --partitions " + partitions;
    }

    public String logOf(final int partition)
    {
        return name + "/" + partition;
    }
}
