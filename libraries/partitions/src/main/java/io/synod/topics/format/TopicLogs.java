// SPDX-License-Identifier: Apache-2.0
package io.synod.topics.format;

import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Pattern;

import io.synod.LogInfo;
import io.synod.LogOptions;
import io.synod.NamedLogs;
import io.synod.spi.PartitionMarks;
import io.synod.spi.ReservedProperties;
import io.synod.support.Names;

/**
 * The logs of a topic {@code t}: the partitions {@code t/0} to {@code t/n-1}, and the store {@code t/groups}.
 * <p>
 * {@code t/0} is created first and dropped first. It has the number of partitions as a property, and its options are
 * the template for the other logs. The other logs have the topic's id as a property, which distinguishes them from the
 * remains of an earlier topic with the same name. The topic's id is the log id of the original {@code t/0}; if a repair
 * replaces {@code t/0}, the new log has the id as a property too. {@code t/groups} is created last, so its existence
 * shows that the creation is complete. A topic that has grown also has its initial number of partitions as a property.
 */
public record TopicLogs(String topic)
{
    public static final int MAX_PARTITIONS = 1024;
    public static final String GROUPS_KIND = "consumer-groups";
    public static final String COMPACTED_KIND = "compacted-partition";
    /** The property with the random half of the id that Kafka clients see. Each creator of a topic has another. */
    public static final String KAFKA_ID = ReservedProperties.OF_SET + "kafkaId";
    /** The name of the config that decides whether a topic stores {@linkplain StoredBatch batches}. */
    public static final String BATCHES = "synod.batches";

    /** The key prefix of the properties that store a gateway's settings. All partitions have the same values. */
    private static final String CONFIG = "topic.config.";
    private static final String PARTITIONS = ReservedProperties.PARTITIONS;
    private static final String INITIAL_PARTITIONS = "topic.initialPartitions";
    private static final String TOPIC_ID = "topic.id";
    private static final String ATOMIC = "topic.atomic";
    private static final String GROUPS = "/groups";
    private static final String FIRST = "/0";
    private static final int MAX_NAME_LENGTH = NamedLogs.MAX_NAME_LENGTH - GROUPS.length();
    private static final Pattern COUNT = Pattern.compile("[1-9][0-9]{0,3}");

    public TopicLogs
    {
        Objects.requireNonNull(topic, "the name of a topic must not be null");
        if (!Names.isPath(topic, MAX_NAME_LENGTH))
        {
            throw new IllegalArgumentException("the name of a topic must be 1 to " + MAX_NAME_LENGTH + " ASCII " +
                "letters, digits, '.', '_', '-' or '/', and each part between slashes must start with a letter " +
                "or digit");
        }
    }

    /** The logs of the topic whose first partition this is; empty for any other log. */
    public static Optional<TopicLogs> startingWith(final LogInfo log)
    {
        final int length = log.name().length() - FIRST.length();
        return log.name().endsWith(FIRST) && length <= MAX_NAME_LENGTH && partitionsOf(log) > 0 ?
            Optional.of(new TopicLogs(log.name().substring(0, length))) : Optional.empty();
    }

    /** The logs of the topic whose consumer groups are in this log; empty for any other log. */
    public static Optional<TopicLogs> withGroupsIn(final String log, final LogOptions options)
    {
        return log.endsWith(GROUPS) && options.property(TOPIC_ID).isPresent() ?
            Optional.of(new TopicLogs(log.substring(0, log.length() - GROUPS.length()))) : Optional.empty();
    }

    /** The number of partitions of the log's topic; 0 if the log is not a partition. */
    public static int partitionsOf(final LogInfo log)
    {
        return count(log.options(), PARTITIONS).orElse(0);
    }

    public static int initialPartitionsOf(final LogOptions options)
    {
        return count(options, INITIAL_PARTITIONS).or(() -> count(options, PARTITIONS)).orElse(0);
    }

