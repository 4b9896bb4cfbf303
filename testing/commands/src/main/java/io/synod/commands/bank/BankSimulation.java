// SPDX-License-Identifier: Apache-2.0
package io.synod.commands.bank;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;

import io.synod.messaging.ConsistentCut;
import io.synod.simulation.LogsHost;
import io.synod.simulation.LogsSimulation;
import io.synod.store.KeyRange;
import io.synod.store.KeyValue;
import io.synod.transactions.AsyncTransaction;
import io.synod.transactions.PartitionedStore;
import io.synod.transactions.TransactionOutcome;

/**
 * A simulated workload in which tellers move small amounts between accounts while auditors add them up. Each teller
 * also counts its transfers in a key, to check the outcomes that the store has reported.
 */
final class BankSimulation
{
    /** The number of extra keys with large values. With them, splitting a partition takes several messages. */
    private static final int BALLAST_KEYS = 4;
    private static final int BALLAST_LENGTH = 33 << 10;

    private final Accounts accounts;
    private final boolean hasRestores;
    private final int ballastLength;

    /**
     * Creates the workload. If the simulation includes consensus, the ballast keys get small values. Large commands
     * would need large journals, and a run would end before it had to truncate one.
     */
    BankSimulation(final long seed, final boolean hasRestores, final boolean hasConsensus)
    {
        ballastLength = hasConsensus ? 1 : BALLAST_LENGTH;
        final Random random = new Random(seed * 0x9e3779b97f4a7c15L);
        accounts = new Accounts(2 + random.nextInt(6), random.nextBoolean() ? 1 : 10);
        this.hasRestores = hasRestores;
    }

    LogsSimulation simulation()
    {
        final LogsSimulation simulation = SimulatedStore.simulation()
            .atStart(host -> SimulatedStore.create(host, List.of(Accounts.keyOf(1)))
                .thenCompose(store -> store.transactAsync(this::open)))
            .programs(4, host -> SimulatedStore.open(host).thenCompose(store ->
                Loops.duringFaults(host, 10, new Teller(host, SimulatedStore.withSomeTimeout(host, store))::next)))
            .programs(2, host -> SimulatedStore.open(host).thenCompose(store -> Loops.duringFaults(host, 10,
                () -> audit(host, store).exceptionallyCompose(thrown -> SimulatedStore.outcomeOf(store, thrown)))))
            .programs(1, host -> SimulatedStore.split(host, () -> host.random().nextBoolean() ?
                Accounts.keyOf(host.random().nextInt(accounts.count())) : "count/" + host.random().nextInt(5)))
            .atEnd(host -> SimulatedStore.settle(host).thenCompose(store -> audit(host, store)
                .thenCompose(audited -> store.transactAsync(tx -> tx.list(KeyRange.prefix("z")))))
                .thenAccept(ballast -> SimulatedStore.check(ballast.size() == BALLAST_KEYS, "a split lost keys")));
        return !hasRestores ? simulation :
            simulation.programs(1, host -> Loops.duringFaults(host, 1_500, () -> backUpAndRestore(host)));
    }

    private CompletableFuture<Void> open(final AsyncTransaction tx)
    {
        for (int i = 0; i < BALLAST_KEYS; i++)
        {
            tx.put("z" + i, new byte[ballastLength]);
        }
        return accounts.open(tx);
    }

    /**
     * Adds up the accounts in a transaction that throws if the total is wrong. If inconsistent reads caused the wrong
     * total, the store must retry the transaction rather than report the exception.
     */
    private CompletableFuture<TransactionOutcome> audit(final LogsHost host, final PartitionedStore store)
    {
        return store.transactAsync(tx -> (host.random().nextBoolean() ? accounts.sum(tx) : accounts.sumOneByOne(tx))
            .thenApply(sum ->
            {
                if (sum != accounts.total())
                {
                    throw new IllegalStateException("the bank has " + sum + " instead of " + accounts.total());
                }
                return TransactionOutcome.COMMITTED;
            }));
    }

    private final class Teller
    {
        private final LogsHost host;
        private final PartitionedStore store;
        private final String key;
        /** The number of this teller's committed transactions; -1 if that is not known. */
        private long count;
        private long revision;

        private Teller(final LogsHost host, final PartitionedStore store)
        {
            this.host = host;
            this.store = store;
            key = "count/" + host.number() + "/" + host.random().nextLong();
        }

        private CompletableFuture<?> next()
        {
            final int from = host.random().nextInt(accounts.count());
            final int to = host.random().nextInt(accounts.count());
            final long amount = 1L + host.random().nextInt(5);
            return (count >= 0 && host.random().nextInt(4) == 0 ? store.transactAsync(this::countBlindly) :
                store.transactAsync(tx -> accounts.transfer(tx, from, to, amount)
                    .thenCombine(tx.get(key), (moved, found) -> increment(tx, found))).thenApply(this::onCommitted))
                .exceptionallyCompose(thrown -> SimulatedStore.outcomeOf(store, thrown))
                .thenAccept(outcome -> count = outcome == TransactionOutcome.UNKNOWN || count < 0 ? -1 :
                    count + (outcome == TransactionOutcome.COMMITTED ? 1 : 0));
        }

        /**
         * Writes the count without reading it. The store then finds no read conflict, even if the commit arrives late.
         */
        private CompletableFuture<TransactionOutcome> countBlindly(final AsyncTransaction tx)
        {
            tx.put(key, Long.toString(count + 1));
            return CompletableFuture.completedFuture(TransactionOutcome.COMMITTED);
        }

        private Optional<KeyValue> increment(final AsyncTransaction tx, final Optional<KeyValue> found)
        {
            tx.put(key, Long.toString(Accounts.numberOf(found) + 1));
            return found;
        }

        private TransactionOutcome onCommitted(final Optional<KeyValue> found)
        {
            final long before = revision;
            revision = found.map(KeyValue::revision).orElse(0L);
            SimulatedStore.check(hasRestores || count < 0 || Accounts.numberOf(found) == count,
                key + " was told of " + count + " commits, and has " + Accounts.numberOf(found));
            SimulatedStore.check(hasRestores || found.isEmpty() || revision > before,
                "the revision of " + key + " fell from " + before + " to " + revision);
            return TransactionOutcome.COMMITTED;
        }
    }

    /**
     * Takes a consistent cut, and later restores it. Abandons the cut if a partition was created meanwhile, because
     * taking a cut pauses only the partitions that existed when it began.
     */
    private static CompletableFuture<?> backUpAndRestore(final LogsHost host)
    {
        final Map<String, Long> cut = new TreeMap<>();
        return host.logs().list("")
            .thenCompose(logs -> ConsistentCut.take(
                logs.stream().map(log -> host.logs().log(log.name())).toList(), host.random().nextLong(),
                () -> CompletableFuture.allOf(logs.stream()
                    .map(log -> host.after(Duration.ofMillis(host.random().nextInt(30)))
                        .thenRun(() -> cut.put(log.name(), host.lastSequence(log.name()))))
                    .toArray(CompletableFuture<?>[]::new)).thenCompose(noted -> host.logs().list("")))
                .thenApply(logs::equals))
            .exceptionally(refused -> false)
            .thenCompose(isValid -> host.after(Duration.ofMillis(host.random().nextInt(500))).thenRun(() ->
            {
                if (isValid)
                {
                    host.restore(cut);
                }
            }));
    }
}
