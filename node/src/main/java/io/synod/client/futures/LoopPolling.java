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
 * Polls appenders on a thread that has other work too, as the event loop of a server, and runs the callbacks of their
 * futures there. So nothing is handed from thread to thread. It polls when there may be something, and every few
 * milliseconds for deadlines. What it finds to do is done in short steps, between which the loop does its other work.
 */
public final class LoopPolling implements Pollers, Callbacks, AutoCloseable
{
    private static final long INTERVAL_NS = TimeUnit.MILLISECONDS.toNanos(4);
    /**
     * The next answer is often near, and to be woken for it would take longer. More turns would take the processor from
     * those that write.
     */
    private static final int MORE_TURNS = 4;
    private static final int MAX_CALLBACKS = 256;
    /** Between two looks for room. */
    private static final long PAUSE_NS = TimeUnit.MICROSECONDS.toNanos(50);
    /** The loop may be in a callback. */
    private static final long CLOSE_TIMEOUT_NS = TimeUnit.SECONDS.toNanos(10);

    private final ScheduledExecutorService loop;
    private final Runnable step = this::step;
    private final Queue<AppendFuture<?>> settled = new ConcurrentLinkedQueue<>();
    private final List<Run> runs = new CopyOnWriteArrayList<>();
    /** Whether a step is to come. */
    private final AtomicBoolean isDue = new AtomicBoolean();
    private final ScheduledFuture<?> timer;
    private volatile Thread thread;
    private volatile boolean isClosed;
    /** Whether this is called by what the loop polls, or by a callback. */
    private boolean isWorking;
    /** Steps to come, even if nobody wakes the loop. */
    private int turns;

    /**
     * Polls nothing yet.
     *
     * @param loop runs one task after the other, on one thread.
     */
    public LoopPolling(final ScheduledExecutorService loop)
    {
        this.loop = loop;
        timer = loop.scheduleWithFixedDelay(step, 0, INTERVAL_NS, TimeUnit.NANOSECONDS);
    }

    /** There may be something to do: the loop looks soon. */
    @Override
    public void wake()
    {
        // A step that has just begun must see it.
        VarHandle.fullFence();
        if (!isDue.get() && isDue.compareAndSet(false, true))
        {
            try
            {
                loop.execute(step);
            }
            catch (final RejectedExecutionException ex)
            {
                // The loop has ended, and nothing is polled any more.
            }
        }
    }

    private void step()
    {
        try
        {
            look();
        }
        catch (final OutOfMemoryError ex)
        {
            // Thrown on, it would end the timer, and nothing would be polled any more.
            turns = 0;
        }
    }

    private void look()
    {
        isDue.set(false);
        thread = Thread.currentThread();
        final int workCount = work();
        turns = workCount > 0 ? MORE_TURNS : areResting() ? 0 : Math.max(0, turns - 1);
        if (workCount == 0 && turns > 0)
        {
            // Whoever has the next answer may wait for this processor.
            YieldingIdleStrategy.INSTANCE.idle();
        }
        if (turns > 0)
        {
            wake();
        }
    }

    /** Whether no answer is to come. Then turns would take the processor from whoever has the next request. */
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

    /** The loop goes on polling here, and takes no new requests from its own clients meanwhile. */
    @Override
    public void makeRoom(final BooleanSupplier hasRoom)
    {
        while (!isClosed && !isWorking && !hasRoom.getAsBoolean())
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
            try
            {
                future.runCallbacks();
            }
            catch (final Throwable ex)
            {
                // An error that the future does not catch. The other callbacks must still run.
                Thread.currentThread().getUncaughtExceptionHandler()
                    .uncaughtException(Thread.currentThread(), ex);
            }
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

    /** True for all that the loop does: it must not wait for itself. */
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

    /** Runs a task on the loop, or here if that has ended, and waits for it. */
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

    @Override
    public Polled start(final Agent agent, final BooleanSupplier isResting, final Consumer<Throwable> onError)
    {
        final Run run = new Run(agent, isResting, onError);
        loop.execute(run::start);
        return run;
    }

    /** Waits for no room any more, and looks only when it is woken. Close next what is polled. */
    @Override
    public void close()
    {
        isClosed = true;
        timer.cancel(false);
    }

    /** An agent that the loop calls. */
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
                // An error, too: the loop goes on, and would call this again.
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
                    close(agent);
                }
            }
        }

        private void close(final Agent ended)
        {
            try
            {
                ended.onClose();
            }
            catch (final Throwable ex)
            {
                // The loop has other agents.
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
