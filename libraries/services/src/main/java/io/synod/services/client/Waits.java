// SPDX-License-Identifier: Apache-2.0
package io.synod.services.client;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

import io.synod.SynodException;
import io.synod.failure.Reason;
import io.synod.support.Causes;

/** Waits for a client's futures, and creates its background threads. */
public final class Waits
{
    private static final long IDLE_SECONDS = 5;

    private Waits()
    {
    }

    /** Returns a future's result, or throws its failure. {@code what} names the call for messages. */
    public static <R> R forResult(
        final CompletableFuture<R> future, final Duration timeout, final String what, final boolean isCommand)
        throws Exception
    {
        final String outcome = isCommand ? ", and may still be executed" : "";
        try
        {
            return future.get(TimeUnit.NANOSECONDS.convert(timeout), TimeUnit.NANOSECONDS);
        }
        catch (final ExecutionException ex)
        {
            if (ex.getCause() instanceof Error error)
            {
                throw error;
            }
            throw ex.getCause() instanceof Exception cause ? cause : ex;
        }
        catch (final TimeoutException ex)
        {
            future.cancel(false);
            throw new SynodException(Reason.TIMED_OUT, what + " has no response after " + timeout.toMillis() + " ms" +
                outcome + ": check the cluster with synod doctor", ex);
        }
        catch (final InterruptedException ex)
        {
            Thread.currentThread().interrupt();
            final String message = what + " was interrupted" + outcome;
            throw isCommand ? SynodException.unsafeToRetry(Reason.INTERRUPTED, message, ex) :
                new SynodException(Reason.INTERRUPTED, message, ex);
        }
    }

    /** Like {@link #forResult}, for a call that declares no exception. */
    static <R> R unchecked(
        final CompletableFuture<R> future, final Duration timeout, final String what, final boolean isCommand)
    {
        try
        {
            return forResult(future, timeout, what, isCommand);
        }
        catch (final RuntimeException ex)
        {
            throw ex;
        }
        catch (final Exception ex)
        {
            throw SynodException.unsafeToRetry(Causes.reasonOf(ex), what + " has failed: " + ex, ex);
        }
    }

    /** Returns an executor with one daemon thread, which exits while there is nothing to do. */
    public static ScheduledThreadPoolExecutor newExecutor(final String name)
    {
        final ScheduledThreadPoolExecutor executor = new ScheduledThreadPoolExecutor(1, task ->
        {
            final Thread thread = new Thread(task, name);
            thread.setDaemon(true);
            return thread;
        });
        executor.setKeepAliveTime(IDLE_SECONDS, TimeUnit.SECONDS);
        executor.allowCoreThreadTimeOut(true);
        executor.setRemoveOnCancelPolicy(true);
        return executor;
    }
}
