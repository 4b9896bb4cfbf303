// SPDX-License-Identifier: Apache-2.0
package io.synod.recipes;

import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;

import org.agrona.CloseHelper;

import io.synod.Consistency;
import io.synod.UnknownOutcomeException;
import io.synod.store.Change;
import io.synod.store.HeldLease;
import io.synod.store.KeyRange;
import io.synod.store.KeyValue;
import io.synod.store.Op;
import io.synod.store.Refusal;
import io.synod.store.Store;
import io.synod.store.StoreException;
import io.synod.store.Txn;
import io.synod.store.TxnResult;
import io.synod.store.Watch;
import io.synod.store.WatchListener;

/**
 * One request for a lock. The waiter joins the lock's queue by putting a leased key that sorts after the keys of all
 * earlier waiters. It watches only its immediate predecessors, so that a release wakes few waiters. When woken, it
 * checks who is still ahead. Once granted, the lock is held until the waiter leaves or loses the lease.
 */
final class Waiter extends LockWaiter implements WatchListener
{
    private final String value;
    private final UnaryOperator<List<KeyValue>> awaited;
    /** Completed when this waiter has the lock; fails if it will never have it. */
    final CompletableFuture<Waiter> granted = new CompletableFuture<>();
    private final CompletableFuture<Void> left = new CompletableFuture<>();
    private final Runnable onLost = this::onLost;
    /** If false, this waiter leaves immediately when it would have to wait. */
    private final boolean mayWait;
    // The fields below are guarded by this object. Futures are completed outside the lock: callbacks may block.
    private KeyValue ownKey;
    private Watch watch;
    /** Whether the deletion of any watched key grants the lock. If so, this waiter's own key is watched too. */
    private boolean isNext;
    private boolean isLeaving;

    /**
     * Creates a waiter, which starts waiting on {@link #join}. All waiters' keys begin with {@code prefix}, and {@code
     * value} identifies this waiter. Given the keys ahead in the queue, {@code awaited} picks those to wait for.
     */
    Waiter(
        final Store store,
        final String prefix,
        final HeldLease lease,
        final String value,
        final UnaryOperator<List<KeyValue>> awaited,
        final boolean mayWait)
    {
        super(store, prefix, lease);
        this.value = value;
        this.awaited = awaited;
        this.mayWait = mayWait;
        lease.addListener(onLost);
    }

    @Override
    public synchronized long token()
    {
        return ownKey.created();
    }

    /** Whether the application has released the lock or stopped waiting. */
    synchronized boolean isLeaving()
    {
        return isLeaving;
    }

    @Override
    public boolean isHeld()
    {
        return granted.isDone() && !over.isDone() && lease.isHeld();
    }

    void join()
    {
        Outcomes.then(store.commit(Txn.of(
            Op.put(prefix, Outcomes.bytes(value)).withLease(lease).inOrder(),
            Op.list(KeyRange.prefix(prefix)))), this::onJoined, this::onJoinFailed);
    }

    private void onJoined(final TxnResult result)
    {
        onQueueRead(result.results().get(0).key().orElseThrow(), result.results().get(1).keys(), result.revision());
    }

    private void onJoinFailed(final Throwable why)
    {
        if (why instanceof UnknownOutcomeException ||
            why instanceof StoreException refused && refused.refusal() == Refusal.ANSWER_TOO_LONG)
        {
            readQueue();
        }
        else
        {
            end(why);
        }
    }

    /** Finds out whether this waiter's key exists, and which keys are ahead of it. */
    private void readQueue()
    {
        Outcomes.then(store.read(Op.list(throughMine()), Consistency.LINEARIZABLE), found ->
        {
            final KeyValue key = found.keys().stream()
                .filter(any -> any.lease() == lease.id() && any.text().equals(value)).findFirst().orElse(null);
            if (key == null)
            {
                onMissing();
            }
            else
            {
                onQueueRead(key, found.keys(), found.revision());
            }
        }, thrown -> retry(this::readQueue, thrown));
    }

    /** The keys up to this waiter's. No key can be inserted among them, because keys sort in creation order. */
    private synchronized KeyRange throughMine()
    {
        return ownKey == null ? KeyRange.prefix(prefix) : through(prefix, ownKey.key());
    }

