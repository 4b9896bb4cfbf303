// SPDX-License-Identifier: Apache-2.0
package io.synod.support;

import java.lang.System.Logger.Level;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Logs on a daemon thread, for threads that serve clients. A logger blocks when nobody reads the process's output. If
 * too many messages wait, new ones are dropped and counted.
 */
public final class BackgroundLog
{
    static final int MAX_WAITING = 1024;

    private static final String THREAD = "synod-log";
    private static final AtomicLong DROPPED = new AtomicLong();
    private static final ThreadPoolExecutor WRITER = new ThreadPoolExecutor(0, 1, 1, TimeUnit.SECONDS,
        new ArrayBlockingQueue<>(MAX_WAITING), new Daemon(THREAD), (task, executor) -> DROPPED.incrementAndGet());

    private BackgroundLog()
    {
    }

    public static void warn(final String message)
    {
        log(Level.WARNING, message, null);
    }

    /** Logs to {@code io.synod}. The cause may be null. */
    public static void log(final Level level, final String message, final Throwable cause)
    {
        final System.Logger logger = System.getLogger("io.synod");
        if (logger.isLoggable(level))
        {
            write(() -> logger.log(level, message, cause));
        }
    }

    /** Runs an action that writes a message, after the messages that are waiting. */
    public static void write(final Runnable action)
    {
        if (THREAD.equals(Thread.currentThread().getName()))
        {
            action.run();
            return;
        }
        WRITER.execute(() ->
        {
            action.run();
            final long dropped = WRITER.getQueue().isEmpty() ? DROPPED.getAndSet(0) : 0;
            if (dropped > 0)
            {
                warn(dropped + " messages were dropped, because the log's output was blocked or too slow");
            }
        });
    }

    /** Waits until the earlier messages are written, but at most a second. Keeps the interrupt status. */
    public static void flush()
    {
        final CountDownLatch written = new CountDownLatch(1);
        write(written::countDown);
        try
        {
            final boolean unused = written.await(1, TimeUnit.SECONDS);
        }
        catch (final InterruptedException ex)
        {
            Thread.currentThread().interrupt();
        }
    }
}
