// SPDX-License-Identifier: Apache-2.0
package io.synod.kafka.transactions;

import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.concurrent.TimeoutException;
import java.util.function.LongFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import org.apache.kafka.common.protocol.Errors;

import io.synod.Consistency;
import io.synod.LogInfo;
import io.synod.LogTruncatedException;
import io.synod.OrderedLog;
import io.synod.Subscription;
import io.synod.kafka.cluster.History;
import io.synod.kafka.cluster.KafkaTopic;
import io.synod.kafka.protocol.Futures;
import io.synod.kafka.protocol.KafkaErrors;
import io.synod.kafka.term.Term;
import io.synod.store.KeyRange;
import io.synod.store.KeyValue;
import io.synod.store.Op;
import io.synod.store.Txn;
import io.synod.topics.compaction.CompactedStatus;
import io.synod.topics.compaction.Compaction;
import io.synod.topics.format.TransactionTag;
import io.synod.topics.transactional.StoredTransaction;
import io.synod.topics.transactional.TransactionKeys;
import io.synod.topics.transactional.UnmarkedTransactions;

/**
 * Aborts the transactions that have records in a partition, but will never get a marker there. They remain when the
 * partition loses its end, when it is restored alone, and when the coordinator's store loses commands. So this class
 * reads a partition after each such event, one partition at a time. Once the {@link Permit}s from before the event have
 * expired, it also reads what has been appended since.
 */
final class LostTransactions
{
    private static final int POLL_LIMIT = 1024;
    /** Bounds how long a search delays the coordinator's requests. */
    private static final int POLLS_PER_STEP = 8;
    private static final Duration STEP_PAUSE = Duration.ofMillis(1);
    /** A search gives way to the other partitions after this many steps without progress. */
    private static final int MAX_IDLE_STEPS = 5000;
    private static final int MAX_FORGOTTEN = 512;

    /** The second search of a partition. */
    private record Repeat(long fromSequence, long dueNs)
    {
    }

    private final Term term;
    private final TransactionTable table;
    private final TransactionMetrics metrics;
    /** The values of the {@link TransactionKeys#CHECKED} keys, by log id. */
    private final Map<Integer, String> checked = new HashMap<>();
    private final Map<Integer, Repeat> repeats = new HashMap<>();
    private final long sinceNs;
    private long restoredAt;
    private Search search;

    LostTransactions(final Term term, final TransactionTable table, final TransactionMetrics metrics)
    {
        this.term = term;
        this.table = table;
        this.metrics = metrics;
        sinceNs = term.nowNs();
    }

    CompletableFuture<Void> load(final long storeRestoredAt)
    {
        restoredAt = storeRestoredAt;
        return term.forEach(KeyRange.prefix(TransactionKeys.CHECKED), key -> checked.put(logIdOf(key), key.text()))
            .thenCompose(done -> term.forEach(KeyRange.prefix(TransactionKeys.REPEAT),
            key -> repeatLater(logIdOf(key), Long.parseLong(key.text()))));
    }

    private static int logIdOf(final KeyValue key)
    {
        return Integer.parseInt(key.key().substring(key.key().lastIndexOf('/') + 1));
    }

