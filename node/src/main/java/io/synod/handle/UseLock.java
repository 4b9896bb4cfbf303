// SPDX-License-Identifier: Apache-2.0
package io.synod.handle;

import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;

/**
 * Lets one thread at a time use a resource, and none after it was closed. {@link #close} waits until another thread
 * ends its use. If the caller uses the resource itself, it is closed when that use ends.
 */
public final class UseLock
{
    private static final int IDLE = 0;
    private static final int USED = 1;
    private static final int CLOSED = 2;
    private static final VarHandle STATE;

    static
    {
        try
        {
            STATE = MethodHandles.lookup().findVarHandle(UseLock.class, "state", int.class);
        }
        catch (final ReflectiveOperationException ex)
        {
            throw new ExceptionInInitializerError(ex);
        }
    }

    @SuppressWarnings("UnusedVariable") // Used through STATE.
    private int state;
    /**
     * The thread that uses the resource. A plain field is enough: a thread reads its own id only if it has written it.
     */
    private Thread owner;
    private boolean isClosing;

    /** Begins a use. Returns false if it is closed, or in use by any thread, this one included. */
    public boolean tryUse()
    {
        if (!STATE.compareAndSet(this, IDLE, USED))
        {
            return false;
        }
        owner = Thread.currentThread();
        return true;
    }

    /** Whether the calling thread is between {@link #tryUse} and {@link #endUse}. */
    public boolean isMine()
    {
        return owner == Thread.currentThread();
    }

    /** Whether it was closed during the present use, whose end then closes it. Only for the thread that uses it. */
    public boolean isClosing()
    {
        return isClosing;
    }

    public boolean isClosed()
    {
        return (int)STATE.getAcquire(this) == CLOSED;
    }

    /** Ends a use. Returns true if it was closed during this use: then the caller releases the resources. */
    public boolean endUse()
    {
        owner = null;
        STATE.setRelease(this, isClosing ? CLOSED : IDLE);
        return isClosing;
    }

    /**
     * Prevents further uses, and waits for the present one unless it is the caller's own. Returns true for exactly one
     * caller, which releases the resources; false if it was closed already, or will be at the end of the caller's own
     * use.
     */
    public boolean close()
    {
        if (isMine())
        {
            isClosing = true;
            return false;
        }
        while (!STATE.compareAndSet(this, IDLE, CLOSED))
        {
            if (isClosed())
            {
                return false;
            }
            Thread.onSpinWait();
        }
        return true;
    }
}
