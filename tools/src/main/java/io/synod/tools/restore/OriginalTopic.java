// SPDX-License-Identifier: Apache-2.0
package io.synod.tools.restore;

import java.io.IOException;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.stream.Stream;

import io.synod.Consistency;
import io.synod.LogInfo;
import io.synod.NamedLogs;
import io.synod.OrderedLog;
import io.synod.SynodException;
import io.synod.client.logs.ClusterLogs;
import io.synod.failure.Reason;
import io.synod.protocol.ConfigException;
import io.synod.spi.Seal;
import io.synod.store.KeyRange;
import io.synod.store.KeyValue;
import io.synod.store.Op;
import io.synod.store.ReadResult;
import io.synod.store.Store;
import io.synod.support.Causes;
import io.synod.tools.cli.LogsTool;
import io.synod.topics.format.GroupKeys;
import io.synod.topics.format.KafkaNames;
import io.synod.topics.format.TopicLogs;
import io.synod.topics.transactional.StoredTransaction;
import io.synod.topics.transactional.TransactionKeys;

/** The remaining logs of a topic that {@code synod topic compact} replaces. */
final class OriginalTopic
{
    /** How many logs are read and dropped at a time. */
    private static final int BATCH = 64;
    private static final long RETRY_MS = 50;

    private final LogsTool tool;
    private final NamedLogs cluster;
    private final TopicLogs names;
    /** Partition 0 comes first, because clients complete a topic that has it. */
    private final List<LogInfo> logs;
    private long groupsRevision;

    OriginalTopic(final LogsTool tool, final NamedLogs cluster, final TopicLogs names, final List<LogInfo> logs)
    {
        this.tool = tool;
        this.cluster = cluster;
        this.names = names;
        this.logs = logs.stream().sorted(Comparator.comparing(LogInfo::name)).toList();
    }

    /** Fails if the topic has consumers in a group, or an open transaction. Call this before the backup. */
    void requireIdle() throws IOException, InterruptedException
    {
        requireNoTransaction();
        groupsRevision = checkGroups();
    }

    /** Returns the revision of the groups' store, or 0 if it has been dropped. */
    private long checkGroups() throws IOException, InterruptedException
    {
        if (logs.stream().noneMatch(log -> log.name().equals(names.groups())))
        {
            return 0;
        }
        try (Store store = Store.on(tool.await(cluster.logAsync(names.groups()))))
        {
            final ReadResult live =
                tool.await(store.read(Op.list(KeyRange.prefix(GroupKeys.LIVE)), Consistency.LINEARIZABLE));
            if (!live.keys().isEmpty())
            {
                throw new IOException("the group " + KafkaNames.quoted(live.keys().get(0).key().split("/", -1)[1]) +
                    " has consumers: stop them, and repeat the command");
            }
            return live.revision();
        }
    }

    private void requireNoTransaction() throws IOException, InterruptedException
    {
        final List<KeyValue> open;
        try (Store store = Store.on(tool.await(cluster.logAsync(TransactionKeys.LOG_NAME))))
        {
            open = tool.await(store.list(KeyRange.prefix(TransactionKeys.OPEN)));
        }
        catch (final SynodException | ConfigException ex)
        {
            final Reason reason = Causes.reasonOf(ex);
            if (reason == Reason.NO_SUCH_LOG || (reason == Reason.NOT_PERMITTED &&
                logs.stream().map(LogInfo::options).noneMatch(TransactionKeys::hasTransactions)))
            {
                return;
            }
            throw ex;
        }
        for (final KeyValue key : open)
        {
            final StoredTransaction each = StoredTransaction.decode(key.value());
            if (Stream.concat(each.partitions().stream().map(StoredTransaction.Part::topic),
                each.offsets().stream().map(offset -> KafkaNames.topic(offset.key().topic())))
                    .anyMatch(names.topic()::equals))
            {
                throw new IOException("the Kafka transaction of " + KafkaNames.quoted(each.id()) +
                    " is open in the topic: stop its producer, wait until it has ended, and repeat the command");
            }
        }
    }

    /** Fails unless the copies have all records and offsets. */
    void requireSaved(final List<LogCopy> copies) throws IOException, InterruptedException
    {
        if (logs.isEmpty())
        {
            return;
        }
        requireNoTransaction();
        if (checkGroups() != groupsRevision)
        {
            throw new IOException("a group has changed during the backup: stop the consumers, and repeat the command");
        }
        for (int from = 0; from < logs.size(); from += BATCH)
        {
            requireEnds(batchAt(from), copies);
        }
    }

    private List<LogInfo> batchAt(final int from)
    {
        return logs.subList(from, Math.min(logs.size(), from + BATCH));
    }

    private static List<LogInfo> partitionsIn(final List<LogInfo> batch)
    {
        return batch.stream().filter(log -> TopicLogs.partitionsOf(log) > 0).toList();
    }

    /** A partition that is still being added has no copy. */
    private static long savedEnd(final LogInfo log, final List<LogCopy> copies)
    {
        return 1 + copies.stream().filter(copy -> copy.name().equals(log.name())).mapToLong(LogCopy::through).findAny()
            .orElse(0);
    }

    private void requireEnds(final List<LogInfo> batch, final List<LogCopy> copies)
        throws IOException, InterruptedException
    {
        final Map<LogInfo, CompletableFuture<Long>> ends = new LinkedHashMap<>();
        partitionsIn(batch)
            .forEach(log -> ends.put(log, cluster.logAsync(log.name()).thenCompose(OrderedLog::endSequence)));
        for (final Map.Entry<LogInfo, CompletableFuture<Long>> end : ends.entrySet())
        {
            if (tool.await(end.getValue()) != savedEnd(end.getKey(), copies))
            {
                throw new IOException("records were appended to " + end.getKey().name() +
                    " during the backup: stop the producers, and repeat the command");
            }
        }
    }

    /** Drops the logs. Call {@link #requireSaved} first. */
    void drop() throws InterruptedException
    {
        inBatches(logs, log -> cluster.drop(log.name()));
    }

    /** Makes every replica of the partitions refuse records, and waits until all have confirmed that. */
    void seal() throws IOException, InterruptedException
    {
        final List<LogInfo> partitions = partitionsIn(logs);
        inBatches(partitions, log -> cluster.alter(log.name(), options -> Seal.on(options, log.id())));
        final long startNs = System.nanoTime();
        while (true)
        {
            final Set<Integer> sealed = tool.await(((ClusterLogs)cluster).sealed(names.prefix()));
            final Optional<LogInfo> open = partitions.stream().filter(log -> !sealed.contains(log.id())).findFirst();
            if (open.isEmpty())
            {
                return;
            }
            if (System.nanoTime() - startNs > tool.timeoutNs())
            {
                throw new IOException("not all replicas of " + open.get().name() + " have confirmed that they accept " +
                    "no more records: their members must be running");
            }
            Thread.sleep(RETRY_MS);
        }
    }

    void unseal() throws InterruptedException
    {
        inBatches(partitionsIn(logs), log -> cluster.alter(log.name(), Seal::off));
    }

    private void inBatches(final List<LogInfo> all, final Function<LogInfo, CompletableFuture<?>> action)
        throws InterruptedException
    {
        for (int from = 0; from < all.size(); from += BATCH)
        {
            tool.await(CompletableFuture.allOf(
                all.stream().skip(from).limit(BATCH).map(action).toArray(CompletableFuture<?>[]::new)));
        }
    }
}
