// SPDX-License-Identifier: Apache-2.0
package io.synod.kafka.transactions;

import java.time.Duration;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;

import org.apache.kafka.common.protocol.Errors;

import io.synod.kafka.cluster.History;
import io.synod.kafka.term.Term;
import io.synod.kafka.transactions.TransactionTable.Entry;
import io.synod.store.Store;
import io.synod.store.StoreCapacity;
import io.synod.topics.format.TransactionTag;
import io.synod.topics.transactional.StoredTransaction;
import io.synod.topics.transactional.StoredTransaction.Offset;
import io.synod.topics.transactional.StoredTransaction.Part;
import io.synod.topics.transactional.StoredTransaction.Producer;
import io.synod.topics.transactional.StoredTransaction.State;
import io.synod.topics.transactional.TransactionKeys;

/**
 * Coordinates the transactions of all producers during one {@link Term}. It changes its memory immediately, and
 * completes each result only when that state is stored. Its methods throw Kafka's exceptions.
 */
public final class TransactionCoordinator
{
    public static final Duration EXPIRY_INTERVAL = Duration.ofMillis(250);
    /** Flink's default. */
    static final int MAX_TIMEOUT_MS = 3_600_000;

    /** How long a request waits for the previous transaction to end, before the client is told to retry. */
    private static final Duration ENDING_WAIT = Duration.ofSeconds(2);
    private static final Duration PAUSE_CHECK = Duration.ofMillis(5);
    /**
     * A transaction of an earlier term gets its timeout again, up to this much. If the old coordinator hangs, a Java
     * producer waits 30 s for it up to three times: as a partition's leader, and as each kind of coordinator.
     */
    private static final int MAX_FAILOVER_GRACE_MS = 60_000;
    private static final int NONE = -1;

    private final Term term;
    private final TransactionMetrics metrics;
    private final TransactionTable table;
    private final PendingOffsets pending;
    private final Endings endings;
    private final LostTransactions lost;
    private final Admissions admissions;
    private final Set<TransactionTag> inherited = new HashSet<>();
    private boolean isProtected;

    /** {@code offsets} stores the offsets of a committed transaction. It is called again after a failure. */
    public TransactionCoordinator(
        final Term term, final Function<StoredTransaction, CompletableFuture<Void>> offsets,
        final TransactionMetrics metrics)
    {
        this.term = term;
        this.metrics = metrics;
        table = new TransactionTable(term);
        pending = new PendingOffsets(table);
        lost = new LostTransactions(term, table, metrics);
        endings = new Endings(term,
            committed -> pending.overtake(committed).thenCompose(done -> offsets.apply(committed)), lost, metrics);
        admissions = new Admissions(term, lost);
    }

    /** Loads the state, and continues to end the transactions that an earlier term has decided. */
    public CompletableFuture<Void> load()
    {
        return term.withStore(Store::capacity).thenApply(StoreCapacity::restoredAt)
            .thenCompose(
                restoredAt -> table.load(restoredAt, this::afterRestore).thenCompose(done -> lost.load(restoredAt)))
            .thenRun(() -> table.open().forEach(entry -> inherited.add(entry.current.tag())))
            .thenRun(() -> table.open().stream().filter(entry -> entry.current.state().isEnding()).forEach(entry ->
            {
                final Future<?> unused = endings.decide(entry, entry.current);
            }));
    }

    /** Fences the producer, which may be in a transaction whose beginning the restore has lost. */
    private StoredTransaction afterRestore(final StoredTransaction stored)
    {
        return stored.with(newProducer(NONE, (short)NONE, stored.producer().timeoutMs()))
            .with(stored.state() == State.ONGOING ? State.ABORTING : stored.state());
    }

    private Producer newProducer(final long formerId, final short formerEpoch, final int timeoutMs)
    {
        return new Producer(term.context.randomId().getLeastSignificantBits() & Long.MAX_VALUE, (short)0, formerId,
            formerEpoch, timeoutMs);
    }

