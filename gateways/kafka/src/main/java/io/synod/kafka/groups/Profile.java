// SPDX-License-Identifier: Apache-2.0
package io.synod.kafka.groups;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Predicate;

import org.apache.kafka.common.message.JoinGroupRequestData;

/**
 * The details that a group member sent in its latest JoinGroup request.
 *
 * @param instanceId null unless the member is static.
 * @param protocols  the metadata for each protocol that the member supports, in the order of its preference.
 * @param topics     the topics that it subscribes to and may consume in this group, by their Kafka names.
 */
record Profile(
    String instanceId, String clientId, String host, int sessionTimeoutMs, int rebalanceTimeoutMs,
    Map<String, byte[]> protocols, List<String> topics)
{
    /** The estimated heap overhead of one collection entry. It also covers the entry's length fields when stored. */
    private static final int ENTRY_BYTES = 48;

    static Profile of(
        final JoinGroupRequestData request, final String clientId, final String host, final Predicate<String> mayUse)
    {
        final Map<String, byte[]> protocols = new LinkedHashMap<>();
        request.protocols().forEach(each -> protocols.putIfAbsent(each.name(), each.metadata()));
        final List<String> topics = protocols.values().stream().limit(1)
            .flatMap(metadata -> ConsumerPayloads.topicsOf(request.protocolType(), metadata).stream())
            .distinct().filter(mayUse).toList();
        // Version 0 has no rebalance timeout, and one of 0 would evict the member before it can sync.
        final int rebalanceMs =
            request.rebalanceTimeoutMs() <= 0 ? request.sessionTimeoutMs() : request.rebalanceTimeoutMs();
        return new Profile(request.groupInstanceId(), Objects.requireNonNullElse(clientId, ""), host,
            request.sessionTimeoutMs(), rebalanceMs, protocols, topics);
    }

    boolean hasSameProtocols(final Profile other)
    {
        return List.copyOf(protocols.keySet()).equals(List.copyOf(other.protocols.keySet())) &&
            protocols.entrySet().stream().allMatch(
            each -> Arrays.equals(each.getValue(), other.protocols.get(each.getKey())));
    }

    long bytes()
    {
        return bytesOf(instanceId) + bytesOf(clientId) + bytesOf(host) +
            protocols.entrySet().stream().mapToLong(each -> bytesOf(each.getKey()) + each.getValue().length).sum() +
            topics.stream().mapToLong(Profile::bytesOf).sum();
    }

    /** Returns the bytes that a string counts against the {@link GroupLimits}. The string may be null. */
    static long bytesOf(final String text)
    {
        return ENTRY_BYTES + (text == null ? 0L : text.getBytes(StandardCharsets.UTF_8).length);
    }
}
