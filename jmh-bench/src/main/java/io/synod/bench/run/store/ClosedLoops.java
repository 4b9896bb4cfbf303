// SPDX-License-Identifier: Apache-2.0
package io.synod.bench.run.store;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.LongAccumulator;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.LongStream;

import org.HdrHistogram.ConcurrentHistogram;
import org.HdrHistogram.Histogram;

import io.synod.bench.load.RunFailure;

/** Keeps a number of asynchronous requests in flight, starting a new one whenever one completes, and measures them. */
final class ClosedLoops
{
    private static final long END_LIMIT_SECONDS = 60;

    private final Histogram latencies = new ConcurrentHistogram(3_600_000_000_000L, 2);
    private final CompletableFuture<Void> end = new CompletableFuture<>();
    private final Supplier<CompletableFuture<?>> request;
    private final AtomicInteger running;
    private final long[] counts;
    private final long fromNs;
    private final AtomicLong completedNs;
    private final LongAccumulator longestPauseNs = new LongAccumulator(Math::max, 0);
    private volatile long untilNs;

    /** Starts at once. Requests that complete during the warm-up are not counted. */
    ClosedLoops(
        final int loops, final double warmUpSeconds, final double seconds, final Supplier<CompletableFuture<?>> request)
    {
        this.request = request;
        running = new AtomicInteger(loops);
        counts = new long[loops];
        fromNs = System.nanoTime() + (long)(warmUpSeconds * 1e9);
        untilNs = fromNs + (long)(seconds * 1e9);
        completedNs = new AtomicLong(fromNs);
        IntStream.range(0, loops).forEach(this::next);
    }

    @SuppressWarnings("FutureReturnValueIgnored")
    private void next(final int loop)
    {
        for (long nowNs = System.nanoTime(); nowNs - untilNs < 0; nowNs = System.nanoTime())
        {
            final long startNs = nowNs;
            final CompletableFuture<?> done = request.get().thenRun(() -> record(loop, startNs));
            if (!done.isDone() || done.isCompletedExceptionally())
            {
                done.thenRun(() -> next(loop)).exceptionally(thrown ->
                {
                    end.completeExceptionally(thrown);
                    return null;
                });
                return;
            }
        }
        if (running.decrementAndGet() == 0)
        {
            end.complete(null);
        }
    }

    private void record(final int loop, final long startNs)
    {
        final long nowNs = System.nanoTime();
        if (nowNs - fromNs >= 0)
        {
            latencies.recordValue(nowNs - startNs);
            longestPauseNs.accumulate(nowNs - completedNs.getAndAccumulate(nowNs, Math::max));
            counts[loop] += nowNs - untilNs < 0 ? 1 : 0;
        }
    }

    /** Ends the run early. */
    void stop()
    {
        untilNs = System.nanoTime();
    }

    ClosedLoops await() throws InterruptedException
    {
        try
        {
            end.get(untilNs - System.nanoTime() + TimeUnit.SECONDS.toNanos(END_LIMIT_SECONDS), TimeUnit.NANOSECONDS);
            return this;
        }
        catch (final ExecutionException | TimeoutException ex)
        {
            throw new RunFailure("a request has failed or does not end: " + ex);
        }
    }

    double rate()
    {
        return LongStream.of(counts).sum() * 1e9 / (untilNs - fromNs);
    }

    long count()
    {
        return latencies.getTotalCount();
    }

    long fewestOfOneLoop()
    {
        return LongStream.of(counts).min().orElseThrow();
    }

    double medianUs()
    {
        return latencies.getValueAtPercentile(50) / 1e3;
    }

    double p99Us()
    {
        return latencies.getValueAtPercentile(99) / 1e3;
    }

    /** The longest time in which no request has completed. */
    double longestPauseMs()
    {
        return longestPauseNs.get() / 1e6;
    }

    double longestMs()
    {
        return latencies.getMaxValue() / 1e6;
    }
}
