// SPDX-License-Identifier: Apache-2.0
package io.synod.commands.bank;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;

import io.synod.simulation.LogsHost;
import io.synod.simulation.LogsSimulation;
import io.synod.transactions.PartitionedStore;

/**
 * A simulated workload without faults, in which a slow client competes with fast ones. Most fast clients use only the
 * second partition, whose clock differs from the first partition's. Every transaction must commit within a short
 * timeout.
 */
final class ContentionSimulation
{
    private static final Accounts ACCOUNTS = new Accounts(3, 1_000);

    private ContentionSimulation()
    {
    }

    static LogsSimulation simulation()
    {
        return SimulatedStore.simulation().withoutFaults()
            .atStart(host -> SimulatedStore.create(host, List.of(Accounts.keyOf(1)))
                .thenCompose(store -> store.transactAsync(ACCOUNTS::open)))
            .programs(6, host -> SimulatedStore.open(host).thenApply(store -> store.withTimeout(Duration.ofMillis(500)))
                .thenCompose(store -> Loops.duringFaults(host, 1, () -> transfer(host, store))))
            .atEnd(SimulatedStore::settle);
    }

    private static CompletableFuture<?> transfer(final LogsHost host, final PartitionedStore store)
    {
        final int other = host.number() <= 2 ? 0 : 2;
        final boolean isPaying = host.random().nextBoolean();
        return store.transactAsync(tx -> ACCOUNTS.transfer(tx, isPaying ? 1 : other, isPaying ? other : 1, 1)
            .thenCompose(moved -> host.after(Duration.ofMillis(host.number() == 1 ? 50 : 0))));
    }
}
