// SPDX-License-Identifier: Apache-2.0
package io.synod.recipes;

import java.util.concurrent.CompletableFuture;

import io.synod.store.HeldLease;
import io.synod.store.Op;
import io.synod.store.Store;
import io.synod.store.Txn;

/**
 * An address that a {@link ServiceRegistry} lists until this object is closed or this process dies. If the address
 * expires because this process is cut off from the cluster, it is registered again automatically.
 */
public final class Registration implements AutoCloseable
{
    private final Store store;
    private final String key;
    private final CompletableFuture<Registration> registered = new CompletableFuture<>();
    /** The key from the latest successful registration. Guarded by this object, like the next field. */
    private LeasedKey leasedKey;
    private boolean isClosed;

    Registration(final Store store, final String key)
    {
        this.store = store;
        this.key = key;
    }

    /** Registers the address. The future completes when others can see it; cancelling it unregisters. */
    CompletableFuture<Registration> begin()
    {
        Outcomes.onFailure(registered, thrown -> Outcomes.ignore(unregister()));
        register();
        return registered;
    }

    private void register()
    {
        Outcomes.then(Outcomes.withLease(store, this::put), this::onPut, thrown ->
        {
            if (!registered.completeExceptionally(thrown))
            {
                Outcomes.then(Outcomes.pause(store), (nothing, closed) -> registerAgain());
            }
        });
    }

    private CompletableFuture<LeasedKey> put(final HeldLease lease)
    {
        final String value = lease.newName();
        return Outcomes.untilKnown(() ->
            store.commit(Txn.of(Op.put(key, Outcomes.bytes(value)).withLease(lease))))
            .thenApply(done -> new LeasedKey(store, lease, key, value));
    }

    private void onPut(final LeasedKey put)
    {
        final boolean isUnwanted;
        synchronized (this)
        {
            leasedKey = put;
            isUnwanted = isClosed;
        }
        if (isUnwanted)
        {
            Outcomes.ignore(put.release(Op.delete(key)));
            return;
        }
        // Put the key again whenever it is deleted. That can happen when another process unregisters the same address.
        put.keep();
        registered.complete(this);
        Outcomes.then(put.over, (nothing, thrown) -> registerAgain());
    }

    private void registerAgain()
    {
        if (!isClosed())
        {
            register();
        }
    }

    private synchronized boolean isClosed()
    {
        return isClosed || store.isClosed();
    }

    /**
     * Removes the address from the registry.
     *
     * @return a future that completes when the cluster has removed it.
     */
    public CompletableFuture<Void> unregister()
    {
        final LeasedKey last;
        synchronized (this)
        {
            isClosed = true;
            last = leasedKey;
        }
        // If the lease had already ended, the address was deleted with it.
        return last == null ? CompletableFuture.completedFuture(null) :
            last.release(Op.delete(key)).thenAccept(Outcomes::forget);
    }

    /** As {@link #unregister}, but waits for it to complete. */
    @Override
    public void close()
    {
        unregister().join();
    }
}
