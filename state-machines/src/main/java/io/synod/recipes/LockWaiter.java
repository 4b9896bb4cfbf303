// SPDX-License-Identifier: Apache-2.0
package io.synod.recipes;

import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

/** A place in the queue for a lock, which implements a {@link HeldLock} once the lock is granted. */
interface LockWaiter
{
    /** The fencing token, which is higher than every earlier holder's. */
    long token();

    /** Whether the lock is certain to still be held. */
    boolean isHeld();

    /** Completes when the lock is lost or released. */
    CompletableFuture<Void> over();

    /**
     * Passes the lock to the next waiter after notifying the application: {@code afterRelease} is called once {@link
     * #over} has completed, and its future is awaited. Completes when the cluster has the release, or the lease is
     * lost.
     */
    CompletableFuture<Void> leave(Supplier<? extends CompletableFuture<?>> afterRelease);

    /** Releases the lock, or stops waiting for it, without waiting for a notification. */
    default CompletableFuture<Void> leave()
    {
        return leave(() -> CompletableFuture.completedFuture(null));
    }
}
