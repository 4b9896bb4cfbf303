// SPDX-License-Identifier: Apache-2.0
package io.synod.store;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.TimeUnit;

import io.synod.SynodException;
import io.synod.UnknownOutcomeException;
import io.synod.failure.Reason;
import io.synod.support.Causes;

/** Renews a store client's leases. One command renews all that are due. */
final class LeaseKeeper
{
    private static final long MIN_TTL_NS = 2_000_000_000L;
    private static final long INTERVAL_MS = 100;
    /** The number of renewals per time to live. */
    private static final int RENEWALS = 4;
    private static final int MAX_AT_ONCE = 10_000;

    private final StoreLog log;
    private final StoreThreads threads;
    /** Each lease and its last renewal time. This field and the next ones belong to the store's thread. */
    private final Map<HeldLease, Long> leases = new LinkedHashMap<>();
    private final Map<Long, CompletableFuture<?>> revoking = new ConcurrentHashMap<>();
    private ScheduledFuture<?> timer;
    private boolean isClosed;
    /** The lease that locks and other recipes share. This field and the next one are guarded by {@code this}. */
    private CompletableFuture<HeldLease> shared;
    /** Callers waiting for the shared lease, in arrival order. */
    private Queue<CompletableFuture<HeldLease>> waiting = new ArrayDeque<>();
    /** The thread that is completing the waiters' futures. Their callbacks may request the lease again. */
    private Thread completingThread;
    private Duration sharedTtl = Duration.ofSeconds(10);
    private boolean isRenewing;

    LeaseKeeper(final StoreLog log, final StoreThreads threads)
    {
        this.log = log.withoutWaiting(threads);
        this.threads = threads;
    }

    long nowNs()
    {
        return threads.nowNs();
    }

    synchronized void shareFor(final Duration ttl)
    {
        sharedTtl = checked(ttl);
    }

    synchronized Duration sharedTtl()
    {
        return sharedTtl;
    }

    private static Duration checked(final Duration ttl)
    {
        Objects.requireNonNull(ttl, "ttl must not be null");
        if (ttl.compareTo(Duration.ofNanos(MIN_TTL_NS)) < 0)
        {
            throw new IllegalArgumentException("ttl=" + ttl + " must be at least 2 seconds: a leader change " +
                "can use up part of it");
        }
        return ttl;
    }

    /**
     * Returns the shared lease. Each caller gets a separate future, and the futures complete in arrival order. One
     * future for all callers would not do, because a {@code CompletableFuture} runs its callbacks in reverse order.
     */
    CompletableFuture<HeldLease> shared()
    {
        final CompletableFuture<HeldLease> granted = new CompletableFuture<>();
        final CompletableFuture<HeldLease> requested;
        final Queue<CompletableFuture<HeldLease>> waiters;
        synchronized (this)
        {
            final boolean isOver =
                shared == null || shared.isCompletedExceptionally() || shared.isDone() && !shared.join().isHeld();
            if (!isOver && shared.isDone() && (waiting.isEmpty() || completingThread == Thread.currentThread()))
            {
                return shared;
            }
            if (isOver)
            {
                shared = begin(sharedTtl);
                waiting = new ArrayDeque<>();
            }
            requested = isOver ? shared : null;
            waiters = waiting;
            waiters.add(granted);
        }
        if (requested != null)
        {
            Futures.then(requested, Runnable::run, (lease, ex) -> handOut(waiters, lease, ex));
        }
        return granted;
    }

    private void handOut(final Queue<CompletableFuture<HeldLease>> waiters, final HeldLease lease, final Throwable ex)
    {
        for (CompletableFuture<HeldLease> next = first(waiters); next != null; next = first(waiters))
        {
            if (ex == null)
            {
                next.complete(lease);
            }
            else
            {
                next.completeExceptionally(Causes.unwrap(ex));
            }
            synchronized (this)
            {
                // Remove the waiter only now, so that later callers cannot overtake it while its callbacks still run.
                waiters.remove();
            }
        }
    }

    private synchronized CompletableFuture<HeldLease> first(final Queue<CompletableFuture<HeldLease>> waiters)
    {
        completingThread = waiters.isEmpty() ? null : Thread.currentThread();
        return waiters.peek();
    }

    CompletableFuture<HeldLease> begin(final Duration ttl)
    {
        checked(ttl);
        final long askedNs = nowNs();
        final CompletableFuture<HeldLease> requested = new CompletableFuture<>();
        Futures.then(log.submit(Request.grant(0, ttl.toNanos()), (revision, in) -> in.readLong())
            .thenApplyAsync(id -> add(new HeldLease(this, id, ttl.toNanos(), askedNs), askedNs), threads.executor()),
            Runnable::run, (lease, ex) -> onGranted(requested, lease, ex));
        return requested;
    }

