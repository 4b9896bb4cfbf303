// SPDX-License-Identifier: Apache-2.0
package io.synod.topics.compaction;

import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import io.synod.LogOptions;
import io.synod.topics.format.TopicLogs;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** The options of compacted partitions. */
class CompactionTest
{
    private static final LogOptions PLAIN = LogOptions.defaults();

    @Test
    void theRetentionIsStoredAsConfigsAndShownAsOptions()
    {
        final LogOptions stored =
            Compaction.on(PLAIN.withRetentionAge(Duration.ofSeconds(5)).withRetentionMaxBytes(17 << 20));

        assertEquals(Map.of("cleanup.policy", "compact,delete", "retention.ms", "5000", "retention.bytes", "1048576"),
            TopicLogs.configsOf(stored));
        assertTrue(stored.retentionAge().isEmpty() && stored.retentionMaxBytes().isEmpty());
        assertEquals(stored, Compaction.on(stored));
        assertEquals(OptionalLong.of(17 << 20), Compaction.chosen(stored).retentionMaxBytes());
        assertEquals("-1",
            TopicLogs.configsOf(Compaction.stored(Compaction.chosen(stored).withoutRetentionAge()))
                .get("retention.ms"));
    }

    @Test
    void aConfigThatWasNotInEffectDoesNotBeginToDelete()
    {
        final LogOptions old =
            TopicLogs.withConfigs(PLAIN, Map.of("cleanup.policy", "compact,delete", "retention.ms", "5"));
        final LogOptions dormant = TopicLogs.withConfig(Compaction.on(PLAIN), "retention.ms", "5");

        assertEquals(Optional.empty(), Compaction.chosen(Compaction.on(old)).retentionAge());
        assertEquals(Optional.empty(),
            Compaction.chosen(Compaction.stored(dormant.withRetentionMaxBytes(1L << 30))).retentionAge());
    }

    @Test
    void thePolicyCompactEndsTheRetention()
    {
        final LogOptions both = Compaction.on(PLAIN.withRetentionAge(Duration.ofSeconds(5)));

        assertEquals(Optional.of(Duration.ofSeconds(5)),
            CompactionConfigs.apply(Compaction.chosen(both), Map.of("segment.ms", "5")).retentionAge());
        assertEquals(Optional.empty(),
            CompactionConfigs.apply(Compaction.chosen(both), Map.of("cleanup.policy", "compact")).retentionAge());
    }

    @ParameterizedTest
    @CsvSource({
        "retention.ms,5", "cleanup.policy,never", "delete.retention.ms,-1", "segment.ms,soon",
        "min.cleanable.dirty.ratio,2", "synod.strict.tombstones,no"})
    void anInvalidSettingIsRejected(final String name, final String value)
    {
        assertTrue(assertThrows(IllegalArgumentException.class,
            () -> CompactionConfigs.apply(PLAIN, Map.of(name, value))).getMessage().contains(name));
    }

    @Test
    void anotherStateMachineAndALeastSizeWithAnAgeAreRejected()
    {
        assertThrows(IllegalArgumentException.class, () -> Compaction.on(PLAIN.withMachine("store")));
        assertThrows(IllegalArgumentException.class,
            () -> Compaction.on(PLAIN.withRetentionBytes(1).withRetentionAge(Duration.ofDays(1))));
    }
}
