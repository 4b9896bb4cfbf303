// SPDX-License-Identifier: Apache-2.0
package io.synod.kafka.transactions;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

import org.apache.kafka.common.protocol.Errors;

import io.synod.kafka.term.Flusher;
import io.synod.kafka.term.Term;
import io.synod.store.KeyRange;
import io.synod.store.KeyValue;
import io.synod.store.Op;
import io.synod.store.Txn;
import io.synod.topics.transactional.StoredTransaction;
import io.synod.topics.transactional.StoredTransaction.State;
import io.synod.topics.transactional.TransactionKeys;

/** The transactional ids that the coordinator keeps in memory during one {@link Term}. It loads and stores them. */
final class TransactionTable
{
    static final int MAX_IDS = 50_000;
    static final int MAX_TRANSACTION_BYTES = 512 << 10;
    static final long MAX_OPEN_BYTES = 32 << 20;

    /** Kafka's default for {@code transactional.id.expiration.ms}. */
    private static final long EXPIRY_MS = TimeUnit.DAYS.toMillis(7);
    /** How long an id must have been unused before a new one may displace it. */
    private static final long DISPLACEABLE_MS = TimeUnit.HOURS.toMillis(1);
    private static final int MAX_EXPIRED_AT_ONCE = 256;

    /** One transactional id. */
    final class Entry
    {
        final String id;
        /** Null if the id is being deleted. */
        StoredTransaction current;
        /** Completes when the transaction that is ending has ended. */
        CompletableFuture<Void> ended = CompletableFuture.completedFuture(null);
        /** The newest connections on which the producer has sent requests for its transaction, and offsets. */
        final NewestConnection connection = new NewestConnection();
        final NewestConnection offsetsConnection = new NewestConnection();
        /**
         * One bit for each group that the transaction has added. As in Kafka, groups may share a bit. It is not stored,
         * so a transaction of an earlier term has all groups.
         */
        long groups = -1;
        /** What a new term would find; null for nothing. */
        private StoredTransaction stored;
        private long openBytes;
        private final Flusher flusher = new Flusher(this::store);

        private Entry(final String id)
        {
            this.id = id;
        }

        /** Changes the id in memory. No response may depend on the change before {@link #flush} has completed. */
        void set(final StoredTransaction next)
        {
            if (current != null && (next == null ? current.state().isOpen() : !next.mayFollow(current)))
            {
                throw term.onViolation("a transaction cannot change from " + current.state() + " " + current.tag() +
                    " to " + (next == null ? "nothing" : next.state() + " " + next.tag()));
            }
            final long bytes = next != null && next.state().isOpen() ? next.encode().length : 0;
            totalOpenBytes += bytes - openBytes;
            openBytes = bytes;
            current = next;
            entries.remove(id);
            entries.put(id, this);
            index();
        }

        private void index()
        {
            if (versions().anyMatch(each -> each.state().isOpen()))
            {
                open.add(this);
            }
            else
            {
                open.remove(this);
            }
        }

        private Stream<StoredTransaction> versions()
        {
            return Stream.of(current, stored).filter(Objects::nonNull);
        }

        /** Completes when the current state is stored, and the term was still the newest after this call. */
        CompletableFuture<Void> flush()
        {
            return flusher.flush();
        }

        private CompletableFuture<Void> store()
        {
            final StoredTransaction next = current;
            if (Objects.equals(next, stored))
            {
                return term.confirm();
            }
            return term.write(changeTo(next)).thenRun(() ->
            {
                stored = next;
                index();
                if (current == null)
                {
                    entries.remove(id, this);
                }
            });
        }

        private Op changeTo(final StoredTransaction next)
        {
            final String openKey = TransactionKeys.OPEN + id;
            final String idleKey = TransactionKeys.IDLE + id;
            if (next == null || !next.state().isOpen())
            {
                return Txn.of(Op.delete(openKey), next == null ? Op.delete(idleKey) : Op.put(idleKey, next.encode()));
            }
            return Txn.of(Op.delete(idleKey), Op.put(openKey, next.encode()),
                next.state() == State.COMMITTING ? Op.put(TransactionKeys.COMMITS, new byte[0]) : Txn.of());
        }
    }

