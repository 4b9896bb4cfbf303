// SPDX-License-Identifier: Apache-2.0
package io.synod.client.loop;

import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.LockSupport;

import io.synod.handle.Interrupts;

/** Lets the application own a loop: it takes a step in each poll, and while a call blocks. There is no hand-off. */
public final class CallerHost implements LoopHost
{
    static final long MAX_PARK_NS = 1_000_000L;

    private static final long FIRST_PARK_NS = 1_000L;

    private final ClientLoop loop;
    /** A second thread, such as one that closes the client, must not step at the same time. */
    private final AtomicBoolean isStepping = new AtomicBoolean();
    private volatile long parkNs = FIRST_PARK_NS;

    public CallerHost(final ClientLoop loop)
    {
        this.loop = loop;
    }

    @Override
    public void wake()
    {
        // The next poll finds the work.
    }

    @Override
    public int poll()
    {
        if (!isStepping.compareAndSet(false, true))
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
            isStepping.setRelease(false);
            Interrupts.restore(wasInterrupted);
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
    public boolean runsOnCallers()
    {
        return true;
    }
}
