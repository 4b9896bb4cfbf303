// SPDX-License-Identifier: Apache-2.0
package io.synod.recipes;

import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

import io.synod.Consistency;
import io.synod.store.KeyRange;
import io.synod.store.Op;
import io.synod.store.Store;

/**
 * Elects one leader among several processes, and a new one when that leader is gone:
 * <pre>{@code
 * try (Candidate me = LeaderElection.of(store, "scheduler").run("host-7", new ElectionListener()
 * {
 *     public void onElected(HeldLock leadership) { start(leadership.fencingToken()); }
 *     public void onLost() { stop(); }
 * }))
 * }</pre>
 */
public final class LeaderElection extends StoreUser
{
    /** The text passed to {@link #run} is the third space-separated field in the value of the candidate's key. */
    private static final int TEXT = 3;

    private LeaderElection(final Store store, final String prefix)
    {
        super(store, prefix);
    }

    /**
     * Returns the election with the given name.
     *
     * @param store contains the election, in the keys {@code elections/NAME//...}.
     */
    public static LeaderElection of(final Store store, final String name)
    {
        return new LeaderElection(store, KeyPrefixes.of("elections", name));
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
        final Candidate participant =
            new Candidate(store, new Acquirable(store, prefix, "leader", candidate), listener);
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
        return store.read(Op.list(KeyRange.prefix(prefix)).first(1), Consistency.LINEARIZABLE)
            .thenApply(found -> found.keys().stream().findFirst().map(key -> key.text().split(" ", TEXT)[TEXT - 1]));
    }
}
