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
    static final long LOOK_NS = 200_000_000L;
    /** How long to wait for a presumed leader before falling back to the nearest member. */
    private static final long PATIENCE_MS = 2_000;

    private final Store store;
    private final ClusterView cluster;
    private final WaitingCalls calls;
    /** The latest probe. A gateway without a member can detect a leader only by getting responses. */
    private CompletableFuture<StoreCapacity> asked = CompletableFuture.completedFuture(null);
    private long seenNs = System.nanoTime();

    LeaderWatch(final Store store, final ClusterView cluster, final WaitingCalls calls)
    {
        this.store = store;
        this.cluster = cluster;
        this.calls = calls;
    }

    /** Checks for a leader. Called periodically, by one thread. */
    void look()
    {
        final long nowNs = System.nanoTime();
        if (calls.isEmpty() || (cluster.node == null ? lookForAnswer() : cluster.hasLeader()))
        {
            seenNs = nowNs;
        }
        else
        {
            calls.endWithoutLeader(seenNs, nowNs);
        }
    }

    private boolean lookForAnswer()
    {
        final boolean isAnswered = asked.isDone() && !asked.isCompletedExceptionally();
        if (asked.isDone())
        {
            asked = store.capacity();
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
        return newestOr(store::capacity, this::nearestCapacity);
    }

    /** Asks the leader if there is one, and the nearest member if not. */
    <T> CompletableFuture<T> newestOr(
        final Supplier<CompletableFuture<T>> newest, final Supplier<CompletableFuture<T>> nearest)
    {
        return cluster.hasLeader() ? newest.get().orTimeout(PATIENCE_MS, TimeUnit.MILLISECONDS)
            .exceptionallyCompose(ex -> isTimeout(ex) ? nearest.get() : CompletableFuture.failedFuture(ex)) :
            nearest.get();
    }

    private static boolean isTimeout(final Throwable ex)
    {
        return Causes.unwrap(ex) instanceof TimeoutException;
    }

    private CompletableFuture<StoreCapacity> nearestCapacity()
    {
        return store.capacity(Consistency.LOCAL).orTimeout(Answers.TIMEOUT_SECONDS, TimeUnit.SECONDS);
    }
}
