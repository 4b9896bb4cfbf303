// SPDX-License-Identifier: Apache-2.0
package io.synod.topics.compaction;

import java.util.Map;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Predicate;

import io.synod.LogOptions;
import io.synod.topics.format.TopicLogs;

/** Validates and applies the settings of compaction that native clients pass under Kafka's names. */
public final class CompactionConfigs
{
    private static final Map<String, Predicate<String>> RULES = Map.of(
        Compaction.POLICY, Set.of("compact", "delete", "compact,delete", "delete,compact")::contains,
        Compaction.STRICT, Set.of("true", "false")::contains,
        Compaction.STRICT_PRODUCERS, Set.of("true", "false")::contains,
        "delete.retention.ms", text -> Long.parseLong(text) >= 0,
        "min.compaction.lag.ms", text -> Long.parseLong(text) >= 0,
        "max.compaction.lag.ms", text -> Long.parseLong(text) >= 1,
        "min.cleanable.dirty.ratio", text -> Double.parseDouble(text) >= 0 && Double.parseDouble(text) <= 1,
        "segment.ms", text -> Long.parseLong(text) >= 1,
        "segment.bytes", text -> Integer.parseInt(text) >= 1);

    private CompactionConfigs()
    {
    }

    public static SortedSet<String> names()
    {
        return new TreeSet<>(RULES.keySet());
    }

    /** Returns the {@linkplain Compaction#chosen chosen} options of a compacted topic with these settings. */
    public static LogOptions apply(final LogOptions options, final Map<String, String> settings)
    {
        LogOptions stored = Compaction.on(options);
        for (final Map.Entry<String, String> setting : settings.entrySet())
        {
            check(setting.getKey(), setting.getValue());
            stored = TopicLogs.withConfig(stored, setting.getKey(), setting.getValue());
        }
        final LogOptions chosen = Compaction.chosen(stored);
        // Topics.alter must see whether the caller has named the policy, or only a retention implies it.
        final boolean isImplied = Compaction.isOn(options) && Compaction.namesDeletion(chosen) &&
            !Compaction.namesDeletion(options) && !settings.containsKey(Compaction.POLICY);
        return isImplied ? TopicLogs.withConfig(chosen, Compaction.POLICY, "compact") : chosen;
    }

    private static void check(final String name, final String value)
    {
        final Predicate<String> rule = RULES.get(name);
        if (rule == null)
        {
            throw new IllegalArgumentException(
                "'" + name + "' is no setting of compaction: use " + String.join(", ", names()));
        }
        if (!isValid(rule, value))
        {
            throw new IllegalArgumentException(
                name + "=" + value + " is not valid: see the settings in docs/programming/compaction.md");
        }
    }

    private static boolean isValid(final Predicate<String> rule, final String value)
    {
        try
        {
            return rule.test(value);
        }
        catch (final NumberFormatException ex)
        {
            return false;
        }
    }
}
