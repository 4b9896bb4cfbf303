// SPDX-License-Identifier: Apache-2.0
package io.synod.etcd;

import java.time.Duration;
import java.util.Arrays;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;

import com.google.protobuf.ByteString;
import io.grpc.Status;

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
 * The queues of those who wait for a lock or a leadership, with the keys that etcd's clients use: each waiter has a key
 * below the name, which ends with its lease. The key that was created first has its turn.
 */
final class LockQueue
{
    /** Of leases for callers that bring none. Nobody renews them. */
    private static final Duration TTL = Duration.ofSeconds(60);

    /**
     * A caller in a queue.
     *
     * @param created  revision at which it came.
     * @param revision of the store when this call found or added it.
     * @param changed  revision at which this call changed its key; 0 if an earlier call has added it, and its key stays
     *                 as it is.
     */
    record Waiter(ByteString name, ByteString key, long lease, long created, long revision, long changed)
    {
    }

    /** How many answers are remembered. If one is forgotten, its key is changed once more than needed. */
    private static final int MAX_ANSWERED = 1_000;

    private final Store store;
    private final Access access;
    /** Keys of waiters, with the revisions at which they were changed last. */
    private final Map<ByteString, Long> answered = new LinkedHashMap<>()
    {
        @Override
        protected boolean removeEldestEntry(final Map.Entry<ByteString, Long> eldest)
        {
            return size() > MAX_ANSWERED;
        }
    };

    /** Of calls that brought none, and are not answered yet. */
    private final Set<Long> ownLeases = ConcurrentHashMap.newKeySet();
    private volatile boolean isClosed;

    LockQueue(final Store store, final Access access)
    {
        this.access = access;
        this.store = store;
    }

    /** The keys of a queue are all that begin with its name and a slash. */
    private static KeyRange keysOf(final ByteString name)
    {
        return KeyRange.between(firstKey(name).toByteArray(), keyLimit(name).toByteArray());
    }

    private static ByteString firstKey(final ByteString name)
    {
        return name.concat(ByteString.copyFromUtf8("/"));
    }

    /** The digit zero is the character after the slash. */
    private static ByteString keyLimit(final ByteString name)
    {
        return name.concat(ByteString.copyFromUtf8("0"));
    }

    private static Condition isCreatedAt(final ByteString key, final long revision)
    {
        return Condition.of(KeyRange.of(key.toByteArray()), Property.CREATED, Relation.EQUAL, revision);
    }

    /** Lets a client go on that may take part in a queue: it reads the keys of all, and writes its own. */
    CompletableFuture<Void> checkEntrant(final ByteString name, final long lease)
    {
        return access.rights().thenCompose(rights ->
        {
            rights.checkRead(firstKey(name), keyLimit(name));
            rights.checkWrite(firstKey(name), keyLimit(name));
            return access.checkLeases(rights, Set.of(lease));
        });
    }

    /** A change of a place has a condition, which reveals something about its key. */
    private CompletableFuture<Void> checkHolder(final ByteString key, final long lease)
    {
        return access.rights().thenCompose(rights ->
        {
            rights.checkRead(key, ByteString.EMPTY);
            rights.checkWrite(key, ByteString.EMPTY);
            return access.checkLeases(rights, Set.of(lease));
        });
    }

