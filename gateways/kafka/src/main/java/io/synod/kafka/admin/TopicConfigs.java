// SPDX-License-Identifier: Apache-2.0
package io.synod.kafka.admin;

import java.time.Duration;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.TreeMap;

import org.apache.kafka.common.protocol.Errors;

import io.synod.LogOptions;
import io.synod.kafka.cluster.KafkaTopic;
import io.synod.messaging.TargetRetention;
import io.synod.topics.compaction.Compaction;
import io.synod.topics.format.TopicLogs;

import static io.synod.kafka.admin.TopicConfig.CLEANUP_POLICY;
import static io.synod.kafka.admin.TopicConfig.RETENTION_BYTES;
import static io.synod.kafka.admin.TopicConfig.RETENTION_MS;

/**
 * The configs that are set on one topic, and their translation from and to its {@link LogOptions}. The retention
 * configs are derived from the log's actual retention options, so Kafka's tools show what {@code synod topic alter} has
 * set. Other configs are stored as properties, also those without effect, because some tools read them back.
 */
final class TopicConfigs
{
    /**
     * Added to {@code retention.bytes} to get the log's maximum size. Kafka keeps at least {@code retention.bytes},
     * whereas a log may keep up to two segments less than its maximum size. The margin also equals the lowest maximum
     * size that a log accepts.
     */
    private static final long CAP_MARGIN = 16L << 20;
    /**
     * The maximum length of a topic's options as text. It is below the limit of {@link LogOptions}, to leave space for
     * the properties that are added when the topic is created or gains partitions.
     */
    private static final int MAX_OPTIONS_LENGTH = LogOptions.MAX_TEXT_LENGTH - 200;
    private static final long MAX_AGE_MS = Duration.ofNanos(Long.MAX_VALUE).toMillis();

    private final TopicPolicy policy;
    private final LogOptions options;
    private final Map<TopicConfig, String> values = new EnumMap<>(TopicConfig.class);
    /** Stored configs that this release does not know, because a newer release wrote them. They are preserved. */
    private final Map<String, String> unknown = new TreeMap<>();
    private final Retention retentionAtStart;

    /** Negative numbers stand for no limit. */
    private record Retention(long ms, long bytes)
    {
    }

    TopicConfigs(final TopicPolicy policy, final LogOptions options)
    {
        this.policy = policy;
        this.options = Compaction.chosen(options);
        TopicLogs.configsOf(options).forEach(this::load);
        if (Compaction.isOn(options))
        {
            values.putIfAbsent(CLEANUP_POLICY, "compact");
        }
        final Retention actual = retentionOf(TargetRetention.chosen(this.options));
        final Retention stored = retention();
        if (actual.ms != stored.ms)
        {
            values.compute(RETENTION_MS, (config, old) -> actual.ms < 0 ? null : Long.toString(actual.ms));
        }
        if (actual.bytes != stored.bytes)
        {
            values.compute(RETENTION_BYTES, (config, old) -> actual.bytes < 0 ? null : Long.toString(actual.bytes));
        }
        retentionAtStart = retention();
    }

    private void load(final String key, final String value)
    {
        final TopicConfig config = TopicConfig.find(key);
        if (config == null)
        {
            unknown.put(key, value);
        }
        else
        {
            values.put(config, config.normalize(value));
        }
    }

    /**
     * Translates a log's retention into Kafka's terms. {@code retention.bytes} is the log's maximum size less {@link
     * #CAP_MARGIN}. Without a retention age, {@link LogOptions#retentionBytes()} limits the size too, and the lower of
     * the two limits is used.
     */
    private static Retention retentionOf(final LogOptions options)
    {
        final Optional<Duration> age = options.retentionAge();
        final OptionalLong cap = options.retentionMaxBytes();
        final long capped = cap.isPresent() ? cap.getAsLong() - CAP_MARGIN : -1;
        final long least = age.isPresent() ? -1 : options.retentionBytes().orElse(-1);
        return new Retention(
            age.map(Duration::toMillis).orElse(-1L), capped < 0 || least < 0 ? Math.max(capped, least) :
            Math.min(capped, least));
    }

    /** Returns the retention that the configs specify. As in Kafka, it applies only with the policy {@code delete}. */
    private Retention retention()
    {
        final boolean deletes = hasPolicy("delete");
        return new Retention(
            deletes ? limit(RETENTION_MS, MAX_AGE_MS) : -1,
            deletes ? limit(RETENTION_BYTES, Long.MAX_VALUE - CAP_MARGIN) : -1);
    }

    private long limit(final TopicConfig config, final long unlimited)
    {
        final long value = Long.parseLong(get(config));
        return value < 0 || value >= unlimited ? -1 : value;
    }

    private boolean hasPolicy(final String name)
    {
        return List.of(get(CLEANUP_POLICY).split(",")).contains(name);
    }

