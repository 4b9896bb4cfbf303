// SPDX-License-Identifier: Apache-2.0
package io.synod.etcd;

import java.time.Duration;
import java.util.Arrays;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiFunction;

import com.google.protobuf.ByteString;
import io.grpc.Status;
import io.grpc.stub.StreamObserver;

import io.synod.Consistency;
import io.synod.store.Change;
import io.synod.store.Condition;
import io.synod.store.Condition.Property;
import io.synod.store.Condition.Relation;
import io.synod.store.KeyRange;
import io.synod.store.KeyValue;
import io.synod.store.Op;
import io.synod.store.ReadResult;
import io.synod.store.Store;
import io.synod.store.Txn;
import io.synod.store.TxnResult;
import io.synod.store.Watch;

/**
 * The queues for locks and elections, in the key layout that etcd clients use. Each waiter has a key {@code
 * NAME/LEASE_ID}, which is attached to the waiter's lease. The key with the lowest create revision holds the lock.
 */
final class LockQueue
{
    /** The TTL of leases granted for callers that supply none. These leases are never renewed. */
    private static final Duration TTL = Duration.ofSeconds(60);

    /**
     * A caller in a queue.
     *
     * @param created  the create revision of its key, which is its position in the queue.
     * @param revision the store's revision when this call found or added the key.
     * @param changed  the revision at which this call wrote the key; 0 if it reused an earlier call's key unchanged.
     */
    record Waiter(ByteString name, ByteString key, long lease, long created, long revision, long changed)
    {
    }

    /** How many answered calls are remembered. Forgetting one only costs an extra write of its key. */
    private static final int MAX_ANSWERED = 1_000;

    private final Store store;
    private final Access access;
    /** The waiter keys of the calls that this gateway has answered, each with the revision of its last write. */
    private final Map<ByteString, Long> answered = Collections.synchronizedMap(new LinkedHashMap<>()
    {
        @Override
        protected boolean removeEldestEntry(final Map.Entry<ByteString, Long> eldest)
        {
            return size() > MAX_ANSWERED;
        }
    });

    /** The leases granted for calls that supplied none and have not been answered yet. */
    private final Set<Long> grantedLeases = ConcurrentHashMap.newKeySet();
    private volatile boolean isClosed;

    LockQueue(final Store store, final Access access)
    {
        this.access = access;
        this.store = store;
    }

    /** Returns a queue's keys: all that start with its name and a slash. */
    private static KeyRange keysOf(final ByteString name)
    {
        return KeyRange.between(firstKey(name).toByteArray(), keyLimit(name).toByteArray());
    }

    private static ByteString firstKey(final ByteString name)
    {
        return name.concat(ByteString.copyFromUtf8("/"));
    }

    /** Returns the exclusive upper bound of a queue's keys. The digit zero is the character after the slash. */
    private static ByteString keyLimit(final ByteString name)
    {
        return name.concat(ByteString.copyFromUtf8("0"));
    }

    private static Condition isCreatedAt(final ByteString key, final long revision)
    {
        return Condition.of(KeyRange.of(key.toByteArray()), Property.CREATED, Relation.EQUAL, revision);
    }

    /**
     * Serves a lock or campaign call: adds the caller to a queue, and responds once the caller is first.
     *
     * @param respond builds the response from the waiter, and the revision at which it was found to be first.
     */
    <T> void acquire(
        final ByteString name,
        final long lease,
        final ByteString value,
        final StreamObserver<T> observer,
        final BiFunction<Waiter, Long, CompletableFuture<T>> respond)
    {
        final CompletableFuture<Void> cancelled = new CompletableFuture<>();
        final CompletableFuture<Waiter> entered = checkRights(firstKey(name), keyLimit(name), lease)
            .thenCompose(checked -> enter(name, lease, value, cancelled));
        Answers.sendWithoutTimeout(observer,
            () -> Answers.withoutCodes(entered.thenCompose(
                waiter -> await(waiter, cancelled).thenCompose(revision -> respond.apply(waiter, revision)))),
            () -> onCancel(entered, cancelled), () -> onEnd(entered));
    }

