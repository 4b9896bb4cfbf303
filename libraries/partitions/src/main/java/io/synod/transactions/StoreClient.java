// SPDX-License-Identifier: Apache-2.0
package io.synod.transactions;

import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;
import java.util.function.IntFunction;
import java.util.stream.Stream;

import io.synod.NamedLogs;
import io.synod.node.FutureLog;
import io.synod.spi.CommandTracker;
import io.synod.support.Causes;
import io.synod.transactions.protocol.Description;
import io.synod.transactions.protocol.Span;
import io.synod.transactions.protocol.Stamp;
import io.synod.transactions.protocol.Wire;

/**
 * The state that all transactions of one client share: the links to the partitions, and a cache of each partition's
 * first key. The cache may be stale. A partition rejects keys beyond its key range, and names the next partition.
 */
final class StoreClient
{
    private static final long SWEEP_NS = 100_000_000L;

    final NamedLogs logs;
    final String name;
    final String prefix;
    final ClientEnvironment environment;
    private final long clientId;
    private final AtomicLong numbers = new AtomicLong();
    private final AtomicLong lostLogs = new AtomicLong();
    private final AtomicLong lastTicketNs = new AtomicLong(Long.MIN_VALUE);
    private final Map<Integer, PartitionLink> links = new ConcurrentHashMap<>();
    private final Map<Long, Run<?>> running = new ConcurrentHashMap<>();
    private final AtomicBoolean isSweeping = new AtomicBoolean();
    /** The partitions by their first key. Copied on write. */
    private volatile NavigableMap<byte[], PartitionLink> starts = new TreeMap<>(Arrays::compareUnsigned);

    StoreClient(final NamedLogs logs, final String name, final ClientEnvironment environment)
    {
        this.logs = Objects.requireNonNull(logs, "logs must not be null");
        this.name = Objects.requireNonNull(name, "name must not be null");
        this.environment = environment;
        prefix = Wire.prefixOf(name);
        clientId = environment.random().nextLong();
        learn(Span.ALL.from(), 0);
    }

    PartitionLink link(final int partition)
    {
        return links.computeIfAbsent(partition, key -> new PartitionLink(this, key));
    }

    /** The tracker of any open partition will do, because they all close with the client. */
    CommandTracker tracker()
    {
        return links.values().stream().map(PartitionLink::openLog).filter(Objects::nonNull).findFirst()
            .map(FutureLog::trackerOf).orElse(CommandTracker.NONE);
    }

    PartitionLink linkOf(final byte[] key)
    {
        return starts.floorEntry(key).getValue();
    }

    PartitionLink linkOfLast(final Span span)
    {
        return (span.limit() == null ? starts.lastEntry() : starts.lowerEntry(span.limit())).getValue();
    }

    /** Divides a span where known partitions start. */
    List<Span> divide(final Span span)
    {
        final NavigableMap<byte[], PartitionLink> known = starts;
        return known.tailMap(known.floorKey(span.from())).keySet().stream()
            .map(start -> span.within(new Span(start, known.higherKey(start)))).takeWhile(Objects::nonNull).toList();
    }

    boolean isInOnePartition(final Span span)
    {
        final byte[] next = starts.higherKey(span.from());
        return next == null || !Span.isBelow(next, span.limit());
    }

    Stream<PartitionLink> linksOf(final Span span)
    {
        final NavigableMap<byte[], PartitionLink> known = starts;
        return known.tailMap(known.floorKey(span.from())).entrySet().stream()
            .takeWhile(entry -> Span.isBelow(entry.getKey(), span.limit())).map(Map.Entry::getValue);
    }

    private synchronized void learn(final byte[] start, final int partition)
    {
        if (!link(partition).equals(starts.get(start)))
        {
            final NavigableMap<byte[], PartitionLink> more = new TreeMap<>(starts);
            more.put(start, link(partition));
            starts = more;
        }
    }

    /**
     * Removes a partition from the cache if its cached first key is wrong, as after a restore has undone a split.
     * {@code start} is its actual first key, or null if it has no keys.
     */
    synchronized void forget(final PartitionLink link, final byte[] start)
    {
        if (link.number != 0 && (start == null || !link.equals(starts.get(start))))
        {
            final NavigableMap<byte[], PartitionLink> fewer = new TreeMap<>(starts);
            fewer.values().removeIf(link::equals);
            starts = fewer;
        }
    }

    /**
     * Called when one partition has served a read of this whole key range. Any cached partition that starts inside the
     * range is stale, because a restore has undone its split.
     */
    void onServed(final Span span)
    {
        if (!isInOnePartition(span))
        {
            synchronized (this)
            {
                final NavigableMap<byte[], PartitionLink> fewer = new TreeMap<>(starts);
                fewer.tailMap(span.from(), false).keySet().removeIf(span::has);
                starts = fewer;
            }
        }
    }

