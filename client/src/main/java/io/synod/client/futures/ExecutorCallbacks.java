// SPDX-License-Identifier: Apache-2.0
package io.synod.client.futures;

import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;

/**
 * Runs callbacks on a thread that also has other work, such as a server's event loop. It works in short tasks, so that
 * the thread can do its other work in between.
 */
public final class ExecutorCallbacks implements Callbacks
{
    private static final int MAX_CALLBACKS = 256;
    private static final long PAUSE_NS = TimeUnit.MICROSECONDS.toNanos(50);

    private final Executor executor;
    private final BooleanSupplier hasTerminated;
    private final Runnable step = this::step;
    private final Queue<Due> settled = new ConcurrentLinkedQueue<>();
    /** Whether a step is scheduled. */
    private final AtomicBoolean isDue = new AtomicBoolean();
    private volatile Thread thread;
    private volatile boolean mayWait = true;
    /** True while a callback runs on the executor. */
    private boolean isWorking;

    /** {@code executor} must have one thread, and must not block a thread that submits a task. */
    public ExecutorCallbacks(final Executor executor, final BooleanSupplier hasTerminated)
    {
        this.executor = executor;
        this.hasTerminated = hasTerminated;
        // The first step finds out which thread the executor has.
        wake();
    }

    @Override
    public void add(final Due future)
    {
        settled.add(future);
    }

    @Override
    public void wake()
    {
        if (isDue.get() || !isDue.compareAndSet(false, true))
        {
            return;
        }
        try
        {
            executor.execute(step);
        }
        catch (final RejectedExecutionException ex)
        {
            // The executor has shut down. Closing the log runs the remaining callbacks.
        }
        catch (final OutOfMemoryError ex)
        {
            isDue.set(false);
            throw ex;
        }
    }

    private void step()
    {
        isDue.set(false);
        thread = Thread.currentThread();
        if (runSome() == MAX_CALLBACKS)
        {
            wake();
        }
    }

    private int runSome()
    {
        final boolean wasWorking = isWorking;
        isWorking = true;
        try
        {
            int count = 0;
            Due future = settled.poll();
            while (future != null)
            {
                future.runCallbacks();
                count++;
                future = count < MAX_CALLBACKS ? settled.poll() : null;
            }
            return count;
        }
        finally
        {
            isWorking = wasWorking;
        }
    }

    /** Blocks the executor, which therefore accepts no new requests meanwhile. */
    @Override
    public void freeCapacity(final BooleanSupplier hasCapacity)
    {
        while (mayWait && isInside() && !isWorking && !hasCapacity.getAsBoolean())
        {
            if (runSome() == 0)
            {
                LockSupport.parkNanos(PAUSE_NS);
            }
        }
    }

    /** Ends any wait in {@link #freeCapacity}. */
    public void stopWaiting()
    {
        mayWait = false;
    }

    /** True for all code on the executor, which must not wait for itself. */
    @Override
    public boolean isInside()
    {
        return Thread.currentThread() == thread;
    }

    @Override
    public void awaitAll(final long timeoutNs)
    {
        if (isInside() || hasTerminated.getAsBoolean())
        {
            runAll();
            return;
        }
        final CountDownLatch done = new CountDownLatch(1);
        try
        {
            executor.execute(() ->
            {
                runAll();
                done.countDown();
            });
            done.await(timeoutNs, TimeUnit.NANOSECONDS);
        }
        catch (final RejectedExecutionException ex)
        {
            runAll();
        }
        catch (final InterruptedException ex)
        {
            Thread.currentThread().interrupt();
        }
    }

    /** Also runs the callbacks of the futures that these callbacks complete, but not of an endless chain. */
    private void runAll()
    {
        int rounds = QueueCapacity.MAX_WAITING;
        while (rounds > 0 && runSome() > 0)
        {
            rounds--;
        }
    }
}
