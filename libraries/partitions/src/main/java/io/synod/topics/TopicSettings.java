// SPDX-License-Identifier: Apache-2.0
package io.synod.topics;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.UnaryOperator;

import io.synod.LogInfo;
import io.synod.LogOptions;
import io.synod.messaging.TargetRetention;
import io.synod.spi.PartitionMarks;
import io.synod.support.Futures;
import io.synod.topics.compaction.Compaction;
import io.synod.topics.format.TopicLogs;
import io.synod.topics.format.TopicParts;

/**
 * Changes the options of a topic's logs, with requests to the catalog only. One log, the template (normally partition
 * 0), is changed first, and its settings are then copied to the other logs. So an interrupted change is completed by
 * the next one, and concurrent changes leave all logs with the same settings.
 */
record TopicSettings(TopicAssembly assembly)
{
    /** Changes all existing logs of the topic, even if others are missing. Returns the logs after the change. */
    CompletableFuture<TopicParts> alter(final UnaryOperator<LogOptions> change)
    {
        return assembly.list().thenCompose(parts -> alter(templateOf(parts), options -> apply(change, options)))
            .thenCompose(altered -> align());
    }

    private LogOptions apply(final UnaryOperator<LogOptions> change, final LogOptions options)
    {
        final LogOptions shared = PartitionMarks.removeFrom(options);
        final LogOptions chosen = TargetRetention.apply(change, Compaction.chosen(shared));
        final LogOptions changed = PartitionMarks.removeFrom(Compaction.stored(chosen));
        if (Compaction.keepsLiveKeys(shared) && Compaction.namesDeletion(changed) && !Compaction.namesDeletion(chosen))
        {
            throw new IllegalArgumentException("the topic is compacted, so a retention would delete the only record " +
                "of a key. If you want that, also set cleanup.policy=compact,delete, with Topics.withCompaction or " +
                "--compaction");
        }
        if (Compaction.isOn(changed) && !Compaction.isOn(shared))
        {
            throw new IllegalArgumentException("an existing topic cannot be altered into a compacted one: convert " +
                "it with 'synod topic compact " + assembly.names().topic() + "'");
        }
        if (!changed.equals(TopicLogs.withSharedSettings(shared, changed)))
        {
            throw new IllegalArgumentException("only the retention, the snapshot interval and the replicas of " +
                "a topic can be altered, whether it stores batches, and its settings of compaction: change the " +
                "options that are passed in, and leave the others as they are");
        }
        return TopicLogs.withSharedSettings(options, changed);
    }

    private LogInfo templateOf(final TopicParts parts)
    {
        return parts.template().orElseThrow(assembly::noSuchTopic);
    }

    /** Changes one log, unless it was replaced by another topic's log since it was listed. */
    CompletableFuture<LogInfo> alter(final LogInfo listed, final UnaryOperator<LogOptions> change)
    {
        return assembly.logs().alter(listed.name(), options ->
        {
            if (!TopicLogs.haveSameTopicId(options, listed.options()))
            {
                throw assembly.droppedMeanwhile();
            }
            return change.apply(options);
        });
    }

    /**
     * Copies the template's settings to the other logs, until a listing shows that they all agree. One round is not
     * enough, because it may overwrite the settings of a concurrent change with older ones.
     */
    CompletableFuture<TopicParts> align()
    {
        return assembly.list().thenCompose(parts ->
        {
            final LogOptions template = templateOf(parts).options();
            final List<CompletableFuture<LogInfo>> changes = new ArrayList<>();
            for (final LogInfo log : parts.all())
            {
                final UnaryOperator<LogOptions> alignment = TopicLogs.partitionsOf(log) == 0 ?
                    options -> options.withReplicas(template.replicas()) :
                    options -> TopicLogs.withSharedSettings(options, template);
                if (!alignment.apply(log.options()).equals(log.options()))
                {
                    changes.add(alter(log, alignment));
                }
            }
            return changes.isEmpty() ?
                CompletableFuture.completedFuture(parts) : Futures.all(changes).thenCompose(changed -> align());
        });
    }
}
