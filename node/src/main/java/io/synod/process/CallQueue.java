// SPDX-License-Identifier: Apache-2.0
package io.synod.process;

import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;

import org.agrona.ErrorHandler;

import io.synod.support.Daemon;

/**
 * Calls application code sequentially, on a daemon thread that exists only while there are calls. A blocking call
 * delays only its own queue. At most {@link #LIMIT} calls are queued; beyond that the oldest are dropped.
 */
final class CallQueue
{
    static final int LIMIT = 64;

    private final ErrorHandler errors;
    private final ThreadPoolExecutor executor;

    /** Exceptions of calls go to {@code errors}, and the next calls still run. */
    CallQueue(final String threadName, final ErrorHandler errors)
    {
        this.errors = errors;
        executor = new ThreadPoolExecutor(1, 1, 1, TimeUnit.SECONDS, new ArrayBlockingQueue<>(LIMIT),
            new Daemon(threadName), new ThreadPoolExecutor.DiscardOldestPolicy());
        executor.allowCoreThreadTimeOut(true);
    }

    void add(final Runnable call)
    {
        executor.execute(() ->
        {
            try
            {
                call.run();
            }
            catch (final Throwable ex)
            {
                errors.onError(ex);
            }
        });
    }

    /** Rejects further calls, and waits at most a second for the queued ones. */
    void close()
    {
        executor.shutdown();
        try
        {
            executor.awaitTermination(1, TimeUnit.SECONDS);
        }
        catch (final InterruptedException ex)
        {
            Thread.currentThread().interrupt();
        }
    }
}
