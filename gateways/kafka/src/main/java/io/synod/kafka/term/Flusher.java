// SPDX-License-Identifier: Apache-2.0
package io.synod.kafka.term;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.function.Supplier;

import io.synod.support.Futures;

/**
 * Runs an asynchronous action, such as storing the latest state, one run at a time. All calls to {@link #flush} during
 * a run are served by a single further run.
 */
public final class Flusher
{
    private final Supplier<CompletableFuture<Void>> action;
    private boolean isRunning;
    /** The result of the next run, or null if none has been requested. */
    private CompletableFuture<Void> next;

    public Flusher(final Supplier<CompletableFuture<Void>> action)
    {
        this.action = action;
    }

    public boolean isIdle()
    {
        return !isRunning;
    }

    /** Requests a run that starts after this call, and returns its result. */
    public CompletableFuture<Void> flush()
    {
        final CompletableFuture<Void> result = next == null ? new CompletableFuture<>() : next;
        next = result;
        runIfDue();
        return result;
    }

    private void runIfDue()
    {
        if (isRunning || next == null)
        {
            return;
        }
        final CompletableFuture<Void> result = next;
        next = null;
        isRunning = true;
        final Future<?> unused = Futures.attempt(action).whenComplete((done, ex) ->
        {
            isRunning = false;
            if (ex == null)
            {
                result.complete(null);
            }
            else
            {
                result.completeExceptionally(ex);
            }
            runIfDue();
        });
    }
}
