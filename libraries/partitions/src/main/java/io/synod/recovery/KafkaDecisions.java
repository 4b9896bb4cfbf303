// SPDX-License-Identifier: Apache-2.0
package io.synod.recovery;

import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;

import io.synod.recovery.copy.Finding;
import io.synod.recovery.copy.LogCopy;
import io.synod.store.KeyRange;
import io.synod.store.Op;
import io.synod.store.StoreMachine;
import io.synod.store.Txn;
import io.synod.store.engine.Keyspace;
import io.synod.store.engine.Version;
import io.synod.topics.format.KafkaNames;
import io.synod.topics.format.TransactionTag;
import io.synod.topics.transactional.StoredTransaction;
import io.synod.topics.transactional.StoredTransaction.State;
import io.synod.topics.transactional.TransactionKeys;

/**
 * What the surviving store of the Kafka gateways knows about transactions. Its history has the latest ones that have
 * ended, whose markers and offsets other logs may have lost.
 */
final class KafkaDecisions
{
    /** The end of a transaction that is open in the store. */
    static final long NOT_ENDED = Long.MAX_VALUE;

    /**
     * A transaction with its partitions and offsets.
     *
     * @param stored  its last state that was open.
     * @param endedMs all its markers and offsets were written by then; or {@link #NOT_ENDED}.
     */
    record Known(StoredTransaction stored, long endedMs)
    {
        boolean isOpen()
        {
            return endedMs == NOT_ENDED;
        }
    }

    /** Null if the store has not survived, or cannot be read. */
    private ScannedLog store;
    private final Map<TransactionTag, Known> known = new LinkedHashMap<>();
    private final Map<String, StoredTransaction> latest = new HashMap<>();
    private final Map<Long, String> ids = new HashMap<>();
    private final Set<TransactionTag> committed = new HashSet<>();

    /** {@code copy} is null if the store has not survived. */
    KafkaDecisions(final LogCopy copy, final Consumer<Finding> report)
    {
        if (copy == null)
        {
            return;
        }
        try
        {
            final StoreMachine machine = new StoreMachine();
            copy.replay(machine);
            final Keyspace keys = machine.keyspace();
            keys.changes(keys.oldest() + 1, 0, this::add);
            keys.scan(KeyRange.all().fromKey(), null, 0, this::add);
            store = new ScannedLog(copy);
        }
        catch (final RuntimeException ex)
        {
            known.clear();
            report.accept(new Finding(Finding.Kind.UNCHECKED, copy.name(), "Kafka transactions were resolved by " +
                "their markers alone, because log " + copy.name() + " cannot be read: " + ex.getMessage()));
        }
    }

    private boolean add(final Version version)
    {
        final String key = new String(version.key(), StandardCharsets.UTF_8);
        if (version.isDeleted() || !(key.startsWith(TransactionKeys.OPEN) || key.startsWith(TransactionKeys.IDLE)))
        {
            return true;
        }
        final StoredTransaction next = StoredTransaction.decode(version.value());
        final StoredTransaction before = latest.put(next.id(), next);
        if (before != null && before.state().isOpen())
        {
            known.put(before.tag(), new Known(before, next.sinceMs()));
        }
        if (next.state().isOpen())
        {
            known.put(next.tag(), new Known(next, NOT_ENDED));
        }
        if (next.state() == State.COMMITTING || next.state() == State.COMMITTED)
        {
            committed.add(next.tag());
        }
        ids.put(next.tag().producerId(), next.id());
        return true;
    }

    Map<TransactionTag, Known> known()
    {
        return known;
    }

    boolean isCommitted(final TransactionTag tag)
    {
        return committed.contains(tag);
    }

    /** The store may have lost the transactions that began at this time or later. */
    long completeBeforeMs()
    {
        return store == null ? Long.MAX_VALUE : store.completeBeforeMs();
    }

    /** False if the store shows that the applications put no offsets into their transactions. */
    boolean mayHaveOffsets()
    {
        return committed.isEmpty() || known.values().stream().anyMatch(each -> !each.stored.offsets().isEmpty());
    }

    String nameOf(final TransactionTag tag)
    {
        final String id = ids.get(tag.producerId());
        return "Kafka transaction " + tag.number() + " of " +
            (id == null ? "producer " + tag.producerId() : KafkaNames.quoted(id));
    }

    /** Stores that an open transaction has ended, so that the restored coordinator leaves it alone. */
    void close(final StoredTransaction open, final boolean isCommit)
    {
        final StoredTransaction closed =
            open.close(isCommit ? State.COMMITTED : State.ABORTED, Math.max(open.sinceMs(), store.completeBeforeMs()));
        store.copy.append(StoreMachine.commandOf(Txn.of(
            Op.delete(TransactionKeys.OPEN + open.id()), Op.put(TransactionKeys.IDLE + open.id(), closed.encode()))));
    }
}
