// SPDX-License-Identifier: Apache-2.0
package io.synod.client.loop;

import java.util.concurrent.atomic.AtomicBoolean;

/**
 * Something that a {@link ClientLoop} runs, with at most one connection at a time. The loop <i>visits</i> a task when
 * it was signalled, when it has received a frame, and when its timers may be due. A task without a connection has no
 * timers, and costs nothing. Only the loop calls the protected methods, which must neither block nor run application
 * code.
 */
public abstract class LoopTask
{
    protected final ClientLoop loop;

    // These belong to the Schedule.
    final AtomicBoolean isSignalled = new AtomicBoolean();
    LoopTask nextSignalled;
    LoopTask nextReady;
    LoopTask nextTimed;
    boolean isReady;
    boolean isTimed;

    /** Null while the task has none. */
    ClientConnection connection;
    /** What the task fails with at its next visit; null while it works. */
    Throwable thrown;

    private volatile boolean isFinished;

    protected LoopTask(final ClientLoop loop)
    {
        this.loop = loop;
    }

    /** Makes the loop visit this task. Any thread may call this, after it has published the work. */
    public final void signal()
    {
        loop.signal(this);
    }

    /** Whether the loop will never visit this task again. Any thread may call this. */
    public final boolean isFinished()
    {
        return isFinished;
    }

    /** Ends this task, and closes its connection. */
    protected final void finish()
    {
        try
        {
            if (connection != null)
            {
                connection.close();
            }
        }
        finally
        {
            isFinished = true;
        }
    }

    /** Makes this task fail at its next visit. */
    protected final void fail(final Throwable failure)
    {
        thrown = failure;
    }

    /** Called before each frame and each visit, while the task has a connection. */
    protected abstract void onTime(long nowNs);

    /** Does the task's work, and returns a work count. The task is visited again unless that is 0. */
    protected abstract int work(long nowNs);

    /** Whether the task waits for a member, so that its timers must be checked every few milliseconds. */
    protected abstract boolean isBusy();

    /** Called if the task has thrown, or the loop has ended. The task is then finished. */
    protected abstract void onFailure(Throwable failure);

    /** Called when an attempt to open the channels has failed. The loop keeps trying while there are connections. */
    protected abstract void onOpenFailure(Throwable failure);
}
