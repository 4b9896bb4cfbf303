// SPDX-License-Identifier: Apache-2.0
package io.synod.transactions;

import java.util.concurrent.CompletableFuture;

import io.synod.failure.Reason;

/** A transaction or a snapshot read, from its start to its result. */
interface Run<T>
{
    CompletableFuture<T> start();

    /** Aborts the run. Any thread may call this. */
    void stop(Reason reason, String why, Throwable cause);

    boolean isOverdue(long nowNs);

    void onTimeout();

    /** Called about ten times a second, on the timer's thread. */
    default void renewClaims()
    {
        // Only transactions have claims.
    }
}
