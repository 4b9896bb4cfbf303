// SPDX-License-Identifier: Apache-2.0
package io.synod.client.loop;

import java.lang.invoke.VarHandle;
import java.util.Optional;
import java.util.concurrent.locks.LockSupport;

import org.agrona.LangUtil;

import io.synod.SynodException;

/** The loop's side of an appender, querier or subscription. Any thread may call the methods that are not protected. */
public abstract class HandleTask extends LoopTask
{
    /** Null for the main log. */
    protected final LogRoute route;

    /** Null until a subscription has connected. */
    volatile WaitWatch waits;

    private volatile boolean isClosing;
    private volatile Throwable failure;
    private volatile Thread waiter;

    protected HandleTask(final ClientLoop loop, final LogRoute route)
    {
        super(loop);
        this.route = route;
    }

    @Override
    protected void onFailure(final Throwable cause)
    {
        failure = cause;
        wakeWaiter();
    }

    @Override
    protected void onOpenFailure(final Throwable cause)
    {
        // Polls throw until the channels open again.
        wakeWaiter();
    }

    /** Throws if the node, the transport, the log or this task has failed. */
    public final void refuseIfFailed()
    {
        loop.refuseIfStopped();
        if (route != null)
        {
            route.refuseIfFailed();
        }
        if (failure != null)
        {
            LangUtil.rethrowUnchecked(failure);
        }
    }

    final Optional<SynodException> stall()
    {
        return waits == null ? Optional.empty() : waits.stall();
    }

    final boolean hasFailed()
    {
        return failure != null || route != null && route.hasFailed();
    }

    /** Makes the task say goodbye to the members, and finish. Does not wait. */
    public final void beginClose()
    {
        isClosing = true;
        signal();
        wakeWaiter();
    }

    public final boolean isClosing()
    {
        return isClosing;
    }

    /** As {@link #beginClose}, but waits until the task has finished. */
    public final void close()
    {
        beginClose();
        loop.awaitClosed(this::isFinished);
    }

    /** Makes the loop unpark the caller when there is news. Check for news afterward. Returns how long to park. */
    final long beginWait()
    {
        waiter = Thread.currentThread();
        return isClosing || hasFailed() ? 0 : loop.host().maxParkNs();
    }

    final void endWait()
    {
        waiter = null;
    }

    /** Call this after publishing the news. */
    void wakeWaiter()
    {
        // A thread that is beginning to wait either sees the news, or is seen here.
        VarHandle.fullFence();
        LockSupport.unpark(waiter);
    }
}
