// SPDX-License-Identifier: Apache-2.0
package io.synod.recipes;

import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

import io.synod.store.Condition;
import io.synod.store.HeldLease;
import io.synod.store.KeyValue;
import io.synod.store.Op;
import io.synod.store.Store;
import io.synod.store.Txn;

/**
 * Names that have at most one owner each, such as user names or worker names:
 * <pre>{@code
 * UniqueNames users = UniqueNames.of(store, "users");
 * if (!users.claim("anna", "account 17"))
 * {
 *     refuse("anna belongs to " + users.ownerOf("anna"));
 * }
 * }</pre>
 * {@link #claim} takes a name permanently, {@link #hold} for as long as this process lives.
 */
public final class UniqueNames extends StoreUser
{
    private static final char BEFORE_LEASE = ' ';

    private UniqueNames(final Store store, final String prefix)
    {
        super(store, prefix);
    }

    /**
     * Returns the names of one kind. Any thread may use them.
     *
     * @param store contains the names, in the keys {@code names/KIND//...}.
     * @param kind  the namespace within which the names are unique, such as {@code users}.
     */
    public static UniqueNames of(final Store store, final String kind)
    {
        return new UniqueNames(store, KeyPrefixes.of("names", kind));
    }

    /**
     * Takes a name until it is {@linkplain #release released}. An owner may claim its own name again, for instance
     * after a crash.
     *
     * @return false if another owner has it.
     * @throws InterruptedException if this thread is interrupted while it waits. The name may have been taken.
     */
    public boolean claim(final String name, final String owner) throws InterruptedException
    {
        return Outcomes.await(claimAsync(name, owner));
    }

    /** As {@link #claim}, without blocking. */
    public CompletableFuture<Boolean> claimAsync(final String name, final String owner)
    {
        Objects.requireNonNull(name, "name must not be null");
        Objects.requireNonNull(owner, "owner must not be null");
        return put(name, owner, 0);
    }

    /** Creates the name's key if missing. Returns whether the key then has this value and lease. Safe to retry. */
    private CompletableFuture<Boolean> put(final String name, final String value, final long lease)
    {
        final String key = prefix + name;
        final Txn txn = Txn.when(Condition.isMissing(key)).then(Op.put(key, Outcomes.bytes(value)).withLease(lease))
            .otherwise(Op.get(key));
        return Outcomes.untilKnown(() -> store.commit(txn)).thenApply(done -> done.succeeded() ||
            done.results().get(0).key().filter(now -> now.lease() == lease && now.text().equals(value)).isPresent());
    }

    /**
     * Releases a name that was taken with {@link #claim}. Does nothing if another owner has it.
     *
     * @throws InterruptedException if this thread is interrupted while it waits.
     */
    public void release(final String name, final String owner) throws InterruptedException
    {
        Outcomes.await(releaseAsync(name, owner));
    }

    /** As {@link #release}, without blocking. */
    public CompletableFuture<Void> releaseAsync(final String name, final String owner)
    {
        Objects.requireNonNull(name, "name must not be null");
        Objects.requireNonNull(owner, "owner must not be null");
        final String key = prefix + name;
        return Outcomes.untilKnown(() ->
            store.commit(Txn.when(Condition.hasValue(key, Outcomes.bytes(owner))).then(Op.delete(key))))
            .thenAccept(Outcomes::forget);
    }

    /**
     * Takes a name for as long as this process lives and can reach the cluster, or until the result is closed.
     *
     * @param owner the text that {@link #ownerOf} returns for the name.
     * @return a handle; close it to release the name. Empty if the name is already taken.
     * @throws InterruptedException if this thread is interrupted while it waits. The name is not held then.
     */
    public Optional<HeldName> hold(final String name, final String owner) throws InterruptedException
    {
        return Outcomes.await(holdAsync(name, owner), UniqueNames::giveBack);
    }

    /** As {@link #hold}, without blocking. If the future is cancelled, the name is given back. */
    public CompletableFuture<Optional<HeldName>> holdAsync(final String name, final String owner)
    {
        Objects.requireNonNull(name, "name must not be null");
        Objects.requireNonNull(owner, "owner must not be null");
        final CompletableFuture<Optional<HeldName>> held = new CompletableFuture<>();
        Outcomes.then(Outcomes.withLease(store, lease -> hold(name, owner, lease)),
            found -> Outcomes.complete(held, found, UniqueNames::giveBack), held::completeExceptionally);
        return held;
    }

    private static void giveBack(final Optional<HeldName> unwanted)
    {
        unwanted.ifPresent(mine -> Outcomes.ignore(mine.release()));
    }

    private CompletableFuture<Optional<HeldName>> hold(final String name, final String owner, final HeldLease lease)
    {
        // Make the value unique, so that another thread that asks for this name cannot mistake the key for its own.
        final String value = owner + BEFORE_LEASE + lease.newName();
        return put(name, value, lease.id()).thenApply(isMine -> isMine ?
            Optional.of(new HeldName(name, prefix + name, new LeasedKey(store, lease, prefix + name, value))) :
            Optional.empty());
    }

    /**
     * Looks up the owner of a name.
     *
     * @return the owner that was passed when the name was taken; empty if it is free.
     * @throws InterruptedException if this thread is interrupted while it waits.
     */
    public Optional<String> ownerOf(final String name) throws InterruptedException
    {
        return Outcomes.await(ownerOfAsync(name));
    }

    /** As {@link #ownerOf}, without blocking. */
    public CompletableFuture<Optional<String>> ownerOfAsync(final String name)
    {
        Objects.requireNonNull(name, "name must not be null");
        return store.get(prefix + name).thenApply(found -> found.map(UniqueNames::ownerIn));
    }

    private static String ownerIn(final KeyValue key)
    {
        final String text = key.text();
        return key.lease() == 0 ? text : text.substring(0, text.lastIndexOf(BEFORE_LEASE));
    }
}
