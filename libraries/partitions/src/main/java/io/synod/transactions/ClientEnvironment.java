// SPDX-License-Identifier: Apache-2.0
package io.synod.transactions;

import java.security.SecureRandom;
import java.util.Objects;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.SynchronousQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;

import org.agrona.concurrent.NanoClock;

import io.synod.support.Daemon;

/**
 * The threads, clock and random numbers of a client.
 *
 * @param workers       runs delayed tasks when they are due. The timer's thread does not run them, because they may
 *                      call a user's callback, which could block.
 * @param callbacks     completes the futures of transactions. The log's own callback thread is not used: if a callback
 *                      blocked it, all later responses would wait 100 to 200 ms until that thread is replaced.
 * @param epochOffsetNs is added to the clock for a first estimate of replicated time.
 */
record ClientEnvironment(
    ScheduledExecutorService timer,
    Executor workers,
    Executor callbacks,
    NanoClock clock,
    Random random,
    long epochOffsetNs)
{
    /** The threads that all clients share. They exist only while there are tasks, so nothing needs closing. */
    private static final class Shared
    {
        private static final Daemon THREADS = new Daemon("synod-transactions");
        private static final ScheduledThreadPoolExecutor TIMER = new ScheduledThreadPoolExecutor(1, THREADS);
        private static final Executor WORKERS =
            new ThreadPoolExecutor(0, Integer.MAX_VALUE, 1, TimeUnit.SECONDS, new SynchronousQueue<>(), THREADS);

        static
        {
            TIMER.setKeepAliveTime(1, TimeUnit.SECONDS);
            TIMER.allowCoreThreadTimeOut(true);
            TIMER.setRemoveOnCancelPolicy(true);
        }
    }

    ClientEnvironment
    {
        Objects.requireNonNull(timer, "executor must not be null");
        Objects.requireNonNull(clock, "clock must not be null");
        Objects.requireNonNull(random, "random must not be null");
    }

    static ClientEnvironment real()
    {
        return new ClientEnvironment(Shared.TIMER, Shared.WORKERS, Shared.WORKERS, System::nanoTime, new SecureRandom(),
            TimeUnit.MILLISECONDS.toNanos(System.currentTimeMillis()) - System.nanoTime());
    }

    Future<?> schedule(final long delayNs, final Runnable task)
    {
        return timer.schedule(() -> workers.execute(task), delayNs, TimeUnit.NANOSECONDS);
    }

    /** Exponential backoff: the delay about doubles with each try, from 1 to 64 ms. */
    CompletableFuture<Void> backOff(final int tries)
    {
        final int mostUs = 1_000 << Math.min(tries, 6);
        return after(1_000L * (mostUs / 2 + random.nextInt(mostUs / 2)));
    }

    @SuppressWarnings("FutureReturnValueIgnored")
    CompletableFuture<Void> after(final long delayNs)
    {
        final CompletableFuture<Void> due = new CompletableFuture<>();
        schedule(delayNs, () -> due.complete(null));
        return due;
    }
}