    private final Term term;
    /** The least recently used first. */
    private final Map<String, Entry> entries = new LinkedHashMap<>();
    /** The ids whose transaction is open in memory or in the store. */
    private final Set<Entry> open = new LinkedHashSet<>();
    private long totalOpenBytes;

    TransactionTable(final Term term)
    {
        this.term = term;
    }

    /**
     * Loads all ids.
     *
     * @param restored changes an id that was last written at or before the revision {@code restoredAt}.
     */
    CompletableFuture<Void> load(final long restoredAt, final UnaryOperator<StoredTransaction> restored)
    {
        final List<Entry> loaded = new ArrayList<>();
        final Consumer<KeyValue> add = key ->
        {
            final StoredTransaction stored = StoredTransaction.decode(key.value());
            final Entry entry = new Entry(stored.id());
            entry.stored = stored;
            entry.current = stored;
            entry.set(key.revision() <= restoredAt ? restored.apply(stored) : stored);
            loaded.add(entry);
        };
        return term.forEach(KeyRange.prefix(TransactionKeys.OPEN), add)
            .thenCompose(done -> term.forEach(KeyRange.prefix(TransactionKeys.IDLE), add))
            .thenRun(() -> loaded.stream().sorted(Comparator.comparingLong(each -> each.current.sinceMs()))
            .forEach(each -> each.set(each.current)));
    }

    boolean isEmpty()
    {
        return entries.isEmpty();
    }

    Optional<Entry> find(final String id)
    {
        return Optional.ofNullable(entries.get(id)).filter(entry -> entry.current != null);
    }

    /** Returns the entry for an id that {@link #find} does not know. The caller must set its state. */
    Entry create(final String id)
    {
        if (entries.size() >= MAX_IDS && forgetUnused(DISPLACEABLE_MS, 1) == 0)
        {
            term.context.warn("the Kafka gateway rejects new transactional ids, because " + MAX_IDS + " were used " +
                "within an hour: make the applications reuse their ids");
            throw Errors.POLICY_VIOLATION.exception();
        }
        return entries.computeIfAbsent(id, Entry::new);
    }

    /** Whether an id may grow to this state. */
    boolean hasSpaceFor(final Entry entry, final StoredTransaction next)
    {
        final int bytes = next.encode().length;
        final boolean hasSpace =
            bytes <= MAX_TRANSACTION_BYTES && totalOpenBytes - entry.openBytes + bytes <= MAX_OPEN_BYTES;
        if (!hasSpace)
        {
            term.context.warn("the Kafka gateway rejects partitions and offsets, because one transaction would take " +
                "more than " + (MAX_TRANSACTION_BYTES >> 10) + " KiB, or all " + (MAX_OPEN_BYTES >> 20) +
                " MiB: commit sooner");
        }
        return hasSpace;
    }

    List<StoredTransaction> all()
    {
        return entries.values().stream().map(entry -> entry.current).filter(Objects::nonNull).toList();
    }

    /** The ids whose transaction is open in memory. */
    List<Entry> open()
    {
        return open.stream().filter(entry -> entry.current != null && entry.current.state().isOpen()).toList();
    }

    /** The transactions that are open in memory, or that a new term would find open. */
    Stream<StoredTransaction> unfinished()
    {
        return open.stream().flatMap(Entry::versions).filter(each -> each.state().isOpen());
    }

    void expire()
    {
        forgetUnused(EXPIRY_MS, MAX_EXPIRED_AT_ONCE);
    }

    private int forgetUnused(final long unusedMs, final int most)
    {
        final long limitMs = term.context.timeMs() - unusedMs;
        final List<Entry> unused =
            entries.values().stream().filter(each -> each.current != null && !open.contains(each))
            .takeWhile(each -> each.current.sinceMs() <= limitMs).limit(most).toList();
        for (final Entry entry : unused)
        {
            entry.set(null);
            final Future<?> ignored = entry.flush();
        }
        return unused.size();
    }
}
