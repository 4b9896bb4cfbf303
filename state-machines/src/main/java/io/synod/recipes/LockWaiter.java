// SPDX-License-Identifier: Apache-2.0
package io.synod.recipes;

import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

/** One request in the queue for a lock. Once the lock is granted, a {@link HeldLock} delegates to it. */
interface LockWaiter
{
    /** The fencing token, which is higher than every earlier holder's. */
    long token();

    /** Whether the lock is certain to still be held. */
    boolean isHeld();

    /** Completes when the lock is lost or released. */
    CompletableFuture<Void> over();

    /**
     * Releases the lock. First completes {@link #over}, then calls {@code afterRelease}, which can notify the
     * application. The lock passes to the next waiter only after the future from {@code afterRelease} has completed.
     * The returned future completes when the cluster has recorded the release, or when the lease is lost.
     */
    CompletableFuture<Void> leave(Supplier<? extends CompletableFuture<?>> afterRelease);

    /** Releases the lock, or stops waiting for it, without an {@code afterRelease} step. */
    default CompletableFuture<Void> leave()
    {
        return leave(() -> CompletableFuture.completedFuture(null));
    }
}
