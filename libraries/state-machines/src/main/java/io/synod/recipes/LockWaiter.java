// SPDX-License-Identifier: Apache-2.0
package io.synod.recipes;

import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

import io.synod.store.HeldLease;
import io.synod.store.Store;

/** One request in the queue for a lock. Once the lock is granted, a {@link HeldLock} delegates to it. */
abstract class LockWaiter extends StoreUser
{
    final HeldLease lease;
    /** Completes when the lock is released or lost, and also if it will never be granted. */
    final CompletableFuture<Void> over = new CompletableFuture<>();

    /** The keys of all waiters begin with {@code prefix}. */
    LockWaiter(final Store store, final String prefix, final HeldLease lease)
    {
        super(store, prefix);
        this.lease = lease;
    }

    /** The fencing token, which is higher than every earlier holder's. */
    abstract long token();

    /** Whether the lock is certain to still be held. */
    abstract boolean isHeld();

    /**
     * Releases the lock. First completes {@link #over}, then calls {@code afterRelease}, which can notify the
     * application. The lock passes to the next waiter only after the future from {@code afterRelease} has completed.
     * The returned future completes when the cluster has recorded the release, or when the lease is lost.
     */
    abstract CompletableFuture<Void> leave(Supplier<? extends CompletableFuture<?>> afterRelease);

    /** Releases the lock, or stops waiting for it, without an {@code afterRelease} step. */
    CompletableFuture<Void> leave()
    {
        return leave(() -> CompletableFuture.completedFuture(null));
    }
}
