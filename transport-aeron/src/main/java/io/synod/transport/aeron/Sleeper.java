// SPDX-License-Identifier: Apache-2.0
package io.synod.transport.aeron;

import java.lang.invoke.VarHandle;
import java.util.concurrent.locks.LockSupport;

import io.synod.annotation.Internal;

/** A thread that sleeps while there is nothing for it to do, and that another one wakes when there is. */
@Internal
public class Sleeper
{
    /** Null while the thread is at work, or looks for some without sleeping. */
    private volatile Thread thread;

    // Called by the thread that sleeps.

    /** Announces a sleep. Look once more for work after that: what comes later wakes this thread. */
    public final void prepare()
    {
        thread = Thread.currentThread();
    }

    /** Whether a sleep was announced; false after {@link #rise}. */
    public final boolean isPrepared()
    {
        return thread != null;
    }

    /** Sleeps until another thread calls {@link #wake}. */
    public void sleep(final long mostNs)
    {
        LockSupport.parkNanos(this, mostNs);
    }

    /** There is work. */
    public final void rise()
    {
        if (thread != null)
        {
            thread = null;
        }
    }

    // Called by any thread.

    /** There is work for the thread. Call this after it was made visible. */
    public void wake()
    {
        // The work must be seen by a thread that announces its sleep just now.
        VarHandle.fullFence();
        final Thread sleeping = thread;
        if (sleeping == Thread.currentThread())
        {
            // It has found work since it announced its sleep, and looks once more.
            thread = null;
        }
        else if (sleeping != null)
        {
            rouse(sleeping);
        }
    }

    /** Ends the present sleep of a thread, or else its next one. */
    void rouse(final Thread sleeping)
    {
        LockSupport.unpark(sleeping);
    }
}
