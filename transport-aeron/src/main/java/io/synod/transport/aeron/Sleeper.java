// SPDX-License-Identifier: Apache-2.0
package io.synod.transport.aeron;

import java.lang.invoke.VarHandle;
import java.util.concurrent.locks.LockSupport;

import io.synod.annotation.Internal;

/** Lets one thread sleep while it has no work, and lets other threads wake it without losing a wake-up. */
@Internal
public class Sleeper
{
    /** The thread that has announced a sleep; null while it is working or polling. */
    private volatile Thread thread;

    // Called by the sleeping thread.

    /** Announces a sleep. Check for work once more after this call; any later work will wake this thread. */
    public final void prepare()
    {
        thread = Thread.currentThread();
    }

    /** Whether a sleep was announced; false after {@link #cancel}. */
    public final boolean isPrepared()
    {
        return thread != null;
    }

    /** Sleeps until another thread calls {@link #wake}, or the time has passed. */
    public void sleep(final long maxNs)
    {
        LockSupport.parkNanos(this, maxNs);
    }

    /** Returns false if it is known that nothing would have ended a sleep since the last call. Does not block. */
    boolean pollWakeUp()
    {
        return true;
    }

    /** Returns false if it is known that {@link #wake} has not been called since the last call. */
    boolean takeWakeUp()
    {
        return true;
    }

    /** Cancels an announced sleep, because the thread has found work. */
    public final void cancel()
    {
        if (thread != null)
        {
            thread = null;
        }
    }

    // Called by any thread.

    /** Wakes the thread if it has announced a sleep. Call this after publishing the work. */
    public void wake()
    {
        // With this memory barrier, a thread that is just announcing its sleep either sees the work, or is seen here.
        VarHandle.fullFence();
        recordWakeUp();
        final Thread sleeping = thread;
        if (sleeping == Thread.currentThread())
        {
            // The thread has created work for itself since it announced its sleep, so it must check again.
            thread = null;
        }
        else if (sleeping != null)
        {
            unpark(sleeping);
        }
    }

    /** Records a call of {@link #wake} for {@link #takeWakeUp}. */
    void recordWakeUp()
    {
        // This class keeps no record.
    }

    /** Ends a thread's current sleep, or its next sleep if it is awake. */
    void unpark(final Thread sleeping)
    {
        LockSupport.unpark(sleeping);
    }
}
