// SPDX-License-Identifier: Apache-2.0
package io.synod.recipes;

import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

/** What a {@link HeldLock} stands for: a waiter that has the lock. */
interface Turn
{
    /** Higher than that of everyone who had the lock before. */
    long token();

    /** Whether it certainly still has the lock. */
    boolean isHeld();

    /** Completed when the lock is lost or given back. */
    CompletableFuture<Void> over();

    /**
     * Passes the lock to the next waiter, once this program knows that it no longer has it: {@code told} is called
     * after {@link #over} has completed, and its future is awaited. Completes when the cluster knows, or the lease is
     * lost.
     */
    CompletableFuture<Void> leave(Supplier<? extends CompletableFuture<?>> told);

    /** Passes the lock on, or stops waiting for it, without telling anyone first. */
    default CompletableFuture<Void> leave()
    {
        return leave(() -> CompletableFuture.completedFuture(null));
    }
}
