// SPDX-License-Identifier: Apache-2.0
package io.synod.commands.bank;

import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.LongFunction;
import java.util.stream.LongStream;

/** Runs consecutive seeds of a simulated workload on several threads, until one fails. */
public final class TransactionSearch
{
    private final String scenario;
    private final LongFunction<TransactionSeeds.Result> runs;
    private final long fromSeed;
    private final long seeds;
    private final AtomicLong started = new AtomicLong();
    private final AtomicLong passed = new AtomicLong();
    private final AtomicReference<String> failure = new AtomicReference<>();
    private final Map<String, Long> faults = new ConcurrentSkipListMap<>();

    /** {@code runs} runs one seed. {@code scenario} is the workload's name on the command line. */
    public TransactionSearch(
        final String scenario, final LongFunction<TransactionSeeds.Result> runs, final long fromSeed, final long seeds)
    {
        this.scenario = scenario;
        this.runs = runs;
        this.fromSeed = fromSeed;
        this.seeds = seeds;
    }

    /** Returns the first failure, with the command that replays it; null if there is none. */
    public String run(final int threads, final long maxNs)
    {
        final long startNs = System.nanoTime();
        CompletableFuture.allOf(LongStream.range(0, Math.min(threads, seeds))
            .mapToObj(i -> CompletableFuture.runAsync(() -> work(startNs, maxNs), task -> new Thread(task).start()))
            .toArray(CompletableFuture<?>[]::new)).join();
        return failure.get();
    }

    private void work(final long startNs, final long maxNs)
    {
        for (long n = started.getAndIncrement(); n < seeds && failure.get() == null &&
            System.nanoTime() - startNs < maxNs; n = started.getAndIncrement())
        {
            final TransactionSeeds.Result result = runs.apply(fromSeed + n);
            result.faults().forEach((kind, count) -> faults.merge(kind, (long)count, Long::sum));
            if (result.failure() == null)
            {
                passed.incrementAndGet();
            }
            else
            {
                failure.compareAndSet(null, result.invariant() + ": " + result.failure() +
                    "\n./synod simulate --scenario " + scenario + " --trace --seed " + (fromSeed + n));
            }
        }
    }

    @Override
    public String toString()
    {
        return passed + " seeds passed, with these faults: " + faults;
    }
}
