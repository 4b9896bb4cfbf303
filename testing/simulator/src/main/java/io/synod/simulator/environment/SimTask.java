// SPDX-License-Identifier: Apache-2.0
package io.synod.simulator.environment;

import java.util.concurrent.Callable;
import java.util.concurrent.Delayed;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.RunnableScheduledFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/** A task of a {@link SimExecutor}, which runs once or periodically in virtual time. */
final class SimTask<V> extends FutureTask<V> implements RunnableScheduledFuture<V>
{
    private final SimExecutor executor;
    /** The period: a fixed rate if positive, a fixed delay if negative, and 0 if the task runs once. */
    private final long periodNs;
    /** When the task is due, on the clock of its process. */
    private long dueNs;

    SimTask(final SimExecutor executor, final Callable<V> task, final long dueNs, final long periodNs)
    {
        super(task);
        this.executor = executor;
        this.dueNs = dueNs;
        this.periodNs = periodNs;
    }

    @Override
    public void run()
    {
        if (!isPeriodic())
        {
            super.run();
        }
        else if (runAndReset())
        {
            dueNs = periodNs > 0 ? dueNs + periodNs : executor.process.nowNs() - periodNs;
            executor.repeat(this);
        }
    }

    @Override
    public boolean isPeriodic()
    {
        return periodNs != 0;
    }

    /** Never interrupts, because the task runs on the simulation's only thread. */
    @Override
    public boolean cancel(final boolean mayInterruptIfRunning)
    {
        return super.cancel(false);
    }

    @Override
    protected void setException(final Throwable thrown)
    {
        executor.process.onTaskFailed(thrown);
        executor.onOutcome(thrown);
        super.setException(thrown);
    }

    @Override
    public V get() throws InterruptedException, ExecutionException
    {
        SimFuture.checkDone(this);
        return super.get();
    }

    @Override
    public V get(final long timeout, final TimeUnit unit)
        throws InterruptedException, ExecutionException, TimeoutException
    {
        SimFuture.checkDone(this);
        return super.get(timeout, unit);
    }

    @Override
    public long getDelay(final TimeUnit unit)
    {
        return unit.convert(dueNs - executor.process.nowNs(), TimeUnit.NANOSECONDS);
    }

    @Override
    public int compareTo(final Delayed other)
    {
        return Long.compare(getDelay(TimeUnit.NANOSECONDS), other.getDelay(TimeUnit.NANOSECONDS));
    }
}
