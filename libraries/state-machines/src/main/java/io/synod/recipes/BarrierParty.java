// SPDX-License-Identifier: Apache-2.0
package io.synod.recipes;

import java.util.Comparator;
import java.util.List;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;

import io.synod.UnknownOutcomeException;
import io.synod.store.Change;
import io.synod.store.Condition;
import io.synod.store.HeldLease;
import io.synod.store.KeyRange;
import io.synod.store.KeyValue;
import io.synod.store.Op;
import io.synod.store.Store;
import io.synod.store.Txn;
import io.synod.store.TxnResult;
import io.synod.store.WatchListener;

/**
 * A party that waits at a barrier, represented by a key with a lease. The last party to arrive rewrites the keys of all
 * parties in one revision. Each party thus learns from its own key that the barrier has opened, and only the parties
 * that were counted continue.
 */
final class BarrierParty extends StoreUser implements WatchListener
{
    private static final byte[] NOTHING = {};

    private final int parties;
    private final LiveKeys keys;
    private final CompletableFuture<Long> passed = new CompletableFuture<>();
    /** This party's key; null until it joins. Guarded by this object, like the fields below. */
    private String ownKey;
    /** A revision at which this party's key existed; 0 while the party is still joining. */
    private long joinedAt;
    /** Whether the key was deleted because its lease ended. */
    private boolean isGone;
    private boolean isOpening;

    BarrierParty(final Store store, final String prefix, final int parties)
    {
        super(store, prefix);
        this.parties = parties;
        keys = new LiveKeys(store, KeyRange.prefix(prefix), this, this);
    }

    /** Arrives at the barrier. The future yields the revision at which it opened; cancel it to leave. */
    CompletableFuture<Long> arrive()
    {
        Outcomes.then(passed, (revision, thrown) -> leave());
        keys.start();
        // Read the keys before joining, or this party could miss that the barrier has opened.
        Outcomes.then(keys.started(), nothing -> join(), passed::completeExceptionally);
        return passed;
    }

    private void join()
    {
        Outcomes.onFailure(Outcomes.withLease(store, this::join), passed::completeExceptionally);
    }

    private CompletableFuture<Void> join(final HeldLease lease)
    {
        final String key = prefix + lease.newName();
        begin(key);
        return Outcomes.untilKnown(() -> put(key, lease.id())).thenAccept(done -> onJoined(done.revision()));
    }

    private synchronized void begin(final String key)
    {
        ownKey = key;
        joinedAt = 0;
        isGone = false;
    }

    /** Puts this party's key if it is missing, but never after {@link #leave}. */
    private synchronized CompletableFuture<TxnResult> put(final String key, final long lease)
    {
        if (passed.isDone())
        {
            return CompletableFuture.failedFuture(new CancellationException("the wait was abandoned"));
        }
        return store.commit(Txn.when(Condition.isMissing(key)).then(Op.put(key, NOTHING).withLease(lease)));
    }

    private synchronized void onJoined(final long revision)
    {
        joinedAt = revision;
        if (isGone)
        {
            join();
        }
        else
        {
            openIfLast();
        }
    }

    private synchronized void leave()
    {
        keys.close();
        if (ownKey != null)
        {
            // If this fails, the key expires with its lease.
            final String key = ownKey;
            Outcomes.ignore(Outcomes.untilKnown(() -> store.delete(key)));
        }
    }

    @Override
    public synchronized void onChanges(final List<Change> changes)
    {
        for (final Change change : changes)
        {
            if (change.key().equals(ownKey))
            {
                onOwnChange(change);
            }
        }
        openIfLast();
    }

    private void onOwnChange(final Change change)
    {
        if (!change.isDeleted())
        {
            change.now().filter(now -> !isWaiting(now)).ifPresent(now -> passed.complete(now.revision()));
        }
        else if (change.revision() > keys.readRevision() && !passed.isDone())
        {
            // This party was not counted, and must rejoin. If it is still joining, onJoined does that.
            isGone = true;
            if (joinedAt != 0)
            {
                join();
            }
        }
    }

    private static boolean isWaiting(final KeyValue party)
    {
        return party.version() == 1;
    }

    private void openIfLast()
    {
        if (joinedAt == 0 || isGone || isOpening || passed.isDone())
        {
            return;
        }
        if (!keys.all().containsKey(ownKey))
        {
            if (keys.readRevision() >= joinedAt)
            {
                passed.completeExceptionally(new UnknownOutcomeException("this process was cut off from the cluster " +
                    "for so long that it is unknown whether the others waited for it at " + prefix));
            }
            return;
        }
        final List<KeyValue> waiting = keys.all().values().stream().filter(BarrierParty::isWaiting)
            .sorted(Comparator.comparingLong(KeyValue::created)).limit(parties).toList();
        if (waiting.size() == parties && waiting.get(parties - 1).key().equals(ownKey))
        {
            open(waiting);
        }
    }

    /** Opens the barrier, unless one of the parties has left meanwhile. */
    private void open(final List<KeyValue> waiting)
    {
        isOpening = true;
        final Condition[] arePresent = waiting.stream()
            .map(party -> Condition.isUnchanged(party.key(), party.revision())).toArray(Condition[]::new);
        final Op[] steps = waiting.stream()
            .map(party -> Op.put(party.key(), NOTHING).withLease(party.lease())).toArray(Op[]::new);
        Outcomes.then(store.commit(Txn.when(arePresent).then(steps)), this::onOpened);
    }

    private synchronized void onOpened(final TxnResult done, final Throwable thrown)
    {
        isOpening = false;
        if (thrown != null && !Outcomes.isUnknown(thrown))
        {
            passed.completeExceptionally(thrown);
        }
        else if (thrown != null || !done.succeeded())
        {
            // Check again: the parties may have changed meanwhile, and this party may still be the last.
            openIfLast();
        }
    }

    /** Fails the wait when the keys can no longer be watched, for example because the store was closed. */
    @Override
    public void onEnd(final Throwable why)
    {
        passed.completeExceptionally(why);
    }
}
