// SPDX-License-Identifier: Apache-2.0
package io.synod.kafka.cluster;

import java.nio.charset.StandardCharsets;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;

import org.apache.kafka.common.Uuid;

import io.synod.LogInfo;
import io.synod.LogOptions;
import io.synod.NamedLogs;
import io.synod.OrderedLog;
import io.synod.SynodException;
import io.synod.failure.Reason;
import io.synod.store.Condition;
import io.synod.store.Op;
import io.synod.store.Store;
import io.synod.store.StoreKind;
import io.synod.store.Txn;
import io.synod.topics.transactional.TransactionKeys;

/**
 * The key-value store in which the gateways of a cluster keep their registrations, groups and transactions. An instance
 * is valid until its log is replaced: after a drop or a restore, {@link Brokers} opens a new instance.
 *
 * @param info      the log, as it was when the store was opened.
 * @param clusterId the id that Kafka clients see.
 */
public record GatewayStore(LogInfo info, OrderedLog log, Store store, Uuid clusterId)
{
    public static final String LOG_NAME = TransactionKeys.LOG_NAME;

    private static final String CLUSTER_ID = "cluster-id";
    /** The size of the store's history. It is small, because only the gateways' watches read old versions. */
    private static final long HISTORY_BYTES = 1 << 20;

    /** Opens the store, creating its log if necessary. Waits for as long as the cluster has no leader. */
    static GatewayStore open(final NamedLogs logs) throws InterruptedException, ExecutionException
    {
        final LogInfo info = logs
            .createOrFind(LOG_NAME, LogOptions.defaults().withMachine(StoreKind.NAME).withRetentionBytes(0)).get();
        if (!info.options().machine().equals(Optional.of(StoreKind.NAME)))
        {
            throw new SynodException(Reason.LOG_EXISTS, "the log '" + LOG_NAME + "' is not a store: drop it");
        }
        final OrderedLog log = logs.logAsync(LOG_NAME).get();
        final Store store = Store.on(log);
        try
        {
            final byte[] proposed = Uuid.randomUuid().toString().getBytes(StandardCharsets.UTF_8);
            final CompletableFuture<Void> trimmed = store.keepHistory(HISTORY_BYTES);
            store.commit(Txn.when(Condition.isMissing(CLUSTER_ID)).then(Op.put(CLUSTER_ID, proposed))).get();
            trimmed.get();
            final String clusterId = store.get(CLUSTER_ID).get().orElseThrow().text();
            return new GatewayStore(info, log, store, Uuid.fromString(clusterId));
        }
        catch (final InterruptedException | ExecutionException | RuntimeException ex)
        {
            store.close();
            throw ex;
        }
    }
}
