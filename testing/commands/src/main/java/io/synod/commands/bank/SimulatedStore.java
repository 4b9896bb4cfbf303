// SPDX-License-Identifier: Apache-2.0
package io.synod.commands.bank;

import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

import io.synod.MachineKind;
import io.synod.failure.Reason;
import io.synod.messaging.Messaging;
import io.synod.simulation.LogsHost;
import io.synod.simulation.LogsSimulation;
import io.synod.simulation.Simulation;
import io.synod.store.KeyRange;
import io.synod.store.KeyValue;
import io.synod.support.Causes;
import io.synod.transactions.AsyncTransaction;
import io.synod.transactions.PartitionedStore;
import io.synod.transactions.StorePartition;
import io.synod.transactions.TransactionAbortedException;
import io.synod.transactions.TransactionOutcome;
import io.synod.transactions.UnknownTransactionException;

/** Opens, splits and checks the store of the simulated workloads, and finds out the outcomes of transactions. */
final class SimulatedStore
{
    static final String NAME = "store";

    private SimulatedStore()
    {
    }

    static CompletableFuture<PartitionedStore> open(final LogsHost host)
    {
        return PartitionedStore.open(host.logs(), NAME, host.executor(), host.clock(), host.random());
    }

    static LogsSimulation simulation()
    {
        final MachineKind kind = PartitionedStore.machineKind();
        return Simulation.ofLogs(kind).log(NAME + "/partition-0", Messaging.options(kind.name()));
    }

    static CompletableFuture<PartitionedStore> create(final LogsHost host, final List<String> splitKeys)
    {
        return open(host).thenCompose(store ->
            CompletableFuture.allOf(splitKeys.stream().map(store::split).toArray(CompletableFuture<?>[]::new))
                .thenApply(split -> store));
    }

    /** Gives half of the clients a short timeout, so that many outcomes are unknown at first. */
    static PartitionedStore withSomeTimeout(final LogsHost host, final PartitionedStore store)
    {
        return host.number() % 2 == 0 ? store.withTimeout(Duration.ofMillis(1 + host.random().nextInt(20))) : store;
    }

    /** Determines the outcome of a transaction that has thrown. An unexpected exception fails the run. */
    static CompletableFuture<TransactionOutcome> outcomeOf(final PartitionedStore store, final Throwable thrown)
    {
        final Throwable cause = Causes.unwrap(thrown);
        if (cause instanceof UnknownTransactionException unknown)
        {
            return store.outcome(unknown.transactionId()).exceptionallyCompose(failure ->
                isDropped(failure) ? CompletableFuture.completedFuture(TransactionOutcome.UNKNOWN) :
                CompletableFuture.failedFuture(failure));
        }
        return cause instanceof TransactionAbortedException aborted &&
            (aborted.reason() == Reason.TIMED_OUT || isDropped(aborted)) ?
            CompletableFuture.completedFuture(TransactionOutcome.ABORTED) : CompletableFuture.failedFuture(cause);
    }

    /** Whether the failure reports a missing partition. A restore drops partitions newer than the backup. */
    static boolean isDropped(final Throwable thrown)
    {
        return Causes.hasReason(thrown, Reason.NO_SUCH_LOG);
    }

    static CompletableFuture<?> split(final LogsHost host, final Supplier<String> keys)
    {
        return open(host).thenCompose(store ->
            Loops.duringFaults(host, 1_200, () -> Loops.ignoring(SimulatedStore::isDropped, store.split(keys.get()))));
    }

    /** Waits, then checks that no lock is left, and that each key is owned and stored by exactly one partition. */
    static CompletableFuture<PartitionedStore> settle(final LogsHost host)
    {
        return host.after(Duration.ofSeconds(15)).thenCompose(quiet -> open(host)).thenCompose(store ->
            store.partitions(Duration.ofSeconds(10)).thenCompose(partitions ->
                store.transactAsync(SimulatedStore::rewriteAll).thenApply(keys ->
                {
                    byte[] next = new byte[0];
                    for (final StorePartition partition : partitions)
                    {
                        check(partition.isResponding() && partition.waiting().isEmpty(), "locks remain: " + partition);
                        if (partition.range().isPresent())
                        {
                            check(Arrays.equals(next, partition.range().get().fromKey()), "bad ranges: " + partitions);
                            next = partition.range().get().limitKey();
                        }
                    }
                    check(next == null, "the last keys have no partition: " + partitions);
                    check(partitions.stream().mapToLong(StorePartition::keys).sum() == keys.size(),
                        "keys were left behind by a split: " + partitions);
                    return store;
                })));
    }

    /**
     * Writes every key again. Such a transaction commits only if no other transaction has left a lock, or a claim (a
     * temporary reservation of a contended key).
     */
    private static CompletableFuture<List<KeyValue>> rewriteAll(final AsyncTransaction tx)
    {
        return tx.list(KeyRange.all()).thenApply(keys ->
        {
            keys.forEach(key -> tx.put(key.keyBytes(), key.value()));
            return keys;
        });
    }

    static void check(final boolean condition, final String otherwise)
    {
        if (!condition)
        {
            throw new AssertionError(otherwise);
        }
    }
}
