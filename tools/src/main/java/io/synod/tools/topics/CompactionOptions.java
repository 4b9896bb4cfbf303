// SPDX-License-Identifier: Apache-2.0
package io.synod.tools.topics;

import java.util.LinkedHashMap;
import java.util.Map;

import picocli.CommandLine.Option;

import io.synod.LogOptions;
import io.synod.topics.Topics;
import io.synod.topics.compaction.Compaction;

/** The options {@code --compact} and {@code --compaction} of the commands that create and alter a topic. */
final class CompactionOptions
{
    @Option(names = "--compact", description = "Keeps only the latest record of each key. With a retention, old " +
        "records are deleted too. For an existing topic, use 'synod topic compact'.")
    private boolean isCompacted;

    @Option(names = "--compaction", paramLabel = "NAME=VALUE", description = "A setting of compaction under Kafka's " +
        "name, such as cleanup.policy=compact or delete.retention.ms=3600000; repeatable. It implies --compact.")
    private Map<String, String> settings = new LinkedHashMap<>();

    boolean isEmpty()
    {
        return !isCompacted && settings.isEmpty();
    }

    LogOptions applyTo(final LogOptions options)
    {
        final LogOptions changed = isEmpty() ? options : Topics.withCompaction(options, settings);
        if (!isEmpty() && !Compaction.removesKeys(changed) && (isCompacted || !Compaction.isOn(options)))
        {
            throw new IllegalArgumentException("cleanup.policy=delete only stops the compaction of a compacted " +
                "topic: give --compaction cleanup.policy=compact, or leave out --compact and --compaction");
        }
        return changed;
    }
}
