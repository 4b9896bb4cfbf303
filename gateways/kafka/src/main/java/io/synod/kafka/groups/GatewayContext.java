// SPDX-License-Identifier: Apache-2.0
package io.synod.kafka.groups;

import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;

import org.agrona.concurrent.NanoClock;
import org.agrona.concurrent.SystemNanoClock;

import io.synod.Consistency;
import io.synod.LogDescription;
import io.synod.NamedLogs;
import io.synod.kafka.cluster.Brokers;
import io.synod.kafka.cluster.GatewayStore;
import io.synod.kafka.cluster.History;
import io.synod.kafka.cluster.KafkaTopic;
import io.synod.kafka.cluster.Leaders;
import io.synod.kafka.cluster.TopicCache;
import io.synod.kafka.term.CoordinatorContext;
import io.synod.store.Store;
import io.synod.support.BackgroundLog;
import io.synod.support.Daemon;
import io.synod.support.Futures;
import io.synod.topics.compaction.CompactedSearch;
import io.synod.topics.compaction.CompactedStatus;
import io.synod.topics.compaction.Compaction;
import io.synod.topics.transactional.TransactionKeys;

/** The {@link CoordinatorContext} of a real gateway. It runs the coordinator on a dedicated thread. */
final class GatewayContext implements CoordinatorContext
{
    private static final long STATUS_SECONDS = 5;
    private static final long QUIET_NS = TimeUnit.MINUTES.toNanos(1);
    private static final int MAX_WARNINGS = 20;

    private final NamedLogs logs;
    private final Brokers brokers;
    private final Leaders leaders;
    private final TopicCache topics;
    private final Duration offsetRetention;
    private final CompletableFuture<Void> registered;
    private final ScheduledThreadPoolExecutor executor = new ScheduledThreadPoolExecutor(
        1, new Daemon("synod-kafka-groups"), new ThreadPoolExecutor.DiscardPolicy());
    private final Set<String> warnings = new HashSet<>();
    private long warningsSinceNs = System.nanoTime();

    GatewayContext(
        final NamedLogs logs, final Brokers brokers, final Leaders leaders, final TopicCache topics,
        final Duration offsetRetention)
    {
        this.offsetRetention = offsetRetention;
        this.topics = topics;
        this.logs = logs;
        this.brokers = brokers;
        this.leaders = leaders;
        registered = brokers.registered();
        executor.setRemoveOnCancelPolicy(true);
        executor.setExecuteExistingDelayedTasksAfterShutdownPolicy(false);
    }

    @Override
    public ScheduledExecutorService executor()
    {
        return executor;
    }

    @Override
    public NanoClock clock()
    {
        return SystemNanoClock.INSTANCE;
    }

    @Override
    public UUID randomId()
    {
        return UUID.randomUUID();
    }

    @Override
    public NamedLogs logs()
    {
        return logs;
    }

    @Override
    public CompletableFuture<Store> store()
    {
        return brokers.store().thenApply(GatewayStore::store);
    }

    @Override
    public boolean isChosen()
    {
        return registered.isDone() && leaders.isServedHere(brokers.store().join().info()) &&
            topics.isCopyUsable();
    }

    @Override
    public Optional<Duration> offsetRetention()
    {
        return Optional.ofNullable(offsetRetention);
    }

    @Override
    public long timeMs()
    {
        return leaders.currentTimeMs();
    }

    @Override
    public List<KafkaTopic> topics()
    {
        return topics.isCopyUsable() ? topics.listCopyWithNativeNames() : List.of();
    }

    @Override
    public long commitsPausedUntilMs()
    {
        return TransactionKeys.pausedUntilMs(topics.optionsOf(brokers.store().join().info()));
    }

    @Override
    public Map<Integer, History> histories(final String topic)
    {
        return topics.histories().ofTopic(topic);
    }

    @Override
    public CompletableFuture<Map<String, Long>> firstSequences(final String prefix)
    {
        return logs.describeAll(prefix).thenCompose(described -> Futures.all(described.stream()
            .filter(log -> log.leader().isPresent())
            .map(log -> firstSequenceOf(log).thenApply(first -> Map.entry(log.info().name(), first))).toList()))
            .thenApply(all -> all.stream().collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue)));
    }

    private CompletableFuture<Long> firstSequenceOf(final LogDescription log)
    {
        if (Compaction.isOn(log.info().options()))
        {
            return logs.logAsync(log.info().name())
                .thenCompose(open -> CompactedSearch.status(open, Consistency.LINEARIZABLE))
                .orTimeout(STATUS_SECONDS, TimeUnit.SECONDS).thenApply(CompactedStatus::firstSequence);
        }
        final History history = topics.histories().of(log.info());
        return topics.starts().of(log.info(), history.epochs().current(),
            Math.max(history.startOffset() + 1, log.leader().orElseThrow().firstSequence()));
    }

    /** Logs each distinct message at most once a minute, because clients retry quickly. */
    @Override
    public void warn(final String message)
    {
        if (System.nanoTime() - warningsSinceNs > QUIET_NS)
        {
            warningsSinceNs = System.nanoTime();
            warnings.clear();
        }
        if (warnings.size() < MAX_WARNINGS && warnings.add(message))
        {
            BackgroundLog.warn(message);
        }
    }
}
