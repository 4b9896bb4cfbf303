// SPDX-License-Identifier: Apache-2.0
package io.synod.store;

import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;

import io.synod.support.Uncaught;

/**
 * A lease that this process holds and keeps alive, obtained from {@link Store#sharedLease} or {@link Store#newLease}.
 * Keys that were put with it are deleted when it ends.
 * <p>
 * The process considers a lease lost when the cluster has not confirmed it for two thirds of its time to live. The
 * cluster ends it, and deletes its keys, only after the full time. So the holder learns of the loss first, unless the
 * whole process was paused. After a pause check {@link #isHeld}, which reads the clock.
 */
public final class HeldLease implements AutoCloseable
{
    /**
     * The fraction of the time to live for which a lease is certain to be held. The rest is a margin for clock drift,
     * and for a new leader whose clock is ahead of the old one's.
     */
    private static final double CERTAIN_FRACTION = 2.0 / 3;

    private final LeaseKeeper keeper;
    private final long id;
    final long ttlNs;
    private final CompletableFuture<Void> lost = new CompletableFuture<>();
    private final AtomicBoolean isClosed = new AtomicBoolean();
    private final AtomicLong names = new AtomicLong();
    private final Set<Runnable> listeners = ConcurrentHashMap.newKeySet();
    private long heldUntilNs;

    HeldLease(final LeaseKeeper keeper, final long id, final long ttlNs, final long askedNs)
    {
        this.keeper = keeper;
        this.id = id;
        this.ttlNs = ttlNs;
        heldUntilNs = askedNs + certainNs();
    }

    private long certainNs()
    {
        return (long)(ttlNs * CERTAIN_FRACTION);
    }

    /** The id of the lease in the store, at least 1: {@link KeyValue#lease}. */
    public long id()
    {
        return id;
    }

    /** Whether the keys of this lease are certain to still exist. Once false, it stays false. */
    public boolean isHeld()
    {
        return !lost.isDone() && !isOver();
    }

    /**
     * Completes as soon as the lease is lost or closed. Callbacks must not block: they run on the thread that renews
     * leases.
     */
    public CompletableFuture<Void> lost()
    {
        return lost;
    }

    /** Calls a non-blocking listener once: when the lease is lost or closed, or immediately if it already is. */
    public void addListener(final Runnable listener)
    {
        Objects.requireNonNull(listener, "listener must not be null");
        listeners.add(listener);
        if (lost.isDone() && listeners.remove(listener))
        {
            listener.run();
        }
    }

    /** Removes a listener. It may still be called if the lease ends at the same moment. */
    public void removeListener(final Runnable listener)
    {
        Objects.requireNonNull(listener, "listener must not be null");
        listeners.remove(listener);
    }

    /**
     * Generates a name that no other call returns, on this lease or any other. Locks and other recipes use it to
     * identify their keys.
     */
    public String newName()
    {
        return id + "-" + names.incrementAndGet();
    }

    /** Extends the lease after a renewal. Its time to live counts from when the renewal was requested. */
    synchronized void onRenewed(final long askedNs)
    {
        if (!isOver())
        {
            heldUntilNs = askedNs + certainNs();
        }
    }

    synchronized boolean isOver()
    {
        return isClosed.get() || keeper.nowNs() - heldUntilNs >= 0;
    }

    void onLost()
    {
        lost.complete(null);
        // A listener that throws must not keep others from being called, nor other leases from being renewed.
        List.copyOf(listeners).stream().filter(listeners::remove).forEach(Uncaught::runAndReport);
    }

    /** Ends the lease, which deletes its keys. */
    @Override
    public void close()
    {
        if (isClosed.compareAndSet(false, true))
        {
            keeper.end(this);
        }
    }
}
