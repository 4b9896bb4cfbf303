// SPDX-License-Identifier: Apache-2.0
package io.synod.topics.compaction;

import java.time.Duration;
import java.util.Optional;
import java.util.stream.LongStream;

import io.synod.LogOptions;
import io.synod.topics.format.TopicLogs;

/** Which partitions are compacted, and their settings. */
public final class Compaction
{
    /** The kind of a compacted partition's state machine. */
    public static final String KIND = TopicLogs.COMPACTED_KIND;
    public static final String POLICY = "cleanup.policy";
    public static final String STRICT = "synod.strict.tombstones";
    public static final String STRICT_PRODUCERS = "synod.strict.producers";

    private static final String COMPACT = "compact";
    private static final String DELETE = "delete";
    private static final String RETENTION_MS = "retention.ms";
    private static final String RETENTION_BYTES = "retention.bytes";
    /** A maximum size exceeds {@code retention.bytes} by this much, as in other topics. */
    private static final long CAP_MARGIN = 16L << 20;
    /** The journal grows to three intervals. Frequent snapshots are cheap, because they read only the new files. */
    private static final long SNAPSHOT_INTERVAL = 64L << 20;
    private static final long MAX_AGE_MS = Duration.ofNanos(Long.MAX_VALUE).toMillis();

    private Compaction()
    {
    }

    public static boolean isOn(final LogOptions partition)
    {
        return partition.machine().equals(Optional.of(KIND));
    }

    /**
     * Returns the stored options of a compacted partition that is otherwise like the given one. The log's retention
     * becomes the policy {@code compact,delete}. Unless the partition is compacted already, that retention replaces
     * the configs {@code retention.ms} and {@code retention.bytes}, so set those afterwards.
     *
     * @throws IllegalArgumentException if the options have another state machine, or an impossible retention.
     */
    public static LogOptions on(final LogOptions options)
    {
        if (options.machine().isPresent() && !isOn(options))
        {
            throw new IllegalArgumentException("a topic with the state machine '" + options.machine().get() +
                "' cannot be compacted, and neither can the target of an atomic appender");
        }
        return stored(isOn(options) ? chosen(options) : withPolicy(options.withMachine(KIND), COMPACT))
            .withSnapshotInterval(options.snapshotInterval().orElse(SNAPSHOT_INTERVAL));
    }

    /**
     * Returns options as users see and change them: a compacted partition's retention appears as that of its log. It is
     * not stored like that, because the log would then keep the replaced records. Other options are returned unchanged.
     */
    public static LogOptions chosen(final LogOptions stored)
    {
        if (!isOn(stored) || !hasPolicy(stored, DELETE))
        {
            return stored;
        }
        final long ms = limitOf(stored, RETENTION_MS);
        final long bytes = limitOf(stored, RETENTION_BYTES);
        final LogOptions aged =
            ms < 0 || stored.retentionAge().isPresent() ? stored : stored.withRetentionAge(Duration.ofMillis(ms));
        return bytes < 0 || stored.retentionMaxBytes().isPresent() || stored.retentionBytes().isPresent() ?
            aged : aged.withRetentionMaxBytes(bytes + CAP_MARGIN);
    }

    /** The reverse of {@link #chosen}. */
    public static LogOptions stored(final LogOptions chosen)
    {
        if (!isOn(chosen))
        {
            return chosen;
        }
        if (chosen.retentionAge().isPresent() && chosen.retentionBytes().isPresent())
        {
            throw new IllegalArgumentException("a compacted topic cannot combine a retention age with a least size: " +
                "use --retention-max-bytes (withRetentionMaxBytes) instead of --retention-bytes");
        }
        final long ms = chosen.retentionAge().map(Duration::toMillis).orElse(-1L);
        final long bytes = LongStream.concat(chosen.retentionBytes().stream(),
            chosen.retentionMaxBytes().stream().map(cap -> cap - CAP_MARGIN)).min().orElse(-1);
        if (ms < 0 && bytes < 0 && !hasPolicy(chosen, DELETE))
        {
            return chosen;
        }
        final LogOptions plain = chosen.withoutRetentionAge().withoutRetentionBytes().withoutRetentionMaxBytes();
        return withLimit(withLimit(withPolicy(plain, DELETE), RETENTION_MS, ms), RETENTION_BYTES, bytes);
    }

    /** Whether a cleaner removes replaced records. If so, each record needs a key. */
    public static boolean removesKeys(final LogOptions partition)
    {
        return isOn(partition) && hasPolicy(partition, COMPACT);
    }

    /** Whether a native reader that may have missed a tombstone gets an error. */
    public static boolean isStrict(final LogOptions partition)
    {
        return TopicLogs.config(partition, STRICT).map(Boolean::parseBoolean).orElse(true);
    }

    /**
     * The same for a Kafka consumer. The topic must ask for it, because Kafka's clients handle the error by skipping to
     * the end or by repeating their input.
     */
    public static boolean isStrictForKafka(final LogOptions partition)
    {
        return TopicLogs.config(partition, STRICT).map(Boolean::parseBoolean).orElse(false);
    }

    /** Whether a numbered producer fails to open if compaction has removed its last record. */
    public static boolean isStrictForProducers(final LogOptions partition)
    {
        return TopicLogs.config(partition, STRICT_PRODUCERS).map(Boolean::parseBoolean).orElse(true);
    }

    /** Whether the partition is compacted, and no retention deletes the latest record of a key. */
    public static boolean keepsLiveKeys(final LogOptions partition)
    {
        return isOn(partition) && !hasPolicy(stored(partition), DELETE);
    }

    /** Whether the policy in these options includes {@code delete}. A retention alone does not count. */
    public static boolean namesDeletion(final LogOptions options)
    {
        return hasPolicy(options, DELETE);
    }

    private static boolean hasPolicy(final LogOptions options, final String word)
    {
        return TopicLogs.config(options, POLICY).orElse(COMPACT).contains(word);
    }

    private static LogOptions withPolicy(final LogOptions options, final String word)
    {
        final String policy = TopicLogs.config(options, POLICY).filter(text -> !text.isEmpty()).orElse(COMPACT);
        return TopicLogs.withConfig(options, POLICY, policy.contains(word) ? policy : COMPACT + "," + DELETE);
    }

    /** Returns -1 for no limit. */
    private static long limitOf(final LogOptions options, final String config)
    {
        final long unlimited = config.equals(RETENTION_MS) ? MAX_AGE_MS : Long.MAX_VALUE - CAP_MARGIN;
        try
        {
            final long value = Long.parseLong(TopicLogs.config(options, config).orElse("-1"));
            return value < 0 || value >= unlimited ? -1 : value;
        }
        catch (final NumberFormatException ex)
        {
            return -1;
        }
    }

    /** Leaves a config alone if it has this meaning, because Kafka's tools read back what they have set. */
    private static LogOptions withLimit(final LogOptions options, final String config, final long limit)
    {
        return limitOf(options, config) == limit ?
            options : TopicLogs.withConfig(options, config, Long.toString(limit));
    }
}