    boolean isSet(final TopicConfig config)
    {
        return values.containsKey(config);
    }

    String get(final TopicConfig config)
    {
        return values.getOrDefault(config, defaultOf(config));
    }

    String defaultOf(final TopicConfig config)
    {
        return switch (config)
        {
            case MAX_MESSAGE_BYTES -> Integer.toString(policy.maxRecordBytes());
            case SYNOD_BATCHES -> Boolean.toString(TopicLogs.storesBatchesByDefault(options));
            default -> config.defaultValue;
        };
    }

    /** Sets a config. Throws Kafka's {@code INVALID_CONFIG} error if the gateway cannot honor the value. */
    void set(final TopicConfig config, final String text)
    {
        final String value = config.normalize(text);
        final boolean isUnchanged = value.equals(values.put(config, value));
        final String problem = isUnchanged ? null : problemOf(config, value);
        if (problem != null)
        {
            throw config.invalid(value, "is not supported: " + problem);
        }
    }

    private String problemOf(final TopicConfig config, final String value)
    {
        final boolean isDefault = value.equals(config.defaultValue);
        return switch (config)
        {
            case CLEANUP_POLICY -> problemOfPolicy(value);
            case MESSAGE_TIMESTAMP_TYPE -> isDefault ? null : "records keep the producer's timestamp";
            case MESSAGE_TIMESTAMP_AFTER_MAX_MS -> Long.parseLong(value) >= Long.parseLong(config.defaultValue) ? null :
                "timestamps can always be up to an hour ahead";
            case MESSAGE_TIMESTAMP_BEFORE_MAX_MS, MESSAGE_TIMESTAMP_DIFFERENCE_MAX_MS -> isDefault ? null :
                "old timestamps are always accepted";
            case REMOTE_STORAGE_ENABLE -> isDefault ? null : "Synod has no tiered storage";
            case MIN_INSYNC_REPLICAS -> Math.min(Integer.parseInt(value), options.replicas()) <= majority() ? null :
                "a record is acknowledged once a majority has it, which is " + majority() + " of " +
                options.replicas() + " replicas";
            case MAX_MESSAGE_BYTES -> Integer.parseInt(value) <= KafkaTopic.MAX_BATCH_BYTES ? null :
                "a batch can have at most " + KafkaTopic.MAX_BATCH_BYTES + " bytes";
            default -> null;
        };
    }

    private String problemOfPolicy(final String value)
    {
        if (Compaction.isOn(options))
        {
            return value.isEmpty() ? "a compacted topic needs the policy compact, delete, or both" : null;
        }
        // An existing topic may have the policy without being compacted, and must stay alterable.
        return !hasPolicy("compact") ||
            TopicLogs.config(options, CLEANUP_POLICY.key).orElse("").contains("compact") ? null :
            "the topic was created without compaction. Convert it with 'synod topic compact NAME'";
    }

    /** Whether a client's value for this config asks for compaction. */
    static boolean asksForCompaction(final String key, final String text)
    {
        return key.equals(CLEANUP_POLICY.key) && CLEANUP_POLICY.normalize(text).contains("compact");
    }

    private int majority()
    {
        return options.replicas() / 2 + 1;
    }

    void reset(final TopicConfig config)
    {
        values.remove(config);
    }

    /**
     * Returns the topic's options with these configs. The retention options are replaced only if a client has changed
     * the retention, because translating them to Kafka's configs and back can lose information. For a compacted
     * topic, they are the {@linkplain Compaction#chosen chosen} options.
     */
    LogOptions toOptions()
    {
        final Retention wanted = retention();
        LogOptions changed = options;
        if (!wanted.equals(retentionAtStart))
        {
            changed = changed.withoutRetentionBytes().withoutRetentionAge().withoutRetentionMaxBytes();
            changed = wanted.ms < 0 ? changed : changed.withRetentionAge(Duration.ofMillis(wanted.ms));
            changed = wanted.bytes < 0 ? changed : changed.withRetentionMaxBytes(wanted.bytes + CAP_MARGIN);
        }
        final Map<String, String> stored = new TreeMap<>(unknown);
        if (Compaction.isOn(options))
        {
            // The cleaner has another default than Kafka.
            stored.put(CLEANUP_POLICY.key, get(CLEANUP_POLICY));
        }
        values.forEach((config, value) -> stored.put(config.key, value));
        return withConfigs(changed, stored);
    }

    private static LogOptions withConfigs(final LogOptions options, final Map<String, String> configs)
    {
        try
        {
            final LogOptions changed = TopicLogs.withConfigs(options, configs);
            if (changed.toString().length() <= MAX_OPTIONS_LENGTH)
            {
                return changed;
            }
        }
        catch (final IllegalArgumentException tooLong)
        {
            // Reported below.
        }
        throw Errors.INVALID_CONFIG.exception("the topic has too many configs: leave out those without effect");
    }
}
