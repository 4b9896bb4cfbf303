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
 * A complete topic, as the catalog has listed it.
 *
 * @param name       its name in Synod.
 * @param partitions their logs, in order.
 */
public record KafkaTopic(String name, List<LogInfo> partitions)
{
    /** Empty while a log is missing or is being created. */
    static Optional<KafkaTopic> of(final TopicParts parts)
    {
        final boolean isComplete = parts.missing().isEmpty();
        return Optional.of(parts).filter(each -> isComplete).map(each -> new KafkaTopic(each.names().topic(),
            IntStream.range(0, each.partitions()).mapToObj(index -> each.partition(index).orElseThrow()).toList()))
            .filter(topic -> topic.partitions.stream().noneMatch(log -> log.state() == LogInfo.State.CREATING));
    }

    /** The id that Kafka clients see. A topic that is created again gets another. */
    public Uuid id(final Uuid clusterId)
    {
        return new Uuid(clusterId.getMostSignificantBits(), Long.parseLong(TopicLogs.topicIdOf(partitions.get(0))));
    }
}
