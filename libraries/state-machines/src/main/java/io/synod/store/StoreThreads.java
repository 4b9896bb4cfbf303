// SPDX-License-Identifier: Apache-2.0
package io.synod.store;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Future;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.SynchronousQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

import org.agrona.concurrent.NanoClock;

import io.synod.SynodException;
import io.synod.failure.Reason;
import io.synod.support.Daemon;

/**
 * The clock and threads of a {@link Store}. One thread runs all watches, leases and locks and never blocks; other
 * threads call listeners, which may block.
 */
record StoreThreads(
    ScheduledExecutorService executor, Executor listeners, Executor sender, NanoClock clock, Runnable onClose)
{
    private static final String NAME = "synod-";
    private static final String LISTENER = NAME + "listener";
    /** The name prefix of the threads on which recipes run application code. */
    private static final String JOB = NAME + "job-";

    static StoreThreads start()
    {
        final ScheduledThreadPoolExecutor worker = new ScheduledThreadPoolExecutor(1, new Daemon(NAME + "store"));
        worker.setRemoveOnCancelPolicy(true);
        // One thread per blocked listener, so that a slow listener cannot delay other listeners. The pool is never shut
        // down, because listeners are notified of lost locks after the store closes. Idle threads exit.
        final Executor listeners = new ThreadPoolExecutor(
            0, Integer.MAX_VALUE, 1, TimeUnit.SECONDS, new SynchronousQueue<>(), new Daemon(LISTENER));
        // This pool has a thread only while thousands of commands are in flight and a send must wait.
        final ExecutorService sender = new ThreadPoolExecutor(
            0, 1, 1, TimeUnit.SECONDS, new LinkedBlockingQueue<>(), new Daemon(NAME + "sender"));
        return new StoreThreads(worker, listeners, task -> send(sender, task), new SuspendAwareClock(), () ->
        {
            worker.shutdown();
            sender.shutdown();
        });
    }

    private static void send(final Executor sender, final Runnable task)
    {
        try
        {
            sender.execute(task);
        }
        catch (final RejectedExecutionException ex)
        {
            throw new SynodException(Reason.CLOSED, "the store was closed", ex);
        }
    }

    static StoreThreads of(final ScheduledExecutorService executor, final NanoClock clock)
    {
        return new StoreThreads(executor, executor, executor, clock, () ->
        {
            // The caller owns the executor.
        });
    }

    /** Sends a request that must wait for capacity, without blocking the store's thread. */
    <T> CompletableFuture<T> send(final Supplier<CompletableFuture<T>> request)
    {
        return CompletableFuture.completedFuture(request).thenComposeAsync(Supplier::get, sender);
    }

    void later(final long delayMs, final Runnable task)
    {
        final Future<?> unused = executor.schedule(task, delayMs, TimeUnit.MILLISECONDS);
    }

    /**
     * Shuts the threads down when {@code last} completes, or after a second. Blocks until then, even if the caller's
     * interrupt status is already set. On a Synod thread that must not block, returns without waiting.
     */
    void closeAfter(final CompletableFuture<?> last)
    {
        final CompletableFuture<?> over =
            last.<Object>handle((done, ex) -> null).completeOnTimeout(null, 1, TimeUnit.SECONDS).thenRun(onClose);
        if (executor != listeners && mayWait(Thread.currentThread().getName()))
        {
            final boolean wasInterrupted = Thread.interrupted();
            try
            {
                over.get();
            }
            catch (final InterruptedException ex)
            {
                Thread.currentThread().interrupt();
            }
            catch (final ExecutionException ex)
            {
                throw new IllegalStateException(ex);
            }
            if (wasInterrupted)
            {
                Thread.currentThread().interrupt();
            }
        }
    }

    private static boolean mayWait(final String thread)
    {
        return !thread.startsWith(NAME) || thread.startsWith(LISTENER) || thread.startsWith(JOB);
    }

    long nowNs()
    {
        return clock.nanoTime();
    }
}
