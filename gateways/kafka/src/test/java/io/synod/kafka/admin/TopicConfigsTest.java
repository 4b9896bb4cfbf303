// SPDX-License-Identifier: Apache-2.0
package io.synod.kafka.admin;

import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;

import org.apache.kafka.common.errors.InvalidConfigurationException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import io.synod.LogOptions;
import io.synod.topics.compaction.Compaction;
import io.synod.topics.format.TopicLogs;

import static io.synod.kafka.admin.TopicConfig.RETENTION_BYTES;
import static io.synod.kafka.admin.TopicConfig.RETENTION_MS;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** How Kafka's topic configs translate to a topic's options, and back. */
final class TopicConfigsTest
{
    private static final TopicPolicy POLICY = new TopicPolicy(1, true, 1 << 20);
    private static final long MARGIN = 16 << 20;

    private static LogOptions apply(final LogOptions options, final String settings)
    {
        final TopicConfigs configs = new TopicConfigs(POLICY, options);
        for (final String setting : settings.split(" "))
        {
            final String[] parts = setting.split("=", 2);
            configs.set(TopicConfig.named(parts[0]), parts.length == 1 ? null : parts[1]);
        }
        return configs.toOptions();
    }

    /** An existing topic that has the policy, although it is not compacted. */
    private static LogOptions withPolicyOnly()
    {
        return TopicLogs.withConfigs(LogOptions.defaults(), Map.of("cleanup.policy", "compact"));
    }

    private static LogOptions create(final String settings)
    {
        return apply(LogOptions.defaults(), settings);
    }

    private static String read(final LogOptions options, final TopicConfig config)
    {
        return new TopicConfigs(POLICY, options).get(config);
    }

    @Test
    void eitherLimitDeletesRecordsAsInKafka()
    {
        final LogOptions options = create("retention.ms=60000 retention.bytes=1000");
        assertEquals(Optional.of(Duration.ofMinutes(1)), options.retentionAge());
        assertEquals(OptionalLong.of(1000 + MARGIN), options.retentionMaxBytes());
        assertEquals(OptionalLong.empty(), options.retentionBytes(), "a minimum size would outlast the age");
        assertEquals("60000 1000", read(options, RETENTION_MS) + " " + read(options, RETENTION_BYTES));
    }

    @ParameterizedTest
    @CsvSource({"-1", "9223372036854775807"})
    void noLimitKeepsEverythingAndReadsBackAsWritten(final String none)
    {
        final LogOptions options = apply(
            create("retention.ms=1 retention.bytes=1"), "retention.ms=" + none + " retention.bytes=" + none);
        assertTrue(options.retentionAge().isEmpty() && options.retentionMaxBytes().isEmpty());
        assertEquals(none + none, read(options, RETENTION_MS) + read(options, RETENTION_BYTES));
    }

    @Test
    void aCompactedTopicKeepsEveryRecordUnlessItsPolicyAlsoDeletes()
    {
        final LogOptions compacted = apply(withPolicyOnly(), "retention.ms=5 retention.bytes=5");
        assertTrue(compacted.retentionAge().isEmpty() && compacted.retentionMaxBytes().isEmpty());
        assertEquals("5", read(compacted, RETENTION_MS));

        final LogOptions both = apply(compacted, "cleanup.policy=compact,delete");
        assertEquals(Optional.of(Duration.ofMillis(5)), both.retentionAge());
        assertEquals(Optional.empty(), apply(both, "cleanup.policy=compact").retentionAge());
        assertEquals("compact", read(apply(compacted, "cleanup.policy=compact"), TopicConfig.CLEANUP_POLICY));
    }

    @Test
    void aTopicThatWasAcceptedWithoutCompactionStaysAlterable()
    {
        final LogOptions both = apply(withPolicyOnly(), "cleanup.policy=compact,delete retention.ms=5");

        assertEquals(Optional.of(Duration.ofMillis(5)), both.retentionAge());
        assertEquals(Optional.empty(), both.machine());
    }

    @Test
    void aCompactedTopicKeepsItsRetentionOutOfItsLog()
    {
        final LogOptions stored = Compaction.stored(apply(Compaction.on(LogOptions.defaults()),
            "cleanup.policy=delete,compact retention.ms=5 retention.bytes=-7"));

        assertEquals(Optional.empty(), stored.retentionAge());
        assertEquals(Map.of("cleanup.policy", "delete,compact", "retention.ms", "5", "retention.bytes", "-7"),
            TopicLogs.configsOf(stored));
        assertEquals("5", read(stored, RETENTION_MS));
    }

