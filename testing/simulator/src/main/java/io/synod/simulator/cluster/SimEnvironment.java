// SPDX-License-Identifier: Apache-2.0
package io.synod.simulator.cluster;

import java.nio.file.FileSystem;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.LongUnaryOperator;

import org.agrona.concurrent.EpochNanoClock;

import io.synod.environment.NodeEnvironment;
import io.synod.simulator.environment.SimExecutor;

/** Gives a node simulated clocks, randomness and threads. A thread's job runs in one piece, after a random delay. */
public final class SimEnvironment extends NodeDisks implements NodeEnvironment, SimExecutor.Owner
{
    private static final long POOL_DELAY_NS = 2_000_000L;

    /** Until then, no {@link Loop} takes a step. */
    public long loopsStalledUntilNs;
    private final List<SimLoop> loops = new ArrayList<>();

    SimEnvironment(final SimNode node, final FileSystem files)
    {
        super(node, files);
    }

    /** Steps the loops that are due. */
    void tick()
    {
        if (node.events.nowNs() >= loopsStalledUntilNs)
        {
            loops.forEach(SimLoop::tick);
        }
    }

    void onCrash()
    {
        loops.clear();
    }

    void later(final Runnable job)
    {
        after(node.random.exponential(POOL_DELAY_NS), job);
    }

    @Override
    public void after(final long delayNs, final Runnable job)
    {
        node.after(delayNs, () -> node.input(job));
    }

    @Override
    public long nowNs()
    {
        return nanoTime();
    }

    @Override
    public void onTaskFailed(final Throwable thrown)
    {
        fail(thrown);
    }

    @Override
    public void fail(final Throwable thrown)
    {
        node.running.onFault(thrown);
    }

    @Override
    public long time()
    {
        return TimeUnit.NANOSECONDS.toMillis(node.clock.wallNs());
    }

    @Override
    public EpochNanoClock newWallClock()
    {
        return node.clock::wallNs;
    }

    @Override
    public long totalBytes(final Path path)
    {
        return 0;
    }

    @Override
    public long usableBytes(final Path path)
    {
        return -1;
    }

    @Override
    public ThreadFactory newThreads(final String name)
    {
        return LateThread::new;
    }

    @Override
    public ThreadPoolExecutor newPool(final String name, final int threads, final Consumer<Throwable> errors)
    {
        return new Pool(threads);
    }

    @Override
    public ScheduledExecutorService newScheduler(final String name)
    {
        return new SimExecutor(this);
    }

    @Override
    public Loop newLoop(final String name, final LongUnaryOperator step, final Consumer<Throwable> faults)
    {
        return new SimLoop(step);
    }

    private final class Pool extends ThreadPoolExecutor
    {
        Pool(final int threads)
        {
            super(threads, threads, 0, TimeUnit.SECONDS, new LinkedBlockingQueue<>(), AwaitedThread::new);
        }

        @Override
        public void execute(final Runnable job)
        {
            later(job);
        }
    }

    /** A thread for which its starter waits. */
    private static class AwaitedThread extends Thread
    {
        private Runnable job;

        AwaitedThread(final Runnable job)
        {
            super("simulated");
            this.job = job;
        }

        @Override
        public synchronized void start()
        {
            finish();
        }

        void finish()
        {
            final Runnable unfinished = job;
            job = () -> {};
            unfinished.run();
        }
    }

    /** A thread that writes a snapshot. Whoever interrupts it then waits for its end. */
    private final class LateThread extends AwaitedThread
    {
        LateThread(final Runnable job)
        {
            super(job);
        }

        @Override
        public synchronized void start()
        {
            after(node.random.exponential(node.options.timing().heartbeatIntervalNs()), this::finish);
        }

        @Override
        public void interrupt()
        {
            finish();
        }
    }

    private final class SimLoop implements Loop
    {
        private final LongUnaryOperator step;
        private long dueNs;

        SimLoop(final LongUnaryOperator step)
        {
            this.step = step;
        }

        void tick()
        {
            if (nanoTime() >= dueNs)
            {
                dueNs = nanoTime() + step.applyAsLong(nanoTime());
            }
        }

        @Override
        public void start()
        {
            loops.add(this);
        }

        @Override
        public void wake()
        {
            dueNs = 0;
        }

        @Override
        public void stop()
        {
            loops.remove(this);
        }
    }
}