    private static void onGranted(
        final CompletableFuture<HeldLease> requested, final HeldLease lease, final Throwable ex)
    {
        if (ex != null)
        {
            requested.completeExceptionally(ex);
        }
        else if (!requested.complete(lease))
        {
            // Close the lease, because the caller has stopped waiting for it.
            lease.close();
        }
    }

    private HeldLease add(final HeldLease lease, final long askedNs)
    {
        if (isClosed)
        {
            // The lease was requested just before the store was closed. Revoke it here, because nothing else will.
            revoke(lease);
            throw new SynodException(Reason.CLOSED, "the store was closed");
        }
        leases.put(lease, askedNs);
        if (timer == null)
        {
            timer = threads.executor().scheduleWithFixedDelay(
                this::tryWork, INTERVAL_MS, INTERVAL_MS, TimeUnit.MILLISECONDS);
        }
        return lease;
    }

    private void tryWork()
    {
        try
        {
            work();
        }
        catch (final OutOfMemoryError ex)
        {
            // Swallow the error. If it escaped, it would cancel the timer, and leases would no longer be renewed.
            isRenewing = false;
        }
    }

    private void work()
    {
        final List<HeldLease> over = leases.keySet().stream().filter(HeldLease::isOver).toList();
        over.forEach(this::lose);
        if (leases.isEmpty())
        {
            timer.cancel(false);
            timer = null;
            return;
        }
        final long askedNs = nowNs();
        final List<HeldLease> due = new ArrayList<>();
        leases.forEach((lease, renewedNs) ->
        {
            if (askedNs - renewedNs >= lease.ttlNs / RENEWALS && due.size() < MAX_AT_ONCE)
            {
                due.add(lease);
            }
        });
        if (!due.isEmpty() && !isRenewing)
        {
            isRenewing = true;
            final byte[] command = Request.renew(due.stream().map(HeldLease::id).toList());
            // The response has each lease's time to live, or 0 if the lease no longer exists.
            Futures.then(log.submit(command, (revision, in) -> in.readList(Long.BYTES, item -> item.readLong() != 0)),
                threads.executor(), (alive, ex) -> onRenewed(due, askedNs, alive, ex));
        }
    }

    /** Handles the response to a renewal. A failed renewal is retried for as long as the leases are held. */
    private void onRenewed(
        final List<HeldLease> renewed, final long askedNs, final List<Boolean> alive, final Throwable ex)
    {
        isRenewing = false;
        if (Causes.hasReason(ex, Reason.NO_SUCH_LOG) || Causes.hasReason(ex, Reason.CLUSTER_REPLACED))
        {
            // The log was dropped or restored from a backup, which has already ended the leases.
            renewed.stream().filter(leases::containsKey).toList().forEach(this::lose);
        }
        for (int i = 0; alive != null && i < renewed.size(); i++)
        {
            final HeldLease lease = renewed.get(i);
            if (!leases.containsKey(lease))
            {
                continue;
            }
            if (alive.get(i))
            {
                lease.onRenewed(askedNs);
                leases.put(lease, askedNs);
            }
            else
            {
                lose(lease);
            }
        }
    }

    /** Gives up a lease. The cluster deletes its keys when the revocation arrives, or else when the lease expires. */
    private void lose(final HeldLease lease)
    {
        leases.remove(lease);
        lease.onLost();
        revoke(lease);
    }

    /** Revokes a lease. If that fails, the lease simply expires. */
    private void revoke(final HeldLease lease)
    {
        final CompletableFuture<Void> revoked = revoke(lease.id());
        revoking.put(lease.id(), revoked);
        Futures.then(revoked, Runnable::run, (nothing, ex) -> revoking.remove(lease.id()));
    }

    private CompletableFuture<Void> revoke(final long lease)
    {
        final byte[] command = Request.of(Request.REVOKE, lease);
        return Futures.recover(log.submit(command, (revision, in) -> null),
            ex -> Causes.unwrap(ex) instanceof UnknownOutcomeException ? revoke(lease) : null);
    }

    void end(final HeldLease lease)
    {
        revoke(lease);
        threads.executor().execute(() ->
        {
            leases.remove(lease);
            lease.onLost();
        });
    }

    /** Completes when the cluster has revoked all leases. */
    CompletableFuture<Void> closeAll()
    {
        return CompletableFuture.runAsync(this::loseAll, threads.executor())
            .thenCompose(nothing -> CompletableFuture.allOf(revoking.values().toArray(CompletableFuture[]::new)));
    }

    private void loseAll()
    {
        isClosed = true;
        List.copyOf(leases.keySet()).forEach(this::lose);
    }
}