    /**
     * Checks that the caller may write keys of a queue. The caller also needs read permission, because joining a queue
     * reads all its keys, and the outcome of a conditional write reveals the key's state.
     */
    private CompletableFuture<Void> checkRights(final ByteString key, final ByteString end, final long lease)
    {
        return access.rights().thenCompose(rights ->
        {
            rights.checkRead(key, end);
            rights.checkWrite(key, end);
            return access.checkLeases(rights, Set.of(lease));
        });
    }

    /**
     * Appends a waiter to a queue, or takes over the lease's existing waiter by rewriting its key. The client may be
     * retrying a call that another gateway never answered. If that gateway sees a cancellation later, it deletes the
     * key only at the revision that it wrote, so the rewritten key survives.
     */
    private CompletableFuture<Waiter> enter(
        final ByteString name, final long lease, final ByteString value, final CompletableFuture<Void> cancelled)
    {
        if (lease == 0)
        {
            return store.leaseTable().grant(0, TTL).thenCompose(id ->
            {
                grantedLeases.add(id);
                EtcdError.STOPPED.throwIf(isClosed);
                return enter(name, id, value, cancelled);
            });
        }
        final ByteString key = name.concat(ByteString.copyFromUtf8("/" + Long.toString(lease, 16)));
        final byte[] bytes = key.toByteArray();
        final Op put = Op.put(bytes, value.toByteArray()).withLease(lease);
        return store.commit(Txn.when(isCreatedAt(key, 0)).then(put).otherwise(Op.list(KeyRange.of(bytes))))
            .thenCompose(result ->
            {
                final long now = result.revision();
                if (result.succeeded())
                {
                    return CompletableFuture.completedFuture(new Waiter(name, key, lease, now, now, now));
                }
                final KeyValue old = result.results().get(0).keys().get(0);
                final boolean isAnsweredHere = answered.getOrDefault(key, 0L) == old.revision();
                if (isAnsweredHere && Arrays.equals(old.value(), value.toByteArray()))
                {
                    return CompletableFuture.completedFuture(new Waiter(name, key, lease, old.created(), now, 0));
                }
                checkNotCancelled(cancelled);
                return store.commit(Txn.when(isCreatedAt(key, old.created())).then(put)).thenCompose(taken ->
                    taken.succeeded() ? CompletableFuture.completedFuture(
                        new Waiter(name, key, lease, old.created(), now, taken.revision())) :
                        enter(name, lease, value, cancelled));
            });
    }

    private static void checkNotCancelled(final CompletableFuture<Void> cancelled)
    {
        if (cancelled.isDone())
        {
            throw Status.CANCELLED.withDescription("the client cancelled the call").asRuntimeException();
        }
    }

    /** Records that a lock or campaign call was answered, after which it can no longer be cancelled. */
    void onAnswer(final Waiter waiter)
    {
        grantedLeases.remove(waiter.lease());
        if (waiter.changed() > 0)
        {
            answered.put(waiter.key(), waiter.changed());
        }
    }

    /**
     * Waits until all earlier waiters have left, and returns the revision at which that was observed. {@code cancelled}
     * completes when the caller cancels.
     */
    private CompletableFuture<Long> await(final Waiter waiter, final CompletableFuture<Void> cancelled)
    {
        return read(waiter.name()).thenCompose(queue ->
        {
            checkNotCancelled(cancelled);
            final Optional<KeyValue> before = queue.keys().stream().filter(key -> key.created() < waiter.created())
                .max(Comparator.comparingLong(KeyValue::created));
            return before.isEmpty() ? CompletableFuture.completedFuture(queue.revision()) :
                awaitEnd(before.get(), queue.revision(), cancelled).thenCompose(gone -> await(waiter, cancelled));
        });
    }

    private CompletableFuture<Void> awaitEnd(
        final KeyValue key, final long revision, final CompletableFuture<Void> cancelled)
    {
        final CompletableFuture<Void> gone = new CompletableFuture<>();
        final Watch watch = store.watch(KeyRange.of(key.keyBytes()), revision + 1, changes ->
        {
            if (changes.stream().anyMatch(Change::isDeleted))
            {
                gone.complete(null);
            }
        });
        // If the watch fails, the queue is read again.
        watch.end().whenComplete((ended, ex) -> gone.complete(null)).exceptionally(ex -> null);
        cancelled.thenRun(() -> gone.complete(null)).exceptionally(ex -> null);
        return gone.whenComplete((done, ex) -> watch.close());
    }

