// SPDX-License-Identifier: Apache-2.0
package io.synod.kafka.cluster;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.function.Supplier;

import io.synod.support.Futures;

/** Runs a task on demand, one run at a time. Callers that arrive during a run share the next one. Thread-safe. */
public final class SharedRuns
{
    private final Supplier<CompletableFuture<Void>> task;
    private CompletableFuture<Void> next;
    private boolean isRunning;

    public SharedRuns(final Supplier<CompletableFuture<Void>> task)
    {
        this.task = task;
    }

    /** Returns the result of a run that starts during or after this call. */
    public CompletableFuture<Void> next()
    {
        final CompletableFuture<Void> result;
        synchronized (this)
        {
            next = next == null ? new CompletableFuture<>() : next;
            result = next.copy();
            if (isRunning)
            {
                return result;
            }
            isRunning = true;
        }
        runNext();
        return result;
    }

    private void runNext()
    {
        final CompletableFuture<Void> run;
        synchronized (this)
        {
            run = next;
            next = null;
            isRunning = run != null;
        }
        if (run != null)
        {
            final Future<?> unused = Futures.attempt(task)
                .handle((done, ex) -> ex == null ? run.complete(null) : run.completeExceptionally(ex))
                .thenRun(this::runNext);
        }
    }
}
