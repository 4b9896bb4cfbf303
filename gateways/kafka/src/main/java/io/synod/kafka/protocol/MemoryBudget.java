// SPDX-License-Identifier: Apache-2.0
package io.synod.kafka.protocol;

import java.util.ArrayDeque;
import java.util.Queue;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;

/**
 * Limits the memory that all connections together use for one purpose, such as buffering requests. A user first checks
 * {@link #isAvailable} or waits for its turn with {@link #await}, and then takes what it needs. So each thread's last
 * call can exceed the budget. Thread-safe.
 */
public final class MemoryBudget
{
    private static final long MAX_CAPACITY = 64 << 20;
    private static final int HEAP_SHARES = 8;

    private record Waiter(Executor executor, Runnable task)
    {
    }

    private final long capacity;
    private final Queue<Waiter> waiters = new ArrayDeque<>();
    private long used;
    /** Whether a waiter has been given its turn, and has not finished it. */
    private boolean isTurnActive;

    /** Creates a budget of 64 MiB, or an eighth of the heap if that is less. */
    public MemoryBudget()
    {
        this(Math.min(MAX_CAPACITY, Runtime.getRuntime().maxMemory() / HEAP_SHARES));
    }

    public MemoryBudget(final long capacity)
    {
        this.capacity = capacity;
    }

    /** Whether the budget is not used up, and no other user waits for it. */
    public synchronized boolean isAvailable()
    {
        return used < capacity && waiters.isEmpty();
    }

    /**
     * Runs a task once the budget is not used up. Tasks run one at a time, in the order of the calls, so that no user
     * starves, and each sees what the previous one has taken.
     */
    public void await(final Executor executor, final Runnable task)
    {
        synchronized (this)
        {
            waiters.add(new Waiter(executor, task));
        }
        startTurn();
    }

    /** Takes the bytes even beyond the budget. */
    public synchronized void take(final long bytes)
    {
        used += bytes;
    }

    public void release(final long bytes)
    {
        take(-bytes);
        startTurn();
    }

    private void startTurn()
    {
        final Waiter next;
        synchronized (this)
        {
            if (isTurnActive || used >= capacity || waiters.isEmpty())
            {
                return;
            }
            isTurnActive = true;
            next = waiters.remove();
        }
        try
        {
            next.executor.execute(() -> runTurn(next.task));
        }
        catch (final RejectedExecutionException ex)
        {
            // The gateway is closing, so the other waiters need no turn either.
        }
    }

    private void runTurn(final Runnable task)
    {
        try
        {
            task.run();
        }
        finally
        {
            synchronized (this)
            {
                isTurnActive = false;
            }
            startTurn();
        }
    }

    /** The number of users that wait for their turn. */
    public synchronized int waiting()
    {
        return waiters.size();
    }

    /** The fraction of the budget that is in use: 1 or more if the budget is used up. */
    public synchronized double load()
    {
        return (double)used / capacity;
    }
}
