// SPDX-License-Identifier: Apache-2.0
package io.synod.kafka.cluster;

import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.WeakHashMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;

import org.apache.kafka.common.protocol.Errors;

import io.synod.LogInfo;
import io.synod.LogOptions;
import io.synod.NamedLogs;
import io.synod.OrderedLog;
import io.synod.kafka.protocol.KafkaErrors;
import io.synod.spi.LocalCatalog;
import io.synod.spi.PartitionMarks;
import io.synod.support.Futures;
import io.synod.topics.Topics;
import io.synod.topics.format.TopicLogs;
import io.synod.topics.format.TopicParts;

/**
 * Looks topics up in the catalog, and remembers them for Produce and Fetch. Nothing expires by time: a topic is read
 * from the member's copy of the catalog for each Metadata request, and is looked up again after an error that suggests
 * it has changed. Thread-safe.
 */
public final class TopicCache
{
    private static final long LOOKUP_SECONDS = 10;

    private record Entry(KafkaTopic topic, Map<Integer, Partition> open)
    {
    }

    private record Listing(long revision, List<KafkaTopic> all, List<KafkaTopic> named)
    {
    }

    private final NamedLogs logs;
    private final LocalCatalog catalog;
    private final CatalogSync sync;
    private final Histories histories;
    private final Starts starts;
    private final Map<String, Entry> entries = new ConcurrentHashMap<>();
    private final Map<String, CompletableFuture<KafkaTopic>> lookups = new ConcurrentHashMap<>();
    /** The {@link Partition#acknowledgedEnd} of each open log. It outlasts a change of the log's topic. */
    private final Map<OrderedLog, AtomicLong> ends = Collections.synchronizedMap(new WeakHashMap<>());
    private volatile Listing listing = new Listing(-1, List.of(), List.of());

    public TopicCache(final NamedLogs logs, final LocalCatalog catalog)
    {
        this.logs = logs;
        this.catalog = catalog;
        sync = new CatalogSync(catalog);
        histories = new Histories(logs, catalog);
        starts = new Starts(logs, this::optionsOf);
    }

    public Starts starts()
    {
        return starts;
    }

    public Histories histories()
    {
        return histories;
    }

    /** Whether the member's copy of the catalog has been current. If not, this starts to find out. */
    public boolean isCopyUsable()
    {
        if (!sync.isUsable())
        {
            final Future<?> unused = sync.recent();
        }
        return sync.isUsable();
    }

    /**
     * Asks the catalog for a topic, and completes its creation if that was interrupted.
     *
     * @return a future that fails with {@code UNKNOWN_TOPIC_OR_PARTITION} if there is no such topic, and with {@code
     *     LEADER_NOT_AVAILABLE} if one of the topic's logs is missing.
     */
    public CompletableFuture<KafkaTopic> lookUp(final String name)
    {
        return list(name).thenCompose(parts -> parts.partition(0).isEmpty() || KafkaTopic.of(parts).isPresent() ?
            CompletableFuture.completedFuture(parts) :
            Topics.on(logs).open(name).handle((topic, ex) -> name).thenCompose(this::list))
            .thenApply(this::remember).orTimeout(LOOKUP_SECONDS, TimeUnit.SECONDS);
    }

    /** Waits until the member's copy of the catalog is current. During a failover, it waits only briefly. */
    public CompletableFuture<Void> sync()
    {
        return sync.recent();
    }

    /** Like {@link #sync}, but waits up to ten seconds, and then fails. */
    public CompletableFuture<Void> syncFully()
    {
        return sync.current();
    }

    /** Like {@link #lookUp}, but uses the member's copy of the catalog if that has the topic. */
    CompletableFuture<KafkaTopic> refresh(final String name)
    {
        final TopicLogs names = new TopicLogs(name);
        final TopicParts parts = new TopicParts(names, copied(names.prefix()));
        return KafkaTopic.of(parts).isPresent() && sync.isUsable() ?
            CompletableFuture.completedFuture(remember(parts)) : lookUpOnce(name);
    }

    /** Lists the topics whose logs all exist and whose names are valid in Kafka. */
    public CompletableFuture<List<KafkaTopic>> listAll()
    {
        return sync().thenApply(synced -> listCopy());
    }

    long revision()
    {
        return catalog.revision();
    }

    /** Like {@link #listAll}, for a caller that has called {@link #sync}. */
    public List<KafkaTopic> listCopy()
    {
        return listing().named;
    }

    /** Like {@link #listCopy}, but includes the topics whose names are not valid in Kafka. */
    public List<KafkaTopic> listCopyWithNativeNames()
    {
        return listing().all;
    }

    private Listing listing()
    {
        final long revision = catalog.revision();
        Listing known = listing;
        if (known.revision != revision)
        {
            final List<KafkaTopic> all =
                TopicParts.allIn(copied("")).stream().flatMap(parts -> KafkaTopic.of(parts).stream()).toList();
            known = new Listing(
                revision, all, all.stream().filter(topic -> TopicNames.toKafka(topic.name()).isPresent()).toList());
            listing = known;
        }
        if (!sync.isUsable())
        {
            throw Errors.LEADER_NOT_AVAILABLE.exception("this member's catalog is being reopened");
        }
        return known;
    }

    private List<LogInfo> copied(final String prefix)
    {
        return catalog.list(prefix);
    }

    private CompletableFuture<TopicParts> list(final String name)
    {
        final TopicLogs names = new TopicLogs(name);
        return logs.list(names.prefix()).thenApply(listed -> new TopicParts(names, listed));
    }

