// SPDX-License-Identifier: Apache-2.0
package io.synod.transactions;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;

import io.synod.failure.Reason;

/** A transaction or a snapshot read, from its start to its result. The {@link StoreClient} checks its deadline. */
abstract class Run<T>
{
    final CompletableFuture<T> result = new CompletableFuture<>();
    final StoreClient client;
    final long timeoutNs;
    /** The executor that completes the result, and therefore runs the caller's callbacks. */
    final Executor callbacks;

    private final long startNs;

    Run(final StoreClient client, final long timeoutNs, final Executor callbacks)
    {
        this.client = client;
        this.timeoutNs = timeoutNs;
        this.callbacks = callbacks;
        startNs = client.environment.clock().nanoTime();
    }

    abstract CompletableFuture<T> start();

    /** Aborts the run. Any thread may call this. */
    abstract void stop(Reason reason, String why, Throwable cause);

    abstract void onTimeout();

    final boolean isOverdue(final long nowNs)
    {
        return nowNs - startNs >= timeoutNs;
    }

    /** Renews the run's claims on contended keys. Called about ten times a second, on the timer's thread. */
    void renewClaims()
    {
        // Only transactions have claims.
    }
}
