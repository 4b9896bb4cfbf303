// SPDX-License-Identifier: Apache-2.0
package io.synod.client.futures;

import java.lang.invoke.VarHandle;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

import org.agrona.concurrent.Agent;
import org.agrona.concurrent.YieldingIdleStrategy;

/**
 * Polls appenders on a thread that also has other work, such as a server's event loop. The callbacks of their futures
 * run on the same thread, which avoids handoffs. This class polls when it is woken, and every few milliseconds to check
 * deadlines. It works in short tasks ("steps"), so that the loop can do its other work in between.
 */
public final class LoopPolling implements Callbacks, AutoCloseable
{
    private static final long INTERVAL_NS = TimeUnit.MILLISECONDS.toNanos(4);
    /**
     * The number of extra polls after one that did work. The next response often arrives sooner than a wake-up would
     * take. More polls would take CPU time from other threads.
     */
    private static final int EXTRA_STEPS = 4;
    private static final int MAX_CALLBACKS = 256;
    private static final long PAUSE_NS = TimeUnit.MICROSECONDS.toNanos(50);
    /** How long closing waits for the loop, which may be running a slow callback. */
    private static final long CLOSE_TIMEOUT_NS = TimeUnit.SECONDS.toNanos(10);

    private final ScheduledExecutorService loop;
    private final Runnable step = this::step;
    private final Queue<AppendFuture<?>> settled = new ConcurrentLinkedQueue<>();
    private final List<Run> runs = new CopyOnWriteArrayList<>();
    /** Whether a step is scheduled. */
    private final AtomicBoolean isDue = new AtomicBoolean();
    private final ScheduledFuture<?> timer;
    private volatile Thread thread;
    private volatile boolean isClosed;
    /** True while an agent or a callback runs on the loop. */
    private boolean isWorking;
    /** The remaining steps that run without a wake-up. */
    private int stepsLeft;

    /** {@code loop} must be a single-threaded executor. */
    public LoopPolling(final ScheduledExecutorService loop)
    {
        this.loop = loop;
        timer = loop.scheduleWithFixedDelay(step, 0, INTERVAL_NS, TimeUnit.NANOSECONDS);
    }

    @Override
    public void wake()
    {
        // A step that has just started must see the caller's writes.
        VarHandle.fullFence();
        if (!isDue.get() && isDue.compareAndSet(false, true))
        {
            try
            {
                loop.execute(step);
            }
            catch (final RejectedExecutionException ex)
            {
                // The loop has shut down, and nothing is polled any more.
            }
        }
    }

    private void step()
    {
        try
        {
            isDue.set(false);
            thread = Thread.currentThread();
            final int workCount = work();
            stepsLeft = workCount > 0 ? EXTRA_STEPS : areResting() ? 0 : Math.max(0, stepsLeft - 1);
            if (workCount == 0 && stepsLeft > 0)
            {
                // Yield, because the thread that produces the next response may be waiting for this core.
                YieldingIdleStrategy.INSTANCE.idle();
            }
            if (stepsLeft > 0)
            {
                wake();
            }
        }
        catch (final OutOfMemoryError ex)
        {
            // Not rethrown, because that would cancel the timer and stop all polling.
            stepsLeft = 0;
        }
    }

    /** Whether no response is expected. Extra polls would then only delay the thread that sends the next request. */
    private boolean areResting()
    {
        for (final Run run : runs)
        {
            if (!run.isResting.getAsBoolean())
            {
                return false;
            }
        }
        return true;
    }

    private int work()
    {
        isWorking = true;
        try
        {
            int workCount = 0;
            for (final Run run : runs)
            {
                workCount += run.work();
            }
            return workCount + runCallbacks();
        }
        finally
        {
            isWorking = false;
        }
    }

    /** Polls within this call. That blocks the loop, which therefore accepts no new requests meanwhile. */
    @Override
    public void freeCapacity(final BooleanSupplier hasCapacity)
    {
        while (!isClosed && !isWorking && !hasCapacity.getAsBoolean())
        {
            if (work() == 0)
            {
                LockSupport.parkNanos(PAUSE_NS);
            }
        }
    }

    private int runCallbacks()
    {
        int count = 0;
        AppendFuture<?> future = settled.poll();
        while (future != null)
        {
            future.runCallbacks();
            count++;
            future = count < MAX_CALLBACKS ? settled.poll() : null;
        }
        return count;
    }

    @Override
    public void add(final AppendFuture<?> future)
    {
        settled.add(future);
    }

    /** True for all code on the loop, which must not wait for itself. */
    @Override
    public boolean isInside()
    {
        return Thread.currentThread() == thread;
    }

    @Override
    public void awaitAll(final long timeoutNs)
    {
        final long startNs = System.nanoTime();
        do
        {
            await(this::runCallbacks, timeoutNs);
        }
        while (!settled.isEmpty() && System.nanoTime() - startNs < timeoutNs);
    }

    /** Runs a task on the loop, or on this thread if the loop has shut down, and waits for it. */
    private void await(final Runnable task, final long timeoutNs)
    {
        if (isInside() || loop.isTerminated())
        {
            task.run();
            return;
        }
        final CountDownLatch done = new CountDownLatch(1);
        try
        {
            loop.execute(() ->
            {
                task.run();
                done.countDown();
            });
            done.await(timeoutNs, TimeUnit.NANOSECONDS);
        }
        catch (final RejectedExecutionException ex)
        {
            task.run();
        }
        catch (final InterruptedException ex)
        {
            Thread.currentThread().interrupt();
        }
    }

    /**
     * Starts polling an agent on the loop.
     *
     * @param isResting whether the agent was idle in its last call, and has nothing pending.
     * @param onError   receives an exception from the agent, which stops the agent.
     */
    Polled start(final Agent agent, final BooleanSupplier isResting, final Consumer<Throwable> onError)
    {
        final Run run = new Run(agent, isResting, onError);
        loop.execute(run::start);
        return run;
    }

    /** Ends any wait in {@link #freeCapacity}, and cancels the timer. The caller then closes the polled agents. */
    @Override
    public void close()
    {
        isClosed = true;
        timer.cancel(false);
    }

    private final class Run implements Polled
    {
        private final Agent agent;
        private final BooleanSupplier isResting;
        private final Consumer<Throwable> onError;

        private Run(final Agent agent, final BooleanSupplier isResting, final Consumer<Throwable> onError)
        {
            this.agent = agent;
            this.isResting = isResting;
            this.onError = onError;
        }

        private void start()
        {
            runs.add(this);
            try
            {
                agent.onStart();
                LoopPolling.this.wake();
            }
            catch (final Throwable ex)
            {
                end(ex);
            }
        }

        private int work()
        {
            try
            {
                return agent.doWork();
            }
            catch (final Throwable ex)
            {
                // Catch Errors too, because the loop keeps running and would otherwise call the agent again.
                end(ex);
                return 1;
            }
        }

        private void end(final Throwable reason)
        {
            if (runs.remove(this))
            {
                try
                {
                    if (reason != null)
                    {
                        onError.accept(reason);
                    }
                }
                finally
                {
                    closeAgent();
                }
            }
        }

        private void closeAgent()
        {
            try
            {
                agent.onClose();
            }
            catch (final Throwable ex)
            {
                // Not rethrown, because the loop has other agents.
                onError.accept(ex);
            }
        }

        @Override
        public void wake()
        {
            LoopPolling.this.wake();
        }

        @Override
        public void close()
        {
            await(() -> end(null), CLOSE_TIMEOUT_NS);
        }
    }
}
