// SPDX-License-Identifier: Apache-2.0
package io.synod.member.clients;

import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import java.util.function.LongSupplier;

import org.agrona.collections.ArrayUtil;
import org.agrona.concurrent.NanoClock;

/**
 * Lets the threads of local subscriptions wait until this member decides another slot. This costs the replica thread
 * little: without waiters it only compares one number per iteration, and otherwise it wakes just one thread, which
 * wakes the others. A subscription may instead have a listener, which the replica thread runs.
 */
public final class DecidedWaiters
{
    private static final long NOBODY = Long.MAX_VALUE;
    private static final long HAS_LEADER = Long.MAX_VALUE;
    /** An election normally takes less time. */
    private static final long CUT_OFF_NS = 5_000_000_000L;

    private final LongSupplier decidedThrough;
    private final NanoClock clock;
    /** One waiter for each open subscription that has ever waited. The array is copied on every change. */
    private volatile Waiter[] waiters = {};
    /** A waiting thread must be woken when a slot after this one is decided; {@link #NOBODY} if none is waiting. */
    private final AtomicLong wakeAfter = new AtomicLong(NOBODY);
    /** Whether the next thread that stops waiting must wake the others. */
    private final AtomicBoolean isRelayDue = new AtomicBoolean();
    /** A reader must wake when this changes, to unmap the truncated files. */
    private volatile long firstPosition;
    private volatile Throwable fault;
    private volatile long leaderlessSinceNs;

    static final class Waiter
    {
        /** Null while no thread waits. */
        private volatile Thread thread;
        private volatile Runnable listener;
        private volatile boolean isRemoved;
        private boolean isAdded;
        /** The journal's first position before the last poll. */
        private long seenPosition;

        private void runListener()
        {
            final Runnable action = listener;
            if (action != null)
            {
                action.run();
            }
        }
    }

    public DecidedWaiters(final LongSupplier decidedThrough, final NanoClock clock)
    {
        this.clock = clock;
        leaderlessSinceNs = clock.nanoTime();
        this.decidedThrough = decidedThrough;
    }

    long decidedThrough()
    {
        return decidedThrough.getAsLong();
    }

    /**
     * Called by the replica thread in every iteration, with the last decided slot that it has published. No memory
     * barrier is needed: if this call misses a waiting thread, the next call sees it.
     */
    public void onStep(final long publishedThrough)
    {
        if (publishedThrough > wakeAfter.getAcquire())
        {
            wakeAfter.set(NOBODY);
            isRelayDue.set(true);
            boolean hasWoken = false;
            for (final Waiter waiter : waiters)
            {
                final Thread thread = waiter.thread;
                if (thread != null && !hasWoken)
                {
                    LockSupport.unpark(thread);
                    hasWoken = true;
                }
                waiter.runListener();
            }
        }
    }

    /** Called by the replica thread in every iteration, with the first position that is not truncated. */
    public void onFirstPosition(final long position)
    {
        if (position != firstPosition)
        {
            firstPosition = position;
            wakeAll();
        }
    }

    /** Call this before a poll. A later truncation ends the wait that follows it. */
    void beginPoll(final Waiter waiter)
    {
        waiter.seenPosition = firstPosition;
    }

    /** Like {@link #await}, but runs a listener instead of blocking. Returns false if the wait is over already. */
    boolean watch(final Waiter waiter, final long seenThrough, final Runnable listener)
    {
        if (!waiter.isAdded)
        {
            add(waiter);
        }
        waiter.listener = listener;
        wakeAfter.accumulateAndGet(seenThrough, Math::min);
        return decidedThrough() <= seenThrough && !waiter.isRemoved;
    }

    /** Waits until a slot after the given one is decided, the log is truncated, or the waiter is removed. */
    void await(final Waiter waiter, final long seenThrough, final long maxNs)
    {
        if (!waiter.isAdded)
        {
            add(waiter);
        }
        waiter.thread = Thread.currentThread();
        try
        {
            wakeAfter.accumulateAndGet(seenThrough, Math::min);
            if (decidedThrough() <= seenThrough && firstPosition == waiter.seenPosition && fault == null &&
                !waiter.isRemoved)
            {
                LockSupport.parkNanos(this, maxNs);
            }
        }
        finally
        {
            waiter.thread = null;
            if (isRelayDue.getAndSet(false))
            {
                wakeAll();
            }
        }
    }

    private synchronized void add(final Waiter waiter)
    {
        waiter.isAdded = true;
        if (!waiter.isRemoved)
        {
            waiters = ArrayUtil.add(waiters, waiter);
        }
    }

    /** Ends the current wait and all later ones. Any thread may call this. */
    synchronized void remove(final Waiter waiter)
    {
        waiter.isRemoved = true;
        waiters = ArrayUtil.remove(waiters, waiter);
        LockSupport.unpark(waiter.thread);
        waiter.runListener();
    }

    private void wakeAll()
    {
        for (final Waiter waiter : waiters)
        {
            LockSupport.unpark(waiter.thread);
        }
    }

    /** Called when a fault has stopped the node, so that nothing more will be decided. */
    public void onFault(final Throwable cause)
    {
        fault = cause;
        wakeAll();
    }

    /** Called by the replica thread with whether it leads, or follows a live leader. */
    public void onLeader(final boolean hasLeader)
    {
        if (hasLeader != (leaderlessSinceNs == HAS_LEADER))
        {
            leaderlessSinceNs = hasLeader ? HAS_LEADER : clock.nanoTime();
        }
    }

    /** Whether this member has had no leader for a while, so that the others may decide slots without it. */
    boolean isCutOff()
    {
        final long sinceNs = leaderlessSinceNs;
        return sinceNs != HAS_LEADER && clock.nanoTime() - sinceNs >= CUT_OFF_NS;
    }

    /** Null while the node runs. */
    Throwable fault()
    {
        return fault;
    }
}
