// SPDX-License-Identifier: Apache-2.0
package io.synod.kafka.transactions;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;

import org.apache.kafka.common.protocol.Errors;

import io.synod.kafka.cluster.Brokers;
import io.synod.kafka.cluster.GatewayStore;
import io.synod.kafka.cluster.Partition;
import io.synod.kafka.cluster.SharedRuns;
import io.synod.kafka.cluster.TopicCache;
import io.synod.kafka.protocol.KafkaErrors;
import io.synod.store.KeyRange;
import io.synod.store.Store;
import io.synod.topics.transactional.StoredTransaction;
import io.synod.topics.transactional.StoredTransaction.Part;
import io.synod.topics.transactional.TransactionKeys;

/** Reads the coordinator's state for the gateways that serve partitions. Thread-safe. */
public final class OpenTransactions
{
    private static final long TIMEOUT_SECONDS = 5;

    private final Brokers brokers;
    private final TopicCache topics;
    /** Concurrent requests share a listing that begins after their call. */
    private final SharedRuns listings = new SharedRuns(this::list);
    /** The open transactions of each partition, by log id. */
    private volatile Map<Integer, List<StoredTransaction>> byLog = Map.of();

    public OpenTransactions(final Brokers brokers, final TopicCache topics)
    {
        this.brokers = brokers;
        this.topics = topics;
    }

    /** Fails with an error that producers retry if the store is unavailable. */
    public CompletableFuture<Permit> permit(final String id)
    {
        return read(store -> Permit.read(store, id, System.nanoTime()), Errors.NOT_ENOUGH_REPLICAS);
    }

    /**
     * Returns the sequence before which no transaction is open in a partition.
     *
     * @param endSequence an end of the partition that was read before this call.
     */
    public CompletableFuture<Long> stableEnd(final Partition partition, final long endSequence)
    {
        // Other partitions do not depend on the store.
        return (hasTransactions(partition) ? CompletableFuture.<Void>completedFuture(null) : topics.sync())
            .thenCompose(synced -> !hasTransactions(partition) ? CompletableFuture.completedFuture(endSequence) :
            in(partition).thenApply(open -> open.stream().flatMap(each -> each.part(partition.info().id()).stream())
                .mapToLong(Part::firstSequence).reduce(endSequence, Math::min)));
    }

    private boolean hasTransactions(final Partition partition)
    {
        return TransactionKeys.hasTransactions(topics.optionsOf(partition.info()));
    }

    /** Returns the transactions that were open in a partition at some time during the call. */
    CompletableFuture<List<StoredTransaction>> in(final Partition partition)
    {
        return listings.next().thenApply(listed -> byLog.getOrDefault(partition.info().id(), List.of()));
    }

    private CompletableFuture<Void> list()
    {
        return read(store -> store.list(KeyRange.prefix(TransactionKeys.OPEN)), Errors.LEADER_NOT_AVAILABLE)
            .thenAccept(keys ->
            {
                final Map<Integer, List<StoredTransaction>> found = new HashMap<>();
                keys.stream().map(key -> StoredTransaction.decode(key.value())).forEach(open -> open.partitions()
                    .forEach(part -> found.computeIfAbsent(part.logId(), id -> new ArrayList<>()).add(open)));
                byLog = found;
            });
    }

    private <T> CompletableFuture<T> read(
        final Function<Store, CompletableFuture<T>> request, final Errors ifUnavailable)
    {
        return brokers.store().thenCompose(shared -> request.apply(shared.store()))
            .orTimeout(TIMEOUT_SECONDS, TimeUnit.SECONDS)
            .exceptionally(ex ->
            {
                throw ifUnavailable.exception(
                    "the log '" + GatewayStore.LOG_NAME + "' cannot be read: " + KafkaErrors.messageOf(ex));
            });
    }
}
