// SPDX-License-Identifier: Apache-2.0
package io.synod.transport.aeron;

import java.util.concurrent.ThreadFactory;

import io.synod.annotation.Internal;

/** Creates daemon threads with a given name, and waits for threads to end. */
@Internal
public record Daemon(String name) implements ThreadFactory
{
    @Override
    public Thread newThread(final Runnable task)
    {
        final Thread thread = new Thread(task, name);
        thread.setDaemon(true);
        return thread;
    }

    public static void start(final String name, final Runnable task)
    {
        new Daemon(name).newThread(task).start();
    }

    /** As {@link Thread#join(long)}, but an interrupt only ends the wait, and stays set. */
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