    private KafkaTopic remember(final TopicParts parts)
    {
        final String name = parts.names().topic();
        final KafkaTopic topic = KafkaTopic.of(parts).orElse(null);
        if (topic == null)
        {
            entries.remove(name);
            throw parts.isAbsent() ? Errors.UNKNOWN_TOPIC_OR_PARTITION.exception() :
                Errors.LEADER_NOT_AVAILABLE.exception("the topic '" + name + "' is being created or deleted, or " +
                "lacks a log: see 'synod topic list'");
        }
        entries.compute(name, (unused, old) ->
            old != null && old.topic.equals(topic) ? old : new Entry(topic, new ConcurrentHashMap<>()));
        return topic;
    }

    /** Like {@link #lookUp}, but reuses a lookup in flight, because one request may name all partitions of a topic. */
    private CompletableFuture<KafkaTopic> lookUpOnce(final String name)
    {
        final CompletableFuture<KafkaTopic> lookup = new CompletableFuture<>();
        final CompletableFuture<KafkaTopic> earlier = lookups.putIfAbsent(name, lookup);
        if (earlier != null)
        {
            return earlier;
        }
        final Future<?> unused = Futures.attempt(() -> lookUp(name)).handle((topic, ex) ->
        {
            lookups.remove(name);
            return ex == null ? lookup.complete(topic) : lookup.completeExceptionally(ex);
        });
        return lookup;
    }

    /** Opens a partition. The future is already complete if the partition has been opened before. */
    public CompletableFuture<Partition> partition(final String topic, final int index)
    {
        final Entry known = entries.get(topic);
        if (known == null || index >= known.topic.partitions().size() || isReplaced(known.topic, index))
        {
            return lookUpOnce(topic).thenCompose(found -> open(found, index, new HashMap<>()));
        }
        final Partition open = known.open.get(index);
        return open == null ? open(known.topic, index, known.open) : CompletableFuture.completedFuture(open);
    }

    /**
     * Whether the catalog has a newer log for the partition. A request must not be checked against the dropped one,
     * because only a request that reaches that log would evict it.
     */
    private boolean isReplaced(final KafkaTopic topic, final int index)
    {
        final LogInfo known = topic.partitions().get(Math.max(0, index));
        return catalog.options(known.id()).isEmpty() &&
            copied(known.name()).stream().anyMatch(log -> log.name().equals(known.name()) && log.id() > known.id());
    }

    private CompletableFuture<Partition> open(final KafkaTopic topic, final int index, final Map<Integer, Partition> to)
    {
        if (index < 0 || index >= topic.partitions().size())
        {
            return CompletableFuture.failedFuture(Errors.UNKNOWN_TOPIC_OR_PARTITION.exception());
        }
        final LogInfo info = topic.partitions().get(index);
        return openLog(info).thenApply(log ->
        {
            if (log.logId() != info.id())
            {
                forget(topic.name());
                throw Errors.NOT_LEADER_OR_FOLLOWER.exception("the topic has just been created again");
            }
            final Partition partition =
                new Partition(topic.name(), info, log, ends.computeIfAbsent(log, key -> new AtomicLong()));
            to.put(index, partition);
            return partition;
        }).orTimeout(LOOKUP_SECONDS, TimeUnit.SECONDS);
    }

    /**
     * Opens the log. The node's cache may still contain a dropped log of the same name. In that case, this method
     * evicts the dropped log by sending it a request, which fails, and then opens the name again.
     */
    private CompletableFuture<OrderedLog> openLog(final LogInfo info)
    {
        return logs.logAsync(info.name()).thenCompose(log -> log.logId() >= info.id() ?
            CompletableFuture.completedFuture(log) :
            log.endSequence().handle((end, ex) -> info.name()).thenCompose(logs::logAsync));
    }

    /** Returns the current value of a topic config, if it is set. The partition's own copy may be out of date. */
    public Optional<String> config(final Partition partition, final String key)
    {
        return Optional.ofNullable(TopicLogs.configsOf(optionsOf(partition.info())).get(key));
    }

    /** Whether the partition's topic stores batches now. */
    public boolean storesBatches(final Partition partition)
    {
        return TopicLogs.storesBatches(optionsOf(partition.info()));
    }

    /** Returns a log's options from the member's copy of the catalog, which may be newer than the argument. */
    public LogOptions optionsOf(final LogInfo log)
    {
        return catalog.options(log.id()).orElse(log.options());
    }

    /** Changes a partition's marks in the catalog, unless the member's copy shows that nothing would change. */
    public CompletableFuture<?> mark(final Partition partition, final Function<PartitionMarks, LogOptions> change)
    {
        final String name = partition.info().name();
        final LogOptions known = optionsOf(partition.info());
        return change.apply(new PartitionMarks(name, known)).equals(known) ? CompletableFuture.completedFuture(null) :
            logs.alter(name, options -> change.apply(new PartitionMarks(name, options)))
            .orTimeout(LOOKUP_SECONDS, TimeUnit.SECONDS);
    }

    /** Makes the next use of a topic look it up again. */
    public void forget(final String topic)
    {
        entries.remove(topic);
    }

    /**
     * Returns the error code for a failed request to a partition, and looks its topic up again if the error suggests
     * that the topic has changed.
     */
    public Errors onFailure(final Partition partition, final Throwable failure)
    {
        final Errors error = KafkaErrors.of(failure);
        if (partition != null && (error == Errors.NOT_LEADER_OR_FOLLOWER || error == Errors.UNKNOWN_TOPIC_OR_PARTITION))
        {
            final Entry known = entries.get(partition.topic());
            if (known != null && known.open.values().remove(partition))
            {
                // Keep the cached entry during the lookup, so that the topic's other partitions stay usable.
                final Future<?> unused = lookUpOnce(partition.topic());
            }
        }
        return error;
    }
}