    /** Called before a link discards the handle of a log that was dropped or restored. */
    void onLogLost()
    {
        lostLogs.incrementAndGet();
    }

    /** Counts the handles that links have discarded. While the count is unchanged, each link uses the same log. */
    long lostLogs()
    {
        return lostLogs.get();
    }

    /** Adapts a request to {@link #repeat}: after a transient failure, backs off and returns null to cause a retry. */
    <T> CompletableFuture<T> retrying(
        final CompletableFuture<T> request, final int tries, final BooleanSupplier isAbandoned)
    {
        return request.exceptionallyCompose(thrown -> PartitionLink.isTransient(thrown) && !isAbandoned.getAsBoolean() ?
            environment.backOff(tries).thenApply(due -> null) : CompletableFuture.failedFuture(thrown));
    }

    CompletableFuture<Description> describe(final PartitionLink link, final BooleanSupplier isAbandoned)
    {
        return link.query(Wire.begin(Wire.DESCRIBE), isAbandoned).thenApply(response ->
        {
            final Description found = Description.read(response.body());
            forget(link, found.span() == null ? null : found.span().from());
            if (found.span() != null)
            {
                learn(found.span().from(), link.number);
            }
            if (found.next() != Wire.NOBODY)
            {
                learn(found.span().limit(), found.next());
            }
            return found;
        });
    }

    /** Updates the cache after a partition has rejected keys that a split has moved away, or has not delivered yet. */
    CompletableFuture<Void> onMoved(final PartitionLink link, final int tries, final BooleanSupplier isAbandoned)
    {
        return describe(link, isAbandoned).thenCompose(found ->
            found.span() == null ? environment.backOff(tries) : new GapCheck(this).checkNext(link, found, isAbandoned));
    }

    Stamp newStamp(final PartitionLink coordinator)
    {
        return new Stamp(coordinator.timeNs(), clientId, numbers.incrementAndGet());
    }

    /**
     * Returns a ticket (see {@link ConflictWait}) that is later than all tickets that this client has seen, as with a
     * Lamport clock. The time alone would not ensure that, because the partitions' clocks differ.
     */
    Stamp newTicket(final PartitionLink link)
    {
        return new Stamp(Math.max(link.timeNs(), lastTicketNs.get() + 1), clientId, numbers.incrementAndGet());
    }

    void onTicket(final long bornNs)
    {
        lastTicketNs.accumulateAndGet(Math.min(bornNs, Stamp.LAST.bornNs() - 2), Math::max);
    }

    /** Registers a run for deadline checks. One timer for all runs is cheaper than one per transaction. */
    long watch(final Run<?> run)
    {
        final long key = numbers.incrementAndGet();
        running.put(key, run);
        keepSweeping();
        return key;
    }

    void unwatch(final long key)
    {
        running.remove(key);
    }

    @SuppressWarnings("FutureReturnValueIgnored")
    private void keepSweeping()
    {
        if (!isSweeping.get() && isSweeping.compareAndSet(false, true))
        {
            environment.timer().schedule(this::sweep, SWEEP_NS, TimeUnit.NANOSECONDS);
        }
    }

    private void sweep()
    {
        isSweeping.set(false);
        if (!running.isEmpty())
        {
            keepSweeping();
        }
        final long nowNs = environment.clock().nanoTime();
        running.forEach((key, run) ->
        {
            if (run.isOverdue(nowNs) && running.remove(key) != null)
            {
                environment.workers().execute(run::onTimeout);
            }
            else
            {
                run.renewClaims();
            }
        });
    }

    @SuppressWarnings("FutureReturnValueIgnored")
    static <T> void forward(final CompletionStage<T> from, final CompletableFuture<T> to)
    {
        from.whenComplete((value, thrown) ->
        {
            if (thrown == null)
            {
                to.complete(value);
            }
            else
            {
                to.completeExceptionally(Causes.unwrap(thrown));
            }
        });
    }

    /**
     * Repeats a step until it returns a result other than null. Unlike recursion through {@code thenCompose}, it builds
     * no chain of futures, however long a partition is without a quorum.
     */
    static <T> CompletableFuture<T> repeat(final IntFunction<CompletableFuture<T>> step)
    {
        final CompletableFuture<T> result = new CompletableFuture<>();
        repeat(step, 0, result);
        return result;
    }

    @SuppressWarnings("FutureReturnValueIgnored")
    private static <T> void repeat(
        final IntFunction<CompletableFuture<T>> step, final int tries, final CompletableFuture<T> result)
    {
        CompletableFuture.completedFuture(tries).thenCompose(step::apply).whenComplete((value, thrown) ->
        {
            if (thrown != null)
            {
                result.completeExceptionally(Causes.unwrap(thrown));
            }
            else if (value != null)
            {
                result.complete(value);
            }
            else if (!result.isDone())
            {
                repeat(step, tries + 1, result);
            }
        });
    }
}
