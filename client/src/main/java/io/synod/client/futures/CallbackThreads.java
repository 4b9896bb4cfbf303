// SPDX-License-Identifier: Apache-2.0
package io.synod.client.futures;

import java.util.Queue;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.LockSupport;

import io.synod.support.Daemon;

/**
 * Runs the callbacks of futures on one daemon thread, in the order in which the futures got their results. If a
 * callback takes longer than {@link #SLOW_CALLBACK_MS}, another thread continues with the next ones, up to {@link
 * #MAX_THREADS} threads. Only {@link #awaitAll} waits for callbacks.
 */
final class CallbackThreads implements Callbacks
{
    private static final int MAX_THREADS = 64;

    /**
     * The time after which a callback counts as slow. It is far above a busy machine's scheduling delays, which
     * therefore do not reorder callbacks.
     */
    private static final long SLOW_CALLBACK_MS = 100;

    /** An idle thread exits after this time. */
    private static final long IDLE_TIMEOUT_NS = 1_000_000_000L;

    private final Executor timer;
    private final Queue<Due> settled = new ConcurrentLinkedQueue<>();
    /** The threads to unpark. A worker empties this before each callback, each sleep and its exit. */
    private final Queue<Thread> waiters = new ConcurrentLinkedQueue<>();
    private final Set<Worker> workers = ConcurrentHashMap.newKeySet();
    /** The worker that takes new futures; null after an idle period. Any other exits when its callback returns. */
    private final AtomicReference<Worker> current = new AtomicReference<>();
    private final AtomicBoolean isWatched = new AtomicBoolean();
    /** The worker and its count of futures at the last {@link #watch}. Calls of that method never overlap. */
    private long seenTaken;
    private Worker seenWorker;

    CallbackThreads()
    {
        this(SLOW_CALLBACK_MS);
    }

    CallbackThreads(final long slowCallbackMs)
    {
        timer = CompletableFuture.delayedExecutor(slowCallbackMs, TimeUnit.MILLISECONDS, Runnable::run);
    }

    /** Whether the caller runs the callbacks of any client. */
    static boolean isCurrent()
    {
        return Thread.currentThread() instanceof Worker;
    }

    @Override
    public void add(final Due future)
    {
        settled.add(future);
    }

    @Override
    public void wake()
    {
        final Worker worker = current.get();
        if (worker == null)
        {
            replace(null);
        }
        else if (worker.isIdle)
        {
            LockSupport.unpark(worker);
        }
        watchIfNeeded();
    }

    @Override
    public void unpark(final Thread waiter)
    {
        try
        {
            waiters.add(waiter);
        }
        catch (final OutOfMemoryError ex)
        {
            LockSupport.unpark(waiter);
        }
        final Worker worker = current.get();
        if (worker == null || worker.isInCallback)
        {
            unparkWaiters();
        }
        else if (worker.isIdle)
        {
            LockSupport.unpark(worker);
        }
    }

    private void unparkWaiters()
    {
        for (Thread waiter = waiters.poll(); waiter != null; waiter = waiters.poll())
        {
            LockSupport.unpark(waiter);
        }
    }

    @Override
    public boolean isInside()
    {
        return workers.contains(Thread.currentThread());
    }

    @Override
    public void awaitAll(final long timeoutNs)
    {
        final long startNs = System.nanoTime();
        // A worker sets isIdle to false before it takes a future, so none is missed between the two checks.
        while (!(settled.isEmpty() && workers.stream().allMatch(worker -> worker.isIdle)) &&
            System.nanoTime() - startNs < timeoutNs)
        {
            LockSupport.parkNanos(100_000L);
        }
    }

    private void replace(final Worker known)
    {
        final Worker next = new Worker();
        if (!current.compareAndSet(known, next))
        {
            return;
        }
        workers.add(next);
        try
        {
            next.start();
        }
        catch (final Throwable ex)
        {
            // The system could not start a thread: the next call tries again.
            workers.remove(next);
            current.set(known);
            unparkWaiters();
            throw ex;
        }
    }

    private void watchIfNeeded()
    {
        if (!isWatched.get() && isWatched.compareAndSet(false, true))
        {
            try
            {
                timer.execute(this::watch);
            }
            catch (final Throwable ex)
            {
                // Scheduling has failed for lack of memory.
                isWatched.set(false);
                throw ex;
            }
        }
    }

    /**
     * Starts another worker if the current one has taken no future since the last call. Runs on the JDK's timer thread
     * while futures are queued.
     */
    private void watch()
    {
        final Worker worker = current.get();
        final long taken = worker == null ? 0 : worker.taken;
        final boolean isBlocked = worker != null && worker == seenWorker && taken == seenTaken;
        seenWorker = worker;
        seenTaken = taken;
        isWatched.set(false);
        if (!settled.isEmpty())
        {
            watchIfNeeded();
            if (isBlocked && workers.size() < MAX_THREADS)
            {
                replace(worker);
            }
        }
    }

    private final class Worker extends Thread
    {
        private volatile boolean isIdle;
        private volatile boolean isInCallback;
        /** Number of futures taken. Written only by this thread. */
        private volatile long taken;

        private Worker()
        {
            super(Daemon.CALLBACKS);
            setDaemon(true);
        }

        @Override
        public void run()
        {
            try
            {
                while (current.get() == this)
                {
                    final Due future = settled.poll();
                    if (future != null)
                    {
                        runCallbacks(future);
                    }
                    else if (!awaitMore() && current.compareAndSet(this, null) && !settled.isEmpty())
                    {
                        // A future was added after the last check, while this was still the current worker.
                        replace(null);
                    }
                }
            }
            finally
            {
                workers.remove(this);
                final boolean wasCurrent = current.compareAndSet(this, null);
                unparkWaiters();
                if (wasCurrent && !settled.isEmpty())
                {
                    // An error killed this worker, for example one thrown by the uncaught exception handler.
                    replace(null);
                }
            }
        }

        @SuppressWarnings("NonAtomicVolatileUpdate")
        private void runCallbacks(final Due future)
        {
            taken++;
            isInCallback = true;
            unparkWaiters();
            future.runCallbacks();
            isInCallback = false;
            // Clear the interrupt flag, so that a callback that left it set does not affect the next callback.
            interrupted();
        }

        /** Waits for another future or waiter. False if none came. */
        private boolean awaitMore()
        {
            isIdle = true;
            if (settled.isEmpty() && waiters.isEmpty())
            {
                LockSupport.parkNanos(this, IDLE_TIMEOUT_NS);
            }
            isIdle = false;
            final boolean hasWaiters = !waiters.isEmpty();
            unparkWaiters();
            return hasWaiters || !settled.isEmpty();
        }
    }
}
