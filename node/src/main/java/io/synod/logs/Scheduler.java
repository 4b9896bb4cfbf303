// SPDX-License-Identifier: Apache-2.0
package io.synod.logs;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.concurrent.atomic.AtomicReference;

import org.agrona.collections.ArrayListUtil;

import io.synod.transport.aeron.Sleeper;

/**
 * Runs the tasks of many logs on one thread, round-robin. A <i>visit</i> runs one step of a task. A task is visited if
 * it was woken, or had work at its last visit. At each periodic <i>tick</i>, the scheduler also visits the tasks that
 * ask for ticks, and those whose <i>alarm</i> (a one-time timer) is due. A slow <i>sweep</i> visits all tasks. A task
 * is registered when it is first woken. Takes no lock, and allocates only when the number of tasks grows.
 */
final class Scheduler
{
    /**
     * The tick interval grows by one {@code tickNs} for each group of this many tasks that need ticks. After a restart,
     * many replicas need ticks until their logs have elected leaders, and fewer ticks leave more time for those
     * elections. Even the longest interval is too short for a replica to conclude that the process was paused.
     */
    private static final int TASKS_PER_STRETCH = 100;
    private static final int MAX_STRETCH = 8;

    private final Sleeper thread;
    private final long tickNs;
    private final long sweepNs;
    private final int maxVisits;
    private final AtomicReference<Task> lastWoken = new AtomicReference<>();
    private final ArrayDeque<Task> ready = new ArrayDeque<>();
    private final ArrayList<Task> ticking = new ArrayList<>();
    private final ArrayList<Task> alarms = new ArrayList<>();
    /** All tasks, in the order of the sweep. */
    private final ArrayDeque<Task> all = new ArrayDeque<>();
    private long tickedNs;
    private long sweptNs;
    private boolean isStarted;
    private int visits;

    /** The thread that has called {@link #deferWakeUps}; null if none has. */
    private volatile Thread deferring;

    /** Used only by the deferring thread. */
    private boolean isWakeUpDue;

    /**
     * Every task is visited at least once per {@code sweepNs}, even if it needs no ticks. {@code maxVisits} limits the
     * visits per call of {@link #work}, because the thread has other work too.
     */
    Scheduler(final Sleeper thread, final long tickNs, final long sweepNs, final int maxVisits)
    {
        this.maxVisits = maxVisits;
        this.thread = thread;
        this.tickNs = tickNs;
        this.sweepNs = sweepNs;
    }

    /** Schedules a visit. Any thread may call this. */
    void wake(final Task task)
    {
        if (!task.isWoken.getAndSet(true))
        {
            Task last;
            do
            {
                last = lastWoken.get();
                task.nextWoken = last;
            }
            while (!lastWoken.compareAndSet(last, task));
            if (Thread.currentThread() == deferring)
            {
                isWakeUpDue = true;
            }
            else
            {
                thread.wake();
            }
        }
    }

    /**
     * Batches the calling thread's wake-ups: when it wakes a task, this scheduler's thread is not woken until {@link
     * #flushWakeUp}. With few cores, the scheduler's thread would otherwise preempt the caller for each task.
     */
    void deferWakeUps()
    {
        deferring = Thread.currentThread();
    }

    /** Wakes this scheduler's thread if the caller of {@link #deferWakeUps} has woken a task since the last call. */
    void flushWakeUp()
    {
        if (isWakeUpDue)
        {
            isWakeUpDue = false;
            thread.wake();
        }
    }

    void makeReady(final Task task)
    {
        if (!task.isAdded)
        {
            task.isAdded = true;
            all.add(task);
        }
        if (!task.isReady)
        {
            task.isReady = true;
            ready.add(task);
        }
    }

    /** Schedules a visit at the first tick after a delay, replacing the task's previous alarm. */
    void setAlarm(final Task task, final long nowNs, final long delayNs)
    {
        // A delay of sweepNs or more needs no alarm, because the sweep visits the task first.
        task.hasAlarm = delayNs < sweepNs;
        task.alarmNs = nowNs + Math.min(delayNs, sweepNs);
        if (task.hasAlarm && !task.isInAlarms)
        {
            task.isInAlarms = true;
            alarms.add(task);
        }
    }