    private Producer next(final Producer current, final long formerId, final short formerEpoch, final int timeoutMs)
    {
        return current.epoch() >= Short.MAX_VALUE - 1 ? newProducer(formerId, formerEpoch, timeoutMs) :
            new Producer(current.id(), (short)(current.epoch() + 1), formerId, formerEpoch, timeoutMs);
    }

    /**
     * Gives the sender a new epoch, which fences all earlier instances, and aborts their transaction. A sender that
     * already has a producer id must not have been replaced itself.
     */
    CompletableFuture<Producer> init(final Sender sender, final int timeoutMs)
    {
        if (timeoutMs <= 0 || timeoutMs > MAX_TIMEOUT_MS)
        {
            throw Errors.INVALID_TRANSACTION_TIMEOUT.exception();
        }
        if (table.isEmpty() && !isProtected)
        {
            return protectStore().thenCompose(done -> init(sender, timeoutMs));
        }
        return afterEnding(sender, () ->
        {
            NewestConnection.checkOpen(sender.session());
            final Entry entry = table.find(sender.id()).orElseGet(() -> table.create(sender.id()));
            final Producer assigned;
            if (entry.current == null || sender.producerId() == NONE || isCurrent(sender, entry.current.producer()))
            {
                assigned = assign(entry, sender, timeoutMs);
                entry.connection.onNewEpoch();
                entry.offsetsConnection.onNewEpoch();
            }
            else if (isFormer(sender, entry.current.producer()))
            {
                // The sender repeats its request, or has been fenced only by a timeout.
                assigned = entry.current.producer();
            }
            else
            {
                return reject(entry.flush(), sender.fenced());
            }
            return entry.flush()
                .thenCompose(stored -> afterEnding(sender, () -> CompletableFuture.completedFuture(assigned)));
        });
    }

    private Producer assign(final Entry entry, final Sender sender, final int timeoutMs)
    {
        final long nowMs = term.context.timeMs();
        if (entry.current == null)
        {
            final Producer first = newProducer(sender.producerId(), sender.epoch(), timeoutMs);
            entry.set(
                new StoredTransaction(entry.id, first, State.EMPTY, new TransactionTag(first.id(), first.epoch(), 0),
                nowMs, List.of(), List.of()));
            return first;
        }
        final Producer current = entry.current.producer();
        final StoredTransaction fenced =
            entry.current.with(next(current, sender.producerId(), sender.epoch(), timeoutMs));
        if (fenced.state() == State.ONGOING)
        {
            final Future<?> unused = endings.decide(entry, fenced.with(State.ABORTING));
        }
        else
        {
            entry.set(fenced.close(State.EMPTY, nowMs));
        }
        return fenced.producer();
    }

    private static boolean isCurrent(final Sender sender, final Producer producer)
    {
        return sender.producerId() == producer.id() && sender.epoch() == producer.epoch();
    }

    private static boolean isFormer(final Sender sender, final Producer producer)
    {
        return sender.producerId() == producer.formerId() && sender.epoch() == producer.formerEpoch();
    }

    private <T> CompletableFuture<T> afterEnding(final Sender sender, final Supplier<CompletableFuture<T>> action)
    {
        final Entry entry = table.find(sender.id()).orElse(null);
        if (entry == null || !entry.current.state().isEnding())
        {
            return action.get();
        }
        return term.within(ENDING_WAIT, entry.ended, null).thenCompose(waited ->
        {
            if (entry.current != null && entry.current.state().isEnding())
            {
                throw Errors.CONCURRENT_TRANSACTIONS.exception();
            }
            return action.get();
        });
    }

