// SPDX-License-Identifier: Apache-2.0
package io.synod.support;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/**
 * The end of a listener or sink. The application gets a separate future, so that neither its callbacks nor a
 * cancellation can affect the threads that wait for the end. Thread-safe.
 */
public final class Termination
{
    /** Completes with the failure, or null. */
    private final CompletableFuture<Throwable> stopped = new CompletableFuture<>();
    private final CompletableFuture<Void> completion = new CompletableFuture<>();

    /** The application's future. */
    public CompletableFuture<Void> completion()
    {
        return completion;
    }

    /** Records the end, and runs no application code. The failure is null for a normal end. */
    public void onStopped(final Throwable failure)
    {
        stopped.complete(failure);
    }

    public boolean isStopped()
    {
        return stopped.isDone();
    }

    /** Waits for the end, and returns its failure; null if there was none. */
    public Throwable join()
    {
        return stopped.join();
    }

    /** Waits for the end, ignoring interrupts. Returns false if the timeout expired first. */
    public boolean await(final long timeoutNs)
    {
        stopped.copy().completeOnTimeout(null, timeoutNs, TimeUnit.NANOSECONDS).join();
        return isStopped();
    }

    /** Waits for the end, and then completes the application's future. */
    public void complete()
    {
        if (join() == null)
        {
            completion.complete(null);
        }
        else
        {
            completion.completeExceptionally(join());
        }
    }
}
