// SPDX-License-Identifier: Apache-2.0
package io.synod.recipes;

import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;

import io.synod.store.Change;
import io.synod.store.Condition;
import io.synod.store.HeldLease;
import io.synod.store.KeyRange;
import io.synod.store.Op;
import io.synod.store.Store;
import io.synod.store.Txn;

/**
 * A key that this process has put with a lease. The process holds the key until it releases it or loses the lease. The
 * key's value is unique, so that a release never deletes a key that has since passed to another owner.
 */
final class LeasedKey
{
    private final Store store;
    private final HeldLease lease;
    private final String key;
    private final String value;
    /** Completes as soon as the key is lost or its release begins. Callbacks must not block. */
    final CompletableFuture<Void> over = new CompletableFuture<>();
    private final CompletableFuture<Boolean> released = new CompletableFuture<>();
    private final AtomicBoolean isReleasing = new AtomicBoolean();
    private final Runnable onLost = this::onLost;
    /** Completes when the pending writes of {@link #keep} are done. A release waits for it. Guarded by this object. */
    private CompletableFuture<?> putBack = CompletableFuture.completedFuture(null);

    /** The key must already have been put, although its lease may have ended since. */
    LeasedKey(final Store store, final HeldLease lease, final String key, final String value)
    {
        this.store = store;
        this.lease = lease;
        this.key = key;
        this.value = value;
        lease.addListener(onLost);
    }

    boolean isHeld()
    {
        return !over.isDone() && lease.isHeld();
    }

    /** While this process holds the key, puts it again whenever another client deletes it. */
    void keep()
    {
        final LiveKeys live = LiveKeys.of(store, KeyRange.of(key), this::onChanges);
        Outcomes.then(over, (nothing, thrown) -> live.close());
    }

    /**
     * Puts the key again if it may be missing. That is the case after a deletion, and also if {@code changes} is empty,
     * which can mean that {@link LiveKeys} has read the key's range again and found nothing.
     */
    private synchronized void onChanges(final List<Change> changes)
    {
        final boolean isSeen = !changes.isEmpty() && !changes.get(changes.size() - 1).isDeleted();
        if (!isSeen && !isReleasing.get())
        {
            final Txn txn = Txn.when(Condition.isMissing(key))
                .then(Op.put(key, Outcomes.bytes(value)).withLease(lease));
            putBack = CompletableFuture.allOf(putBack, Outcomes.untilKnown(() -> store.commit(txn)));
        }
    }

    private synchronized CompletableFuture<?> putBack()
    {
        return putBack;
    }

    /**
     * Releases the key by running {@code steps} in a transaction, provided that the key still has this process's value.
     * The steps must include the key's deletion. Only the first call has an effect. The future never fails. It yields
     * true if the steps ran, and false if the key was lost or the outcome can no longer be known.
     */
    CompletableFuture<Boolean> release(final Op... steps)
    {
        if (isReleasing.compareAndSet(false, true) && !released.isDone())
        {
            over.complete(null);
            final Txn txn = Txn.when(Condition.hasValue(key, Outcomes.bytes(value))).then(steps);
            Outcomes.then(putBack(), (nothing, thrown) -> release(txn, false));
        }
        return released.copy();
    }

    private void release(final Txn txn, final boolean isRepeated)
    {
        Outcomes.then(store.commit(txn), (done, thrown) ->
        {
            if (thrown != null && Outcomes.isUnknown(thrown))
            {
                release(txn, true);
            }
            else if (thrown != null && lease.isHeld())
            {
                // Retry, or the key would stay for as long as this process lives.
                Outcomes.later(store, () -> release(txn, isRepeated), closed -> end(false));
            }
            else
            {
                // If a retry finds no key although the lease is alive, the earlier attempt deleted it.
                end(thrown == null && (done.succeeded() || isRepeated && lease.isHeld()));
            }
        });
    }

    private void onLost()
    {
        end(false);
    }

    private void end(final boolean isDone)
    {
        lease.removeListener(onLost);
        over.complete(null);
        released.complete(isDone);
    }
}