    /**
     * Runs an action if the sender is the id's producer. A rejection waits until it is certain, because clients treat
     * it as final, and a deposed coordinator may not know the sender's epoch.
     */
    private CompletableFuture<Void> asProducer(
        final Sender sender, final Function<Entry, CompletableFuture<Void>> action)
    {
        final Entry entry = table.find(sender.id()).orElse(null);
        if (entry == null)
        {
            return reject(term.confirm(), Errors.INVALID_PRODUCER_ID_MAPPING);
        }
        abortIfDue(entry);
        final Producer producer = entry.current.producer();
        if (isCurrent(sender, producer))
        {
            return action.apply(entry);
        }
        final boolean isKnown = sender.producerId() == producer.id() || sender.producerId() == producer.formerId();
        return reject(entry.flush(), isKnown ? sender.fenced() : Errors.INVALID_PRODUCER_ID_MAPPING);
    }

    private static <T> CompletableFuture<T> reject(final CompletableFuture<Void> certain, final Errors error)
    {
        return certain.thenApply(confirmed ->
        {
            throw error.exception();
        });
    }

    CompletableFuture<Part> admit(final String topic, final int partition)
    {
        return admissions.admit(topic, partition);
    }

    /** Begins a transaction unless one is ongoing, and adds the partitions that it lacks. */
    CompletableFuture<Void> add(final Sender sender, final List<Part> parts)
    {
        return add(sender, parts, 0);
    }

    /** The same for a group, whose offsets the transaction may then get. */
    CompletableFuture<Void> addGroup(final Sender sender, final String groupId)
    {
        return add(sender, List.of(), bitOf(groupId));
    }

    private static long bitOf(final String groupId)
    {
        return 1L << Math.floorMod(groupId.hashCode(), Long.SIZE);
    }

    private CompletableFuture<Void> add(final Sender sender, final List<Part> parts, final long groups)
    {
        return afterEnding(sender, () -> asProducer(sender, entry ->
        {
            entry.connection.check(sender.session());
            final boolean isOngoing = entry.current.state() == State.ONGOING;
            final StoredTransaction ongoing = isOngoing ? entry.current : entry.current.begin(term.context.timeMs());
            entry.groups = groups | (isOngoing ? entry.groups : 0);
            final Map<Integer, Part> all = new LinkedHashMap<>();
            Stream.concat(ongoing.partitions().stream(), parts.stream())
                .forEach(part -> all.putIfAbsent(part.logId(), part));
            return grow(entry, ongoing.with(List.copyOf(all.values()), ongoing.offsets()), Errors.POLICY_VIOLATION);
        }));
    }

    /**
     * Adds offsets to the ongoing transaction. They are {@linkplain #pendingOffsets pending} when this method returns.
     */
    public CompletableFuture<Void> addOffsets(final Sender sender, final List<Offset> offsets)
    {
        return asProducer(sender, entry ->
        {
            entry.offsetsConnection.check(sender.session());
            final StoredTransaction ongoing = entry.current;
            if (ongoing.state() != State.ONGOING ||
                offsets.stream().anyMatch(offset -> (entry.groups & bitOf(offset.key().groupId())) == 0))
            {
                return reject(entry.flush(), Errors.INVALID_TXN_STATE);
            }
            final Map<Offset.Key, Offset> all = new LinkedHashMap<>();
            Stream.concat(ongoing.offsets().stream(), pending.rankLast(entry.id, offsets).stream())
                .forEach(offset -> all.put(offset.key(), offset));
            return grow(entry, ongoing.with(ongoing.partitions(), List.copyOf(all.values())),
                Errors.INVALID_COMMIT_OFFSET_SIZE);
        });
    }

    private CompletableFuture<Void> grow(final Entry entry, final StoredTransaction next, final Errors ifTooLarge)
    {
        if (!table.hasSpaceFor(entry, next))
        {
            throw ifTooLarge.exception();
        }
        entry.set(next);
        return entry.flush();
    }

