// SPDX-License-Identifier: Apache-2.0
package io.synod.recipes;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;

import io.synod.store.Store;

/**
 * Distributes numbered partitions among workers, and moves as few as possible when a worker joins or leaves. A
 * partition belongs to one worker at a time, which holds it like a {@link DistributedLock}:
 * <pre>{@code
 * try (WorkAllocation mine = WorkAllocation.join(store, "orders", 64, "host-7", new WorkListener()
 * {
 *     public void onAssigned(int partition, HeldLock lock) { start(partition, lock.fencingToken()); }
 *     public void onRevoked(int partition) { stop(partition); }
 * }))
 * }</pre>
 */
public final class WorkAllocation implements AutoCloseable
{
    private final Store store;
    private final String name;
    private final String worker;
    private final WorkListener listener;
    private final Callers callers = new Callers();
    /**
     * For each partition, this worker's candidate in the election of its owner; null if another worker should own the
     * partition. Guarded by this object, like the fields below.
     */
    private final List<Candidate> candidates;
    /** For each partition, completes when the listener has been notified that this worker no longer owns it. */
    private final List<CompletableFuture<Void>> left;
    private final TreeSet<String> workers = new TreeSet<>();
    private LiveKeys others;
    private Registration registration;
    private boolean isClosed;

    private WorkAllocation(
        final Store store, final String name, final int partitions, final String worker, final WorkListener listener)
    {
        this.store = Objects.requireNonNull(store, "store must not be null");
        this.name = name;
        this.worker = worker;
        this.listener = listener;
        candidates = new ArrayList<>(Collections.nCopies(partitions, null));
        left = new ArrayList<>(Collections.nCopies(partitions, CompletableFuture.completedFuture(null)));
    }

    /**
     * Joins the workers, and gets a share of the partitions.
     *
     * @param store      contains the allocation, in the keys {@code services/work/NAME//...} and {@code work/NAME/...}.
     * @param partitions number of partitions, the same for all workers. They are numbered from 0.
     * @param worker     a name that no other worker has, such as a host name. If two have the same name, they count as
     *                   one worker, and the second gets no partitions until the first leaves.
     * @param listener   notified of the partitions this worker gets and loses.
     * @return the allocation; close it to leave.
     * @throws InterruptedException if this thread is interrupted while it joins.
     */
    public static WorkAllocation join(
        final Store store, final String name, final int partitions, final String worker, final WorkListener listener)
        throws InterruptedException
    {
        Objects.requireNonNull(name, "name must not be null");
        Objects.requireNonNull(worker, "worker must not be null");
        Objects.requireNonNull(listener, "listener must not be null");
        if (partitions < 1)
        {
            throw new IllegalArgumentException("partitions=" + partitions + " must be >= 1");
        }
        final WorkAllocation joined = new WorkAllocation(store, name, partitions, worker, listener);
        final ServiceRegistry registry = ServiceRegistry.of(store, "work/" + name);
        joined.registration = registry.register(worker);
        joined.others = registry.listen(joined::onWorkerJoined, joined::onWorkerLeft);
        return joined;
    }

    private synchronized void onWorkerJoined(final String other)
    {
        workers.add(other);
        rebalance();
    }

    private synchronized void onWorkerLeft(final String other)
    {
        workers.remove(other);
        rebalance();
    }

    /** Requests the lock of each partition that this worker should own, and gives up the other partitions. */
    private void rebalance()
    {
        if (isClosed)
        {
            return;
        }
        final List<String> owners = ownersOf(candidates.size(), workers);
        for (int partition = 0; partition < candidates.size(); partition++)
        {
            final Candidate candidate = candidates.get(partition);
            final boolean isWanted = !owners.isEmpty() && owners.get(partition).equals(worker);
            if (isWanted && candidate == null)
            {
                candidates.set(partition, begin(partition));
            }
            else if (!isWanted && candidate != null)
            {
                final CompletableFuture<Void> leaving = candidate.leaveInOrder();
                left.set(partition, left.get(partition).thenCompose(nothing -> leaving));
                candidates.set(partition, null);
            }
        }
    }

    private Candidate begin(final int partition)
    {
        final Acquirable lock =
            new Acquirable(store, KeyPrefixes.of("work", name + "/" + partition), "worker", worker);
        final Candidate candidate = new Candidate(store, lock, new ElectionListener()
        {
            @Override
            public void onElected(final HeldLock leadership)
            {
                callers.call(() -> listener.onAssigned(partition, leadership));
            }

            @Override
            public void onLost()
            {
                callers.call(() -> listener.onRevoked(partition));
            }
        });
        Outcomes.then(left.get(partition), (nothing, thrown) -> candidate.run());
        return candidate;
    }

    /**
     * Computes the owner of each partition by rendezvous hashing, so that all workers agree without communicating. Each
     * partition ranks the workers by a hash, and goes to the highest-ranked worker that does not have its full share
     * yet. Few partitions move when a worker joins or leaves.
     */
    static List<String> ownersOf(final int partitions, final Collection<String> workers)
    {
        final List<String> all = List.copyOf(workers);
        final int[] counts = new int[all.size()];
        final int least = all.isEmpty() ? 0 : partitions / all.size();
        int withOneMore = all.isEmpty() ? 0 : partitions % all.size();
        final List<String> owners = new ArrayList<>();
        for (int partition = 0; partition < partitions && !all.isEmpty(); partition++)
        {
            int best = -1;
            for (int i = 0; i < all.size(); i++)
            {
                if ((counts[i] < least || counts[i] == least && withOneMore > 0) &&
                    (best == -1 || rank(all.get(i), partition) > rank(all.get(best), partition)))
                {
                    best = i;
                }
            }
            withOneMore -= counts[best] == least ? 1 : 0;
            counts[best]++;
            owners.add(all.get(best));
        }
        return owners;
    }

    private static long rank(final String worker, final int partition)
    {
        final long mixed = (worker.hashCode() * 0x9e3779b97f4a7c15L + partition) * 0xd6e8feb86659fd93L;
        return (mixed ^ mixed >>> 32) * 0xd6e8feb86659fd93L >>> 1;
    }

    /** Releases all partitions. Unless called by the listener, waits until other workers can take them. */
    @Override
    public void close()
    {
        final List<CompletableFuture<Void>> leaving = new ArrayList<>();
        synchronized (this)
        {
            isClosed = true;
            candidates.stream().filter(candidate -> candidate != null).forEach(candidate ->
                leaving.add(candidate.leave()));
        }
        others.close();
        leaving.add(registration.unregister());
        if (!callers.isInside())
        {
            leaving.forEach(CompletableFuture::join);
        }
    }
}
