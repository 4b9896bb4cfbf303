// SPDX-License-Identifier: Apache-2.0
package io.synod.xa;

import java.lang.System.Logger.Level;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;

import io.synod.failure.Reason;
import io.synod.support.Daemon;

/**
 * A daemon thread that runs a task repeatedly, at a fixed interval. The task runs sooner if the worker is woken, or if
 * the last run failed or left work to do.
 */
final class Worker
{
    private static final long MIN_RETRY_NS = TimeUnit.MILLISECONDS.toNanos(100);
    private static final long MAX_RETRY_NS = TimeUnit.SECONDS.toNanos(1);
    private static final long CLOSE_MS = 5000;

    private final Semaphore wakeUps = new Semaphore(0);
    private final Task task;
    private final long intervalNs;
    private final Thread thread;
    private volatile boolean isClosed;

    interface Task
    {
        /** Returns whether no work remains. */
        boolean run() throws Exception;

        /** Called last, on the worker's thread. */
        void onClose();
    }

    Worker(final String name, final Task task, final long intervalNs)
    {
        this.task = task;
        this.intervalNs = intervalNs;
        thread = new Daemon(name).newThread(this::run);
    }

    void start()
    {
        thread.start();
    }

    void wake()
    {
        wakeUps.release();
    }

    private void run()
    {
        long retryNs = MIN_RETRY_NS;
        boolean isFailing = false;
        Reason lastReason = null;
        while (!isClosed)
        {
            wakeUps.drainPermits();
            boolean isDone = false;
            try
            {
                isDone = task.run();
                isFailing = false;
            }
            catch (final Throwable ex)
            {
                final Reason reason = XaErrors.reasonOf(ex);
                if ((!isFailing || reason != lastReason) && !isClosed)
                {
                    DecisionLog.LOG.log(Level.WARNING, thread.getName() + " keeps trying: " + XaErrors.describe(ex));
                }
                isFailing = true;
                lastReason = reason;
            }
            await(isDone ? intervalNs : Math.min(intervalNs, retryNs));
            retryNs = isDone ? MIN_RETRY_NS : Math.min(2 * retryNs, MAX_RETRY_NS);
        }
        task.onClose();
    }

    private void await(final long timeoutNs)
    {
        try
        {
            final boolean unused = isClosed || wakeUps.tryAcquire(timeoutNs, TimeUnit.NANOSECONDS);
        }
        catch (final InterruptedException ex)
        {
            // The caller checks whether this worker was closed.
        }
    }

    void stop()
    {
        isClosed = true;
        wake();
        thread.interrupt();
    }

    /** Waits a few seconds for a stopped worker, which may be blocked in a driver. */
    void join()
    {
        Daemon.join(thread, CLOSE_MS);
    }
}
