// SPDX-License-Identifier: Apache-2.0
package io.synod.kafka.transactions;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import org.apache.kafka.common.protocol.Errors;

import io.synod.kafka.transactions.TransactionTable.Entry;
import io.synod.support.Futures;
import io.synod.topics.transactional.StoredTransaction;
import io.synod.topics.transactional.StoredTransaction.Offset;
import io.synod.topics.transactional.StoredTransaction.State;

/** The offsets that transactions may still store. Of several for one key, the one that was sent last wins. */
public final class PendingOffsets
{
    private final TransactionTable table;

    PendingOffsets(final TransactionTable table)
    {
        this.table = table;
    }

    public Set<Offset.Key> all()
    {
        return keysOf(table.unfinished());
    }

    public Set<Offset.Key> ofGroup(final String groupId)
    {
        return all().stream().filter(key -> key.groupId().equals(groupId)).collect(Collectors.toSet());
    }

    /**
     * Whether a committed transaction may write one of these offsets again. A later commit must wait, because the next
     * term would overwrite it.
     */
    boolean isCommitting(final List<Offset> offsets)
    {
        final Set<Offset.Key> committing = keysOf(table.unfinished().filter(each -> each.state() == State.COMMITTING));
        return !committing.isEmpty() && offsets.stream().map(Offset::key).anyMatch(committing::contains);
    }

    /**
     * Commits or deletes offsets outside a transaction. As in Kafka, the later request wins, so ongoing transactions
     * then lose the offsets that they had for these keys.
     *
     * @param write completes with whether it has taken effect.
     */
    public CompletableFuture<Boolean> supersede(
        final Predicate<Offset.Key> keys, final Supplier<CompletableFuture<Boolean>> write)
    {
        final List<StoredTransaction> earlier =
            table.unfinished().filter(each -> each.offsets().stream().map(Offset::key).anyMatch(keys)).toList();
        return write.get().thenCompose(isWritten -> !isWritten ? CompletableFuture.completedFuture(false) :
            Futures.all(earlier.stream().map(each -> withdraw(each, keys)).toList()).thenApply(withdrawn -> true));
    }

    /** Removes the offsets that a transaction had before a write. If it may have committed them, the client retries. */
    private CompletableFuture<Void> withdraw(final StoredTransaction before, final Predicate<Offset.Key> keys)
    {
        if (before.state() == State.ABORTING)
        {
            return CompletableFuture.completedFuture(null);
        }
        final Entry entry = table.find(before.id())
            .filter(each -> each.current.state() == State.ONGOING && each.current.tag().equals(before.tag()))
            .orElseThrow(Errors.COORDINATOR_LOAD_IN_PROGRESS::exception);
        final Set<Offset> superseded =
            before.offsets().stream().filter(offset -> keys.test(offset.key())).collect(Collectors.toSet());
        return remove(entry, superseded::contains);
    }

    /** Ranks offsets above those that other transactions have for the same keys. */
    List<Offset> rankLast(final String id, final List<Offset> offsets)
    {
        final Map<Offset.Key, Long> ranks = new HashMap<>();
        offsets.forEach(offset -> ranks.put(offset.key(), 0L));
        table.unfinished().filter(each -> !each.id().equals(id)).flatMap(each -> each.offsets().stream())
            .forEach(rival -> ranks.computeIfPresent(rival.key(), (key, rank) -> Math.max(rank, rival.rank() + 1)));
        return offsets.stream().map(offset -> offset.withRank(ranks.get(offset.key()))).toList();
    }

    /** Removes the offsets that ongoing transactions had sent before those of a committed one. */
    CompletableFuture<?> overtake(final StoredTransaction committed)
    {
        final Map<Offset.Key, Long> ranks =
            committed.offsets().stream().collect(Collectors.toMap(Offset::key, Offset::rank));
        final Predicate<Offset> isEarlier = offset -> offset.rank() < ranks.getOrDefault(offset.key(), 0L);
        return Futures.all(table.open().stream()
            .filter(entry -> entry.current.state() == State.ONGOING)
            .filter(entry -> entry.current.offsets().stream().anyMatch(isEarlier))
            .map(entry -> remove(entry, isEarlier)).toList());
    }

    private static CompletableFuture<Void> remove(final Entry entry, final Predicate<Offset> isSuperseded)
    {
        entry.set(entry.current.with(entry.current.partitions(),
            entry.current.offsets().stream().filter(isSuperseded.negate()).toList()));
        return entry.flush();
    }

    private static Set<Offset.Key> keysOf(final Stream<StoredTransaction> transactions)
    {
        return transactions.flatMap(each -> each.offsets().stream()).map(Offset::key).collect(Collectors.toSet());
    }
}
