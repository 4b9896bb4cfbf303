// SPDX-License-Identifier: Apache-2.0
package io.synod.recipes;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicReference;

import io.synod.store.KeyValue;
import io.synod.store.Op;

/**
 * An element of a {@link DistributedQueue} that this process is working on. Call {@link #done} when the work is
 * finished: that removes the element from the queue. If this object is closed without that call, or this process dies,
 * the element becomes available again.
 */
public final class ClaimedElement implements AutoCloseable
{
    private final KeyValue element;
    private final String claim;
    private final LeasedKey leasedKey;
    /** True if the element was marked done, false if it was released, and null before either. */
    private final AtomicReference<Boolean> isDone = new AtomicReference<>();

    ClaimedElement(final KeyValue element, final String claim, final LeasedKey leasedKey)
    {
        this.element = element;
        this.claim = claim;
        this.leasedKey = leasedKey;
    }

    /** The element. Do not change the array. */
    public byte[] value()
    {
        return element.value();
    }

    /** The element, decoded as UTF-8. */
    public String text()
    {
        return element.text();
    }

    /** Whether the element is certain to still belong to this process. Once false, it stays false. */
    public boolean isHeld()
    {
        return leasedKey.isHeld();
    }

    /**
     * Completes as soon as others may get the element: when it is done or closed, or when this process has been cut off
     * from the cluster for too long. Callbacks must not block.
     */
    public CompletableFuture<Void> lost()
    {
        return leasedKey.over;
    }

    /**
     * Removes the element from the queue, and waits for the cluster to confirm it.
     *
     * @return false if the element had already been released or lost. It is then delivered again.
     * @throws InterruptedException if this thread is interrupted while it waits. The element is removed anyway.
     */
    public boolean done() throws InterruptedException
    {
        return Outcomes.await(doneAsync());
    }

    /** As {@link #done}, without blocking. A later {@link #close} waits for the removal to complete. */
    public CompletableFuture<Boolean> doneAsync()
    {
        return end(true).thenApply(wasThere -> wasThere && isDone.get());
    }

    /** Ends the claim. The first call decides whether the element is done or released. */
    private CompletableFuture<Boolean> end(final boolean isNowDone)
    {
        isDone.compareAndSet(null, isNowDone);
        return isDone.get() ? leasedKey.release(Op.delete(element.key()), Op.delete(claim)) :
            leasedKey.release(Op.delete(claim));
    }

    /**
     * Puts the element back at its old position in the queue, unless {@link #done} was called.
     *
     * @return a future that completes when other consumers can get the element.
     */
    public CompletableFuture<Void> release()
    {
        // Ignore the result: others can also get the element if the claim was already lost.
        return end(false).thenAccept(Outcomes::forget);
    }

    /** As {@link #release}, but waits for it to complete. */
    @Override
    public void close()
    {
        release().join();
    }
}
