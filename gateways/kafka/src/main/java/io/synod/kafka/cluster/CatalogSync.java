// SPDX-License-Identifier: Apache-2.0
package io.synod.kafka.cluster;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

import io.synod.spi.LocalCatalog;

/**
 * Waits until the member's copy of the catalog is current. Concurrent callers share one small query to the catalog's
 * leader, so the cost depends neither on the number of clients nor on the number of topics. Thread-safe.
 */
final class CatalogSync
{
    /**
     * How long {@link #recent} waits during a failover of the catalog. Clients then need the partitions' new leaders
     * more urgently than a current list of partitions.
     */
    private static final long FAILOVER_MS = 200;
    /** How long {@link #recent} waits for a catalog that is only slow. librdkafka's tools give up after 5 s. */
    private static final long SLOW_MS = 4000;
    private static final long CHECK_MS = 20;
    private static final long TIMEOUT_SECONDS = 10;
    private static final Executor SOON = CompletableFuture.delayedExecutor(1, TimeUnit.MILLISECONDS, Runnable::run);

    private final LocalCatalog catalog;
    private final SharedRuns runs = new SharedRuns(this::catchUp);
    /** The revision that the copy had reached when it was last known to be current. */
    private volatile long reached = Long.MAX_VALUE;

    CatalogSync(final LocalCatalog catalog)
    {
        this.catalog = catalog;
    }

    /** Whether the copy has been current at some time. Before that, it may be replaying old states. */
    boolean isUsable()
    {
        return catalog.revision() >= reached;
    }

    /** Completes when the copy has all changes from before this call. */
    CompletableFuture<Void> current()
    {
        return runs.next().orTimeout(TIMEOUT_SECONDS, TimeUnit.SECONDS);
    }

    /**
     * Completes when the copy has all changes from before this call. If the copy is usable, the future also completes
     * soon after the catalog has lost its leader, and after a few seconds at the latest.
     */
    CompletableFuture<Void> recent()
    {
        if (!isUsable())
        {
            return current();
        }
        final CompletableFuture<Void> done =
            runs.next().exceptionally(ex -> null).completeOnTimeout(null, SLOW_MS, TimeUnit.MILLISECONDS);
        completeOnFailover(done, catalog.leaderBallot(), FAILOVER_MS);
        return done;
    }

    private void completeOnFailover(final CompletableFuture<Void> done, final long ballot, final long delayMs)
    {
        CompletableFuture.delayedExecutor(delayMs, TimeUnit.MILLISECONDS, Runnable::run).execute(() ->
        {
            if (done.isDone() || ballot == 0 || catalog.leaderBallot() != ballot)
            {
                done.complete(null);
            }
            else
            {
                completeOnFailover(done, ballot, CHECK_MS);
            }
        });
    }

    private CompletableFuture<Void> catchUp()
    {
        final long deadlineNs = System.nanoTime() + TimeUnit.SECONDS.toNanos(TIMEOUT_SECONDS);
        return catalog.latestRevision().orTimeout(TIMEOUT_SECONDS, TimeUnit.SECONDS).thenCompose(revision ->
        {
            final CompletableFuture<Void> done = new CompletableFuture<>();
            poll(revision, deadlineNs, done);
            return done;
        });
    }

    private void poll(final long revision, final long deadlineNs, final CompletableFuture<Void> done)
    {
        if (catalog.revision() >= revision)
        {
            reached = revision;
            done.complete(null);
        }
        else if (System.nanoTime() - deadlineNs > 0)
        {
            done.completeExceptionally(new TimeoutException("this member's catalog is behind: run 'synod doctor'"));
        }
        else
        {
            SOON.execute(() -> poll(revision, deadlineNs, done));
        }
    }
}
