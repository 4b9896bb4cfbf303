// SPDX-License-Identifier: Apache-2.0
package io.synod.kafka.groups;

import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;

import io.synod.kafka.transactions.PendingOffsets;
import io.synod.store.Op;
import io.synod.topics.format.GroupKeys;

/**
 * Makes native consumers wait while a transaction has offsets of their group. A {@linkplain GroupKeys#hold hold} has no
 * lease, because a transaction can commit after any time without a coordinator.
 */
final class GroupHolds
{
    static final Duration RELEASE_INTERVAL = Duration.ofSeconds(1);

    /** An upper bound for the encoded size of an operation on a hold. */
    private static final int BYTES = 512;

    /** {@code topic} is the name that Kafka clients use. */
    private record Hold(GroupKeys keys, String topic)
    {
    }

    private final TopicStores stores;
    private final PendingOffsets pending;
    /** The holds that may be stored, each with the number of the last request for it. */
    private final Map<Hold, Long> holds = new LinkedHashMap<>();
    private long requests;

    GroupHolds(final TopicStores stores, final PendingOffsets pending)
    {
        this.stores = stores;
        this.pending = pending;
    }

    /** Notes that an earlier term may have held a group. Its record names a topic before it has a hold there. */
    void inherit(final Group group)
    {
        group.topics().forEach(topic -> holds.put(new Hold(group.keys, topic), ++requests));
    }

    /** Call this once the offsets are pending. Completes with false if native consumers already use the group. */
    CompletableFuture<Boolean> hold(final GroupKeys keys, final String topic, final TopicStore store)
    {
        holds.put(new Hold(keys, topic), ++requests);
        return store.write(keys, BYTES, List.of(Op.put(keys.hold(), new byte[0])));
    }

    /** Deletes the holds that no transaction needs. The next call repeats a deletion that has failed. */
    CompletableFuture<Void> releaseUnneeded()
    {
        final Map<Hold, Long> unneeded = new LinkedHashMap<>(holds);
        pending.all().forEach(
            key -> unneeded.remove(new Hold(new GroupKeys(GroupNames.toSynod(key.groupId())), key.topic())));
        return CompletableFuture.allOf(unneeded.entrySet().stream()
            .map(each -> release(each.getKey(), each.getValue())).toArray(CompletableFuture[]::new));
    }

    /** Leaves a hold alone that has been requested again while its store was being opened. */
    private CompletableFuture<Void> release(final Hold hold, final long request)
    {
        return stores.open(hold.topic)
            .thenCompose(found -> found.isPresent() && holds.get(hold) == request ?
                found.get().writeAlways(Op.delete(hold.keys.hold()), BYTES) : CompletableFuture.completedFuture(true))
            .thenRun(() -> holds.remove(hold, request));
    }
}