    private void repeatLater(final int logId, final long fromSequence)
    {
        repeats.put(logId, new Repeat(fromSequence, term.nowNs() + Fences.LATE_BATCHES_NS));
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

    private CompletableFuture<Void> onSearched(final int logId, final int leaderEpoch, final long end)
    {
        repeatLater(logId, end);
        return term.write(Txn.of(setChecked(logId, leaderEpoch),
            Op.put(TransactionKeys.REPEAT + logId, Long.toString(end).getBytes(StandardCharsets.US_ASCII))));
    }

    private CompletableFuture<Void> onRepeated(final int logId)
    {
        repeats.remove(logId);
        return term.write(Op.delete(TransactionKeys.REPEAT + logId));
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
                        all.thenCompose(done -> isDue ? searchAll(log, epoch) : repeatIfDue(log, epoch));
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
        dropped.forEach(repeats::remove);
        return dropped.isEmpty() ? CompletableFuture.completedFuture(null) : term.write(Txn.of(dropped.stream()
            .flatMap(id -> Stream.of(TransactionKeys.CHECKED + id, TransactionKeys.REPEAT + id))
            .map(Op::delete).toArray(Op[]::new)));
    }

    private CompletableFuture<Void> searchAll(final LogInfo info, final int epoch)
    {
        return check(info, epoch, 1, end -> onSearched(info.id(), epoch, end));
    }

    private CompletableFuture<Void> repeatIfDue(final LogInfo info, final int epoch)
    {
        final Repeat repeat = repeats.get(info.id());
        return repeat == null || term.nowNs() - repeat.dueNs < 0 ? CompletableFuture.completedFuture(null) :
            check(info, epoch, repeat.fromSequence, end -> onRepeated(info.id()));
    }

    /** {@code onDone} receives the sequence at which the search has ended. */
    private CompletableFuture<Void> check(
        final LogInfo info, final int epoch, final long from, final LongFunction<CompletableFuture<Void>> onDone)
    {
        if (table.unfinished().flatMap(each -> each.part(info.id()).stream())
            .anyMatch(part -> part.leaderEpoch() < epoch))
        {
            // That transaction may be about to write its marker, or may have lost it. Its end will show which.
            return CompletableFuture.completedFuture(null);
        }
        // These may end during the search, with a marker beyond the end that it reads to.
        final Set<TransactionTag> known = openIn(info.id());
        return term.call(() -> term.context.logs().logAsync(info.name())).thenCompose(log -> term.call(log::endSequence)
            .thenCompose(end -> findUnmarked(info, log, from, end)
            .thenCompose(unmarked -> abort(log, epoch, unmarked.stream().filter(tag -> !known.contains(tag)).toList()))
            .thenCompose(done -> onDone.apply(end))))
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
    private CompletableFuture<?> abort(final OrderedLog log, final int epoch, final List<TransactionTag> unmarked)
    {
        final Set<TransactionTag> open = openIn(log.logId());
        final List<TransactionTag> lost = unmarked.stream().filter(tag -> !open.contains(tag)).toList();
        if (lost.isEmpty())
        {
            return CompletableFuture.completedFuture(null);
        }
        return term.confirm().thenCompose(confirmed ->
        {
            term.context.warn("the Kafka gateway aborts " + lost.size() + " transactions in the log '" + log.logName() +
                "', because their outcome was lost or not restored");
            return Futures.all(
                lost.stream().map(tag -> Fences.mark(term, log, epoch, tag, tag.marker(false, 0), sinceNs)).toList());
        });
    }

    /** A compacted partition's journal may be truncated past an open transaction, but its state machine knows all. */
    private CompletableFuture<Set<TransactionTag>> findUnmarked(
        final LogInfo info, final OrderedLog log, final long from, final long end)
    {
        if (log.logId() != info.id())
        {
            return CompletableFuture.failedFuture(Errors.UNKNOWN_TOPIC_OR_PARTITION.exception());
        }
        return !Compaction.isOn(info.options()) ? new Search(log, from, end).start() :
            term.call(() -> log.queryAsync(CompactedStatus.query(), Consistency.LINEARIZABLE))
                .thenApply(status -> CompactedStatus.decode(status).openTransactions().keySet());
    }

    /** The transactions that will write a marker to a log. After a restore, one may have records in other logs too. */
    private Set<TransactionTag> openIn(final int logId)
    {
        return table.unfinished().filter(each -> each.part(logId).isPresent()).map(StoredTransaction::tag)
            .collect(Collectors.toSet());
    }

    void close()
    {
        if (search != null)
        {
            search.subscription.close();
        }
    }

    /** Reads a partition up to an end, in short steps. */
    private final class Search
    {
        private final UnmarkedTransactions unmarked = new UnmarkedTransactions();
        private final CompletableFuture<Set<TransactionTag>> result = new CompletableFuture<>();
        private final OrderedLog log;
        private final long end;
        private Subscription subscription;
        private int idleSteps;

        Search(final OrderedLog log, final long from, final long end)
        {
            this.log = log;
            this.end = end;
            subscription = log.subscribe(from, unmarked);
        }

        CompletableFuture<Set<TransactionTag>> start()
        {
            search = this;
            schedule();
            return result.whenComplete((found, ex) -> subscription.close());
        }

        private void schedule()
        {
            final Future<?> unused = term.sleep(STEP_PAUSE).thenRun(this::step).exceptionally(ex ->
            {
                result.completeExceptionally(ex);
                return null;
            });
        }

        private void step()
        {
            final long before = subscription.nextSequence();
            try
            {
                int polls = 0;
                while (polls < POLLS_PER_STEP && subscription.poll(POLL_LIMIT) > 0)
                {
                    polls++;
                }
            }
            catch (final LogTruncatedException ex)
            {
                subscription.close();
                subscription = log.subscribe(ex.firstSequence(), unmarked);
            }
            idleSteps = subscription.nextSequence() == before ? idleSteps + 1 : 0;
            if (subscription.nextSequence() >= end)
            {
                result.complete(unmarked.found().keySet());
            }
            else if (idleSteps == MAX_IDLE_STEPS)
            {
                result.completeExceptionally(new TimeoutException("no replica supplies command " + before));
            }
            else
            {
                schedule();
            }
        }
    }
}
