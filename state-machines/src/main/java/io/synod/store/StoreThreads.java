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
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

import org.agrona.concurrent.NanoClock;

import io.synod.SynodException;
import io.synod.failure.Reason;

/**
 * Time and threads of a {@link Store}: one that does the work of all watches, leases and locks and never waits, and
 * others that call listeners, which may wait.
 */
record StoreThreads(
    ScheduledExecutorService executor, Executor listeners, Executor sender, NanoClock clock, Runnable onClose)
{
    private static final String NAME = "synod-";
    private static final String LISTENER = NAME + "listener";
    /** Of a recipe that runs work of the program. */
    private static final String JOB = NAME + "job-";

    static StoreThreads start()
    {
        final ScheduledThreadPoolExecutor worker = new ScheduledThreadPoolExecutor(1, named(NAME + "store"));
        worker.setRemoveOnCancelPolicy(true);
        // As many threads as listeners that wait: one that waits for long must not keep the others from their locks.
        // They end by themselves, also after the store was closed, because listeners still hear that they have lost.
        final Executor listeners = new ThreadPoolExecutor(
            0, Integer.MAX_VALUE, 1, TimeUnit.SECONDS, new SynchronousQueue<>(), named(LISTENER));
        // It has a thread only while thousands of commands are under way, and it has to wait for room.
        final ExecutorService sender = new ThreadPoolExecutor(
            0, 1, 1, TimeUnit.SECONDS, new LinkedBlockingQueue<>(), named(NAME + "sender"));
        return new StoreThreads(
            worker, listeners, task -> send(sender, task), new AwakeClock(), () -> shutDown(worker, sender));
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

    private static void shutDown(final ExecutorService worker, final ExecutorService sender)
    {
        worker.shutdown();
        sender.shutdown();
    }

    private static ThreadFactory named(final String name)
    {
        return task ->
        {
            final Thread thread = new Thread(task, name);
            thread.setDaemon(true);
            return thread;
        };
    }

    static StoreThreads of(final ScheduledExecutorService executor, final NanoClock clock)
    {
        return new StoreThreads(executor, executor, executor, clock, () ->
        {
            // They belong to whoever gave them.
        });
    }

    /** Sends something for which there is no room now, without holding up the store's thread. */
    <T> CompletableFuture<T> send(final Supplier<CompletableFuture<T>> request)
    {
        return CompletableFuture.completedFuture(request).thenComposeAsync(Supplier::get, sender);
    }

    /** Runs a task on the store's thread. */
    void later(final long delayMs, final Runnable task)
    {
        final Future<?> unused = executor.schedule(task, delayMs, TimeUnit.MILLISECONDS);
    }

    /**
     * Closes this a moment after something is done at the latest. Waits for it, also if this thread was interrupted
     * before; but not on a thread that others wait for.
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