    private static KeyRange through(final String first, final String last)
    {
        return KeyRange.between(Outcomes.bytes(first), Outcomes.bytes(last + '\0'));
    }

    private void onMissing()
    {
        final boolean isNeverSeen;
        synchronized (this)
        {
            isNeverSeen = ownKey == null && !isLeaving;
        }
        if (isNeverSeen && lease.isHeld())
        {
            // Join again. The first command was lost with its client session, and will not arrive later.
            join();
        }
        else
        {
            onLost();
        }
    }

    private void retry(final Runnable task, final Throwable why)
    {
        if (lease.isHeld())
        {
            Outcomes.later(store, task, this::end);
        }
        else
        {
            end(why);
        }
    }

    private void onQueueRead(final KeyValue key, final List<KeyValue> all, final long revision)
    {
        final List<KeyValue> ahead = all.stream().filter(other -> other.created() < key.created()).toList();
        final List<KeyValue> before = awaited.apply(ahead);
        final boolean isUnwanted;
        synchronized (this)
        {
            ownKey = key;
            isUnwanted = isLeaving;
            if (!isUnwanted && !before.isEmpty() && mayWait)
            {
                isNext = before.size() == ahead.size();
                final String last = isNext ? key.key() : before.get(before.size() - 1).key();
                watch = store.watch(through(before.get(0).key(), last), revision + 1, this);
            }
        }
        if (isUnwanted)
        {
            delete();
        }
        else if (before.isEmpty())
        {
            begin();
        }
        else if (!mayWait)
        {
            Outcomes.ignore(leave());
        }
    }

    /** Hands the lock to the application once the cluster has granted it, unless the lease may have expired. */
    private void begin()
    {
        if (lease.isHeld())
        {
            granted.complete(this);
        }
        else
        {
            onLost();
        }
    }

    @Override
    public void onChanges(final List<Change> changes)
    {
        final List<String> gone = changes.stream().filter(Change::isDeleted).map(Change::key).toList();
        if (gone.isEmpty())
        {
            return;
        }
        final boolean isFirst;
        synchronized (this)
        {
            watch.close();
            isFirst = isNext && !gone.contains(ownKey.key());
        }
        if (isFirst)
        {
            begin();
        }
        else
        {
            readQueue();
        }
    }

    /** Reads the queue again after the watch has failed, for example because compaction removed unread changes. */
    @Override
    public void onEnd(final Throwable why)
    {
        if (!granted.isDone())
        {
            readQueue();
        }
    }

    private void onLost()
    {
        end(new LostLockException(
            "the lease has expired: this process could not reach the cluster for too long, or the store was closed"));
    }

    private void end(final Throwable why)
    {
        granted.completeExceptionally(why);
        over.complete(null);
        onLeft();
    }

    private void onLeft()
    {
        lease.removeListener(onLost);
        left.complete(null);
    }

    @Override
    public CompletableFuture<Void> leave(final Supplier<? extends CompletableFuture<?>> afterRelease)
    {
        final boolean isQueued;
        synchronized (this)
        {
            if (isLeaving)
            {
                return left;
            }
            isLeaving = true;
            isQueued = ownKey != null;
            CloseHelper.close(watch);
        }
        over.complete(null);
        granted.completeExceptionally(new LostLockException("the lock was released before it was granted"));
        if (isQueued && lease.isHeld())
        {
            Outcomes.then(afterRelease.get(), (nothing, thrown) -> delete());
        }
        else if (isQueued)
        {
            // Let the key expire with the lease. Sending a delete could block, which would delay notifying the lease's
            // other users.
            onLeft();
        }
        return left;
    }

    /**
     * Deletes this waiter's key. No other waiter uses the key, so deleting it twice is harmless. Waits only until the
     * delete is in the log, not for its result, because every later request for the lock is ordered after the delete.
     */
    private void delete()
    {
        final String key;
        synchronized (this)
        {
            key = ownKey.key();
        }
        Outcomes.then(store.commitWithoutResult(Txn.of(Op.delete(key))),
            nothing -> onLeft(), thrown -> retry(this::delete, thrown));
    }
}
