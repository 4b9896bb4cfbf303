// SPDX-License-Identifier: Apache-2.0
package io.synod.recipes;

import java.util.Comparator;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

import io.synod.Consistency;
import io.synod.store.KeyRange;
import io.synod.store.KeyValue;
import io.synod.store.Op;
import io.synod.store.Store;

/**
 * A leader election that is shared with etcd clients on a gateway: {@code etcdctl elect NAME},
 * jetcd, and etcd's Go client. It is independent of {@link LeaderElection}.
 */
public final class EtcdElection extends StoreUser
{

    private EtcdElection(final Store store, final String prefix)
    {
        super(store, prefix);
    }

    /**
     * Returns the election with the given name.
     *
     * @param store contains the election, in the keys {@code NAME/...}.
     */
    public static EtcdElection of(final Store store, final String name)
    {
        return new EtcdElection(store, KeyPrefixes.ofEtcd(name));
    }

    /**
     * Joins the election, and rejoins after each lost leadership, until the candidate is closed.
     *
     * @param candidate what {@link #leader} returns while this process leads, such as its address.
     * @return the candidate; close it to leave the election.
     */
    public Candidate run(final String candidate, final ElectionListener listener)
    {
        Objects.requireNonNull(candidate, "candidate must not be null");
        Objects.requireNonNull(listener, "listener must not be null");
        final Candidate participant = new Candidate(store, new EtcdAcquirable(store, prefix, candidate), listener);
        participant.run();
        return participant;
    }

    /**
     * Looks up the current leader.
     *
     * @return the text that the leader passed to {@link #run}; empty if there is no leader.
     */
    public CompletableFuture<Optional<String>> leader()
    {
        return store.read(Op.list(KeyRange.prefix(prefix)), Consistency.LINEARIZABLE).thenApply(found ->
            found.keys().stream().min(Comparator.comparingLong(KeyValue::created)).map(KeyValue::text));
    }
}
