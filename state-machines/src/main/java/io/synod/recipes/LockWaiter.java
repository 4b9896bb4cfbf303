// SPDX-License-Identifier: Apache-2.0
package io.synod.recipes;

import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

/** The waiter behind a {@link HeldLock}. */
interface LockWaiter
{
    /** The fencing token, which is higher than every earlier holder's. */
    long token();

    /** Whether the lock is certain to still be held. */
    boolean isHeld();

    /** Completes when the lock is lost or released. */
    CompletableFuture<Void> over();

    /**
     * Passes the lock to the next waiter after notifying the application: {@code told} is called once {@link #over} has
     * completed, and its future is awaited. Completes when the cluster has the release, or the lease is lost.
     */
    CompletableFuture<Void> leave(Supplier<? extends CompletableFuture<?>> told);

    /** Releases the lock, or stops waiting for it, without waiting for a notification. */
    default CompletableFuture<Void> leave()
    {
        return leave(() -> CompletableFuture.completedFuture(null));
    }
}
