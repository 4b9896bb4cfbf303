// SPDX-License-Identifier: Apache-2.0
package io.synod.kafka.cluster;

import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;

import io.synod.LogInfo;
import io.synod.LogOptions;
import io.synod.NamedLogs;
import io.synod.spi.LocalCatalog;
import io.synod.spi.PartitionMarks;
import io.synod.support.Futures;
import io.synod.topics.format.LeaderEpochs;
import io.synod.topics.format.TopicLogs;
import io.synod.topics.format.TopicParts;

/**
 * Reads each partition's {@link History} from the member's copy of the catalog, and begins a leader epoch in each
 * partition that has been cut. The restore cannot choose the epoch, because it runs separately on each member.
 * Thread-safe.
 */
public final class Histories
{
    private static final int MAX_CHANGES_IN_FLIGHT = 64;
    private static final long CHANGE_SECONDS = 10;
    private static final long WAIT_SECONDS = 3;

    private record ByTopic(long revision, Map<String, Map<Integer, History>> topics)
    {
    }

    private final NamedLogs logs;
    private final LocalCatalog catalog;
    private final Set<String> pending = ConcurrentHashMap.newKeySet();
    private final SharedRuns changes = new SharedRuns(this::beginEpochs);
    private volatile ByTopic cached = new ByTopic(-1, Map.of());

    Histories(final NamedLogs logs, final LocalCatalog catalog)
    {
        this.logs = logs;
        this.catalog = catalog;
    }

    /** Returns a partition's history. {@code log} may be older or newer than the copy of the catalog. */
    public History of(final LogInfo log)
    {
        final History given = History.of(log);
        final History copied = catalog.options(log.id()).filter(options -> !options.equals(log.options()))
            .flatMap(changed -> catalog.log(log.id())).map(History::of).orElse(given);
        final int order = Integer.compare(copied.epochs().current(), given.epochs().current());
        final History newest = order < 0 || (order == 0 && given.isPending()) ? given : copied;
        if (newest.isPending())
        {
            pending.add(log.name());
            final Future<?> unused = changes.next();
        }
        return newest;
    }

    /** Returns the histories of a topic's partitions, by partition. Omits those that have never been cut. */
    public Map<Integer, History> ofTopic(final String topic)
    {
        ByTopic known = cached;
        if (known.revision != catalog.revision())
        {
            known = new ByTopic(catalog.revision(), new ConcurrentHashMap<>());
            cached = known;
        }
        final Map<Integer, History> found = known.topics.get(topic);
        if (found != null)
        {
            return found;
        }
        final TopicLogs names = new TopicLogs(topic);
        final TopicParts parts = new TopicParts(names, catalog.list(names.prefix()));
        final Map<Integer, History> cut = new HashMap<>();
        for (int index = 0; index < parts.partitions(); index++)
        {
            cut.put(index, parts.partition(index).map(this::of).orElse(History.NONE));
        }
        cut.values().removeIf(history -> !history.isPending() && history.epochs().current() == 0);
        if (!parts.isAbsent() && cut.values().stream().noneMatch(History::isPending))
        {
            known.topics.put(topic, cut);
        }
        return cut;
    }

    /** Begins the epochs that these partitions lack, and returns whether there are any. */
    boolean beginPending(final List<LogInfo> partitions)
    {
        boolean isPending = false;
        for (final LogInfo log : partitions)
        {
            isPending |= of(log).isPending();
        }
        return isPending;
    }

    /** Waits briefly until the partitions that were found pending have their epochs. Never fails. */
    CompletableFuture<Void> settle()
    {
        return changes.next().exceptionally(ex -> null).completeOnTimeout(null, WAIT_SECONDS, TimeUnit.SECONDS);
    }

    private CompletableFuture<Void> beginEpochs()
    {
        final List<String> names = pending.stream().limit(MAX_CHANGES_IN_FLIGHT).toList();
        return names.isEmpty() ? CompletableFuture.completedFuture(null) : Futures.all(names.stream().map(name ->
            logs.alter(name, options -> withNewEpoch(new PartitionMarks(name, options)))
            .orTimeout(CHANGE_SECONDS, TimeUnit.SECONDS).whenComplete((log, ex) -> pending.remove(name))).toList())
            .thenCompose(changed -> beginEpochs());
    }

    private static LogOptions withNewEpoch(final PartitionMarks marks)
    {
        return marks.cut().isEmpty() ? marks.options() :
            LeaderEpochs.of(marks).cutAt(marks.cut().getAsLong(), Instant.now()).storeIn(marks);
    }
}
