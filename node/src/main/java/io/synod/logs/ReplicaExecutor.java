// SPDX-License-Identifier: Apache-2.0
package io.synod.logs;

import java.util.List;
import java.util.concurrent.AbstractExecutorService;
import java.util.concurrent.Callable;
import java.util.concurrent.Executors;
import java.util.concurrent.FutureTask;
import java.util.concurrent.RunnableFuture;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

import org.agrona.LangUtil;
import org.agrona.concurrent.NanoClock;

import io.synod.member.storage.StuckCallDetector;

/**
 * Runs the background tasks of one replica on a thread that all logs of the node share. It reports tasks that throw or
 * do not return.
 */
final class ReplicaExecutor extends AbstractExecutorService implements ScheduledExecutorService
{
    private final ScheduledExecutorService shared;
    private final NanoClock clock;
    private final Consumer<Throwable> reports;
    /** Null unless a task is running. */
    private volatile StuckCallDetector running;

    ReplicaExecutor(final ScheduledExecutorService shared, final NanoClock clock, final Consumer<Throwable> reports)
    {
        this.clock = clock;
        this.shared = shared;
        this.reports = reports;
    }

    /** Describes where a task is stuck; null if none is. Any thread may call this. */
    String stall(final long nowNs)
    {
        final StuckCallDetector watch = running;
        if (watch == null)
        {
            return null;
        }
        watch.check(0, nowNs);
        return watch.stall();
    }

    private <T> T call(final Callable<T> task)
    {
        final StuckCallDetector outer = running;
        running = new StuckCallDetector(Thread.currentThread(),
            "a background task, which delays the background tasks of all logs,", reports, clock.nanoTime());
        try
        {
            return task.call();
        }
        catch (final Throwable ex)
        {
            reports.accept(new IllegalStateException("a background task threw " + ex, ex));
            LangUtil.rethrowUnchecked(ex);
            return null;
        }
        finally
        {
            running = outer;
        }
    }

    private Runnable watched(final Runnable task)
    {
        final Callable<Object> callable = Executors.callable(task);
        return () -> call(callable);
    }

    @Override
    protected <T> RunnableFuture<T> newTaskFor(final Runnable task, final T result)
    {
        return new FutureTask<>(watched(task), result);
    }

    @Override
    protected <T> RunnableFuture<T> newTaskFor(final Callable<T> task)
    {
        return new FutureTask<>(() -> call(task));
    }

    @Override
    public void execute(final Runnable task)
    {
        shared.execute(watched(task));
    }

    @Override
    public ScheduledFuture<?> schedule(final Runnable task, final long delay, final TimeUnit unit)
    {
        return shared.schedule(watched(task), delay, unit);
    }

    @Override
    public <V> ScheduledFuture<V> schedule(final Callable<V> task, final long delay, final TimeUnit unit)
    {
        return shared.schedule(() -> call(task), delay, unit);
    }

    @Override
    public ScheduledFuture<?> scheduleAtFixedRate(
        final Runnable task, final long initialDelay, final long period, final TimeUnit unit)
    {
        return shared.scheduleAtFixedRate(watched(task), initialDelay, period, unit);
    }

    @Override
    public ScheduledFuture<?> scheduleWithFixedDelay(
        final Runnable task, final long initialDelay, final long delay, final TimeUnit unit)
    {
        return shared.scheduleWithFixedDelay(watched(task), initialDelay, delay, unit);
    }

    @Override
    public void shutdown()
    {
        // Does nothing, like shutdown() of the JDK's common pool, because all logs share the thread.
    }

    @Override
    public List<Runnable> shutdownNow()
    {
        return List.of();
    }

    @Override
    public boolean isShutdown()
    {
        return false;
    }

    @Override
    public boolean isTerminated()
    {
        return false;
    }

    @Override
    public boolean awaitTermination(final long timeout, final TimeUnit unit)
    {
        return false;
    }
}
