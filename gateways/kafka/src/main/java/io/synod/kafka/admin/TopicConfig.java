// SPDX-License-Identifier: Apache-2.0
package io.synod.kafka.admin;

import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Collectors;

import org.apache.kafka.common.config.ConfigDef;
import org.apache.kafka.common.config.ConfigException;
import org.apache.kafka.common.errors.ApiException;
import org.apache.kafka.common.protocol.Errors;

/**
 * The topic configs that the gateway knows, with their types and the values that Kafka allows. {@link TopicConfigs}
 * decides which values the gateway can honor. All are stored, but some have no effect.
 */
enum TopicConfig
{
    CLEANUP_POLICY(ConfigDef.Type.LIST, "delete", "compact", "delete"),
    COMPRESSION_GZIP_LEVEL(ConfigDef.Type.INT, -1, -1),
    COMPRESSION_LZ4_LEVEL(ConfigDef.Type.INT, 9, 1),
    COMPRESSION_TYPE(ConfigDef.Type.STRING, "producer", "producer", "uncompressed", "gzip", "snappy", "lz4", "zstd"),
    COMPRESSION_ZSTD_LEVEL(ConfigDef.Type.INT, 3, -131_072),
    DELETE_RETENTION_MS(ConfigDef.Type.LONG, 86_400_000, 0),
    FILE_DELETE_DELAY_MS(ConfigDef.Type.LONG, 60_000, 0),
    FLUSH_MESSAGES(ConfigDef.Type.LONG, 1, 1),
    FLUSH_MS(ConfigDef.Type.LONG, 0, 0),
    INDEX_INTERVAL_BYTES(ConfigDef.Type.INT, 4096, 0),
    LOCAL_RETENTION_BYTES(ConfigDef.Type.LONG, -2, -2),
    LOCAL_RETENTION_MS(ConfigDef.Type.LONG, -2, -2),
    MAX_COMPACTION_LAG_MS(ConfigDef.Type.LONG, Long.MAX_VALUE, 1),
    MAX_MESSAGE_BYTES(ConfigDef.Type.INT, 0, 0),
    MESSAGE_DOWNCONVERSION_ENABLE(ConfigDef.Type.BOOLEAN, "false"),
    MESSAGE_TIMESTAMP_AFTER_MAX_MS(ConfigDef.Type.LONG, 3_600_000, 0),
    MESSAGE_TIMESTAMP_BEFORE_MAX_MS(ConfigDef.Type.LONG, Long.MAX_VALUE, 0),
    MESSAGE_TIMESTAMP_DIFFERENCE_MAX_MS(ConfigDef.Type.LONG, Long.MAX_VALUE, 0),
    MESSAGE_TIMESTAMP_TYPE(ConfigDef.Type.STRING, "CreateTime", "CreateTime", "LogAppendTime"),
    MIN_CLEANABLE_DIRTY_RATIO(ConfigDef.Type.DOUBLE, "0.5"),
    MIN_COMPACTION_LAG_MS(ConfigDef.Type.LONG, 0, 0),
    MIN_INSYNC_REPLICAS(ConfigDef.Type.INT, 1, 1),
    PREALLOCATE(ConfigDef.Type.BOOLEAN, "false"),
    REMOTE_STORAGE_ENABLE(ConfigDef.Type.BOOLEAN, "false"),
    RETENTION_BYTES(ConfigDef.Type.LONG, -1, Long.MIN_VALUE),
    RETENTION_MS(ConfigDef.Type.LONG, -1, -1),
    SEGMENT_BYTES(ConfigDef.Type.INT, 1 << 30, 1),
    SEGMENT_INDEX_BYTES(ConfigDef.Type.INT, 10 << 20, 4),
    SEGMENT_JITTER_MS(ConfigDef.Type.LONG, 0, 0),
    SEGMENT_MS(ConfigDef.Type.LONG, 604_800_000, 1),
    SYNOD_BATCHES(ConfigDef.Type.BOOLEAN, "false"),
    SYNOD_STRICT_PRODUCERS(ConfigDef.Type.BOOLEAN, "true"),
    SYNOD_STRICT_TOMBSTONES(ConfigDef.Type.BOOLEAN, "false"),
    UNCLEAN_LEADER_ELECTION_ENABLE(ConfigDef.Type.BOOLEAN, "false");

    private static final Map<String, TopicConfig> BY_KEY =
        Arrays.stream(values()).collect(Collectors.toMap(config -> config.key, Function.identity()));

    final String key = name().toLowerCase(Locale.ROOT).replace('_', '.');
    final ConfigDef.Type type;
    final String defaultValue;
    private final long minimum;
    /** The allowed values, separated by commas. Empty if any value of the type is allowed. */
    private final String choices;

    TopicConfig(final ConfigDef.Type type, final long defaultValue, final long minimum)
    {
        this.type = type;
        this.defaultValue = Long.toString(defaultValue);
        this.minimum = minimum;
        choices = "";
    }

    TopicConfig(final ConfigDef.Type type, final String defaultValue, final String... choices)
    {
        this.type = type;
        this.defaultValue = defaultValue;
        this.choices = String.join(",", choices);
        minimum = 0;
    }

    /** Returns null if the name is unknown. */
    static TopicConfig find(final String key)
    {
        return BY_KEY.get(key);
    }

    /** Like {@link #find}, but throws an exception with the code {@code INVALID_CONFIG} if the name is unknown. */
    static TopicConfig named(final String key)
    {
        final TopicConfig config = find(key);
        if (config == null)
        {
            throw Errors.INVALID_CONFIG.exception("the topic config '" + key + "' is unknown or not supported");
        }
        return config;
    }

    /** Validates a value from a client, and returns it in canonical form. */
    String normalize(final String text)
    {
        if (text == null)
        {
            throw Errors.INVALID_CONFIG.exception("the topic config " + key + " needs a value");
        }
        final Object value;
        try
        {
            value = ConfigDef.parseType(key, text, type);
        }
        catch (final ConfigException ex)
        {
            throw invalid(text, "is not of the type " + type.name().toLowerCase(Locale.ROOT));
        }
        if (value instanceof Number number && number.doubleValue() < (double)minimum)
        {
            throw invalid(text, "must be at least " + minimum);
        }
        final List<String> words =
            (value instanceof List<?> list ? list : List.of(value)).stream().map(Object::toString).distinct().toList();
        if (!choices.isEmpty() && !List.of(choices.split(",")).containsAll(words))
        {
            throw invalid(text, "must be one of " + choices);
        }
        return String.join(",", words);
    }

    ApiException invalid(final String value, final String problem)
    {
        return Errors.INVALID_CONFIG.exception(key + "=" + value + " " + problem);
    }
}