    /**
     * Adds a waiter to the end of a queue, or finds the one that this lease already has. Its client may have asked for
     * that at another gateway, which did not answer. So the key is changed: whatever is given up there later is not
     * this waiter.
     */
    CompletableFuture<Waiter> enter(
        final ByteString name, final long lease, final ByteString value, final CompletableFuture<Void> givenUp)
    {
        if (lease == 0)
        {
            return store.leaseTable().grant(0, TTL).thenCompose(id ->
            {
                ownLeases.add(id);
                if (isClosed)
                {
                    throw EtcdError.STOPPED.exception();
                }
                return enter(name, id, value, givenUp);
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
                if (isKnown(key, old.revision()) && Arrays.equals(old.value(), value.toByteArray()))
                {
                    return CompletableFuture.completedFuture(new Waiter(name, key, lease, old.created(), now, 0));
                }
                checkWanted(givenUp);
                return store.commit(Txn.when(isCreatedAt(key, old.created())).then(put)).thenCompose(taken ->
                    taken.succeeded() ? CompletableFuture.completedFuture(
                        new Waiter(name, key, lease, old.created(), now, taken.revision())) :
                        enter(name, lease, value, givenUp));
            });
    }

    private static void checkWanted(final CompletableFuture<Void> givenUp)
    {
        if (givenUp.isDone())
        {
            throw Status.CANCELLED.withDescription("the client cancelled the call").asRuntimeException();
        }
    }

    /** Whether the call that changed a key last was answered here. */
    private boolean isKnown(final ByteString key, final long changed)
    {
        synchronized (answered)
        {
            return answered.getOrDefault(key, 0L) == changed;
        }
    }

    /** A call for a place is answered: nobody will give it up any more. */
    void onAnswer(final Waiter waiter)
    {
        ownLeases.remove(waiter.lease());
        if (waiter.changed() > 0)
        {
            synchronized (answered)
            {
                answered.put(waiter.key(), waiter.changed());
            }
        }
    }

    /**
     * Waits until all earlier waiters are gone, and gives the revision at which that was seen. {@code givenUp}
     * completes when the caller no longer wants to know.
     */
    CompletableFuture<Long> await(final Waiter waiter, final CompletableFuture<Void> givenUp)
    {
        return read(waiter.name()).thenCompose(queue ->
        {
            checkWanted(givenUp);
            final Optional<KeyValue> before = queue.keys().stream().filter(key -> key.created() < waiter.created())
                .max(Comparator.comparingLong(KeyValue::created));
            return before.isEmpty() ? CompletableFuture.completedFuture(queue.revision()) :
                awaitEnd(before.get(), queue.revision(), givenUp).thenCompose(gone -> await(waiter, givenUp));
        });
    }

    private CompletableFuture<Void> awaitEnd(
        final KeyValue key, final long revision, final CompletableFuture<Void> givenUp)
    {
        final CompletableFuture<Void> gone = new CompletableFuture<>();
        final Watch watch = store.watch(KeyRange.of(key.keyBytes()), revision + 1, changes ->
        {
            if (changes.stream().anyMatch(Change::isDeleted))
            {
                gone.complete(null);
            }
        });
        // If it ends by itself, the queue is looked at again.
        watch.end().whenComplete((ended, ex) -> gone.complete(null)).exceptionally(ex -> null);
        givenUp.thenRun(() -> gone.complete(null)).exceptionally(ex -> null);
        return gone.whenComplete((done, ex) -> watch.close());
    }

    private CompletableFuture<ReadResult> read(final ByteString name)
    {
        return store.read(Op.list(keysOf(name)), Consistency.LINEARIZABLE);
    }

    /** As below, if the client of this call may know. */
    CompletableFuture<First> checkedFirst(final ByteString name)
    {
        return access.rights().thenCompose(rights ->
        {
            rights.checkRead(firstKey(name), keyLimit(name));
            return first(name);
        });
    }

    /** Who has the turn now, and the revision at which that holds. */
    CompletableFuture<First> first(final ByteString name)
    {
        return read(name).thenApply(queue ->
            new First(queue.revision(), queue.keys().stream().min(Comparator.comparingLong(KeyValue::created))));
    }

    /** Who has its turn. */
    record First(long revision, Optional<KeyValue> key)
    {
    }

    /** Tells when a queue has changed, behind a revision, and when the watch has ended by itself. */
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

    /** Gives up a place that is being taken, or waited for, unless another call has taken it over. */
    void giveUp(final CompletableFuture<Waiter> entered, final CompletableFuture<Void> givenUp)
    {
        givenUp.complete(null);
        entered.thenCompose(waiter ->
        {
            ownLeases.remove(waiter.lease());
            // What an earlier call has got was not changed by this one, and no key has revision 0.
            final KeyRange key = KeyRange.of(waiter.key().toByteArray());
            return store.commit(Txn.when(Condition.of(key, Property.REVISION, Relation.EQUAL, waiter.changed()))
                .then(Op.delete(key)));
        }).exceptionally(ex -> null);
    }

    /**
     * A call has ended. If it had no answer, nobody knows the lease that was made for it, and its place would only keep
     * others waiting.
     */
    void onEnd(final CompletableFuture<Waiter> entered)
    {
        entered.thenCompose(waiter -> ownLeases.contains(waiter.lease()) ?
            store.leaseTable().end(waiter.lease()).thenRun(() -> ownLeases.remove(waiter.lease())) :
            CompletableFuture.completedFuture(null)).exceptionally(ex -> null);
    }

    /** Finds out whether a waiter still has its key. If not, a lease that was made for it is forgotten. */
    CompletableFuture<Boolean> confirmHeld(final Waiter waiter)
    {
        return store.commit(Txn.when(isCreatedAt(waiter.key(), waiter.created()))).thenApply(result ->
        {
            if (!result.succeeded())
            {
                ownLeases.remove(waiter.lease());
            }
            return result.succeeded();
        });
    }

    /** Sets the value of a place, if it is still held. */
    CompletableFuture<TxnResult> set(
        final ByteString key, final long created, final long lease, final ByteString value)
    {
        return checkHolder(key, lease).thenCompose(may -> store.commit(Txn.when(isCreatedAt(key, created))
            .then(Op.put(key.toByteArray(), value.toByteArray()).withLease(lease))));
    }

    /** Gives up a place, if it is still held. */
    CompletableFuture<TxnResult> leave(final ByteString key, final long created)
    {
        return checkHolder(key, 0).thenCompose(may -> store.commit(Txn.when(isCreatedAt(key, created))
            .then(Op.delete(KeyRange.of(key.toByteArray())))));
    }

    /**
     * Ends the leases that were made here for calls without an answer: nobody else knows them, so their places would
     * only keep others waiting.
     */
    CompletableFuture<Void> close()
    {
        isClosed = true;
        return CompletableFuture.allOf(
            ownLeases.stream().map(store.leaseTable()::end).toArray(CompletableFuture<?>[]::new));
    }

    /** Unlocks whatever key it is. */
    CompletableFuture<TxnResult> delete(final ByteString key)
    {
        return access.rights().thenAccept(rights -> rights.checkWrite(key, ByteString.EMPTY)).thenCompose(
            may -> store.commit(Txn.of(Op.delete(KeyRange.of(key.toByteArray())))));
    }
}
