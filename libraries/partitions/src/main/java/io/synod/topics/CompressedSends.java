// SPDX-License-Identifier: Apache-2.0
package io.synod.topics;

import java.lang.System.Logger.Level;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;

import io.synod.OrderedLog;
import io.synod.support.ByteBudget;
import io.synod.topics.format.BatchCodec;
import io.synod.topics.format.TopicLogs;

/** The {@link PartitionBatches} of a {@link Producer} that compresses. Thread-safe. */
final class CompressedSends
{
    private static final Supplier<ByteBudget> MEMORY = ByteBudget.ofProcess();

    private final Topic topic;
    private final BatchCodec codec;
    private final Map<Integer, PartitionBatches> partitions = new ConcurrentHashMap<>();
    private final AtomicBoolean hasWarned = new AtomicBoolean();

    CompressedSends(final Topic topic, final BatchCodec codec)
    {
        this.topic = topic;
        this.codec = codec;
    }

    /** Queues the commands of one call. Returns null if the caller must append them, as the topic has no batches. */
    CompletableFuture<Long> add(final int partition, final List<byte[]> commands) throws InterruptedException
    {
        topic.known().refreshIfStale();
        final PartitionBatches batches = partitions.computeIfAbsent(partition, this::open);
        return currentCodec() == null && batches.isIdle() ? null : batches.add(commands);
    }

    private PartitionBatches open(final int partition)
    {
        final OrderedLog log = topic.partitionLog(partition);
        return new PartitionBatches(
            commands -> commands.size() == 1 ? log.appendAsync(commands.get(0)) : log.appendAllAsync(commands),
            this::currentCodec, topic.trackerOf(partition), topic.known().mayBlock() ? MEMORY.get() : null);
    }

    private BatchCodec currentCodec()
    {
        if (TopicLogs.storesBatches(topic.known().info().options()))
        {
            return codec;
        }
        if (!hasWarned.getAndSet(true))
        {
            System.getLogger("io.synod").log(Level.WARNING, "a producer sends uncompressed records, because the " +
                topic + " does not store batches: see 'synod topic alter --batches'");
        }
        return null;
    }
}
