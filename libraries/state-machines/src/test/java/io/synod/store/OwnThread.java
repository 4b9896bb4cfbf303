// SPDX-License-Identifier: Apache-2.0
package io.synod.store;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.AbstractExecutorService;
import java.util.concurrent.Callable;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.TimeUnit;

/** Tasks that run when a test says so, in this thread; also while one of them runs. */
final class OwnThread extends AbstractExecutorService implements ScheduledExecutorService
{
    /** Those for later, in the order in which they came. */
    final List<Runnable> timers = new ArrayList<>();
    private final ArrayDeque<Runnable> tasks = new ArrayDeque<>();

    @Override
    public void execute(final Runnable task)
    {
        tasks.add(task);
    }

    void runTasks()
    {
        while (runTask())
        {
            // There may be more.
        }
    }

    /** Runs the next one; returns false if there is none. */
    boolean runTask()
    {
        final Runnable task = tasks.poll();
        if (task != null)
        {
            task.run();
        }
        return task != null;
    }

    @Override
    public ScheduledFuture<?> schedule(final Runnable task, final long delay, final TimeUnit unit)
    {
        timers.add(task);
        return null;
    }

    @Override
    public <V> ScheduledFuture<V> schedule(final Callable<V> task, final long delay, final TimeUnit unit)
    {
        throw new UnsupportedOperationException();
    }

    @Override
    public ScheduledFuture<?> scheduleAtFixedRate(
        final Runnable task, final long firstDelay, final long period, final TimeUnit unit)
    {
        throw new UnsupportedOperationException();
    }

    @Override
    public ScheduledFuture<?> scheduleWithFixedDelay(
        final Runnable task, final long firstDelay, final long delay, final TimeUnit unit)
    {
        timers.add(task);
        return null;
    }

    @Override
    public void shutdown()
    {
        tasks.clear();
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
        return true;
    }
}