    @Test
    void aResetOfThePolicyStopsTheCompactionAsInKafka()
    {
        final TopicConfigs configs = new TopicConfigs(POLICY, Compaction.on(LogOptions.defaults()));
        configs.reset(TopicConfig.CLEANUP_POLICY);

        assertFalse(Compaction.removesKeys(configs.toOptions()));
        assertThrows(InvalidConfigurationException.class, () -> configs.set(TopicConfig.CLEANUP_POLICY, ""));
    }

    @Test
    void showsWhatNativeClientsHaveSet()
    {
        final LogOptions changed = create("retention.ms=5 retention.bytes=5").withRetentionAge(Duration.ofSeconds(2))
            .withoutRetentionMaxBytes();
        assertEquals("2000", read(changed, RETENTION_MS));
        assertFalse(new TopicConfigs(POLICY, changed).isSet(RETENTION_BYTES));
        assertEquals("700", read(LogOptions.defaults().withRetentionBytes(700), RETENTION_BYTES));
    }

    @Test
    void aRetentionThatKafkaCannotExpressStaysUntilTheRetentionIsChanged()
    {
        final LogOptions atLeast = LogOptions.defaults().withRetentionBytes(700).withRetentionAge(Duration.ofDays(1));
        assertEquals(OptionalLong.of(700), apply(atLeast, "segment.ms=5").retentionBytes());
        assertEquals(OptionalLong.empty(), apply(atLeast, "retention.ms=5").retentionBytes());
    }

    @Test
    void keepsTheConfigsOfALaterRelease()
    {
        final LogOptions later = TopicLogs.withConfigs(LogOptions.defaults(), Map.of("later", "x"));
        assertEquals("x", TopicLogs.configsOf(apply(later, "segment.ms=5")).get("later"));
    }

    /** What Kafka Streams sets on its repartition topics, and what operators commonly add. */
    @Test
    void storesConfigsWithoutEffect()
    {
        final LogOptions options = create("cleanup.policy=delete segment.bytes=52428800 " +
            "retention.ms=-1 message.timestamp.type=CreateTime min.insync.replicas=2 compression.type=lz4 " +
            "max.message.bytes=1048588 unclean.leader.election.enable=FALSE min.cleanable.dirty.ratio=0.01");
        assertEquals("52428800", read(options, TopicConfig.SEGMENT_BYTES));
        assertEquals("false", read(options, TopicConfig.UNCLEAN_LEADER_ELECTION_ENABLE));
    }

    @Test
    void everyDefaultIsAccepted()
    {
        final TopicConfigs all = new TopicConfigs(POLICY, LogOptions.defaults());
        for (final TopicConfig config : TopicConfig.values())
        {
            assertEquals(all.get(config), read(create(config.key + "=" + all.get(config)), config));
            all.set(config, all.get(config));
        }
        assertEquals(TopicConfig.values().length, TopicLogs.configsOf(all.toOptions()).size());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', value = {
        "cleanup.policy=compact               | synod topic compact",
        "cleanup.policy=delete,compact        | synod topic compact",
        "cleanup.policy=never                 | must be one of compact,delete",
        "compression.type=gzip,lz4            | must be one of",
        "retention.ms=soon                    | is not of the type long",
        "retention.ms=-2                      | must be at least -1",
        "retention.ms                         | needs a value",
        "retention=5                          | is unknown",
        "message.timestamp.type=LogAppendTime | the producer's timestamp",
        "message.timestamp.before.max.ms=5    | timestamps",
        "message.timestamp.after.max.ms=5     | an hour",
        "min.insync.replicas=3                | 2 of 3 replicas",
        "max.message.bytes=16777217           | at most 16777216 bytes",
        "remote.storage.enable=true           | tiered storage" })
    void rejectsWhatItCannotHonor(final String setting, final String reason)
    {
        final String message = assertThrows(InvalidConfigurationException.class,
            () -> apply(LogOptions.defaults(), setting)).getMessage();
        assertTrue(message.contains(reason), message);
    }
}
