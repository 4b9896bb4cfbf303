// SPDX-License-Identifier: Apache-2.0
package io.synod.recipes;

import java.util.Comparator;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;

import io.synod.Consistency;
import io.synod.store.Change;
import io.synod.store.HeldLease;
import io.synod.store.KeyRange;
import io.synod.store.KeyValue;
import io.synod.store.Op;
import io.synod.store.Store;
import io.synod.store.Txn;
import io.synod.store.Watch;

/**
 * Waits for a lock as etcd clients do, by putting a key whose name ends with the waiter's lease id. The oldest key
 * holds the lock. Only the lease distinguishes waiters, so each has a dedicated lease, which it revokes when it leaves.
 */
final class EtcdWaiter extends LockWaiter
{
    private static final int HEX = 16;

    private final String key;
    private final AtomicBoolean isLeaving = new AtomicBoolean();
    private volatile long created;

    /** Creates a waiter, which does nothing until {@link #join}. */
    EtcdWaiter(final Store store, final String prefix, final HeldLease lease)
    {
        super(store, prefix, lease);
        key = prefix + Long.toString(lease.id(), HEX);
        Outcomes.then(lease.lost(), (nothing, thrown) -> over.complete(null));
    }

    /**
     * Puts the key and acquires the lock, queueing after other waiters only if {@code mayWait}. Fails with a
     * {@link LostLockException} if it does not get the lock.
     */
    CompletableFuture<Void> join(final byte[] value, final boolean mayWait)
    {
        // No other waiter uses this key, so putting it twice is harmless.
        return Outcomes.untilKnown(() -> store.commit(Txn.of(Op.put(key, value).withLease(lease))))
            .thenCompose(joined -> awaitTurn(mayWait));
    }

    private CompletableFuture<Void> awaitTurn(final boolean mayWait)
    {
        return Outcomes.untilKnown(() ->
            store.read(Op.list(KeyRange.prefix(prefix)).withoutValues(), Consistency.LINEARIZABLE)).thenCompose(found ->
            {
                final Optional<KeyValue> ownKey = found.keys().stream().filter(any ->
                    any.key().equals(key)).findFirst();
                if (ownKey.isEmpty() || !lease.isHeld())
                {
                    return CompletableFuture.failedFuture(new LostLockException(
                        "the lease has expired, or another client has deleted " + key));
                }
                created = ownKey.get().created();
                final Optional<KeyValue> before = found.keys().stream().filter(other -> other.created() < created)
                    .max(Comparator.comparingLong(KeyValue::created));
                if (before.isEmpty())
                {
                    return CompletableFuture.completedFuture(null);
                }
                return mayWait ? awaitEnd(before.get(), found.revision()).thenCompose(gone -> awaitTurn(true)) :
                    CompletableFuture.failedFuture(new LostLockException("the lock is held, or has other waiters"));
            });
    }

    /** Completes when the other key is deleted, or this waiter has left. */
    private CompletableFuture<Void> awaitEnd(final KeyValue other, final long revision)
    {
        final CompletableFuture<Void> gone = new CompletableFuture<>();
        final Watch watch = store.watch(KeyRange.of(other.keyBytes()), revision + 1, changes ->
        {
            if (changes.stream().anyMatch(Change::isDeleted))
            {
                gone.complete(null);
            }
        });
        // If the watch fails, the keys are read again.
        Outcomes.then(watch.end(), (nothing, thrown) -> gone.complete(null));
        Outcomes.then(over, (nothing, thrown) -> gone.complete(null));
        return gone.whenComplete((nothing, thrown) -> watch.close());
    }

    @Override
    public long token()
    {
        return created;
    }

    @Override
    public boolean isHeld()
    {
        return !over.isDone() && lease.isHeld();
    }

    /** Leaves by revoking the lease, which deletes the key. */
    @Override
    public CompletableFuture<Void> leave(final Supplier<? extends CompletableFuture<?>> afterRelease)
    {
        if (isLeaving.compareAndSet(false, true))
        {
            over.complete(null);
            Outcomes.then(afterRelease.get(), (nothing, thrown) ->
                Outcomes.then(Outcomes.untilKnown(() -> store.leaseTable().end(lease.id())),
                    (ended, refused) -> lease.close()));
        }
        return lease.lost();
    }
}
