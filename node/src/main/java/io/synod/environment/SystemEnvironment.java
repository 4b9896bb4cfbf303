// SPDX-License-Identifier: Apache-2.0
package io.synod.environment;

import java.io.IOException;
import java.nio.file.Path;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import java.util.function.LongUnaryOperator;

import org.agrona.concurrent.EpochNanoClock;
import org.agrona.concurrent.OffsetEpochNanoClock;

import io.synod.backup.SystemDisks;
import io.synod.journal.DiskStorage;
import io.synod.support.Daemon;

/** See {@link NodeEnvironment#SYSTEM}. */
final class SystemEnvironment extends SystemDisks implements NodeEnvironment
{
    /** The wall clock is read at this interval; in between, time advances by the monotonic clock. */
    private static final long WALL_CLOCK_INTERVAL_NS = TimeUnit.SECONDS.toNanos(1);
    private static final int WALL_CLOCK_TRIES = 10;
    private static final long WALL_CLOCK_ERROR_NS = 1_000;
    private static final long IDLE_THREAD_S = 2;

    @Override
    public long time()
    {
        return System.currentTimeMillis();
    }

    @Override
    public EpochNanoClock newWallClock()
    {
        return new OffsetEpochNanoClock(WALL_CLOCK_TRIES, WALL_CLOCK_ERROR_NS, WALL_CLOCK_INTERVAL_NS);
    }

    @Override
    public long totalBytes(final Path directory)
    {
        // Files.getFileStore would parse the table of mounts for each of thousands of logs.
        return directory.toFile().getTotalSpace();
    }

    @Override
    public long usableBytes(final Path directory)
    {
        try
        {
            return DiskStorage.usableBytes(directory);
        }
        catch (final IOException unknown)
        {
            return -1;
        }
    }

    @Override
    public ThreadFactory newThreads(final String name)
    {
        return new Daemon(name);
    }

    @Override
    public ThreadPoolExecutor newPool(final String name, final int threads, final Consumer<Throwable> errors)
    {
        final ThreadFactory factory = task ->
        {
            final Thread thread = new Daemon(name).newThread(task);
            thread.setUncaughtExceptionHandler((ended, error) -> errors.accept(error));
            return thread;
        };
        final ThreadPoolExecutor pool = new ThreadPoolExecutor(threads, threads, IDLE_THREAD_S, TimeUnit.SECONDS,
            new LinkedBlockingQueue<>(), factory, new ThreadPoolExecutor.DiscardPolicy());
        pool.allowCoreThreadTimeOut(true);
        return pool;
    }

    @Override
    public ScheduledExecutorService newScheduler(final String name)
    {
        final ScheduledThreadPoolExecutor executor = new ScheduledThreadPoolExecutor(1, new Daemon(name));
        executor.setKeepAliveTime(1, TimeUnit.SECONDS);
        executor.allowCoreThreadTimeOut(true);
        executor.setRemoveOnCancelPolicy(true);
        return executor;
    }

    @Override
    public Loop newLoop(final String name, final LongUnaryOperator step, final Consumer<Throwable> faults)
    {
        return new ThreadLoop(name, step, faults);
    }

    private static final class ThreadLoop implements Loop
    {
        private final Thread thread;
        private volatile boolean isStopped;

        ThreadLoop(final String name, final LongUnaryOperator step, final Consumer<Throwable> faults)
        {
            thread = new Daemon(name).newThread(() -> run(step, faults));
        }

        private void run(final LongUnaryOperator step, final Consumer<Throwable> faults)
        {
            try
            {
                while (!isStopped)
                {
                    final long waitNs = step.applyAsLong(System.nanoTime());
                    // An interrupt that the step has left behind would end every wait at once.
                    Thread.interrupted();
                    LockSupport.parkNanos(waitNs);
                }
            }
            catch (final Throwable ex)
            {
                if (!isStopped)
                {
                    faults.accept(ex);
                }
            }
        }

        @Override
        public void start()
        {
            thread.start();
        }

        @Override
        public void wake()
        {
            LockSupport.unpark(thread);
        }

        @Override
        public void stop()
        {
            isStopped = true;
            wake();
        }
    }
}
