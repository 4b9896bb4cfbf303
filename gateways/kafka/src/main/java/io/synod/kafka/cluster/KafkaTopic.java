// SPDX-License-Identifier: Apache-2.0
package io.synod.kafka.cluster;

import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

import org.apache.kafka.common.Uuid;

import io.synod.LogInfo;
import io.synod.topics.format.TopicLogs;
import io.synod.topics.format.TopicParts;

/**
 * A topic whose logs all exist, as listed by the catalog of logs.
 *
 * @param name       its name in Synod.
 * @param partitions the log of each partition, in partition order.
 */
public record KafkaTopic(String name, List<LogInfo> partitions)
{
    /** Returns empty if one of the topic's logs is missing or is still being created. */
    static Optional<KafkaTopic> of(final TopicParts parts)
    {
        if (!parts.missing().isEmpty())
        {
            return Optional.empty();
        }
        final List<LogInfo> logs =
            IntStream.range(0, parts.partitions()).mapToObj(index -> parts.partition(index).orElseThrow()).toList();
        return logs.stream().anyMatch(log -> log.state() == LogInfo.State.CREATING) ?
            Optional.empty() : Optional.of(new KafkaTopic(parts.names().topic(), logs));
    }

    /** Returns the topic id that Kafka clients see. A topic that is deleted and recreated gets a new id. */
    public Uuid id(final Uuid clusterId)
    {
        return new Uuid(clusterId.getMostSignificantBits(), Long.parseLong(TopicLogs.topicIdOf(partitions.get(0))));
    }
}
