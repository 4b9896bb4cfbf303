// SPDX-License-Identifier: Apache-2.0
package io.synod.topics.lag;

import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Future;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import org.agrona.concurrent.SystemNanoClock;

import io.synod.Consistency;
import io.synod.MachineContext;
import io.synod.OrderedLog;
import io.synod.store.KeyRange;
import io.synod.store.KeyValue;
import io.synod.store.Op;
import io.synod.store.Store;
import io.synod.topics.format.GroupKeys;
import io.synod.topics.format.TopicLogs;

/** While its replica leads, compares the offsets of a topic's groups with the ends of the partitions. */
final class LagReporter
{
    private static final long INTERVAL_MS = 3000;
    private static final Duration TIMEOUT = Duration.ofSeconds(2);
    private static final Pattern OFFSET = Pattern.compile(GroupKeys.OFFSETS + "([^/]+)/([0-9]{1,4})");

    private final MachineContext context;
    private final TopicLogs topic;
    /** The last known end of each partition. A partition without a leader keeps its value. */
    private final Map<Integer, Long> ends = new ConcurrentHashMap<>();

    // These belong to the executor.
    private Set<String> reported = Set.of();
    private CompletableFuture<?> round = CompletableFuture.completedFuture(null);

    private record Offset(String group, int partition, long sequence)
    {
    }

    LagReporter(final MachineContext context, final TopicLogs topic)
    {
        this.context = context;
        this.topic = topic;
    }

    void start()
    {
        final Future<?> timer = context.executor().scheduleWithFixedDelay(
            this::measure, ThreadLocalRandom.current().nextLong(INTERVAL_MS), INTERVAL_MS, TimeUnit.MILLISECONDS);
        context.onClose(() -> timer.cancel(false));
    }

    /** A round that fails leaves the previous report in place. */
    private void measure()
    {
        if (!context.isLeader())
        {
            report(List.of());
        }
        else if (round.isDone())
        {
            round = CompletableFuture.completedFuture(topic.groups()).thenCompose(context.logs()::logAsync)
                .thenComposeAsync(this::readOffsets, context.executor())
                .thenComposeAsync(offsets -> findEnds(offsets).thenApply(done -> offsets), context.executor())
                .orTimeout(INTERVAL_MS + TIMEOUT.toMillis(), TimeUnit.MILLISECONDS)
                .thenAcceptAsync(this::report, context.executor());
        }
    }

    /** A local read, so that an idle log stays idle. The store has no watches or leases, so it needs no closing. */
    private CompletableFuture<List<Offset>> readOffsets(final OrderedLog log)
    {
        return Store.on(log, context.executor(), SystemNanoClock.INSTANCE)
            .read(Op.list(KeyRange.prefix(GroupKeys.OFFSETS)), Consistency.LOCAL)
            .thenApply(found -> found.keys().stream().flatMap(LagReporter::offsetOf).toList());
    }

    private static Stream<Offset> offsetOf(final KeyValue stored)
    {
        final Matcher key = OFFSET.matcher(stored.key());
        return key.matches() && GroupKeys.isName(key.group(1)) ?
            Stream.of(new Offset(key.group(1), Integer.parseInt(key.group(2)), GroupKeys.offsetOf(stored))) :
            Stream.empty();
    }

    private CompletableFuture<Void> findEnds(final List<Offset> offsets)
    {
        return CompletableFuture.allOf(offsets.stream().map(Offset::partition).distinct().map(partition ->
            context.logs().logAsync(topic.partition(partition)).thenCompose(log -> LogEnd.of(log, TIMEOUT))
                .thenAccept(end -> ends.put(partition, end)).exceptionally(ex -> null))
            .toArray(CompletableFuture[]::new));
    }

    private void report(final List<Offset> offsets)
    {
        final Map<String, Long> lags = new HashMap<>();
        for (final Offset offset : offsets)
        {
            final long lag = ends.getOrDefault(offset.partition, 0L) - Math.max(1, offset.sequence);
            lags.merge("group " + offset.group, Math.max(0, lag), Long::sum);
        }
        reported.stream().filter(reader -> !lags.containsKey(reader)).forEach(reader -> context.reportLag(reader, -1));
        lags.forEach(context::reportLag);
        reported = lags.keySet();
    }
}