    /** As {@link #setAlarm}, unless the task is due sooner. */
    void advanceAlarm(final Task task, final long nowNs, final long delayNs)
    {
        if (!task.hasAlarm || task.alarmNs - nowNs > delayNs)
        {
            setAlarm(task, nowNs, delayNs);
        }
    }

    /** Visits ready tasks. Returns 0 only if no task is left ready, so that the thread may sleep. */
    int work(final long nowNs)
    {
        takeWoken();
        if (!isStarted)
        {
            isStarted = true;
            tickedNs = nowNs;
            sweptNs = nowNs;
        }
        if (nowNs - tickedNs >= tickNs * Math.min(MAX_STRETCH, 1 + ticking.size() / TASKS_PER_STRETCH))
        {
            tickedNs = nowNs;
            tick(nowNs);
            ringAlarms(nowNs);
            sweep(nowNs);
        }
        visits = Math.min(maxVisits, ready.size());
        for (int left = visits; left > 0; left--)
        {
            visit(ready.remove(), nowNs);
        }
        return ready.size();
    }

    /** Whether any task waits for a tick or an alarm. If none does, only a wake-up or the sweep can create work. */
    boolean hasTimers()
    {
        return !ticking.isEmpty() || !alarms.isEmpty();
    }

    /** The number of tasks that the last call of {@link #work} has visited. */
    int visits()
    {
        return visits;
    }

    private void takeWoken()
    {
        Task task = lastWoken.get() == null ? null : lastWoken.getAndSet(null);
        while (task != null)
        {
            final Task next = task.nextWoken;
            task.nextWoken = null;
            // Cleared before the visit, so that later work wakes the task again.
            task.isWoken.set(false);
            makeReady(task);
            task = next;
        }
    }

    private void tick(final long nowNs)
    {
        for (int i = ticking.size() - 1; i >= 0; i--)
        {
            final Task task = ticking.get(i);
            task.isTicking = !task.isEnded && task.needsTicks(nowNs);
            if (task.isTicking)
            {
                makeReady(task);
            }
            else
            {
                ArrayListUtil.fastUnorderedRemove(ticking, i);
            }
        }
    }

    private void ringAlarms(final long nowNs)
    {
        for (int i = alarms.size() - 1; i >= 0; i--)
        {
            final Task task = alarms.get(i);
            if (task.hasAlarm && nowNs - task.alarmNs >= 0)
            {
                task.hasAlarm = false;
                makeReady(task);
            }
            if (!task.hasAlarm)
            {
                task.isInAlarms = false;
                ArrayListUtil.fastUnorderedRemove(alarms, i);
            }
        }
    }

    /** Advances the sweep, whose visits are spread evenly over {@code sweepNs}. Drops the tasks that have ended. */
    private void sweep(final long nowNs)
    {
        final int size = all.size();
        final long due = Math.min(nowNs - sweptNs, sweepNs) * size / sweepNs;
        if (due > 0)
        {
            sweptNs = nowNs;
        }
        for (long i = 0; i < due; i++)
        {
            final Task task = all.remove();
            if (!task.isEnded)
            {
                all.add(task);
                makeReady(task);
            }
        }
    }

    private void visit(final Task task, final long nowNs)
    {
        task.isReady = false;
        if (task.isEnded)
        {
            return;
        }
        if (task.work(nowNs) > 0)
        {
            makeReady(task);
        }
        if (!task.isTicking && task.needsTicks(nowNs))
        {
            task.isTicking = true;
            ticking.add(task);
        }
    }

    /** Ends all remaining tasks. Call this when the scheduler's thread stops. */
    void onThreadEnd()
    {
        takeWoken();
        for (final Task task : all)
        {
            if (!task.isEnded)
            {
                task.isEnded = true;
                task.onThreadEnd();
            }
        }
    }
}
