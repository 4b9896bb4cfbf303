// SPDX-License-Identifier: Apache-2.0
package io.synod.kafka.groups;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;

import org.apache.kafka.common.requests.ListOffsetsRequest;

import io.synod.LogPosition;
import io.synod.kafka.term.Term;
import io.synod.store.Op;
import io.synod.support.Futures;
import io.synod.topics.format.GroupKeys;
import io.synod.topics.format.GroupOffset;
import io.synod.topics.format.KafkaNote;
import io.synod.topics.format.StoredGroups;
import io.synod.topics.transactional.StoredTransaction;
import io.synod.topics.transactional.StoredTransaction.Offset;

/** Stores the offsets of Kafka clients where a native Synod consumer group of that name keeps its own. */
record OffsetWrites(TopicStores stores, Term term)
{
    /** An upper bound for the encoded size of the store operations for one offset. */
    private static final int OFFSET_BYTES = 640;

    /**
     * Queues the offsets of one group in one topic.
     *
     * @return false if native consumers use the group, so that the offsets were not stored.
     */
    static CompletableFuture<Boolean> write(final TopicStore store, final GroupKeys keys, final List<Offset> offsets)
    {
        final List<CompletableFuture<Boolean>> writes = new ArrayList<>();
        final List<Op> steps = new ArrayList<>();
        long bytes = 0;
        for (final Offset offset : offsets)
        {
            final long more = OFFSET_BYTES + Profile.bytesOf(offset.metadata());
            if (bytes + more > TopicStore.MAX_STEP_BYTES)
            {
                writes.add(store.write(keys, bytes, steps));
                steps.clear();
                bytes = 0;
            }
            steps.addAll(stepsOf(keys, offset));
            bytes += more;
        }
        writes.add(store.write(keys, bytes, steps));
        return Futures.all(writes).thenApply(results -> !results.contains(false));
    }

    /**
     * The operations that store an offset, or delete it if it is negative. The exception is -2, with which KafkaJS
     * resets a group to the beginning. The stored offset has no log id, because a Kafka client does not know which log
     * it has read.
     */
    private static List<Op> stepsOf(final GroupKeys keys, final Offset offset)
    {
        final int partition = offset.key().partition();
        final boolean isUnresolved = offset.offset() == ListOffsetsRequest.EARLIEST_TIMESTAMP;
        if (offset.offset() < 0 && !isUnresolved)
        {
            return List.of(keys.deleteOffset(partition));
        }
        final long sequence = isUnresolved ? GroupKeys.BEGINNING : offset.offset() + 1;
        // A client would wait forever for metadata with an epoch that was committed for another cluster.
        final int clientEpoch = offset.clientEpoch() > offset.leaderEpoch() ? -1 : Math.max(-1, offset.clientEpoch());
        final KafkaNote note = new KafkaNote(offset.leaderEpoch(), clientEpoch, isUnresolved);
        final Op put = keys.putOffset(partition, GroupOffset.of(LogPosition.UNKNOWN_LOG, sequence));
        final Op text = keys.putMetadata(partition, sequence, offset.metadata());
        return note.equals(KafkaNote.NONE) ? List.of(put, text) : List.of(put, text, keys.putNote(partition, note));
    }

    /** Stores the offsets of a committed transaction, except those of dropped topics. */
    CompletableFuture<Void> onCommitted(final StoredTransaction committed)
    {
        return CompletableFuture.allOf(committed.offsets().stream().collect(Collectors.groupingBy(
            each -> List.of(each.key().groupId(), each.key().topic()), LinkedHashMap::new, Collectors.toList()))
            .values().stream().map(offsets -> writeCommitted(offsets, committed.isRestoredCommit()))
            .toArray(CompletableFuture[]::new));
    }

    private CompletableFuture<Void> writeCommitted(final List<Offset> offsets, final boolean isRestored)
    {
        final GroupKeys keys = new GroupKeys(GroupNames.toSynod(offsets.get(0).key().groupId()));
        return stores.open(offsets.get(0).key().topic()).thenCompose(found -> found.isEmpty() ?
            CompletableFuture.completedFuture(null) :
            (isRestored ? writeUnreached(found.get(), keys, offsets) : write(found.get(), keys, offsets))
            .thenAccept(isWritten ->
            {
                if (!isWritten)
                {
                    term.context.warn("the offsets of a Kafka transaction were not stored, because native consumers " +
                        "have taken over the group '" + keys.group() + "' of the topic '" + found.get().name + "'. " +
                        "They receive that transaction's input again");
                }
            }));
    }

    /** A restored transaction may have ended long ago, so it must not move the group back. */
    private static CompletableFuture<Boolean> writeUnreached(
        final TopicStore store, final GroupKeys keys, final List<Offset> offsets)
    {
        return store.read(keys).thenCompose(stored ->
        {
            final Map<Integer, Long> sequences = stored.offsets().stream()
                .collect(Collectors.toMap(StoredGroups.Entry::partition, entry -> entry.offset().sequence()));
            final List<Offset> unreached = offsets.stream()
                .filter(each -> sequences.getOrDefault(each.key().partition(), GroupKeys.BEGINNING) <= each.offset())
                .toList();
            return unreached.isEmpty() ? CompletableFuture.completedFuture(true) : write(store, keys, unreached);
        });
    }
}
