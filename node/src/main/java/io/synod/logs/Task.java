// SPDX-License-Identifier: Apache-2.0
package io.synod.logs;

import java.util.concurrent.atomic.AtomicBoolean;

import io.synod.transport.aeron.Sleeper;

/**
 * One log's work on a thread that many logs share, run by a {@code Scheduler}. The log's other components wake the task
 * as they would wake a dedicated thread.
 */
public abstract class Task extends Sleeper
{
    private final Scheduler scheduler;
    final AtomicBoolean isWoken = new AtomicBoolean();
    /** The task that was woken before this one. Published by the scheduler's atomic list. */
    Task nextWoken;

    // Only the scheduler's thread uses these fields.
    boolean isAdded;
    boolean isReady;
    boolean isTicking;
    boolean isEnded;
    /** Whether the task must be visited at {@link #alarmNs}. */
    boolean hasAlarm;
    boolean isInAlarms;
    long alarmNs;

    Task(final Scheduler scheduler)
    {
        this.scheduler = scheduler;
    }

    /** Schedules a visit. Any thread may call this, after publishing the work. */
    @Override
    public final void wake()
    {
        scheduler.wake(this);
    }

    /** Like {@link #wake}, but cheaper. Only for the scheduler's thread. */
    final void schedule()
    {
        scheduler.makeReady(this);
    }

    /** Does one step. A task that returns more than 0 is visited again after the other ready tasks. */
    abstract int work(long nowNs);

    /** Whether the task needs the scheduler's ticks, for timers or to poll for work that does not wake it. */
    abstract boolean needsTicks(long nowNs);

    /** Called when the thread stops, unless the task has ended. */
    abstract void onThreadEnd();
}
