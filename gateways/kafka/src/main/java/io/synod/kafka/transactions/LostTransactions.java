// SPDX-License-Identifier: Apache-2.0
package io.synod.kafka.transactions;

import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import io.synod.LogInfo;
import io.synod.OrderedLog;
import io.synod.kafka.cluster.History;
import io.synod.kafka.cluster.KafkaTopic;
import io.synod.kafka.protocol.KafkaErrors;
import io.synod.kafka.term.Term;
import io.synod.store.KeyRange;
import io.synod.store.KeyValue;
import io.synod.store.Op;
import io.synod.store.Txn;
import io.synod.support.Futures;
import io.synod.topics.format.TransactionTag;
import io.synod.topics.transactional.StoredTransaction;
import io.synod.topics.transactional.TransactionKeys;

/**
 * Aborts the transactions that have records in a partition, but will never get a marker there. They remain when the
 * partition loses its end, when it is restored alone, and when the coordinator's store loses commands. So this class
 * reads a partition after each such event, one partition at a time. It then watches the partition until the
 * {@link Permit}s from before the event have expired, and does the same after a marker without a fence.
 */
final class LostTransactions
{
    private static final int MAX_FORGOTTEN = 512;

    /** A search that continues with each run, for as long as late batches may arrive. */
    private record Watch(PartitionSearch search, long untilNs)
    {
    }

    private final Term term;
    private final TransactionTable table;
    private final TransactionMetrics metrics;
    /** The values of the {@link TransactionKeys#CHECKED} keys, by log id. */
    private final Map<Integer, String> checked = new HashMap<>();
    private final Map<Integer, Watch> watches = new HashMap<>();
    private long restoredAt;
    /** The search that has run last, or null. */
    private PartitionSearch latest;

    LostTransactions(final Term term, final TransactionTable table, final TransactionMetrics metrics)
    {
        this.term = term;
        this.table = table;
        this.metrics = metrics;
    }

    CompletableFuture<Void> load(final long storeRestoredAt)
    {
        restoredAt = storeRestoredAt;
        return term.forEach(KeyRange.prefix(TransactionKeys.CHECKED), key -> checked.put(logIdOf(key), key.text()))
            .thenCompose(done -> term.forEach(KeyRange.prefix(TransactionKeys.REPEAT),
            key -> startWatch(logIdOf(key), Long.parseLong(key.text()))));
    }

    private static int logIdOf(final KeyValue key)
    {
        return Integer.parseInt(key.key().substring(key.key().lastIndexOf('/') + 1));
    }

    private void startWatch(final int logId, final long fromSequence)
    {
        watches.put(logId, new Watch(new PartitionSearch(term, fromSequence), term.nowNs() + Fences.LATE_BATCHES_NS));
    }

    private Op setWatched(final int logId, final long fromSequence)
    {
        startWatch(logId, fromSequence);
        return Op.put(TransactionKeys.REPEAT + logId, Long.toString(fromSequence).getBytes(StandardCharsets.US_ASCII));
    }

    /** Stores that late batches may follow a marker. */
    CompletableFuture<Void> watchAfter(final Fences.Marker marker)
    {
        final Watch earlier = watches.get(marker.logId());
        return term.write(setWatched(marker.logId(),
            earlier == null ? marker.sequence() : Math.min(marker.sequence(), earlier.search.resumeSequence())));
    }

    /** Stores that a partition has no lost transaction in this leader epoch. */
    CompletableFuture<Void> onChecked(final int logId, final int leaderEpoch)
    {
        return term.write(setChecked(logId, leaderEpoch));
    }

    private Op setChecked(final int logId, final int leaderEpoch)
    {
        final String check = TransactionKeys.checkOf(leaderEpoch, restoredAt);
        checked.put(logId, check);
        return Op.put(TransactionKeys.CHECKED + logId, check.getBytes(StandardCharsets.US_ASCII));
    }

    /** Searches the partitions that need it. Never fails: the next run repeats a search that has failed. */
    CompletableFuture<Void> run()
    {
        CompletableFuture<Void> all = CompletableFuture.completedFuture(null);
        int due = 0;
        for (final KafkaTopic topic : term.context.topics())
        {
            for (int index = 0; index < topic.partitions().size(); index++)
            {
                final LogInfo log = topic.partitions().get(index);
                if (TransactionKeys.hasTransactions(log.options()))
                {
                    final History history = term.context.histories(topic.name()).getOrDefault(index, History.NONE);
                    final int epoch = history.epochs().current();
                    final boolean isDue = !TransactionKeys.checkOf(epoch, restoredAt).equals(checked.get(log.id()));
                    due += isDue || history.isPending() ? 1 : 0;
                    all = history.isPending() ? all :
                        all.thenCompose(done -> isDue ? searchAll(log, epoch) : continueWatch(log, epoch));
                }
            }
        }
        metrics.unchecked(due);
        return all;
    }

