// SPDX-License-Identifier: Apache-2.0
package io.synod.recipes;

import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

/**
 * A lock, permit or leadership that this process holds until it is closed or lost.
 * <p>
 * Normally, no other process can acquire the lock before {@link #lost} completes. But if this whole process is paused,
 * another process may already hold the lock when this one resumes. So pass the {@link #fencingToken} to the resource
 * that the lock protects, and have the resource reject lower tokens: see {@link FencedResource}.
 */
public final class HeldLock implements AutoCloseable
{
    private final LockWaiter waiter;

    HeldLock(final LockWaiter waiter)
    {
        this.waiter = waiter;
    }

    /** A number, at least 1, that is higher than the token of every earlier holder of this lock. */
    public long fencingToken()
    {
        return waiter.token();
    }

    /** Whether this process still holds the lock. Once false, it stays false. */
    public boolean isHeld()
    {
        return waiter.isHeld();
    }

    /** Completes as soon as the lock is lost or released. Callbacks must not block. */
    public CompletableFuture<Void> lost()
    {
        return waiter.over;
    }

    /**
     * Releases the lock. If the cluster cannot be reached, the release is retried until the lease expires.
     *
     * @return a future that completes when the next process can acquire the lock.
     */
    public CompletableFuture<Void> release()
    {
        return waiter.leave();
    }

    /** As {@link #release()}, but passes the lock on only after the future from {@code afterRelease} completes. */
    CompletableFuture<Void> release(final Supplier<? extends CompletableFuture<?>> afterRelease)
    {
        return waiter.leave(afterRelease);
    }

    /** As {@link #release}, but waits for it to complete. */
    @Override
    public void close()
    {
        release().join();
    }
}
