// SPDX-License-Identifier: Apache-2.0
package io.synod.topics.compaction;

import java.time.Duration;
import java.util.Comparator;
import java.util.PriorityQueue;
import java.util.Queue;
import java.util.concurrent.TimeUnit;

import io.synod.simulator.environment.SimExecutor;

import static org.junit.jupiter.api.Assertions.assertTrue;

/** A clock and an executor that a test advances by hand. */
final class VirtualTime implements SimExecutor.Owner
{
    private static final int MAX_TASKS = 200_000;

    private record Task(long dueNs, long number, Runnable action)
    {
    }

    final SimExecutor executor = new SimExecutor(this);

    private final Queue<Task> tasks =
        new PriorityQueue<>(Comparator.comparingLong(Task::dueNs).thenComparingLong(Task::number));
    private long nowNs = TimeUnit.DAYS.toNanos(20_000);
    private long count;
    private Throwable failure;

    @Override
    public long nowNs()
    {
        return nowNs;
    }

    @Override
    public void after(final long delayNs, final Runnable action)
    {
        tasks.add(new Task(nowNs + delayNs, count++, action));
    }

    @Override
    public void onTaskFailed(final Throwable thrown)
    {
        failure = thrown;
    }

    @Override
    public void fail(final Throwable thrown)
    {
        failure = thrown;
    }

    /** Advances the clock, and runs nothing. */
    void skip(final long durationNs)
    {
        nowNs += durationNs;
    }

    /** Runs the next task if it is due. */
    boolean runOne()
    {
        if (tasks.isEmpty() || tasks.peek().dueNs > nowNs)
        {
            return false;
        }
        tasks.remove().action.run();
        if (failure != null)
        {
            throw new AssertionError("a task has thrown " + failure, failure);
        }
        return true;
    }

    /** Runs the next task whenever it is due, and returns false if there is none. */
    boolean runNext()
    {
        nowNs = tasks.isEmpty() ? nowNs : Math.max(nowNs, tasks.peek().dueNs);
        return runOne();
    }

    void run(final Duration duration)
    {
        final long endNs = nowNs + duration.toNanos();
        for (int done = 0; !tasks.isEmpty() && tasks.peek().dueNs <= endNs; done++)
        {
            assertTrue(runNext() && done < MAX_TASKS, "the cleaner comes to rest");
        }
        nowNs = endNs;
    }

    boolean isIdle()
    {
        return tasks.isEmpty();
    }
}