    /** Decides the transaction, and completes when the decision is stored. */
    CompletableFuture<Void> end(final Sender sender, final boolean isCommit)
    {
        final long limitNs = term.nowNs() + TimeUnit.MILLISECONDS.toNanos(isCommit ? TransactionKeys.MAX_PAUSE_MS : 0);
        return afterPause(limitNs).thenCompose(resumed -> asProducer(sender, entry ->
        {
            entry.connection.check(sender.session());
            final State state = entry.current.state();
            final State ending = isCommit ? State.COMMITTING : State.ABORTING;
            if (state != State.ONGOING)
            {
                final boolean isRepeated = state == ending || state == (isCommit ? State.COMMITTED : State.ABORTED);
                return isRepeated ? entry.flush() : reject(entry.flush(), Errors.INVALID_TXN_STATE);
            }
            if (isCommit && pending.isCommitting(entry.current.offsets()))
            {
                throw Errors.CONCURRENT_TRANSACTIONS.exception();
            }
            return endings.decide(entry, entry.current.with(ending));
        }));
    }

    /** Waits while a backup takes its cut. */
    private CompletableFuture<Void> afterPause(final long limitNs)
    {
        return term.nowNs() - limitNs >= 0 || term.context.timeMs() >= term.context.commitsPausedUntilMs() ?
            CompletableFuture.completedFuture(null) : term.sleep(PAUSE_CHECK).thenCompose(due -> afterPause(limitNs));
    }

    public PendingOffsets pendingOffsets()
    {
        return pending;
    }

    /** Whether any producer has a transactional id. */
    public boolean isInUse()
    {
        return !table.isEmpty();
    }

    /** Keeps operators from dropping the store or recovering it alone, which could tear a transaction. */
    public CompletableFuture<Void> protectStore()
    {
        return isProtected ? CompletableFuture.completedFuture(null) :
            term.call(() -> term.context.logs().alter(TransactionKeys.LOG_NAME, TransactionKeys::withDecisions))
                .thenRun(() -> isProtected = true)
                .exceptionallyCompose(
                    ex -> CompletableFuture.failedFuture(Errors.COORDINATOR_LOAD_IN_PROGRESS.exception()));
    }

    /** Aborts the transactions that can no longer commit, and updates the metrics. */
    public void expire()
    {
        final List<Entry> open = table.open();
        open.forEach(this::abortIfDue);
        final long nowMs = term.context.timeMs();
        metrics.open(
            open.size(), nowMs - open.stream().mapToLong(each -> each.current.sinceMs()).reduce(nowMs, Math::min));
        table.expire();
    }

    private void abortIfDue(final Entry entry)
    {
        final StoredTransaction ongoing = entry.current;
        if (ongoing.state() != State.ONGOING)
        {
            return;
        }
        final Producer producer = ongoing.producer();
        final int graceMs =
            inherited.contains(ongoing.tag()) ? Math.min(producer.timeoutMs(), MAX_FAILOVER_GRACE_MS) : 0;
        final boolean isLate = term.context.timeMs() - ongoing.sinceMs() - graceMs > producer.timeoutMs();
        if (isLate)
        {
            metrics.onTimeout();
        }
        if (isLate || ongoing.partitions().stream().anyMatch(this::isCut))
        {
            final Future<?> unused = endings.decide(entry,
                ongoing.with(next(producer, producer.id(), producer.epoch(), producer.timeoutMs()))
                    .with(State.ABORTING));
        }
    }

    /** Whether a restore or a recovery may have removed records of the transaction from the partition. */
    private boolean isCut(final Part part)
    {
        final History history = term.context.histories(part.topic()).getOrDefault(part.partition(), History.NONE);
        return history.isPending() || history.epochs().current() > part.leaderEpoch();
    }

    /** See {@link LostTransactions#run}. */
    public CompletableFuture<Void> abortLost()
    {
        return lost.run();
    }

    public CompletableFuture<Void> forgetDroppedPartitions()
    {
        return lost.forgetDropped();
    }

    /** Returns the ids as they were at some time during the call. */
    CompletableFuture<List<StoredTransaction>> all()
    {
        return term.confirm().thenApply(confirmed -> table.all());
    }

    public void close()
    {
        lost.close();
        metrics.open(0, 0);
        metrics.unchecked(0);
    }
}
