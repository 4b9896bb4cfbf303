// SPDX-License-Identifier: Apache-2.0
package io.synod.recipes;

import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.UnaryOperator;

import io.synod.UnknownOutcomeException;
import io.synod.store.HeldLease;
import io.synod.store.KeyValue;
import io.synod.store.Refusal;
import io.synod.store.Store;
import io.synod.store.StoreException;

/**
 * A fair lock for processes on different machines, granted in the order of their requests: {@link DistributedLock},
 * {@link DistributedReadWriteLock} and {@link DistributedSemaphore}.
 * <p>
 * Use one object for all threads. The lock is not reentrant: a thread that acquires it a second time waits for itself.
 * If a process dies or loses its connection to the cluster, its locks pass to others when the
 * {@linkplain Store#sharedLeaseTtl lease} of its store expires.
 */
public class Acquirable extends StoreUser
{
    /** How long {@link #tryAcquire()} waits for a reply. This is enough for a failover. */
    private static final Duration ANSWER_TIME = Duration.ofSeconds(3);

    private final String kind;
    private final String label;
    private final UnaryOperator<List<KeyValue>> awaited;

    /**
     * Creates an exclusive lock. Each waiter puts a key under the prefix. The key's value begins with {@code kind} and
     * a space, and ends with {@code label}, a text for operators and other processes to read.
     */
    Acquirable(final Store store, final String prefix, final String kind, final String label)
    {
        this(store, prefix, kind, label, ahead -> last(1, ahead));
    }

    /**
     * Creates a lock with a custom admission rule. Given the keys ahead of a waiter in the queue, {@code awaited}
     * returns those that block the waiter. If there are none, the waiter has the lock. Otherwise it checks again when
     * one of them is deleted.
     */
    Acquirable(
        final Store store,
        final String prefix,
        final String kind,
        final String label,
        final UnaryOperator<List<KeyValue>> awaited)
    {
        super(store, prefix);
        this.kind = kind;
        this.label = label;
        this.awaited = awaited;
    }

    /** The last {@code count} keys; none if there are fewer. */
    static List<KeyValue> last(final int count, final List<KeyValue> ahead)
    {
        return ahead.size() < count ? List.of() : ahead.subList(ahead.size() - count, ahead.size());
    }

    /**
     * Acquires the lock, waiting as long as necessary.
     *
     * @return the lock; close it to release it, preferably with try-with-resources.
     * @throws InterruptedException if this thread is interrupted while it waits. It is then no longer waiting for the
     *                              lock.
     */
    public HeldLock acquire() throws InterruptedException
    {
        return Outcomes.await(acquireAsync(), Acquirable::giveBack);
    }

    static void giveBack(final HeldLock unwanted)
    {
        Outcomes.ignore(unwanted.release());
    }

    /**
     * Acquires the lock if it is free and has no waiters.
     *
     * @return empty if the lock is not free.
     * @throws InterruptedException    if this thread is interrupted. It then does not have the lock.
     * @throws UnknownOutcomeException if the cluster does not reply within 3 seconds. If the lock is granted later, it
     *     is released immediately.
     */
    public Optional<HeldLock> tryAcquire() throws InterruptedException
    {
        try
        {
            return Optional.of(Outcomes.await(acquireAsync(false), ANSWER_TIME, Acquirable::giveBack)
                .orElseThrow(() -> new UnknownOutcomeException("the cluster did not respond within " +
                    ANSWER_TIME.toSeconds() + " s, so it is unknown whether " + prefix + " is free. " +
                    "If the lock is granted later, it is released. Try again when the cluster is reachable")));
        }
        catch (final LostLockException ex)
        {
            return Optional.empty();
        }
    }

    /**
     * Acquires the lock, waiting at most for the given time.
     *
     * @return empty on timeout: others held the lock, or the cluster did not reply.
     * @throws InterruptedException if this thread is interrupted while it waits. It is then no longer waiting for the
     *                              lock.
     */
    public Optional<HeldLock> tryAcquire(final Duration timeout) throws InterruptedException
    {
        Objects.requireNonNull(timeout, "timeout must not be null");
        return Outcomes.await(acquireAsync(), timeout, Acquirable::giveBack);
    }

    /** As {@link #acquire}, without blocking. Cancel the future to stop waiting for the lock. */
    public CompletableFuture<HeldLock> acquireAsync()
    {
        return acquireAsync(true);
    }

    private CompletableFuture<HeldLock> acquireAsync(final boolean mayWait)
    {
        final CompletableFuture<HeldLock> held = new CompletableFuture<>();
        begin(held, mayWait);
        return held;
    }

    void begin(final CompletableFuture<HeldLock> held, final boolean mayWait)
    {
        // Retry through an outage, unless the caller is tryAcquire(), which must not wait.
        Outcomes.then(mayWait ? Outcomes.untilKnown(store::sharedLease) : store.sharedLease(),
            lease -> join(lease, held, mayWait), held::completeExceptionally);
    }

    private void join(final HeldLease lease, final CompletableFuture<HeldLock> held, final boolean mayWait)
    {
        if (held.isDone())
        {
            return;
        }
        final Waiter waiter =
            new Waiter(store, prefix, lease, kind + " " + lease.newName() + " " + label, awaited, mayWait);
        Outcomes.onFailure(held, thrown -> Outcomes.ignore(waiter.leave()));
        Outcomes.then(waiter.granted, nothing -> Outcomes.complete(held, new HeldLock(waiter), Acquirable::giveBack),
            thrown -> onWaitFailed(waiter.isLeaving(), held, mayWait, thrown));
        if (!held.isDone() && !waiter.granted.isDone())
        {
            waiter.join();
        }
    }

    /** Handles a failed wait. If the lease was lost, as in an outage, rejoins at the end of the queue. */
    final void onWaitFailed(
        final boolean isLeaving, final CompletableFuture<HeldLock> held, final boolean mayWait, final Throwable why)
    {
        final boolean isLost = why instanceof LostLockException ||
            why instanceof StoreException refused && refused.refusal() == Refusal.NO_LEASE;
        if (!isLost || isLeaving || held.isDone())
        {
            held.completeExceptionally(why);
            return;
        }
        Outcomes.later(store, () -> begin(held, mayWait), closed -> held.completeExceptionally(why));
    }
}
