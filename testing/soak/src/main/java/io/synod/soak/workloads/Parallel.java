// SPDX-License-Identifier: Apache-2.0
package io.synod.soak.workloads;

import java.util.Collection;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;

/** Runs independent steps at the same time. Most steps of the soak test spend their time waiting. */
public final class Parallel
{
    /** One step. */
    public interface Step<T>
    {
        void run(T item) throws Exception;
    }

    private Parallel()
    {
    }

    /** Waits for all steps, and then throws the first failure. */
    public static <T> void forEach(final Collection<T> items, final Step<T> step) throws Exception
    {
        final List<Callable<T>> calls = items.stream().<Callable<T>>map(item -> () ->
        {
            step.run(item);
            return item;
        }).toList();
        final ExecutorService threads = Executors.newCachedThreadPool();
        try
        {
            for (final Future<T> each : threads.invokeAll(calls))
            {
                each.get();
            }
        }
        catch (final ExecutionException ex)
        {
            throw ex.getCause() instanceof Exception cause ? cause : ex;
        }
        finally
        {
            threads.shutdown();
        }
    }
}
