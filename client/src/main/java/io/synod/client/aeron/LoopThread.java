// SPDX-License-Identifier: Apache-2.0
package io.synod.client.aeron;

import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Supplier;

import org.agrona.concurrent.IdleStrategy;

import io.synod.client.loop.ClientLoop;
import io.synod.client.loop.LoopHost;
import io.synod.support.Daemon;
import io.synod.support.Uncaught;
import io.synod.transport.aeron.NapIdleStrategy;
import io.synod.transport.aeron.Sleeper;

/** Runs a loop on a daemon thread. The thread starts with the first task, and exits when the loop is idle. */
public sealed class LoopThread implements LoopHost permits CallerHost
{
    public static final String NAME = "synod-client";

    /** The longest sleep while requests are in flight. */
    private static final long MAX_NAP_NS = 4_000_000L;
    /** The longest sleep if nothing wakes the thread when a datagram arrives. */
    private static final long POLLING_NAP_NS = 1_000_000L;
    /** The longest sleep without requests. The thread may run the media driver, whose heartbeats are 100 ms apart. */
    private static final long REST_NS = 50_000_000L;

    final ClientLoop loop;
    /** Whether the thread is running, or a caller of {@link CallerHost} is taking a step. */
    final AtomicBoolean isOwned = new AtomicBoolean();

    private final Supplier<Sleeper> sleepers;
    private final Sleeper plain = new Sleeper();
    private volatile Sleeper sleeper = plain;

    /** Starts no thread yet. {@code sleepers} returns the sleeper that arriving frames wake, or null. */
    public LoopThread(final ClientLoop loop, final Supplier<Sleeper> sleepers)
    {
        this.loop = loop;
        this.sleepers = sleepers;
    }

    @Override
    public void wake()
    {
        startIfNeeded();
        sleeper.wake();
    }

    /** Starts the thread too, in case the system could not create it at the last {@link #wake}. */
    @Override
    public void park(final long maxNs)
    {
        startIfNeeded();
        LoopHost.super.park(maxNs);
    }

    boolean isNeeded()
    {
        return !loop.isIdle();
    }

    /** Runs on the thread. */
    void afterStep()
    {
        // Only a host that lends the loop to its callers has more to do.
    }

    final void startIfNeeded()
    {
        if (isOwned.get() || !isNeeded() || !isOwned.compareAndSet(false, true))
        {
            return;
        }
        try
        {
            Daemon.start(NAME, this::run);
        }
        catch (final OutOfMemoryError ex)
        {
            isOwned.set(false);
            throw ex;
        }
    }

    private void run()
    {
        IdleStrategy idle = null;
        while (true)
        {
            try
            {
                final int workCount = loop.doWork();
                afterStep();
                if (!isNeeded() && tryExit())
                {
                    return;
                }
                idle = follow(idle);
                idle.idle(workCount);
                // Nothing is meant to interrupt this thread, and the flag would end every sleep at once.
                Thread.interrupted();
            }
            catch (final OutOfMemoryError ex)
            {
                LockSupport.parkNanos(this, MAX_NAP_NS);
            }
            catch (final RuntimeException ex)
            {
                // The selector has failed. Every request would wait forever if this thread ended.
                Uncaught.report(ex);
                LockSupport.parkNanos(this, REST_NS);
            }
        }
    }

    private boolean tryExit()
    {
        sleeper.cancel();
        isOwned.set(false);
        // A signal that came before the line above has not started another thread.
        return !isNeeded() || !isOwned.compareAndSet(false, true);
    }

    /** Returns the idle strategy for the current sleeper, which changes when the channels open or close. */
    private IdleStrategy follow(final IdleStrategy current)
    {
        final Sleeper woken = sleepers.get();
        final Sleeper next = woken == null ? plain : woken;
        if (current != null && next.equals(sleeper))
        {
            return current;
        }
        sleeper.cancel();
        sleeper = next;
        return woken == null ? new NapIdleStrategy(next, POLLING_NAP_NS) :
            new NapIdleStrategy(next, MAX_NAP_NS).resting(
                Math.min(REST_NS, loop.times().keepAliveIntervalNs() / 4), workCount -> !loop.isResting());
    }
}
