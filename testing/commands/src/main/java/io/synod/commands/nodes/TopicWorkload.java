// SPDX-License-Identifier: Apache-2.0
package io.synod.commands.nodes;

import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BooleanSupplier;
import java.util.function.ToLongFunction;
import java.util.stream.IntStream;

import io.synod.Codec;
import io.synod.Consistency;
import io.synod.LogOptions;
import io.synod.commands.bank.Loops;
import io.synod.failure.Reason;
import io.synod.messaging.AtomicAppender;
import io.synod.messaging.AtomicBatch;
import io.synod.simulation.LogsHost;
import io.synod.simulation.LogsSimulation;
import io.synod.simulation.Simulation;
import io.synod.store.Op;
import io.synod.store.Store;
import io.synod.store.Txn;
import io.synod.support.Causes;
import io.synod.topics.Producer;
import io.synod.topics.Topic;
import io.synod.topics.TopicRecord;
import io.synod.topics.Topics;
import io.synod.topics.format.GroupKeys;
import io.synod.topics.format.GroupOffset;
import io.synod.topics.format.StoredGroups;
import io.synod.topics.format.TopicLogs;
import io.synod.topics.lag.GroupsKind;

/**
 * A simulated workload: producers write to a topic while the consumers of a group join, leave and fail. When the faults
 * are over, consumers hand the partitions over to each other a few more times, and then read the rest. Unless the
 * appends are atomic, two operators add partitions meanwhile.
 *
 * @param isAtomic whether the producers use atomic appends. The n-th such append moves a shared offset from n - 1 to n,
 *     and adds record n to each partition. The producers compete for it, and only one can succeed.
 */
record TopicWorkload(String name, int partitions, boolean isAtomic)
{
    private static final String APPENDER = "appender";
    private static final String OFFSET = "steps";
    private static final String DEAD_LETTERS = "dead-letters";
    private static final int FAULT_FREE_HANDOVERS = 2;
    private static final int MAX_ADDED = 2;

    /** The ledgers of one run, by topic. */
    private static final class Ledgers
    {
        private final Map<String, GroupLedger> byTopic = new HashMap<>();
    }

    private int finalPartitions()
    {
        return isAtomic ? partitions : partitions + MAX_ADDED;
    }

    LogsSimulation simulation()
    {
        final LogsSimulation simulation = Simulation
            .ofLogs(new GroupsKind(), new AtomicAppender.AppenderKind(), new AtomicAppender.TargetKind())
            .atStart(this::create)
            .programs(isAtomic ? 2 : 1,
                host -> open(host).thenCompose(topic -> produce(host, topic, host::isFaultPeriod)))
            .programs(isAtomic ? 2 : 3, host -> open(host).thenCompose(topic ->
                Loops.duringFaults(host, 400, () -> consume(host, topic, false, 8_000))))
            .programs(1, host -> open(host).thenCompose(topic -> audit(host, topic, host::isFaultPeriod)))
            .atEnd(host -> open(host).thenCompose(topic -> finish(host, topic)));
        return isAtomic ? simulation : simulation
            .programs(2, host -> Loops.duringFaults(host, 6_000,
                () -> grow(host, partitions + 1 + host.random().nextInt(MAX_ADDED))))
            // Keep opening the topic, which must not appear damaged while partitions are being added.
            .programs(1, host -> Loops.duringFaults(host, 200, () -> open(host)));
    }

    /** Increases the number of partitions to {@code total}. A rejection is expected if the topic already has more. */
    private CompletableFuture<?> grow(final LogsHost host, final int total)
    {
        host.tell("increases the partitions of " + name + " to " + total);
        return Loops.ignoring(thrown -> total < finalPartitions() && Causes.hasReason(thrown, Reason.REJECTED),
            Loops.untilDone(() -> Topics.on(host.logs()).increasePartitions(name, total)));
    }

    private GroupLedger ledger(final LogsHost host)
    {
        return host.shared(Ledgers.class, Ledgers::new).byTopic
            .computeIfAbsent(name, topic -> new GroupLedger("topic " + topic, finalPartitions()));
    }

    private CompletableFuture<Topic> open(final LogsHost host)
    {
        return Loops.untilDone(() -> Topics.on(host.logs()).open(name));
    }

    private CompletableFuture<AtomicAppender> appender(final LogsHost host)
    {
        return Loops.untilDone(() -> AtomicAppender.open(host.logs(), APPENDER));
    }

    /** Creates the topic and the group's offsets. Sometimes adds a partition in between, which gets no offset. */
    private CompletableFuture<?> create(final LogsHost host)
    {
        final CompletableFuture<LogOptions> options = isAtomic ?
            appender(host).thenApply(appender -> appender.targetOptions(LogOptions.defaults())) :
            CompletableFuture.completedFuture(LogOptions.defaults());
        return Topics.on(host.logs()).create(DEAD_LETTERS, 1).thenCompose(created -> options)
            .thenCompose(ofTopic -> Topics.on(host.logs()).create(name, partitions, ofTopic))
            .thenCompose(topic -> !isAtomic && host.random().nextInt(3) == 0 ?
                grow(host, partitions + 1).thenApply(grown -> topic) : CompletableFuture.completedFuture(topic))
            .thenCompose(topic -> storeFirstOffsets(host, topic, CheckedConsumer.GROUP, partitions));
    }

    /** Stores a group's first offsets, because {@link Topic#consumer} would block to do that. */
    static CompletableFuture<?> storeFirstOffsets(
        final LogsHost host, final Topic topic, final String group, final int partitions)
    {
        return Loops.untilDone(() -> storeOf(host, topic).commit(Txn.of(IntStream.range(0, partitions).mapToObj(each ->
            new GroupKeys(group).putOffset(each, GroupOffset.of(topic.partitionLog(each).logId(), 1)))
            .toArray(Op[]::new))));
    }

