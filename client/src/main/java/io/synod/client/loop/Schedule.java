// SPDX-License-Identifier: Apache-2.0
package io.synod.client.loop;

import java.lang.invoke.VarHandle;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.ToIntFunction;

/**
 * Decides which tasks the loop visits. Its lists are linked through the tasks, so it never allocates. Only the loop may
 * use it, except where noted.
 */
final class Schedule
{
    private static final long BUSY_INTERVAL_NS = TimeUnit.MILLISECONDS.toNanos(1);
    /** The longest time between two steps. The loop may run a media driver, whose heartbeats are 100 ms apart. */
    private static final long IDLE_INTERVAL_NS = TimeUnit.MILLISECONDS.toNanos(50);
    /** With many tasks, an interval is at least this long for each, so that their timers take little of a core. */
    private static final long INTERVAL_PER_TASK_NS = TimeUnit.MICROSECONDS.toNanos(200);

    private final AtomicReference<LoopTask> signalled = new AtomicReference<>();
    private final long idleIntervalNs;
    private LoopTask firstReady;
    private LoopTask lastReady;
    /** Whether a ready task can make progress, as opposed to waiting for space in a stream. */
    private boolean hasWork;
    private LoopTask timed;
    private int timedCount;
    private long timedSinceNs;
    private long sweptNs;

    Schedule(final long keepAliveIntervalNs, final long nowNs)
    {
        idleIntervalNs = Math.max(BUSY_INTERVAL_NS, Math.min(IDLE_INTERVAL_NS, keepAliveIntervalNs / 4));
        sweptNs = nowNs;
    }

    /** Returns false if the task was signalled already. Any thread may call this. */
    boolean signal(final LoopTask task)
    {
        // A visit that is just beginning either sees the caller's writes, or its reset of the flag is seen here.
        VarHandle.fullFence();
        if (task.isSignalled.get() || !task.isSignalled.compareAndSet(false, true))
        {
            return false;
        }
        do
        {
            task.nextSignalled = signalled.get();
        }
        while (!signalled.compareAndSet(task.nextSignalled, task));
        return true;
    }

    /** Any thread may call this. */
    boolean hasSignals()
    {
        return signalled.get() != null;
    }

    void takeSignals()
    {
        LoopTask task = signalled.getAndSet(null);
        while (task != null)
        {
            final LoopTask next = task.nextSignalled;
            task.nextSignalled = null;
            task.isSignalled.set(false);
            markReady(task);
            task = next;
        }
        VarHandle.fullFence();
    }

    /** Makes the next {@link #visitReady} visit a task. */
    void markReady(final LoopTask task)
    {
        hasWork = true;
        markStalled(task);
    }

    /** As {@link #markReady}, for a task that waits for the transport. It does not keep the loop awake. */
    void markStalled(final LoopTask task)
    {
        if (task.isReady)
        {
            return;
        }
        task.isReady = true;
        if (firstReady == null)
        {
            firstReady = task;
        }
        else
        {
            lastReady.nextReady = task;
        }
        lastReady = task;
    }

    /** Visits the tasks that are ready now, in order. The visitor must not throw. Returns the sum of its results. */
    int visitReady(final ToIntFunction<LoopTask> visitor)
    {
        LoopTask task = firstReady;
        firstReady = null;
        lastReady = null;
        hasWork = false;
        int workCount = 0;
        while (task != null)
        {
            final LoopTask next = task.nextReady;
            task.nextReady = null;
            task.isReady = false;
            workCount += visitor.applyAsInt(task);
            task = next;
        }
        return workCount;
    }

    /** Makes a task ready within a few milliseconds. */
    void markBusy(final LoopTask task, final long nowNs)
    {
        if (!task.isTimed)
        {
            timedSinceNs = timed == null ? nowNs : timedSinceNs;
            task.isTimed = true;
            task.nextTimed = timed;
            timed = task;
            timedCount++;
        }
    }

    /** Makes the busy tasks ready, if their time has come. */
    void expireBusy(final long nowNs)
    {
        if (timed == null || busyLeftNs(nowNs) > 0)
        {
            return;
        }
        while (timed != null)
        {
            final LoopTask task = timed;
            timed = task.nextTimed;
            task.nextTimed = null;
            task.isTimed = false;
            markReady(task);
        }
        timedCount = 0;
    }

    /** Returns true once per interval. All connections are then visited together, so that they share datagrams. */
    boolean claimSweep(final long nowNs, final int connections)
    {
        final boolean isDue = sweepLeftNs(nowNs, connections) <= 0;
        sweptNs = isDue ? nowNs : sweptNs;
        return isDue;
    }

    private long busyLeftNs(final long nowNs)
    {
        return interval(BUSY_INTERVAL_NS, timedCount, idleIntervalNs) - (nowNs - timedSinceNs);
    }

    private long sweepLeftNs(final long nowNs, final int connections)
    {
        return interval(idleIntervalNs, connections, 2 * idleIntervalNs) - (nowNs - sweptNs);
    }

    private static long interval(final long leastNs, final int tasks, final long longestNs)
    {
        return Math.min(Math.max(leastNs, tasks * INTERVAL_PER_TASK_NS), longestNs);
    }

    /** The time until a task must be visited. */
    long idleNs(final long nowNs, final int connections)
    {
        if (hasWork || hasSignals())
        {
            return 0;
        }
        final long sweepNs = Math.min(idleIntervalNs, sweepLeftNs(nowNs, connections));
        return Math.max(0, timed == null ? sweepNs : Math.min(sweepNs, busyLeftNs(nowNs)));
    }

    boolean hasReady()
    {
        return firstReady != null;
    }

    boolean hasBusy()
    {
        return timed != null;
    }
}
