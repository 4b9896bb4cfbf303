// SPDX-License-Identifier: Apache-2.0
package io.synod.topics.format;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import io.synod.LogInfo;

/** The logs of one topic, as found by a listing of the catalog. It also determines which of its logs are missing. */
public final class TopicParts
{
    private static final String UPLOAD_SUFFIX = ".restoring";

    private final TopicLogs names;
    private final Map<String, LogInfo> parts = new HashMap<>();
    /** Partition 0, or else the oldest partition; null if none remains. */
    private final LogInfo template;
    /** The names of the logs that a restore has begun to upload. */
    private final List<String> uploaded;

    /** Ignores the logs that do not belong to the topic. */
    public TopicParts(final TopicLogs names, final List<LogInfo> listed)
    {
        this.names = names;
        final List<LogInfo> own =
            listed.stream().filter(log -> TopicLogs.owning(log).equals(Optional.of(names))).toList();
        uploaded = listed.stream().map(LogInfo::name).filter(name -> name.endsWith(UPLOAD_SUFFIX))
            .map(name -> name.substring(0, name.length() - UPLOAD_SUFFIX.length())).toList();
        template = own.stream().filter(log -> TopicLogs.partitionsOf(log) > 0)
            .min(Comparator.comparing((LogInfo log) -> !log.name().equals(names.partition(0)))
            .thenComparingInt(LogInfo::id)).orElse(null);
        own.stream().filter(log -> template == null || log.equals(template) || TopicLogs.belongsTo(log, template))
            .forEach(log -> parts.put(log.name(), log));
    }

    /** Returns each topic that has at least one log in the listing, in the order of the topics' names. */
    public static List<TopicParts> allIn(final List<LogInfo> listed)
    {
        final Map<String, List<LogInfo>> byTopic = new TreeMap<>();
        listed.forEach(log -> TopicLogs.owning(log)
            .ifPresent(names -> byTopic.computeIfAbsent(names.topic(), topic -> new ArrayList<>()).add(log)));
        return byTopic.entrySet().stream().map(each -> new TopicParts(new TopicLogs(each.getKey()), each.getValue()))
            .toList();
    }

    public TopicLogs names()
    {
        return names;
    }

    /** Whether a restore is creating the topic or one of its missing logs, or was interrupted. */
    public boolean isBeingRestored()
    {
        return missing().stream().anyMatch(uploaded::contains);
    }

    public boolean isAbsent()
    {
        return parts.isEmpty();
    }

    /** A partition whose options represent those of all partitions; empty if none remains. */
    public Optional<LogInfo> template()
    {
        return Optional.ofNullable(template);
    }

    /**
     * The number of partitions that the topic should have; 0 if no partition remains. If partition 0 is missing, the
     * highest count in the others applies, because partition 0 is the last to get a higher count.
     */
    public int partitions()
    {
        return partition(0).map(TopicLogs::partitionsOf)
            .orElseGet(() -> parts.values().stream().mapToInt(TopicLogs::partitionsOf).max().orElse(0));
    }

    public Optional<LogInfo> partition(final int partition)
    {
        return Optional.ofNullable(parts.get(names.partition(partition)));
    }

    /** All logs that belong to the topic, in the order of their names. */
    public List<LogInfo> all()
    {
        return parts.values().stream().sorted(Comparator.comparing(LogInfo::name)).toList();
    }

    public Optional<LogInfo> groups()
    {
        return Optional.ofNullable(parts.get(names.groups()));
    }

    /** Whether logs are missing, and no client is in the middle of creating them. */
    public boolean hasGap()
    {
        final boolean isBeingCreated =
            groups().isEmpty() && parts.values().stream().anyMatch(log -> log.state() == LogInfo.State.CREATING);
        return !isAbsent() && !missing().isEmpty() && !isBeingCreated;
    }

    /** The names of the missing logs, partitions first. */
    public List<String> missing()
    {
        return Stream.concat(IntStream.range(0, Math.max(1, partitions())).mapToObj(names::partition),
            Stream.of(names.groups())).filter(name -> !parts.containsKey(name)).toList();
    }
}
