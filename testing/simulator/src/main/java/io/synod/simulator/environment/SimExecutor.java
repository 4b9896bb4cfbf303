// SPDX-License-Identifier: Apache-2.0
package io.synod.simulator.environment;

import java.util.Collection;
import java.util.List;
import java.util.concurrent.AbstractExecutorService;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.RunnableFuture;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.TimeUnit;

/** The executor of a simulated process. It runs tasks in virtual time, one at a time, on the simulation's thread. */
public final class SimExecutor extends AbstractExecutorService implements ScheduledExecutorService
{
    /** The process that an executor runs in. */
    public interface Owner
    {
        long nowNs();

        void after(long delayNs, Runnable action);

        /** Called when a task throws an exception, which would otherwise be visible only in its future. */
        void onTaskFailed(Throwable thrown);

        /** Ends the run with a failure. */
        void fail(Throwable thrown);
    }

    final Owner process;
    private boolean isShutdown;
    private boolean isStopped;

    public SimExecutor(final Owner process)
    {
        this.process = process;
    }

    /** Returns a future that throws instead of blocking, and whose timeouts are in virtual time. */
    public <T> CompletableFuture<T> newFuture()
    {
        return new SimFuture<>(this);
    }

    /** Called when a future completes. An AssertionError fails the run, even if nobody reads the future. */
    void onOutcome(final Throwable thrown)
    {
        final Throwable reason = thrown instanceof CompletionException ? thrown.getCause() : thrown;
        if (reason instanceof AssertionError)
        {
            process.fail(reason);
        }
    }

    @Override
    public void execute(final Runnable command)
    {
        refuseIfShutdown();
        run(command, 0);
    }

    private void refuseIfShutdown()
    {
        if (isShutdown)
        {
            throw new RejectedExecutionException("the executor was shut down");
        }
    }

    private void run(final Runnable command, final long delayNs)
    {
        process.after(delayNs, () ->
        {
            if (!isStopped)
            {
                command.run();
            }
        });
    }

    /** Runs a task again when it is due, unless the executor was shut down. */
    void repeat(final SimTask<?> task)
    {
        if (!isShutdown)
        {
            run(task, Math.max(0, task.getDelay(TimeUnit.NANOSECONDS)));
        }
    }

    private <V> ScheduledFuture<V> start(
        final Callable<V> task, final long delay, final long period, final TimeUnit unit)
    {
        refuseIfShutdown();
        final long delayNs = Math.max(0, unit.toNanos(delay));
        final SimTask<V> started = new SimTask<>(this, task, process.nowNs() + delayNs, unit.toNanos(period));
        run(started, delayNs);
        return started;
    }

    @Override
    public ScheduledFuture<?> schedule(final Runnable command, final long delay, final TimeUnit unit)
    {
        return start(Executors.callable(command), delay, 0, unit);
    }

    @Override
    public <V> ScheduledFuture<V> schedule(final Callable<V> callable, final long delay, final TimeUnit unit)
    {
        return start(callable, delay, 0, unit);
    }

    @Override
    public ScheduledFuture<?> scheduleAtFixedRate(
        final Runnable command, final long initialDelay, final long period, final TimeUnit unit)
    {
        return start(Executors.callable(command), initialDelay, positive(period), unit);
    }

    @Override
    public ScheduledFuture<?> scheduleWithFixedDelay(
        final Runnable command, final long initialDelay, final long delay, final TimeUnit unit)
    {
        return start(Executors.callable(command), initialDelay, -positive(delay), unit);
    }

    private static long positive(final long period)
    {
        if (period <= 0)
        {
            throw new IllegalArgumentException("period=" + period + " must be > 0");
        }
        return period;
    }

    @Override
    protected <V> RunnableFuture<V> newTaskFor(final Runnable runnable, final V value)
    {
        return newTaskFor(Executors.callable(runnable, value));
    }

    @Override
    protected <V> RunnableFuture<V> newTaskFor(final Callable<V> callable)
    {
        return new SimTask<>(this, callable, process.nowNs(), 0);
    }

    @Override
    public <V> List<Future<V>> invokeAll(final Collection<? extends Callable<V>> tasks)
    {
        throw SimFuture.cannotWait();
    }

    @Override
    public <V> List<Future<V>> invokeAll(
        final Collection<? extends Callable<V>> tasks, final long timeout, final TimeUnit unit)
    {
        throw SimFuture.cannotWait();
    }

    @Override
    public <V> V invokeAny(final Collection<? extends Callable<V>> tasks)
    {
        throw SimFuture.cannotWait();
    }

    @Override
    public <V> V invokeAny(final Collection<? extends Callable<V>> tasks, final long timeout, final TimeUnit unit)
    {
        throw SimFuture.cannotWait();
    }

    @Override
    public void shutdown()
    {
        isShutdown = true;
    }

    @Override
    public List<Runnable> shutdownNow()
    {
        isShutdown = true;
        isStopped = true;
        return List.of();
    }

    /** Shuts down without waiting. Overrides {@code ExecutorService.close} of JDK 19 and later, which waits. */
    public void close()
    {
        shutdown();
    }

    @Override
    public boolean isShutdown()
    {
        return isShutdown;
    }

    @Override
    public boolean isTerminated()
    {
        return isShutdown;
    }

    @Override
    public boolean awaitTermination(final long timeout, final TimeUnit unit)
    {
        return isTerminated();
    }
}