    private static Optional<Integer> count(final LogOptions options, final String property)
    {
        return options.property(property).filter(COUNT.asMatchPredicate()).map(Integer::parseInt)
            .filter(count -> count <= MAX_PARTITIONS);
    }

    /** Records the initial partition count in a partition's options, so that the current count can change. */
    public static LogOptions readyToGrow(final LogOptions options)
    {
        return options.withProperty(INITIAL_PARTITIONS, Integer.toString(initialPartitionsOf(options)));
    }

    /** Raises the partition count in a partition's options to this number, unless it is already as high. */
    public static LogOptions grownTo(final LogOptions options, final int partitions)
    {
        return partitions <= count(options, PARTITIONS).orElse(0) ?
            options : readyToGrow(options).withProperty(PARTITIONS, Integer.toString(partitions));
    }

    public String prefix()
    {
        return topic + "/";
    }

    public String partition(final int partition)
    {
        return prefix() + partition;
    }

    public String groups()
    {
        return topic + GROUPS;
    }

    /**
     * Returns the options for creating partition 0 with this partition count. If {@code options} already contain a
     * lower count, that count is kept as the topic's initial count.
     */
    public static LogOptions firstOptions(final LogOptions options, final int partitions)
    {
        return (count(options, PARTITIONS).isPresent() ? grownTo(options, partitions) : options)
            .withProperty(PARTITIONS, Integer.toString(partitions));
    }

    /** Removes the partition counts and marks, because a new topic's options may be copied from another topic. */
    public static LogOptions withoutCounts(final LogOptions options)
    {
        return PartitionMarks.removeFrom(options).withoutProperty(PARTITIONS).withoutProperty(INITIAL_PARTITIONS);
    }

    /** Whether the log is an added partition that its topic does not use, because the addition has not finished. */
    public static boolean isUnused(final LogInfo log)
    {
        final String number = log.name().substring(log.name().lastIndexOf('/') + 1);
        return partitionsOf(log) > 0 && COUNT.matcher(number).matches() &&
            Integer.parseInt(number) >= partitionsOf(log);
    }

    public static String topicIdOf(final LogInfo log)
    {
        return log.options().property(TOPIC_ID).orElse(Integer.toString(log.id()));
    }

    /** Returns the options for creating another partition of the same topic as the given partition. */
    public static LogOptions partitionOptions(final LogInfo partition)
    {
        return PartitionMarks.removeFrom(partition.options()).withoutLeader()
            .withProperty(TOPIC_ID, topicIdOf(partition));
    }

    /** Returns a partition's options, with the topic-wide settings replaced by those in {@code shared}. */
    public static LogOptions withSharedSettings(final LogOptions partition, final LogOptions shared)
    {
        LogOptions options = withConfigs(partition, configsOf(shared)).withReplicas(shared.replicas());
        options = shared.retentionBytes().isPresent() ?
            options.withRetentionBytes(shared.retentionBytes().getAsLong()) : options.withoutRetentionBytes();
        options = shared.retentionAge().isPresent() ?
            options.withRetentionAge(shared.retentionAge().get()) : options.withoutRetentionAge();
        options = shared.retentionMaxBytes().isPresent() ?
            options.withRetentionMaxBytes(shared.retentionMaxBytes().getAsLong()) : options.withoutRetentionMaxBytes();
        return shared.snapshotInterval().isPresent() ?
            options.withSnapshotInterval(shared.snapshotInterval().getAsLong()) : options;
    }

    /** The settings that a gateway has stored with a topic, by their names. */
    public static SortedMap<String, String> configsOf(final LogOptions options)
    {
        final SortedMap<String, String> configs = new TreeMap<>();
        options.properties().forEach((key, value) ->
        {
            if (key.startsWith(CONFIG))
            {
                configs.put(key.substring(CONFIG.length()), value);
            }
        });
        return configs;
    }

    public static Optional<String> config(final LogOptions options, final String name)
    {
        return options.property(CONFIG + name);
    }

