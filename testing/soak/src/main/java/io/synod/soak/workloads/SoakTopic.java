// SPDX-License-Identifier: Apache-2.0
package io.synod.soak.workloads;

import java.util.List;
import java.util.Map;

/**
 * A topic to which the procedures for topics apply.
 *
 * @param partitions its initial number of partitions.
 * @param prefix     begins the names of its procedures; empty if its clients are native.
 * @param configs    its Kafka configs.
 */
public record SoakTopic(String name, int partitions, List<String> groups, String prefix, Map<String, String> configs)
{
    public static final int MAX_MESSAGE_BYTES = 4 << 20;

    public static final SoakTopic ORDERS = new SoakTopic(Orders.TOPIC, Orders.PARTITIONS, Orders.GROUPS, "", Map.of());
    public static final SoakTopic CLICKS = new SoakTopic("clicks", 2, List.of("clicks-readers"), "kafka-",
        Map.of("max.message.bytes", Integer.toString(MAX_MESSAGE_BYTES)));
    public static final SoakTopic PAYMENTS =
        new SoakTopic("payments", 2, List.of("payments-writer"), "transactional-", Map.of());
    public static final SoakTopic LATEST_PAYMENTS = new SoakTopic("payments-latest", 2, List.of(), "compacted-",
        Map.of("cleanup.policy", "compact", "max.compaction.lag.ms", "20000"));
    public static final SoakTopic VISITS = new SoakTopic("visits", 5, List.of("visits-readers"), "load-", Map.of());

    /** The topics of {@link KafkaPayments}. */
    public static final List<SoakTopic> WITH_TRANSACTIONS = List.of(PAYMENTS, LATEST_PAYMENTS);

    /** Whether its clients use the Kafka gateways. */
    public boolean isKafka()
    {
        return !prefix.isEmpty();
    }

    /** The arguments of the {@code synod} command that creates the topic, without its configs. */
    public String creation()
    {
        return "topic create " + name + " --partitions " + partitions;
    }

    public String logOf(final int partition)
    {
        return name + "/" + partition;
    }
}
