// SPDX-License-Identifier: Apache-2.0
package io.synod.bench.run.store;

import java.time.Duration;
import java.util.Locale;
import java.util.LongSummaryStatistics;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ThreadLocalRandom;
import java.util.stream.IntStream;

import io.synod.LogOptions;
import io.synod.NamedLogs;
import io.synod.bench.load.RunFailure;
import io.synod.store.KeyRange;
import io.synod.store.KeyValue;
import io.synod.transactions.PartitionedStore;

/**
 * Measures how much snapshot reads delay writes to a partitioned store. The store contains bank accounts. Each read
 * sums all balances, while the writers transfer money between accounts.
 */
final class ScanUnderWrites
{
    private static final String STORE = "scanned";
    private static final int PARTITIONS = 8;
    private static final int WRITERS = 16;
    private static final int KEYS_AT_ONCE = 5_000;
    private static final long BALANCE = 100;
    /** Phases with and without scans alternate, so that a change in the machine's speed affects both. */
    private static final int ROUNDS = 3;

    private final NamedLogs logs;
    private final int keys;
    private final PartitionedStore store;

    ScanUnderWrites(final NamedLogs logs, final int keys) throws InterruptedException, ExecutionException
    {
        this.logs = logs;
        this.keys = keys;
        store = PartitionedStore.create(logs, STORE, LogOptions.defaults(),
            IntStream.range(1, PARTITIONS).mapToObj(i -> keyOf(keys / PARTITIONS * i)).toArray(String[]::new))
            .get().withTimeout(Duration.ofMinutes(1));
    }

    String measure(final double warmUpSeconds, final double seconds) throws InterruptedException, ExecutionException
    {
        for (int first = 0; first < keys; first += KEYS_AT_ONCE)
        {
            final int[] accounts = IntStream.range(first, Math.min(keys, first + KEYS_AT_ONCE)).toArray();
            store.transact(tx ->
            {
                IntStream.of(accounts).forEach(account -> tx.put(keyOf(account), Long.toString(BALANCE)));
                return null;
            });
        }
        scanFor(warmUpSeconds, new LongSummaryStatistics());
        final StringBuilder table = new StringBuilder(
            "| round | transfers a second, alone | during scans | 99th percentile, alone | during scans | ratio |\n" +
            "|---|---|---|---|---|---|\n");
        final LongSummaryStatistics scansNs = new LongSummaryStatistics();
        for (int round = 1; round <= ROUNDS; round++)
        {
            final ClosedLoops alone = new ClosedLoops(WRITERS, 0, seconds, this::transfer).await();
            final ClosedLoops scanned = scanFor(seconds, scansNs);
            table.append(String.format(Locale.ROOT, "| %d | %,.0f | %,.0f | %,.0f us | %,.0f us | %.2f |%n", round,
                alone.rate(), scanned.rate(), alone.p99Us(), scanned.p99Us(), scanned.p99Us() / alone.p99Us()));
        }
        PartitionedStore.drop(logs, STORE).get();
        return table + String.format(Locale.ROOT, "%n%d snapshot reads of %,d keys, with %d transfers in flight, " +
            "each found the exact total, in %,.0f ms on average.",
            scansNs.getCount(), keys, WRITERS, scansNs.getAverage() / 1e6);
    }

    /** Scans continuously, at least once, while transfers run. Returns the measurements of the transfers. */
    private ClosedLoops scanFor(final double seconds, final LongSummaryStatistics scansNs) throws InterruptedException
    {
        final ClosedLoops writers = new ClosedLoops(WRITERS, 0, 3_600, this::transfer);
        final long firstNs = System.nanoTime();
        try
        {
            do
            {
                final long startNs = System.nanoTime();
                final LongSummaryStatistics found = store.readSnapshot(
                    reads -> reads.stream(KeyRange.all()).mapToLong(ScanUnderWrites::balanceOf).summaryStatistics());
                if (found.getCount() != keys || found.getSum() != BALANCE * keys)
                {
                    throw new RunFailure("a snapshot read of " + keys + " accounts of " + BALANCE + " found " + found);
                }
                scansNs.accept(System.nanoTime() - startNs);
            }
            while (System.nanoTime() - firstNs < seconds * 1e9);
        }
        finally
        {
            writers.stop();
        }
        return writers.await();
    }

    private CompletableFuture<?> transfer()
    {
        final int first = ThreadLocalRandom.current().nextInt(keys);
        final String from = keyOf(first);
        final String to = keyOf((first + 1 + ThreadLocalRandom.current().nextInt(keys - 1)) % keys);
        return store.transactAsync(tx -> tx.get(from).thenAcceptBoth(tx.get(to), (source, target) ->
        {
            tx.put(from, Long.toString(balanceOf(source.orElseThrow()) - 1));
            tx.put(to, Long.toString(balanceOf(target.orElseThrow()) + 1));
        }));
    }

    private static long balanceOf(final KeyValue account)
    {
        return Long.parseLong(account.text());
    }

    private static String keyOf(final int account)
    {
        return Integer.toString(1_000_000_000 + account);
    }
}
