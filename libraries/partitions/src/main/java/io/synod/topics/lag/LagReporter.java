// SPDX-License-Identifier: Apache-2.0
package io.synod.topics.lag;

import java.time.Duration;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

import org.agrona.concurrent.SystemNanoClock;

import io.synod.Consistency;
import io.synod.LogPosition;
import io.synod.MachineContext;
import io.synod.OrderedLog;
import io.synod.spi.ReplicaContext;
import io.synod.store.Store;
import io.synod.topics.format.GroupKeys;
import io.synod.topics.format.GroupOffset;
import io.synod.topics.format.PartitionErrors;
import io.synod.topics.format.StoredGroups;
import io.synod.topics.format.TopicLogs;

/**
 * Periodically reports the lag of a topic's consumer groups, and the number of partitions in which each group has
 * stopped at a failed record. It runs on each replica of the log {@code TOPIC/groups}, but only the leader reports.
 */
final class LagReporter
{
    private static final long INTERVAL_MS = 3000;
    private static final Duration TIMEOUT = Duration.ofSeconds(2);

    private final MachineContext context;
    private final TopicLogs topic;

    // Only the executor uses these fields.
    private Set<String> reported = Set.of();
    private Set<String> reportedStopped = Set.of();
    private CompletableFuture<?> round = CompletableFuture.completedFuture(null);
    private CompletableFuture<?> lookup = CompletableFuture.completedFuture(null);
    /** The number of partitions; 0 until the catalog has responded. */
    private int partitions;

    LagReporter(final MachineContext context, final TopicLogs topic)
    {
        this.context = context;
        this.topic = topic;
    }

    void start()
    {
        // A random delay, so that topics that start together measure at different times.
        final long delayMs = new SplittableRandom(context.logId()).nextLong(INTERVAL_MS);
        final Future<?> timer =
            context.executor().scheduleWithFixedDelay(this::measure, delayMs, INTERVAL_MS, TimeUnit.MILLISECONDS);
        context.onClose(() -> timer.cancel(false));
    }

    private void measure()
    {
        if (!context.isLeader())
        {
            report(Map.of());
            reportStopped(Map.of());
        }
        else if (round.isDone())
        {
            final CompletableFuture<Map<String, OptionalLong>> found = CompletableFuture.completedFuture(topic.groups())
                .thenCompose(context.logs()::logAsync)
                .thenComposeAsync(this::readGroups, context.executor())
                .thenComposeAsync(this::onGroups, context.executor());
            // Use the context's executor for the timeout, so that a simulation controls its clock.
            final Future<?> unused = context.executor().schedule(
                () -> found.cancel(false), INTERVAL_MS + TIMEOUT.toMillis(), TimeUnit.MILLISECONDS);
            round = found.whenCompleteAsync((lags, ex) -> onMeasured(lags), context.executor());
        }
    }

    /** Reads the groups locally, so that an idle log stays idle. A store without watches or leases needs no closing. */
    private CompletableFuture<StoredGroups> readGroups(final OrderedLog log)
    {
        return StoredGroups.read(Store.on(log, context.executor(), SystemNanoClock.INSTANCE), "", Consistency.LOCAL);
    }

    private CompletableFuture<Map<String, OptionalLong>> onGroups(final StoredGroups stored)
    {
        reportStopped(stored.errors().entrySet().stream().collect(Collectors.toMap(group -> readerOf(group.getKey()),
            group -> (int)group.getValue().values().stream().filter(PartitionErrors::isStopped).count())));
        return findLags(forAllPartitions(stored.offsets()));
    }

    private static String readerOf(final GroupKeys keys)
    {
        return "group " + keys.group();
    }

    private void reportStopped(final Map<String, Integer> counts)
    {
        reportedStopped.stream().filter(reader -> !counts.containsKey(reader))
            .forEach(reader -> context.reportStoppedPartitions(reader, 0));
        counts.forEach(context::reportStoppedPartitions);
        reportedStopped = counts.keySet();
    }

