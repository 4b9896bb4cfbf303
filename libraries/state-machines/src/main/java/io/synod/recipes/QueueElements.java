// SPDX-License-Identifier: Apache-2.0
package io.synod.recipes;

import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;

import io.synod.Consistency;
import io.synod.store.Change;
import io.synod.store.Condition;
import io.synod.store.HeldLease;
import io.synod.store.KeyRange;
import io.synod.store.KeyValue;
import io.synod.store.Op;
import io.synod.store.OpResult;
import io.synod.store.Store;
import io.synod.store.StoreException;
import io.synod.store.Txn;
import io.synod.support.Causes;

/**
 * Stores the elements of a {@link DistributedQueue}. A consumer either takes an element, which deletes it, or claims
 * it, which reserves it while the consumer works on it. The keys are:
 * <pre>
 *   queues/NAME//items/000000000000002a     an element, in the order of these numbers
 *   queues/NAME//claims/000000000000002a    a claim of it, which ends with the lease of the claimer
 * </pre>
 * A claimed element thus keeps its position, and is available again as soon as its claim is deleted.
 */
final class QueueElements extends StoreUser
{
    /**
     * How many unclaimed elements one transaction tries in turn to get one, since other consumers may be faster. Each
     * try nests another transaction, so this equals the store's nesting limit.
     */
    private static final int MAX_TRIED = 8;

    /** The result of one attempt to get an element. It is empty if none was available at {@code revision}. */
    record Attempt<T>(Optional<T> element, long revision)
    {
        private static <T> CompletableFuture<Attempt<T>> done(final Optional<T> element, final long revision)
        {
            return CompletableFuture.completedFuture(new Attempt<>(element, revision));
        }
    }

    /** Names of the first elements without a claim. */
    private record Free(List<String> names, long revision)
    {
    }

    private final String items;
    private final String claims;

    QueueElements(final Store store, final String prefix)
    {
        super(store, prefix);
        items = prefix + "items/";
        claims = prefix + "claims/";
    }

    KeyRange range()
    {
        return KeyRange.prefix(prefix);
    }

    CompletableFuture<Long> put(final byte[] value)
    {
        return store.commit(Txn.of(Op.put(items, value).inOrder())).thenApply(done -> done.revision());
    }

    /**
     * Puts an element back where it was. Retries only if the put is known to have failed. If the outcome is unknown, a
     * retry could restore an element that another consumer has already taken.
     */
    void putBack(final KeyValue element)
    {
        Outcomes.then(store.put(element.key(), element.value()), (revision, thrown) ->
        {
            if (thrown instanceof StoreException || thrown instanceof InterruptedException)
            {
                Outcomes.later(store, () -> putBack(element), Outcomes::forget);
            }
        });
    }

    /** Takes the first unclaimed element. This needs only one round trip if the queue has no claims. */
    CompletableFuture<Attempt<KeyValue>> take()
    {
        final Condition isNoneClaimed =
            Condition.of(KeyRange.prefix(claims), Condition.Property.VERSION, Condition.Relation.EQUAL, 0);
        return store.commit(Txn.when(isNoneClaimed)
            .then(Op.delete(KeyRange.prefix(items)).first(1).returningOld()))
            .thenCompose(done -> done.succeeded() ? Attempt.done(done.results().get(0).key(), done.revision()) :
                takeUnclaimed());
    }

    private CompletableFuture<Attempt<KeyValue>> takeUnclaimed()
    {
        return free().thenCompose(free -> free.names.isEmpty() ? Attempt.done(Optional.empty(), free.revision) :
            withFirst(free, name -> new Op[]{Op.delete(items + name).returningOld()}).thenCompose(results ->
                results.isEmpty() ? takeUnclaimed() : Attempt.done(results.get(0).key(), 0)));
    }

    CompletableFuture<Attempt<ClaimedElement>> claim()
    {
        return Outcomes.withLease(store, lease -> free().thenCompose(free -> free.names.isEmpty() ?
            Attempt.done(Optional.empty(), free.revision) : claim(lease, free)));
    }

    private CompletableFuture<Attempt<ClaimedElement>> claim(final HeldLease lease, final Free free)
    {
        final String value = lease.newName();
        return withFirst(free, name -> new Op[]{
            Op.put(claims + name, Outcomes.bytes(value)).withLease(lease), Op.get(items + name)})
            .thenApply(results -> results.isEmpty() ? Optional.<KeyValue>empty() : results.get(1).key())
            .exceptionallyCompose(thrown -> Outcomes.isUnknown(thrown) ? claimedWith(value) :
                CompletableFuture.failedFuture(Causes.unwrap(thrown)))
            .thenCompose(element -> element.isEmpty() ? claim() :
                Attempt.done(element.map(found -> claimed(found, lease, value)), 0));
    }

    private ClaimedElement claimed(final KeyValue element, final HeldLease lease, final String value)
    {
        final String claim = claims + element.key().substring(items.length());
        return new ClaimedElement(element, claim, new LeasedKey(store, lease, claim, value));
    }

    /** Finds the element whose claim has this value; empty if there is none. */
    private CompletableFuture<Optional<KeyValue>> claimedWith(final String value)
    {
        return store.list(KeyRange.prefix(claims)).thenCompose(all -> all.stream()
            .filter(claim -> claim.text().equals(value)).findFirst()
            .map(claim -> store.get(items + claim.key().substring(claims.length())))
            .orElse(CompletableFuture.completedFuture(Optional.empty())));
    }

    private CompletableFuture<Free> free()
    {
        return store.read(Op.list(KeyRange.prefix(claims)).withoutValues(), Consistency.LINEARIZABLE)
            .thenCompose(claimed ->
            {
                final Set<String> taken = new HashSet<>();
                claimed.keys().forEach(claim -> taken.add(claim.key().substring(claims.length())));
                return store.read(Op.list(KeyRange.prefix(items)).withoutValues().first(taken.size() + MAX_TRIED),
                    Consistency.LINEARIZABLE).thenApply(found -> new Free(found.keys().stream()
                        .map(item -> item.key().substring(items.length())).filter(name -> !taken.contains(name))
                        .limit(MAX_TRIED).toList(), claimed.revision()));
            });
    }

    /**
     * Runs the steps on the first of the given elements that still exists and is unclaimed. Returns their results, or
     * an empty list if there is no such element.
     */
    private CompletableFuture<List<OpResult>> withFirst(final Free free, final Function<String, Op[]> steps)
    {
        Txn txn = null;
        for (int i = free.names.size() - 1; i >= 0; i--)
        {
            final String name = free.names.get(i);
            final Txn next = Txn.when(Condition.exists(items + name), Condition.isMissing(claims + name))
                .then(steps.apply(name));
            txn = txn == null ? next : next.otherwise(txn);
        }
        return store.commit(txn).thenApply(done -> doneIn(done.succeeded(), done.results()));
    }

    /** Returns the results of the nested transaction whose conditions were true. */
    private static List<OpResult> doneIn(final boolean succeeded, final List<OpResult> results)
    {
        return succeeded || results.isEmpty() ? results :
            doneIn(results.get(0).succeeded(), results.get(0).results());
    }

    /** Counts the elements that were added or whose claims were released. */
    int countFreed(final List<Change> changes)
    {
        final Set<String> deleted = new HashSet<>();
        changes.stream().filter(Change::isDeleted).forEach(change -> deleted.add(change.key()));
        return (int)changes.stream().filter(change -> change.key().startsWith(items) ? !change.isDeleted() :
            change.isDeleted() && !deleted.contains(items + change.key().substring(claims.length()))).count();
    }
}
