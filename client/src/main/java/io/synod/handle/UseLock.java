// SPDX-License-Identifier: Apache-2.0
package io.synod.handle;

import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;

/**
 * Lets one thread at a time use a resource, and none after it was closed. {@link #close} waits until another thread
 * ends its use. If the closing thread is itself using the resource, the resource is closed when that use ends.
 * <p>
 * A <i>visit</i> is a short use that runs no application code. Other threads wait for its end instead of being refused.
 */
public final class UseLock
{
    private static final int IDLE = 0;
    private static final int USED = 1;
    private static final int CLOSED = 2;
    private static final int VISITED = 3;
    private static final int SPINS = 200;
    private static final long PARK_NS = 200_000;

    private final AtomicInteger state = new AtomicInteger(IDLE);
    /**
     * The thread that uses the resource. It need not be volatile: a thread compares it only with itself, and sees
     * itself here only after its own write.
     */
    private Thread owner;
    private boolean isClosing;
    /** Set by the first {@link #close} outside a use. It blocks new uses, so that polling cannot starve the close. */
    private final AtomicBoolean isCloseWanted = new AtomicBoolean();

    /** Begins a use. Returns false if the resource is closed, or in use by any thread, this one included. */
    public boolean tryUse()
    {
        if (!tryEnter(USED))
        {
            return false;
        }
        owner = Thread.currentThread();
        return true;
    }

    /** Begins a visit. Returns false in the same cases as {@link #tryUse}. Visits must not be nested. */
    public boolean tryVisit()
    {
        return tryEnter(VISITED);
    }

    public void endVisit()
    {
        state.setRelease(IDLE);
    }

    private boolean tryEnter(final int next)
    {
        for (long attempt = 0; !isCloseWanted.get(); attempt++)
        {
            final int found = state.compareAndExchange(IDLE, next);
            if (found != VISITED)
            {
                return found == IDLE;
            }
            pause(attempt);
        }
        return false;
    }

    /** Spins, then parks, because the other thread may be a virtual thread that needs this one's carrier. */
    private static void pause(final long attempt)
    {
        if (attempt < SPINS)
        {
            Thread.onSpinWait();
            return;
        }
        final boolean wasInterrupted = Thread.interrupted();
        LockSupport.parkNanos(PARK_NS);
        Interrupts.restore(wasInterrupted);
    }

    /** Whether the calling thread is between {@link #tryUse} and {@link #endUse}. */
    public boolean isMine()
    {
        return owner == Thread.currentThread();
    }

    /** Whether the resource was closed during the current use. Only the using thread may call this. */
    public boolean isClosing()
    {
        return isClosing;
    }

    public boolean isClosed()
    {
        return state.getAcquire() == CLOSED;
    }

    /** Whether the resource is closed, or will be when the current use ends. */
    public boolean isEnding()
    {
        return isCloseWanted.get() || isClosed() || isMine() && isClosing;
    }

    /** Ends a use. Returns true if the resource was closed during this use, so that the caller must release it. */
    public boolean endUse()
    {
        // Read the flag before the release. Afterward, the next user may set it, and both would release the resource.
        final boolean wasClosed = isClosing;
        owner = null;
        state.setRelease(wasClosed ? CLOSED : IDLE);
        return wasClosed;
    }

    /**
     * Prevents further uses, and waits for the current use unless it is the caller's own. Returns true for exactly one
     * caller, which must release the resources. Returns false if the resource was already closed, or will be closed at
     * the end of the caller's own use.
     */
    public boolean close()
    {
        if (isMine())
        {
            isClosing = true;
            return false;
        }
        final boolean isFirst = isCloseWanted.compareAndSet(false, true);
        for (long attempt = 0; !isFirst || !state.compareAndSet(IDLE, CLOSED); attempt++)
        {
            if (isClosed())
            {
                return false;
            }
            pause(attempt);
        }
        return true;
    }
}