    /**
     * Returns exactly one offset per group for each partition in use. A group may lack an offset for an added
     * partition, or have one for a partition whose addition is unfinished. The partition count is looked up in the
     * background, so that measuring the lag never waits for the catalog.
     */
    private List<StoredGroups.Entry> forAllPartitions(final List<StoredGroups.Entry> offsets)
    {
        if (!offsets.isEmpty() && lookup.isDone())
        {
            lookup = context.logs().find(topic.partition(0)).thenAcceptAsync(
                first -> first.ifPresent(log -> partitions = TopicLogs.partitionsOf(log)), context.executor());
        }
        if (partitions == 0)
        {
            return offsets;
        }
        final Map<GroupKeys, Map<Integer, StoredGroups.Entry>> groups = new LinkedHashMap<>();
        offsets.forEach(
            entry -> groups.computeIfAbsent(entry.keys(), keys -> new HashMap<>()).put(entry.partition(), entry));
        final GroupOffset unset = GroupOffset.first(LogPosition.UNKNOWN_LOG);
        return groups.entrySet().stream().flatMap(group -> IntStream.range(0, partitions).mapToObj(partition ->
            group.getValue().getOrDefault(partition, new StoredGroups.Entry(group.getKey(), partition, unset, 0))))
            .toList();
    }

    /** Sums the lag of each group. It is unknown if the lag of any of the group's partitions is unknown. */
    private CompletableFuture<Map<String, OptionalLong>> findLags(final List<StoredGroups.Entry> offsets)
    {
        final Map<Integer, CompletableFuture<Optional<PartitionEnd>>> ends = new HashMap<>();
        final Map<Integer, Long> furthest = new HashMap<>();
        offsets.forEach(entry -> furthest.merge(entry.partition(), entry.offset().sequence(), Math::max));
        furthest.forEach((partition, sequence) -> ends.put(partition, findEnd(partition, sequence)));
        return CompletableFuture.allOf(ends.values().toArray(CompletableFuture[]::new)).thenApply(found ->
            offsets.stream().collect(Collectors.toMap(entry -> readerOf(entry.keys()),
            entry -> ends.get(entry.partition()).join().map(end -> end.lagOf(entry.offset()))
            .orElse(OptionalLong.empty()), LagReporter::sum)));
    }

    /**
     * Takes a partition's end from this member's replica if that is current, and has reached the furthest offset.
     * Asking the leader every few seconds would keep a connection to each partition open, and wake it.
     */
    private CompletableFuture<Optional<PartitionEnd>> findEnd(final int partition, final long furthestSequence)
    {
        return context.logs().logAsync(topic.partition(partition)).thenCompose(log ->
        {
            final OptionalLong local =
                context instanceof ReplicaContext here ? here.localEndSequence(log.logId()) : OptionalLong.empty();
            return local.isPresent() && local.getAsLong() >= furthestSequence ?
                CompletableFuture.completedFuture(new PartitionEnd(log.logId(), local.getAsLong())) :
                PartitionEnd.of(log, TIMEOUT);
        }).handle((end, ex) -> Optional.ofNullable(end));
    }

    private static OptionalLong sum(final OptionalLong one, final OptionalLong other)
    {
        return one.isPresent() && other.isPresent() ?
            OptionalLong.of(one.getAsLong() + other.getAsLong()) : OptionalLong.empty();
    }

    /** Reports a round's result; {@code lags} is null if the round has failed. */
    private void onMeasured(final Map<String, OptionalLong> lags)
    {
        if (lags == null)
        {
            reported.forEach(context::reportUnknownLag);
        }
        else
        {
            report(lags);
        }
    }

    private void report(final Map<String, OptionalLong> lags)
    {
        reported.stream().filter(reader -> !lags.containsKey(reader)).forEach(reader -> context.reportLag(reader, -1));
        lags.forEach((reader, lag) -> lag.ifPresentOrElse(
            records -> context.reportLag(reader, records), () -> context.reportUnknownLag(reader)));
        reported = lags.keySet();
    }
}