    public static LogOptions withConfig(final LogOptions options, final String name, final String value)
    {
        return options.withProperty(CONFIG + name, value);
    }

    /** Replaces all properties that {@link #configsOf} returns. */
    public static LogOptions withConfigs(final LogOptions options, final Map<String, String> configs)
    {
        LogOptions changed = options;
        for (final String name : configsOf(options).keySet())
        {
            changed = changed.withoutProperty(CONFIG + name);
        }
        for (final Map.Entry<String, String> config : configs.entrySet())
        {
            changed = changed.withProperty(CONFIG + config.getKey(), config.getValue());
        }
        return changed;
    }

    /** Whether producers may append batches to a partition with these options. */
    public static boolean storesBatches(final LogOptions options)
    {
        return hasPlainCommands(options) && options.property(CONFIG + BATCHES)
            .map(Boolean::parseBoolean).orElse(storesBatchesByDefault(options));
    }

    /** True for the topics to which a Kafka gateway has given a random id. */
    public static boolean storesBatchesByDefault(final LogOptions options)
    {
        return hasPlainCommands(options) && options.property(KAFKA_ID).isPresent();
    }

    /** Whether a partition's commands are as producers have sent them, unlike those of an atomic appender's target. */
    public static boolean hasPlainCommands(final LogOptions options)
    {
        return options.machine().map(COMPACTED_KIND::equals).orElse(true);
    }

    public static LogOptions withBatches(final LogOptions options, final boolean isOn)
    {
        return options.withProperty(CONFIG + BATCHES, Boolean.toString(isOn));
    }

    /** Makes the Kafka gateways of release 1.1.0, during an upgrade, reject a batch that they would divide. */
    public static LogOptions withAtomicBatches(final LogOptions options)
    {
        return options.withProperty(ATOMIC, "true");
    }

    public static LogOptions withTopicId(final LogOptions options, final int topicId)
    {
        return options.withProperty(TOPIC_ID, Integer.toString(topicId));
    }

    /** Removes all topic properties, so that a copy of a partition's log belongs to no topic. */
    public static LogOptions withoutTopic(final LogOptions options)
    {
        LogOptions plain = options;
        for (final String key : options.properties().keySet())
        {
            plain = key.startsWith(ReservedProperties.OF_SET) ? plain.withoutProperty(key) : plain;
        }
        return plain;
    }

    public static LogOptions groupsOptions(final LogInfo partition)
    {
        return LogOptions.defaults().withReplicas(partition.options().replicas()).withMachine(GROUPS_KIND)
            .withRetentionBytes(0).withProperty(TOPIC_ID, topicIdOf(partition));
    }

    /** The topic that a log is a partition of, or stores the groups of; empty for any other log. */
    public static Optional<TopicLogs> owning(final LogInfo log)
    {
        final int slash = log.name().lastIndexOf('/');
        return slash > 0 && slash <= MAX_NAME_LENGTH && log.options().property(TOPIC_ID).isPresent() ?
            Optional.of(new TopicLogs(log.name().substring(0, slash))) : startingWith(log);
    }

    /**
     * Whether the log is under this topic's name and has the topic id property. All of a topic's logs have it, except
     * the original partition 0. The result is also true for the remains of an earlier topic with the same name.
     */
    public boolean isOther(final LogInfo log)
    {
        return log.name().startsWith(prefix()) && log.name().indexOf('/', prefix().length()) < 0 &&
            log.options().property(TOPIC_ID).isPresent();
    }

    /**
     * Whether two versions of a log's options have the same topic id. The original partition 0 of a topic has no such
     * property, so this cannot distinguish the original partitions 0 of two topics.
     */
    public static boolean haveSameTopicId(final LogOptions one, final LogOptions other)
    {
        return one.property(TOPIC_ID).equals(other.property(TOPIC_ID));
    }

    public static boolean belongsTo(final LogInfo other, final LogInfo first)
    {
        return other.options().property(TOPIC_ID).equals(Optional.of(topicIdOf(first)));
    }
}
