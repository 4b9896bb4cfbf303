// SPDX-License-Identifier: Apache-2.0
package io.synod.logs;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Function;

import org.agrona.concurrent.IdleStrategy;

import io.synod.SynodException;
import io.synod.failure.Reason;
import io.synod.transport.aeron.Sleeper;

/**
 * Runs the state machines of named logs, normally on one shared thread. If one log's step is slow, a watchdog ({@link
 * #check}) dedicates the thread to that log, and starts a new shared thread for the other logs. The old thread exits
 * when its log has no more work.
 */
public final class ApplierThreads implements AutoCloseable
{
    /**
     * The most threads that slow or stuck state machines may occupy. At this limit, the other logs wait until one of
     * these threads ends.
     */
    static final int MAX_THREADS = 64;

    /**
     * A step is slow if this many consecutive checks find it still running. The watchdog counts checks rather than
     * time, so that a pause of the whole process is not mistaken for a slow step.
     */
    static final int SLOW_CHECKS = 10;

    private static final long CHECK_INTERVAL_NS = TimeUnit.MILLISECONDS.toNanos(20);
    private static final long CLOSE_TIMEOUT_NS = TimeUnit.SECONDS.toNanos(60);
    private static final long DETACHED = -1;

    final Scheduler scheduler;
    private final Sleeper sleeper;
    private final String threadName;
    private final Consumer<Throwable> faults;
    /** The threads that run a detached task. This field and the next five are guarded by {@code this}. */
    private final List<Worker> detachedWorkers = new ArrayList<>();
    private Function<Sleeper, IdleStrategy> idleStrategies;
    private BooleanSupplier isFaulted;
    /** The thread that runs the scheduler; null if no thread does. */
    private Worker shared;
    private long seenStep;
    private int checks;
    private volatile boolean isClosing;

    /** {@code faults} receives errors that stop the node. */
    ApplierThreads(
        final Scheduler scheduler, final Sleeper sleeper, final String threadName, final Consumer<Throwable> faults)
    {
        this.scheduler = scheduler;
        this.sleeper = sleeper;
        this.threadName = threadName;
        this.faults = faults;
    }

    /** Starts the shared thread. All threads end when the node has a fault. */
    public synchronized void start(
        final Function<Sleeper, IdleStrategy> newIdleStrategies, final BooleanSupplier isNodeFaulted)
    {
        idleStrategies = newIdleStrategies;
        isFaulted = isNodeFaulted;
        startShared();
    }

    private void startShared()
    {
        final Worker worker = new Worker(idleStrategies.apply(sleeper), isFaulted);
        worker.start();
        shared = worker;
        checks = 0;
    }

    /** Runs the watchdog once. Call this every 20 ms. */
    public synchronized void check(final long nowNs)
    {
        if (shared != null)
        {
            checkShared(nowNs);
        }
        if (shared == null && idleStrategies != null && !isClosing && detachedWorkers.size() < MAX_THREADS)
        {
            startShared();
        }
        for (final Worker worker : detachedWorkers)
        {
            worker.task.check(worker, nowNs);
        }
    }

    private void checkShared(final long nowNs)
    {
        final long step = shared.steps.get();
        checks = step == seenStep && step % 2 == 1 ? checks + 1 : 0;
        seenStep = step;
        if (checks >= SLOW_CHECKS && shared.steps.compareAndSet(step, DETACHED))
        {
            shared.task.detach(shared, nowNs);
            detachedWorkers.add(shared);
            shared = null;
        }
    }

    /** The number of threads that are in a slow or stuck state machine, including those of closed logs. */
    public synchronized int detachedThreads()
    {
        return detachedWorkers.size();
    }

    /** Whether the thread limit is reached, so that the remaining state machines have to wait. */
    synchronized boolean isExhausted()
    {
        return detachedWorkers.size() >= MAX_THREADS;
    }

    /** Whether the caller is one of these threads. */
    public boolean isInside()
    {
        return Thread.currentThread() instanceof Worker worker && worker.owner() == this;
    }

    private synchronized void attach(final Worker worker)
    {
        detachedWorkers.remove(worker);
        worker.task.attach();
    }

    /**
     * Closes all appliers, and abandons those that do not return within a few seconds. Afterward, no applier reads a
     * journal.
     */
    @Override
    public void close()
    {
        isClosing = true;
        sleeper.wake();
        final long deadlineNs = System.nanoTime() + CLOSE_TIMEOUT_NS;
        await(() -> shared == null || !shared.isAlive(), deadlineNs);
        synchronized (this)
        {
            scheduler.onThreadEnd();
        }
        await(() -> detachedWorkers.stream().allMatch(worker -> worker.task.isAbandoned()), deadlineNs);
    }

    /**
     * Waits for a condition, and runs the watchdog meanwhile. The node's observer thread normally runs the watchdog,
     * but stops after a fault.
     */
    private void await(final BooleanSupplier isDone, final long deadlineNs)
    {
        for (long pauseNs = CHECK_INTERVAL_NS / 32; ; pauseNs = Math.min(CHECK_INTERVAL_NS, 2 * pauseNs))
        {
            synchronized (this)
            {
                check(System.nanoTime());
                if (isDone.getAsBoolean())
                {
                    return;
                }
            }
            if (System.nanoTime() - deadlineNs > 0)
            {
                throw new SynodException(Reason.TIMED_OUT, threadName + " did not stop, and the files of the named " +
                    "logs stay open: check the disk");
            }
            LockSupport.parkNanos(pauseNs);
        }
    }

    /** Thrown to make a detached thread leave the scheduler's loop, which another thread has taken over. */
    private static final class Detached extends RuntimeException
    {
        private static final long serialVersionUID = 1;

        Detached()
        {
            super(null, null, false, false);
        }
    }

    /** A thread that runs state machines. It is a daemon, because it may never end. */
    final class Worker extends Thread
    {
        private final IdleStrategy idle;
        private final BooleanSupplier isNodeFaulted;
        /**
         * Incremented at the start and at the end of each step, so it is odd during a step. The watchdog's change to
         * {@code DETACHED} races with the increment at the end, and only one of them succeeds.
         */
        private final AtomicLong steps = new AtomicLong();
        /** The task of the current step. Published by {@link #steps}. */
        private ApplierTask task;

        private Worker(final IdleStrategy idle, final BooleanSupplier isNodeFaulted)
        {
            super(threadName);
            setDaemon(true);
            this.idle = idle;
            this.isNodeFaulted = isNodeFaulted;
        }

        private ApplierThreads owner()
        {
            return ApplierThreads.this;
        }

        long enter(final ApplierTask entered)
        {
            final long step = steps.getPlain() + 1;
            task = entered;
            steps.setRelease(step);
            return step;
        }

        void exit(final long step)
        {
            if (!steps.compareAndSet(step, step + 1))
            {
                throw new Detached();
            }
        }

        private boolean isWanted()
        {
            return !isClosing && !isNodeFaulted.getAsBoolean();
        }

        @Override
        public void run()
        {
            try
            {
                runShared();
            }
            catch (final Throwable ex)
            {
                faults.accept(ex);
            }
        }

        private void runShared()
        {
            try
            {
                while (isWanted())
                {
                    idle.idle(scheduler.work(System.nanoTime()));
                }
            }
            catch (final Detached detached)
            {
                runAlone();
            }
        }

        private void runAlone()
        {
            try
            {
                boolean hasWork = true;
                while (hasWork && isWanted())
                {
                    hasWork = task.stepAlone(System.nanoTime());
                }
            }
            finally
            {
                attach(this);
            }
        }
    }
}