    static Store storeOf(final LogsHost host, final Topic topic)
    {
        return Store.on(topic.groupsLog(), host.executor(), host.clock());
    }

    private CompletableFuture<Void> produce(final LogsHost host, final Topic topic, final BooleanSupplier continues)
    {
        final Producer<String> producer = topic.producer(Codec.utf8());
        if (!isAtomic)
        {
            return Loops.repeat(host, 80, continues, () -> Loops.orUnknown(send(host, producer)));
        }
        return appender(host).thenCompose(appender -> Loops.repeat(host, 200, continues, () -> Loops.orUnknown(
            appender.offset(OFFSET).thenCompose(last -> appender.append(batchAfter(last, topic, producer))))));
    }

    private CompletableFuture<?> send(final LogsHost host, final Producer<String> producer)
    {
        final String value = Long.toHexString(host.random().nextLong());
        try
        {
            return producer.send(value, value).thenAccept(id -> ledger(host).onAcknowledged(id, value));
        }
        catch (final InterruptedException ex)
        {
            return CompletableFuture.failedFuture(ex);
        }
    }

    private AtomicBatch batchAfter(final long last, final Topic topic, final Producer<String> producer)
    {
        final AtomicBatch batch = new AtomicBatch().moveOffset(OFFSET, last, last + 1);
        final byte[] record = producer.encode("key", Long.toString(last + 1), Map.of()).command();
        IntStream.range(0, partitions).forEach(each -> batch.add(new TopicLogs(topic.name()).partition(each), record));
        return batch;
    }

    private CompletableFuture<Void> consume(
        final LogsHost host, final Topic topic, final boolean areFaultsOver, final int maxMs)
    {
        final BooleanSupplier hasTime = Loops.forUpTo(host, maxMs);
        return consumeWhile(host, topic, areFaultsOver, () -> hasTime.getAsBoolean() &&
            (areFaultsOver || host.isFaultPeriod()));
    }

    private CompletableFuture<Void> consumeWhile(
        final LogsHost host, final Topic topic, final boolean areFaultsOver, final BooleanSupplier continues)
    {
        final ToLongFunction<TopicRecord<String>> numbers =
            record -> isAtomic ? Long.parseLong(record.value()) : record.sequence();
        return Loops.untilDone(() -> Topics.on(host.logs()).open(DEAD_LETTERS)).thenCompose(deadLetters ->
            new CheckedConsumer(host, topic, deadLetters, ledger(host), numbers, areFaultsOver).runWhile(continues));
    }

    private CompletableFuture<Void> audit(final LogsHost host, final Topic topic, final BooleanSupplier continues)
    {
        final Store store = storeOf(host, topic);
        return Loops.repeat(host, 200, continues, () -> Loops.orUnknown(
            StoredGroups.read(store, "", Consistency.LINEARIZABLE).thenAccept(stored -> stored.offsets()
                .forEach(entry -> ledger(host).onStoredOffset(entry.partition(), entry.offset().sequence())))));
    }

    /** The final phase: one consumer stays until the group has every record, while others come and go under load. */
    private CompletableFuture<?> finish(final LogsHost host, final Topic topic)
    {
        final GroupLedger ledger = ledger(host);
        final AtomicInteger handovers = new AtomicInteger();
        final CompletableFuture<Void> visits = Loops.repeat(host, 400,
            () -> handovers.incrementAndGet() <= FAULT_FREE_HANDOVERS, () -> consume(host, topic, true, 1_200));
        final CompletableFuture<List<Long>> counts = produce(host, topic, () -> !visits.isDone())
            .thenCombine(isAtomic ? CompletableFuture.completedFuture(topic) : growAndFill(host), (done, all) -> all)
            .thenCompose(grown -> countRecords(host, grown));
        final BooleanSupplier isBehind = () -> !counts.isDone() ||
            IntStream.range(0, finalPartitions()).anyMatch(each -> !ledger.hasProcessed(each, counts.join().get(each)));
        return consumeWhile(host, topic, true, isBehind).thenCompose(closed -> visits)
            .thenRun(ledger::checkAcknowledged);
    }

    /**
     * Adds the remaining partitions, and appends two records to each added partition. The running consumers usually do
     * not know of the last partition yet.
     */
    private CompletableFuture<Topic> growAndFill(final LogsHost host)
    {
        return grow(host, finalPartitions()).thenCompose(grown -> open(host)).thenCompose(topic ->
        {
            final byte[] record = topic.producer(Codec.utf8()).encode("key", "added", Map.of()).command();
            return CompletableFuture.allOf(IntStream.range(partitions, finalPartitions())
                .flatMap(each -> IntStream.of(each, each))
                .mapToObj(each -> Loops.untilDone(() -> topic.partitionLog(each).appendAsync(record)))
                .toArray(CompletableFuture<?>[]::new)).thenApply(appended -> topic);
        });
    }

    private CompletableFuture<List<Long>> countRecords(final LogsHost host, final Topic topic)
    {
        if (isAtomic)
        {
            return appender(host).thenCompose(appender -> appender.offset(OFFSET))
                .thenApply(last -> Collections.nCopies(partitions, last));
        }
        final List<CompletableFuture<Long>> ends =
            IntStream.range(0, finalPartitions()).mapToObj(each -> topic.partitionLog(each).endSequence()).toList();
        return CompletableFuture.allOf(ends.toArray(CompletableFuture<?>[]::new))
            .thenApply(found -> ends.stream().map(end -> end.join() - 1).toList());
    }
}
