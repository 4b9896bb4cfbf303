// SPDX-License-Identifier: Apache-2.0
package io.synod.topics;

import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;

import io.synod.LogInfo;
import io.synod.LogOptions;
import io.synod.SynodException;
import io.synod.failure.Reason;
import io.synod.store.Txn;
import io.synod.support.Futures;
import io.synod.topics.format.TopicLogs;
import io.synod.topics.format.TopicParts;

/**
 * Adds partitions to a topic. The partition count stored in partition 0 is raised last, and clients use only that many
 * logs. So an interrupted operation may leave unused logs, but never a partition without a log. Each step is
 * idempotent, and the count only rises, so concurrent operations end at the higher count.
 */
record TopicGrowth(TopicAssembly assembly, int wanted)
{
    CompletableFuture<TopicParts> run()
    {
        return assembly.whole().thenCompose(parts ->
        {
            if (wanted < parts.partitions())
            {
                throw new SynodException(Reason.REJECTED, "the topic '" + assembly.names().topic() + "' has " +
                    parts.partitions() + " partitions, and cannot have fewer: copy its records to a new topic");
            }
            final CompletableFuture<?> grown =
                wanted == parts.partitions() ? CompletableFuture.completedFuture(null) : grow(parts);
            // Call startGroups even if grow has called it, because more groups may have been created since.
            return grown.thenCompose(done -> startGroups(parts));
        }).thenCompose(started -> new TopicSettings(assembly).align());
    }

    private CompletableFuture<?> grow(final TopicParts parts)
    {
        final LogInfo first = parts.template().orElseThrow();
        // Record the initial partition count before any log is created.
        return new TopicSettings(assembly).alter(first, TopicLogs::readyToGrow)
            .thenCompose(this::createPartitions)
            .thenCompose(created -> startGroups(parts))
            .thenCompose(started -> assembly.list())
            .thenCompose(listed -> raiseInOthers(listed, first))
            .thenCompose(raised -> raiseNumber(first));
    }

    private CompletableFuture<List<LogInfo>> createPartitions(final LogInfo first)
    {
        final LogOptions options = TopicLogs.partitionOptions(first);
        return Futures.all(IntStream.range(TopicLogs.partitionsOf(first), wanted)
            .mapToObj(each -> assembly.create(assembly.names().partition(each), options, first)).toList());
    }

    /** Stores the new count in every partition except 0, so that it survives the loss of partition 0. */
    private CompletableFuture<?> raiseInOthers(final TopicParts listed, final LogInfo first)
    {
        final List<LogInfo> others = IntStream.range(1, wanted).mapToObj(each -> listed.partition(each)
            .filter(log -> TopicLogs.belongsTo(log, first)).orElseThrow(assembly::droppedMeanwhile)).toList();
        return Futures.all(others.stream().map(this::raiseNumber).toList());
    }

    private CompletableFuture<LogInfo> raiseNumber(final LogInfo partition)
    {
        return new TopicSettings(assembly).alter(partition, options -> TopicLogs.grownTo(options, wanted));
    }

    /**
     * Sets the offset of each existing consumer group to the first record of each added partition, unless the group has
     * an offset there. Consumers also do this when they claim a partition, but a stopped group's lag must include the
     * new partitions.
     */
    private CompletableFuture<?> startGroups(final TopicParts parts)
    {
        final int initial = TopicLogs.initialPartitionsOf(parts.template().orElseThrow().options());
        if (wanted == initial)
        {
            return CompletableFuture.completedFuture(null);
        }
        return Futures.all(IntStream.range(initial, wanted)
            .mapToObj(each -> assembly.logs().logAsync(assembly.names().partition(each))).toList()).thenCompose(added ->
            {
                final SortedMap<Integer, Integer> logIds = new TreeMap<>();
                added.forEach(log -> logIds.put(initial + logIds.size(), log.logId()));
                return assembly.withGroups((store, stored) -> Futures.all(stored.groups().stream()
                    .map(keys -> store.commit(Txn.of(keys.startAdded(logIds)))).toList()));
            });
    }
}
