// SPDX-License-Identifier: Apache-2.0
package io.synod.topics;

import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import org.agrona.concurrent.NanoClock;
import org.agrona.concurrent.SystemNanoClock;

import io.synod.LogInfo;
import io.synod.NamedLogs;
import io.synod.OrderedLog;
import io.synod.SynodException;
import io.synod.failure.Reason;
import io.synod.failure.SynodFailure;
import io.synod.spi.PartitionMarks;
import io.synod.support.Futures;
import io.synod.topics.format.LeaderEpochs;
import io.synod.topics.format.TopicLogs;

/**
 * The partitions of an open topic. The options of partition 0's log contain the partition count. To notice added
 * partitions, calls that use the topic look up that log in the catalog every few seconds. This needs no thread, and
 * does not wake the topic's logs. Thread-safe.
 */
final class KnownPartitions
{
    private static final long INTERVAL_NS = TimeUnit.SECONDS.toNanos(3);
    private static final long MAX_AGE_NS = TimeUnit.SECONDS.toNanos(5);
    /**
     * The maximum wait for a lookup. It is measured from the lookup's start, so that an unavailable catalog delays a
     * producer only once per lookup.
     */
    private static final long MAX_WAIT_NS = TimeUnit.SECONDS.toNanos(1);

    /** The catalog's response to a request sent at {@code askedNs}. A later state never has fewer logs. */
    private record State(TopicInfo info, List<OrderedLog> logs, long askedNs)
    {
    }

    /** A lookup in the catalog. {@code end} completes normally when it ends, even if the lookup fails. */
    private record Lookup(long startNs, CompletableFuture<Void> end)
    {
    }

    private final NamedLogs logs;
    private final TopicLogs names;
    private final NanoClock clock;
    private final boolean mayBlock;
    private final AtomicReference<State> state;
    private final AtomicReference<Lookup> lookup;
    /** Why the last lookup failed permanently; null if it succeeded, or its failure was not permanent. */
    private volatile Throwable failure;

    KnownPartitions(final NamedLogs logs, final TopicInfo info, final List<OrderedLog> partitions, final long askedNs)
    {
        this.logs = logs;
        names = new TopicLogs(info.name());
        clock = clockOf(logs);
        mayBlock = logs.simulatedClock().isEmpty();
        state = new AtomicReference<>(new State(info, partitions, askedNs));
        lookup = new AtomicReference<>(new Lookup(askedNs, CompletableFuture.completedFuture(null)));
    }

    static NanoClock clockOf(final NamedLogs logs)
    {
        return logs.simulatedClock().orElse(SystemNanoClock.INSTANCE);
    }

    NanoClock clock()
    {
        return clock;
    }

    TopicInfo info()
    {
        return state.get().info;
    }

    List<OrderedLog> logs()
    {
        return state.get().logs;
    }

    /** False in a simulation, whose only thread must not wait. */
    boolean mayBlock()
    {
        return mayBlock;
    }

    /** Starts a lookup if one is due. It never blocks. */
    void refreshIfDue()
    {
        refreshIfDue(clock.nanoTime());
    }

    private void refreshIfDue(final long nowNs)
    {
        final Lookup last = lookup.get();
        if (nowNs - last.startNs >= INTERVAL_NS && last.end.isDone())
        {
            final Lookup next = new Lookup(nowNs, new CompletableFuture<>());
            if (lookup.compareAndSet(last, next))
            {
                final Future<?> unused = refresh().whenComplete((done, ex) -> next.end.complete(null));
            }
        }
    }

    /** Like {@link #refreshIfDue}, but waits briefly for the lookup if the state is older than {@link #MAX_AGE_NS}. */
    void refreshIfStale()
    {
        final long nowNs = clock.nanoTime();
        refreshIfDue(nowNs);
        if (nowNs - state.get().askedNs > MAX_AGE_NS)
        {
            final Lookup current = lookup.get();
            await(current.end, MAX_WAIT_NS - (nowNs - current.startNs));
        }
    }

    /** Refreshes the list of partitions if it lacks this one. The caller may have learned of it elsewhere. */
    void lookUp(final int partition)
    {
        if (partition >= logs().size() && partition < TopicLogs.MAX_PARTITIONS)
        {
            await(refresh(), MAX_AGE_NS);
        }
    }

    private void await(final CompletableFuture<?> end, final long timeoutNs)
    {
        if (!mayBlock || timeoutNs <= 0)
        {
            return;
        }
        try
        {
            end.get(timeoutNs, TimeUnit.NANOSECONDS);
        }
        catch (final InterruptedException ex)
        {
            Thread.currentThread().interrupt();
        }
        catch (final ExecutionException | TimeoutException ignored)
        {
            // The known partitions work without the catalog.
        }
    }

    /** Throws if the topic may have partitions that this client cannot open. */
    void requireComplete()
    {
        final Throwable cause = failure;
        if (cause != null)
        {
            throw Failures.of("look up the partitions of the topic '" + names.topic() + "'", cause);
        }
    }

    /** Starts a lookup at once. If the topic was dropped, the state is kept, and requests to its logs will fail. */
    CompletableFuture<Void> refresh()
    {
        final long askedNs = clock.nanoTime();
        return CompletableFuture.completedFuture(names.partition(0)).thenCompose(logs::find)
            .thenCompose(found -> open(found.filter(this::isOfThisTopic).map(first -> Topics.infoOf(names, first))
                .orElse(info()), askedNs))
            .whenComplete((done, ex) -> failure = ex != null && isPermanent(ex) ? ex : null);
    }

    /** Returns the partitions' leader epochs by the ids of their logs; none if the catalog does not respond. */
    CompletableFuture<Map<Integer, Integer>> epochs()
    {
        return logs.list(names.prefix()).thenApply(listed -> listed.stream()
            .collect(Collectors.toMap(LogInfo::id, log -> LeaderEpochs.of(PartitionMarks.of(log)).current())))
            .orTimeout(MAX_AGE_NS, TimeUnit.NANOSECONDS).exceptionally(ex -> Map.of());
    }

    private boolean isOfThisTopic(final LogInfo first)
    {
        return TopicLogs.partitionsOf(first) > 0 && TopicLogs.topicIdOf(first).equals(Integer.toString(info().id()));
    }

    /**
     * Whether a failure is permanent. Excludes a closed client and a restored cluster, because requests to the topic's
     * logs report those failures anyway.
     */
    private static boolean isPermanent(final Throwable thrown)
    {
        return SynodException.failureOf(thrown).map(SynodFailure::reason)
            .filter(reason -> !reason.isTransient() && reason != Reason.CLOSED && reason != Reason.CLUSTER_REPLACED)
            .isPresent();
    }

    private CompletableFuture<Void> open(final TopicInfo info, final long askedNs)
    {
        final List<OrderedLog> known = logs();
        return Futures.all(IntStream.range(known.size(), info.partitions())
            .mapToObj(each -> logs.logAsync(names.partition(each))).toList()).thenAccept(added ->
            {
                final List<OrderedLog> all =
                    added.isEmpty() ? known : Stream.concat(known.stream(), added.stream()).toList();
                state.accumulateAndGet(new State(info, all, askedNs), KnownPartitions::newer);
            });
    }

    /** Returns the newer state, because the responses to lookups may arrive out of order. */
    private static State newer(final State old, final State found)
    {
        final int growth = found.info.partitions() - old.info.partitions();
        return growth > 0 || (growth == 0 && found.askedNs - old.askedNs >= 0) ? found : old;
    }
}
