// SPDX-License-Identifier: Apache-2.0
package io.synod.commands.bank;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;

import io.synod.failure.Reason;
import io.synod.simulation.LogsHost;
import io.synod.simulation.LogsSimulation;
import io.synod.store.KeyRange;
import io.synod.store.KeyValue;
import io.synod.support.Causes;
import io.synod.transactions.AsyncTransactionReads;
import io.synod.transactions.PartitionedStore;
import io.synod.transactions.TransactionOutcome;

/**
 * Runs the simulation scenario {@code snapshot-reads}. Tellers move money with atomic adds, and sometimes reset the
 * accounts with a range delete and a put. Each snapshot read must find the correct total and all acknowledged
 * transfers. It must also find the same keys when it reads them again in descending order. Other clients increment a
 * counter and copy it to another partition. In no snapshot may the copy be ahead of the counter.
 */
public final class SnapshotSeeds
{
    private static final Accounts ACCOUNTS = new Accounts(5, 100);
    private static final KeyRange ALL_ACCOUNTS = KeyRange.prefix("account/");
    private static final String TRANSFERS = "transfers";

    private static final String COUNTER = "a-counter";
    private static final String COPY = "z-copy";

    private SnapshotSeeds()
    {
    }

    public static TransactionSeeds.Result run(final long seed)
    {
        return run(seed, null);
    }

    /** Runs one seed. Every fourth seed also simulates consensus. A non-null {@code lines} gets the trace. */
    public static TransactionSeeds.Result run(final long seed, final Consumer<String> lines)
    {
        final LogsSimulation simulation = seed % 4 == 0 ? simulation() : simulation().withoutConsensus();
        return TransactionSeeds.Result.of("snapshot reads", seed, simulation.trace(lines));
    }

    private static LogsSimulation simulation()
    {
        return SimulatedStore.simulation()
            .atStart(host -> SimulatedStore.create(host, List.of(Accounts.keyOf(1), Accounts.keyOf(3)))
                .thenCompose(store -> store.transactAsync(ACCOUNTS::open)))
            .programs(4, host -> SimulatedStore.open(host)
                .thenCompose(store -> Loops.duringFaults(host, 10, () -> write(host, store))))
            .programs(2, host -> SimulatedStore.open(host)
                .thenCompose(store -> Loops.duringFaults(host, 5, () -> copy(host, store))))
            .programs(3, host -> SimulatedStore.open(host)
                .thenCompose(store -> Loops.duringFaults(host, 5, () -> audit(host, store))))
            .programs(1, host -> SimulatedStore.split(host, () -> Accounts.keyOf(host.random().nextInt(6))))
            .atEnd(host -> SimulatedStore.settle(host)
                .thenCompose(store -> store.readSnapshotAsync(reads -> check(host, reads, 0))));
    }

    private static CompletableFuture<?> write(final LogsHost host, final PartitionedStore store)
    {
        final String from = Accounts.keyOf(host.random().nextInt(ACCOUNTS.count()));
        final String to = Accounts.keyOf(host.random().nextInt(ACCOUNTS.count()));
        final boolean isReset = host.random().nextInt(8) == 0;
        return store.transactAsync(tx ->
        {
            if (isReset)
            {
                tx.delete(ALL_ACCOUNTS);
                tx.put(from, Long.toString(ACCOUNTS.total()));
            }
            tx.add(from, -3);
            tx.add(to, 3);
            tx.add(TRANSFERS, 1);
            return CompletableFuture.completedFuture(TransactionOutcome.COMMITTED);
        }).exceptionallyCompose(thrown -> SimulatedStore.outcomeOf(store, thrown))
            .thenAccept(outcome -> acknowledged(host).addAndGet(outcome == TransactionOutcome.COMMITTED ? 1 : 0));
    }

    private static CompletableFuture<?> copy(final LogsHost host, final PartitionedStore store)
    {
        final boolean isCopy = host.random().nextBoolean();
        return store.transactAsync(tx -> tx.get(COUNTER).thenApply(found ->
        {
            tx.put(isCopy ? COPY : COUNTER, Long.toString(Accounts.numberOf(found) + (isCopy ? 0 : 1)));
            return TransactionOutcome.COMMITTED;
        })).exceptionallyCompose(thrown -> SimulatedStore.outcomeOf(store, thrown));
    }

    private static AtomicLong acknowledged(final LogsHost host)
    {
        return host.shared(AtomicLong.class, AtomicLong::new);
    }

    /**
     * Checks a snapshot read. Tolerates timeouts, and a snapshot that the store no longer has, as can happen after a
     * clock jump or a restart.
     */
    private static CompletableFuture<?> audit(final LogsHost host, final PartitionedStore store)
    {
        final long least = acknowledged(host).get();
        return Loops.ignoring(
            thrown -> Causes.hasReason(thrown, Reason.TRUNCATED) || Causes.hasReason(thrown, Reason.TIMED_OUT),
            store.readSnapshotAsync(reads -> check(host, reads, least)));
    }

    private static CompletableFuture<Void> check(
        final LogsHost host, final AsyncTransactionReads reads, final long leastTransfers)
    {
        return reads.get(TRANSFERS).thenAccept(found -> SimulatedStore.check(
                Accounts.numberOf(found) >= leastTransfers, "a snapshot lacks an acknowledged transfer"))
            .thenCompose(checked -> reads.get(COPY).thenAcceptBoth(reads.get(COUNTER), (copy, counter) ->
                SimulatedStore.check(Accounts.numberOf(copy) <= Accounts.numberOf(counter),
                    "a snapshot lacks a transaction that another has read from")))
            .thenCompose(checked -> ACCOUNTS.sum(reads))
            .thenAccept(sum -> SimulatedStore.check(sum == ACCOUNTS.total(), "a snapshot has a total of " + sum))
            .thenCompose(checked -> reads.list(ALL_ACCOUNTS))
            .thenCompose(first -> host.after(Duration.ofMillis(host.random().nextInt(50)))
                .thenCompose(due -> reads.listReverse(ALL_ACCOUNTS, Integer.MAX_VALUE))
                .thenAccept(again -> SimulatedStore.check(
                    first.stream().map(KeyValue::toString).reduce("", (all, next) -> next + all)
                        .equals(again.stream().map(KeyValue::toString).reduce("", String::concat)),
                    "a snapshot has changed from " + first + " to " + again)));
    }
}
