// SPDX-License-Identifier: Apache-2.0
package io.synod.commands.bank;

import java.util.List;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicReference;

import io.synod.serializability.Access;
import io.synod.serializability.Report;
import io.synod.serializability.Serializability;
import io.synod.serializability.TransactionHistory;
import io.synod.serializability.Workload;
import io.synod.simulation.LogsHost;
import io.synod.simulation.LogsSimulation;
import io.synod.transactions.PartitionedStore;
import io.synod.transactions.TransactionOutcome;

/** Simulated clients append to lists or overwrite registers. The history must be strictly serializable. */
final class ListSimulation
{
    private final Workload workload;
    private TransactionHistory history;
    private long lastKey;

    ListSimulation(final long seed, final boolean hasLists)
    {
        workload = (hasLists ? Workload.listAppend(seed) : Workload.registers(seed)).withRangeReads()
            .withKeys(3 + new Random(seed).nextInt(10));
    }

    LogsSimulation simulation()
    {
        return SimulatedStore.simulation()
            .atStart(host ->
            {
                history = new TransactionHistory(host.clock()::nanoTime);
                return SimulatedStore.create(host, ListKeys.LANE_STARTS);
            })
            .programs(5, host -> SimulatedStore.open(host).thenApply(all -> SimulatedStore.withSomeTimeout(host, all))
                .thenCompose(store -> Loops.duringFaults(host, 20, () -> run(host, store, workload.next()))))
            .programs(1, host -> SimulatedStore.split(host, () -> ListKeys.keyOf(lastKey + host.random().nextInt(4))))
            .atEnd(host -> SimulatedStore.settle(host)
                .thenCompose(store -> CompletableFuture.allOf(workload.finalReads().stream()
                    .map(plan -> run(host, store, plan)).toArray(CompletableFuture<?>[]::new)))
                .thenRun(this::check));
    }

    private CompletableFuture<?> run(final LogsHost host, final PartitionedStore store, final List<Access> plan)
    {
        if (plan.get(0) instanceof Access.Read read)
        {
            lastKey = read.key();
        }
        final TransactionHistory.Attempt recorded = history.begin(host.number(), plan);
        final AtomicReference<List<Access>> last = new AtomicReference<>();
        return store.transactAsync(tx -> ListKeys.run(tx, plan).thenAccept(last::set))
            .thenApply(done -> TransactionOutcome.COMMITTED)
            .exceptionallyCompose(thrown -> SimulatedStore.outcomeOf(store, thrown))
            .thenAccept(outcome ->
            {
                if (outcome == TransactionOutcome.COMMITTED)
                {
                    recorded.committed(last.get());
                }
                else if (outcome == TransactionOutcome.ABORTED)
                {
                    recorded.aborted();
                }
            });
    }

    private void check()
    {
        final Report report = Serializability.checkStrict(history.transactions());
        SimulatedStore.check(report.isValid(), report.description());
    }
}
