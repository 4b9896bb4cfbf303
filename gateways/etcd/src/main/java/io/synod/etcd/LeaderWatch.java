// SPDX-License-Identifier: Apache-2.0
package io.synod.etcd;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Supplier;

import io.synod.Consistency;
import io.synod.store.Store;
import io.synod.store.StoreCapacity;
import io.synod.store.StoreStatus;
import io.synod.support.Causes;

/**
 * Handles the loss of the leader, as when the gateway's member is isolated. Terminates waiting calls, so that clients
 * fail over to another gateway, and serves status queries from the nearest member.
 */
final class LeaderWatch
{
    static final long CHECK_INTERVAL_NS = 200_000_000L;
    /** How long to wait for the leader's response before falling back to the nearest member. */
    private static final long LEADER_TIMEOUT_MS = 2_000;

    private final Store store;
    private final ClusterView cluster;
    private final WaitingCalls calls;
    /** The latest query sent to check that there is a leader. Used only if the gateway has no local member to ask. */
    private CompletableFuture<StoreCapacity> probe = CompletableFuture.completedFuture(null);
    private long leaderSeenNs = System.nanoTime();

    LeaderWatch(final Store store, final ClusterView cluster, final WaitingCalls calls)
    {
        this.store = store;
        this.cluster = cluster;
        this.calls = calls;
    }

    /** Checks for a leader. Called periodically, by one thread. */
    void check()
    {
        final long nowNs = System.nanoTime();
        if (calls.isEmpty() || (cluster.node == null ? pollProbe() : cluster.hasLeader()))
        {
            leaderSeenNs = nowNs;
        }
        else
        {
            calls.endWithoutLeader(leaderSeenNs, nowNs);
        }
    }

    private boolean pollProbe()
    {
        final boolean isAnswered = probe.isDone() && !probe.isCompletedExceptionally();
        if (probe.isDone())
        {
            probe = store.capacity();
        }
        return isAnswered;
    }

    /** Like {@link #capacity}, without the heap figures. */
    CompletableFuture<StoreStatus> status()
    {
        return capacity().thenApply(StoreCapacity::status);
    }

    /** Returns the store's status and heap use. They may be stale if there is no leader. */
    CompletableFuture<StoreCapacity> capacity()
    {
        return newestOr(store::capacity,
            () -> store.capacity(Consistency.LOCAL).orTimeout(Answers.TIMEOUT_SECONDS, TimeUnit.SECONDS));
    }

    /** Asks the leader if there is one, and the nearest member if not. */
    <T> CompletableFuture<T> newestOr(
        final Supplier<CompletableFuture<T>> newest, final Supplier<CompletableFuture<T>> nearest)
    {
        return cluster.hasLeader() ? newest.get().orTimeout(LEADER_TIMEOUT_MS, TimeUnit.MILLISECONDS)
            .exceptionallyCompose(ex -> Causes.unwrap(ex) instanceof TimeoutException ?
                nearest.get() : CompletableFuture.failedFuture(ex)) : nearest.get();
    }
}
