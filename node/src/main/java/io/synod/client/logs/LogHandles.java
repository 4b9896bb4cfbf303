// SPDX-License-Identifier: Apache-2.0
package io.synod.client.logs;

import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.ReentrantLock;

import io.synod.Dependent;
import io.synod.SynodException;
import io.synod.client.futures.LogFutures;
import io.synod.failure.Reason;
import io.synod.handle.Closing;
import io.synod.handle.Handle;
import io.synod.handle.OpenHandles;

/** The appenders, queriers and subscriptions that were opened on a log, and are closed with it. */
public final class LogHandles
{
    /**
     * How long {@link Dependent}s have to finish their work before the connections close. It is shorter than the
     * timeout of {@code AtExit}. A limit is needed because a handler may be waiting for a request that ends only when
     * the connections close.
     */
    private static final long HANDOVER_NS = TimeUnit.SECONDS.toNanos(4);
    private static final long HANDLERS_NS = TimeUnit.SECONDS.toNanos(10);

    private final String log;
    private final List<Dependent> dependents = new CopyOnWriteArrayList<>();
    private final OpenHandles open = new OpenHandles();
    private final ReentrantLock closing = new ReentrantLock();
    private volatile boolean isClosed;

    /** {@code log} names the log in error messages. */
    LogHandles(final String log)
    {
        this.log = log;
    }

    /** Registers a handle for {@link #close}. It is closed even if another thread is closing the log concurrently. */
    public <T extends Handle> T register(final T handle)
    {
        open.add(handle);
        if (isClosed)
        {
            handle.close();
            refuseIfClosed();
        }
        return handle;
    }

    /** Called when a handle has released its resources. */
    public void remove(final Handle handle)
    {
        open.remove(handle);
    }

    /** Makes {@link #close} close the dependent first. Returns an action that cancels the registration. */
    public Runnable closeFirst(final Dependent dependent)
    {
        dependents.add(dependent);
        return () -> dependents.remove(dependent);
    }

    private void closeDependents(final long timeoutNs)
    {
        final long deadlineNs = System.nanoTime() + timeoutNs;
        dependents.forEach(Dependent::beginClose);
        dependents.forEach(dependent -> dependent.finishClose(deadlineNs));
    }

    public void refuseIfClosed()
    {
        if (isClosed)
        {
            throw new SynodException(Reason.CLOSED, log + " was closed");
        }
    }

    /** True once {@link #close} has begun. */
    public boolean isClosed()
    {
        return isClosed;
    }

    /** Closes the log's futures, all handles and then {@code rest}, which may be null. Later calls only wait. */
    void close(final LogFutures futures, final AutoCloseable rest)
    {
        final boolean isHandling = open.isHandling() || futures.isInCallback();
        if (!isClosed)
        {
            closeDependents(HANDOVER_NS);
        }
        if (!isHandling)
        {
            closing.lock();
        }
        else if (!closing.tryLock())
        {
            // Do not wait for the lock, because the thread that is closing the log may be waiting for this handler.
            return;
        }
        try
        {
            if (!isClosed)
            {
                isClosed = true;
                Closing.closeAll(futures, open::closeAll, rest);
            }
        }
        finally
        {
            closing.unlock();
        }
        if (!isHandling)
        {
            // A handler skips these waits, as it would wait for itself. Its connection closes when it returns.
            open.awaitReleased();
            closeDependents(HANDLERS_NS);
            futures.awaitCallbacks();
        }
    }
}
