// SPDX-License-Identifier: Apache-2.0
package io.synod.client.aeron;

import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

import io.synod.client.loop.ClientLoop;
import io.synod.handle.Interrupts;
import io.synod.transport.aeron.Sleeper;

/**
 * Lets the application own a loop: it takes a step in each poll, and while a call blocks. There is no hand-off. A
 * future must complete even if nobody polls, so the thread takes over while futures are outstanding.
 */
public final class CallerHost extends LoopThread
{
    private static final long FIRST_PARK_NS = 1_000L;
    private static final long MAX_PARK_NS = 1_000_000L;
    /** How often the thread checks whether it is still needed. A series of futures thus shares one thread. */
    private static final long REVIEW_NS = TimeUnit.SECONDS.toNanos(1);

    private final boolean hasThread;
    /** Null while the thread is not needed. */
    private volatile BooleanSupplier hasFutures;
    private volatile long parkNs = FIRST_PARK_NS;
    /** Only for the thread. */
    private long reviewedNs;

    /** The parameters are as for {@link LoopThread}. */
    public CallerHost(final ClientLoop loop, final Supplier<Sleeper> sleepers)
    {
        this(loop, sleepers, true);
    }

    /** Creates a host that never starts the thread. Its users must wait for each future in {@link ClientLoop#await}. */
    public CallerHost(final ClientLoop loop)
    {
        this(loop, () -> null, false);
    }

    private CallerHost(final ClientLoop loop, final Supplier<Sleeper> sleepers, final boolean hasThread)
    {
        super(loop, sleepers);
        this.hasThread = hasThread;
        reviewedNs = loop.nanoTime() - REVIEW_NS;
    }

    @Override
    public void runWhile(final BooleanSupplier condition)
    {
        if (hasThread)
        {
            hasFutures = condition;
            wake();
        }
    }

    @Override
    boolean isNeeded()
    {
        return hasFutures != null && super.isNeeded();
    }

    @Override
    void afterStep()
    {
        final BooleanSupplier condition = hasFutures;
        if (condition != null && loop.nanoTime() - reviewedNs >= REVIEW_NS)
        {
            reviewedNs = loop.nanoTime();
            // Reset it first. The condition then sees a new future, or that future's caller sets the field again.
            hasFutures = null;
            boolean holds = true;
            try
            {
                holds = condition.getAsBoolean();
            }
            finally
            {
                if (holds)
                {
                    hasFutures = condition;
                }
            }
        }
    }

    @Override
    public int poll()
    {
        if (!isOwned.compareAndSet(false, true))
        {
            return 0;
        }
        // The transport would close its files and sockets if it saw the application's interrupt.
        final boolean wasInterrupted = Thread.interrupted();
        try
        {
            return loop.doWork();
        }
        finally
        {
            isOwned.set(false);
            Interrupts.restore(wasInterrupted);
            // A future that was added during this step could not start the thread.
            startIfNeeded();
        }
    }

    @Override
    public void park(final long maxNs)
    {
        if (poll() > 0)
        {
            parkNs = FIRST_PARK_NS;
            return;
        }
        final long napNs = parkNs;
        parkNs = Math.min(2 * napNs, MAX_PARK_NS);
        LockSupport.parkNanos(this, Math.min(napNs, maxNs));
    }

    @Override
    public long maxParkNs()
    {
        return MAX_PARK_NS;
    }
}