    /** Deletes the keys of dropped partitions. If it errs, the partition is only searched again. */
    CompletableFuture<Void> forgetDropped()
    {
        final Set<Integer> existing = term.context.topics().stream().flatMap(topic -> topic.partitions().stream())
            .map(LogInfo::id).collect(Collectors.toSet());
        final List<Integer> dropped = existing.isEmpty() ? List.of() :
            checked.keySet().stream().filter(id -> !existing.contains(id)).limit(MAX_FORGOTTEN).toList();
        dropped.forEach(checked::remove);
        dropped.forEach(watches::remove);
        return dropped.isEmpty() ? CompletableFuture.completedFuture(null) : term.write(Txn.of(dropped.stream()
            .flatMap(id -> Stream.of(TransactionKeys.CHECKED + id, TransactionKeys.REPEAT + id))
            .map(Op::delete).toArray(Op[]::new)));
    }

    private CompletableFuture<Void> searchAll(final LogInfo info, final int epoch)
    {
        final PartitionSearch search = new PartitionSearch(term, 1);
        return check(info, epoch, search,
            () -> term.write(Txn.of(setChecked(info.id(), epoch), setWatched(info.id(), search.resumeSequence()))));
    }

    private CompletableFuture<Void> continueWatch(final LogInfo info, final int epoch)
    {
        final Watch watch = watches.get(info.id());
        if (watch == null)
        {
            return CompletableFuture.completedFuture(null);
        }
        final boolean isLast = term.nowNs() - watch.untilNs >= 0;
        return check(info, epoch, watch.search, () -> isLast && watches.remove(info.id(), watch) ?
            term.write(Op.delete(TransactionKeys.REPEAT + info.id())) : CompletableFuture.completedFuture(null));
    }

    private CompletableFuture<Void> check(
        final LogInfo info, final int epoch, final PartitionSearch search,
        final Supplier<CompletableFuture<Void>> onDone)
    {
        if (table.unfinished().flatMap(each -> each.part(info.id()).stream())
            .anyMatch(part -> part.leaderEpoch() < epoch))
        {
            // That transaction may be about to write its marker, or may have lost it. Its end will show which.
            return CompletableFuture.completedFuture(null);
        }
        // These may end during the search, with a marker beyond the end that it reads to.
        final Set<TransactionTag> known = openIn(info.id());
        latest = search;
        return term.call(() -> term.context.logs().logAsync(info.name()))
            .thenCompose(log -> search.run(info, log).thenCompose(unmarked -> abort(log, epoch, unmarked, known)))
            .thenCompose(done -> onDone.get())
            .exceptionally(ex ->
            {
                term.context.warn("the Kafka gateway cannot search the log '" + info.name() + "' for transactions " +
                    "without an outcome, and keeps trying: " + KafkaErrors.messageOf(ex));
                return null;
            });
    }

    /**
     * Aborts the transactions that are not open. One that has ended since the search began gets a second marker, which
     * readers ignore. Only the newest term knows which are open.
     */
    private CompletableFuture<?> abort(
        final OrderedLog log, final int epoch, final Set<TransactionTag> unmarked, final Set<TransactionTag> known)
    {
        final Set<TransactionTag> open = openIn(log.logId());
        final List<TransactionTag> lost =
            unmarked.stream().filter(tag -> !known.contains(tag) && !open.contains(tag)).toList();
        if (lost.isEmpty())
        {
            return CompletableFuture.completedFuture(null);
        }
        return term.confirm().thenCompose(confirmed ->
        {
            term.context.warn("the Kafka gateway aborts " + lost.size() + " transactions in the log '" + log.logName() +
                "', because their outcome was lost or not restored, or a batch arrived after their end");
            return Futures.all(
                lost.stream().map(tag -> Fences.mark(term, log, epoch, tag, tag.marker(false, 0))).toList());
        });
    }

    /** The transactions that will write a marker to a log. After a restore, one may have records in other logs too. */
    private Set<TransactionTag> openIn(final int logId)
    {
        return table.unfinished().filter(each -> each.part(logId).isPresent()).map(StoredTransaction::tag)
            .collect(Collectors.toSet());
    }

    void close()
    {
        if (latest != null)
        {
            latest.close();
        }
    }
}
