// SPDX-License-Identifier: Apache-2.0
package io.synod.support;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/**
 * Signals that a listener or sink has stopped. The application gets a separate future, so that neither its callbacks
 * nor a cancellation can affect Synod's waiting threads. Thread-safe.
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

    /** Records the stop, without running application code. {@code failure} is null for a normal stop. */
    public void onStopped(final Throwable failure)
    {
        stopped.complete(failure);
    }

    public boolean isStopped()
    {
        return stopped.isDone();
    }

    /** Waits for the stop, and returns the failure that caused it; null if there was none. */
    public Throwable join()
    {
        return stopped.join();
    }

    /** Waits for the stop, ignoring interrupts. Returns false if the timeout expired first. */
    public boolean await(final long timeoutNs)
    {
        stopped.copy().completeOnTimeout(null, timeoutNs, TimeUnit.NANOSECONDS).join();
        return isStopped();
    }

    /** Waits for the stop, and then completes the application's future. */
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
