// SPDX-License-Identifier: Apache-2.0
package io.synod.xa;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;

import io.synod.LogPosition;
import io.synod.SynodException;
import io.synod.branches.BranchKeys;
import io.synod.failure.Reason;
import io.synod.store.Condition;
import io.synod.store.KeyValue;
import io.synod.store.Op;
import io.synod.store.Store;
import io.synod.store.Txn;

import static java.nio.charset.StandardCharsets.UTF_8;

/**
 * Reads and writes consumers' offsets in the store. Each consumer has two keys. The offset key contains only the
 * sequence. The position key contains a full {@link LogPosition}, with the
 * log id and the time. The position key is stale if the offset key was written after it.
 */
final class Offsets
{
    /** The position of a consumer without an offset. */
    static final LogPosition START = LogPosition.ofSequence(1);

    private final Store store;
    private final BranchKeys keys;
    /** For each consumer, the last restore that {@link #mayRepeat} has reported to the application. */
    private final Map<String, Long> reportedRestores = new ConcurrentHashMap<>();

    Offsets(final Store store, final BranchKeys keys)
    {
        this.store = store;
        this.keys = keys;
    }

    CompletableFuture<Long> offset(final String consumer)
    {
        return read(consumer).thenApply(found -> found.map(value -> Long.parseLong(value.text())).orElse(0L));
    }

    CompletableFuture<LogPosition> position(final String consumer)
    {
        final String key = keys.position(consumer);
        return read(consumer).thenCompose(offset -> store.get(key).thenCompose(position ->
        {
            if (position.isEmpty())
            {
                return CompletableFuture.completedFuture(offset.map(found -> bare(consumer, found)).orElse(START));
            }
            final long revision = offset.map(KeyValue::revision).orElse(0L);
            if (position.get().revision() == revision)
            {
                return CompletableFuture.completedFuture(LogPosition.parse(position.get().text()));
            }
            // The revisions differ, so either a commit came between the two reads, or the position key is stale. Delete
            // a stale key, because it would make the next advance fail. Then read again.
            return store.commit(Txn.when(Condition.isUnchanged(keys.offset(consumer), revision),
                Condition.isUnchanged(key, position.get().revision())).then(Op.delete(key)))
                .thenCompose(ignored -> position(consumer));
        }));
    }

    private static LogPosition bare(final String consumer, final KeyValue offset)
    {
        final long sequence = Long.parseLong(offset.text());
        if (sequence <= START.nextSequence())
        {
            throw new IllegalStateException("the offset " + sequence + " of '" + consumer + "' is not the sequence " +
                "after a command: read it with offset(), and advance it as a number");
        }
        return LogPosition.ofSequence(sequence);
    }

    CompletableFuture<Boolean> mayRepeat(final String consumer)
    {
        return store.get(keys.offset(consumer)).thenCompose(this::restoreOf).thenApply(restoredAt ->
        {
            if (restoredAt != 0)
            {
                reportedRestores.put(consumer, restoredAt);
            }
            return restoredAt != 0;
        });
    }

    private CompletableFuture<Optional<KeyValue>> read(final String consumer)
    {
        return store.get(keys.offset(consumer)).thenCompose(offset -> restoreOf(offset).thenApply(restoredAt ->
        {
            if (restoredAt != 0 && !restoredAt.equals(reportedRestores.get(consumer)))
            {
                throw new SynodException(Reason.CLUSTER_REPLACED, "the store was restored from a backup in which the " +
                    "consumer '" + consumer + "' has " +
                    offset.map(found -> "the offset " + found.text()).orElse("no offset") + ". If it committed " +
                    "transactions after that backup, it would apply their records to the databases again. Call " +
                    "mayRepeat(consumer) first, and check for repeats if it returns true");
            }
            return offset;
        }));
    }

    /** Returns the revision of the restore that may have moved the offset back, or 0 if there is none. */
    private CompletableFuture<Long> restoreOf(final Optional<KeyValue> offset)
    {
        return store.capacity().thenApply(capacity ->
            offset.map(KeyValue::revision).orElse(0L) <= capacity.restoredAt() ? capacity.restoredAt() : 0);
    }

    static Condition isAt(final BranchKeys keys, final String consumer, final long offset)
    {
        final String key = keys.offset(consumer);
        return offset == 0 ? Condition.isMissing(key) : Condition.hasValue(key, text(offset));
    }

    /**
     * Returns the store conditions that are true only if a consumer is at the given position. Comparing only the
     * sequence is not enough, because it can recur after a restore or in a new log.
     */
    static List<Condition> isAt(final BranchKeys keys, final String consumer, final LogPosition position)
    {
        final String key = keys.position(consumer);
        return List.of(isAt(keys, consumer, position.equals(START) ? 0 : position.nextSequence()),
            isBare(position) ? Condition.isMissing(key) : Condition.hasValue(key, text(position)));
    }

    static List<Op> moveTo(final BranchKeys keys, final String consumer, final long offset)
    {
        return List.of(Op.put(keys.offset(consumer), text(offset)));
    }

    static List<Op> moveTo(final BranchKeys keys, final String consumer, final LogPosition position)
    {
        final String key = keys.position(consumer);
        return List.of(Op.put(keys.offset(consumer), text(position.nextSequence())),
            isBare(position) ? Op.delete(key) : Op.put(key, text(position)));
    }

    private static boolean isBare(final LogPosition position)
    {
        return position.equals(LogPosition.ofSequence(position.nextSequence()));
    }

    private static byte[] text(final Object value)
    {
        return value.toString().getBytes(UTF_8);
    }
}
