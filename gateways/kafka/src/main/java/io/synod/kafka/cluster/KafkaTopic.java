// SPDX-License-Identifier: Apache-2.0
package io.synod.kafka.cluster;

import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

import org.apache.kafka.common.Uuid;

import io.synod.LogInfo;
import io.synod.LogOptions;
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
    /** The highest {@code max.message.bytes}, and the most that a batch may have after decompression. */
    public static final int MAX_BATCH_BYTES = 16 << 20;

    private static final Pattern HEX = Pattern.compile("[0-9a-f]{1,16}");

    /** Adds a random id to the options of a new topic. */
    public static LogOptions withNewId(final LogOptions options)
    {
        return options.withProperty(TopicLogs.KAFKA_ID, Long.toHexString(Uuid.randomUuid().getMostSignificantBits()));
    }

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

    /**
     * Returns the topic id that Kafka clients see. A topic that is deleted and recreated gets a new id. The cluster's
     * id stands in for the random half if the topic has none, as when no gateway has created it.
     */
    public Uuid id(final Uuid clusterId)
    {
        final LogInfo first = partitions.get(0);
        final long random = first.options().property(TopicLogs.KAFKA_ID).filter(HEX.asMatchPredicate())
            .map(text -> Long.parseUnsignedLong(text, 16)).orElse(clusterId.getMostSignificantBits());
        return new Uuid(random, Long.parseLong(TopicLogs.topicIdOf(first)));
    }
}
