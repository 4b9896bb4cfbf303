// SPDX-License-Identifier: Apache-2.0
package io.synod.support;

import java.util.concurrent.ThreadFactory;

/** Creates daemon threads with a given name, and waits for threads to end. */
public record Daemon(String name) implements ThreadFactory
{
    /** The name of the threads that run the callbacks of futures. */
    public static final String CALLBACKS = "synod-callbacks";

    @Override
    public Thread newThread(final Runnable task)
    {
        final Thread thread = new Thread(task, name);
        thread.setDaemon(true);
        return thread;
    }

    public static Thread start(final String name, final Runnable task)
    {
        final Thread thread = new Daemon(name).newThread(task);
        thread.start();
        return thread;
    }

    /** Waits until the thread has ended, even if the caller is interrupted. The interrupt status is preserved. */
    public static void joinUninterruptibly(final Thread thread)
    {
        boolean isInterrupted = false;
        while (thread.isAlive())
        {
            try
            {
                thread.join();
            }
            catch (final InterruptedException ex)
            {
                isInterrupted = true;
            }
        }
        if (isInterrupted)
        {
            Thread.currentThread().interrupt();
        }
    }

    /** Like {@link Thread#join(long)}, but if interrupted, returns with the interrupt status set. */
    public static void join(final Thread thread, final long timeoutMs)
    {
        try
        {
            thread.join(timeoutMs);
        }
        catch (final InterruptedException ex)
        {
            Thread.currentThread().interrupt();
        }
    }
}