    private CompletableFuture<ReadResult> read(final ByteString name)
    {
        return store.read(Op.list(keysOf(name)), Consistency.LINEARIZABLE);
    }

    /** Like {@link #first}, after checking the caller's read permission. */
    CompletableFuture<First> checkedFirst(final ByteString name)
    {
        return access.rights().thenAccept(rights -> rights.checkRead(firstKey(name), keyLimit(name)))
            .thenCompose(checked -> first(name));
    }

    CompletableFuture<First> first(final ByteString name)
    {
        return read(name).thenApply(queue ->
            new First(queue.revision(), queue.keys().stream().min(Comparator.comparingLong(KeyValue::created))));
    }

    /** The head of a queue at a revision. {@code key} is absent if the queue is empty. */
    record First(long revision, Optional<KeyValue> key)
    {
    }

    /** Calls {@code onChange} whenever the queue changes after a revision, and when the watch fails. */
    Watch watch(final ByteString name, final long revision, final Runnable onChange)
    {
        final Watch watch = store.watch(keysOf(name), revision + 1, changes -> onChange.run());
        watch.end().exceptionally(ex ->
        {
            onChange.run();
            return null;
        });
        return watch;
    }

    /** Removes the waiter of a cancelled call, unless another call has since taken over its key. */
    private void onCancel(final CompletableFuture<Waiter> entered, final CompletableFuture<Void> cancelled)
    {
        cancelled.complete(null);
        entered.thenCompose(waiter ->
        {
            grantedLeases.remove(waiter.lease());
            // If an earlier call wrote the key, changed() is 0. No key has that revision, so the key stays.
            final KeyRange key = KeyRange.of(waiter.key().toByteArray());
            return store.commit(Txn.when(Condition.of(key, Property.REVISION, Relation.EQUAL, waiter.changed()))
                .then(Op.delete(key)));
        }).exceptionally(ex -> null);
    }

    /**
     * Revokes the lease that was granted for a call, if the call ended without a response. No client knows that lease,
     * so its key would only block other waiters.
     */
    private void onEnd(final CompletableFuture<Waiter> entered)
    {
        entered.thenCompose(waiter -> grantedLeases.contains(waiter.lease()) ?
            store.leaseTable().end(waiter.lease()).thenRun(() -> grantedLeases.remove(waiter.lease())) :
            CompletableFuture.completedFuture(null)).exceptionally(ex -> null);
    }

    /** Checks whether a waiter's key still exists. If not, stops tracking any lease that was granted for it. */
    CompletableFuture<Boolean> confirmHeld(final Waiter waiter)
    {
        return store.commit(Txn.when(isCreatedAt(waiter.key(), waiter.created()))).thenApply(result ->
        {
            if (!result.succeeded())
            {
                grantedLeases.remove(waiter.lease());
            }
            return result.succeeded();
        });
    }

    /** Sets the value of a waiter's key, if it still has this create revision. */
    CompletableFuture<TxnResult> set(
        final ByteString key, final long created, final long lease, final ByteString value)
    {
        return checkRights(key, ByteString.EMPTY, lease).thenCompose(checked -> store.commit(
            Txn.when(isCreatedAt(key, created)).then(Op.put(key.toByteArray(), value.toByteArray()).withLease(lease))));
    }

    /** Deletes a waiter's key, if it still has this create revision. */
    CompletableFuture<TxnResult> leave(final ByteString key, final long created)
    {
        return checkRights(key, ByteString.EMPTY, 0).thenCompose(checked -> store.commit(
            Txn.when(isCreatedAt(key, created)).then(Op.delete(KeyRange.of(key.toByteArray())))));
    }

    /** Revokes the leases granted for unanswered calls. No client knows them, so their keys would block waiters. */
    CompletableFuture<Void> close()
    {
        isClosed = true;
        return CompletableFuture.allOf(
            grantedLeases.stream().map(store.leaseTable()::end).toArray(CompletableFuture<?>[]::new));
    }

    /** Deletes a key unconditionally, as etcd's Unlock does. */
    CompletableFuture<TxnResult> delete(final ByteString key)
    {
        return access.rights().thenAccept(rights -> rights.checkWrite(key, ByteString.EMPTY)).thenCompose(
            checked -> store.commit(Txn.of(Op.delete(KeyRange.of(key.toByteArray())))));
    }
}
