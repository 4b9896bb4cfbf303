// SPDX-License-Identifier: Apache-2.0
package io.synod.kafka.groups;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;

import io.synod.LogPosition;
import io.synod.kafka.term.Term;
import io.synod.support.Futures;
import io.synod.topics.format.GroupKeys;

/**
 * Deletes the groups that have been unused for the retention time, with their offsets. The time is counted on the
 * monotonic clock while a gateway coordinates, so neither a wrong date nor an outage makes offsets expire. The count is
 * stored a few times during the retention, so that the next coordinator can continue it.
 */
final class OffsetExpiry
{
    private static final int CHECKPOINTS = 8;
    private static final Duration MAX_INTERVAL = Duration.ofMinutes(1);

    private final Term term;
    private final GroupTable table;
    private final TopicStores stores;
    private final Duration retention;
    /** When each unused group's unstored idle time began. Groups are compared by identity. */
    private Map<Group, Long> idleSinceNs = new HashMap<>();

    OffsetExpiry(final Term term, final GroupTable table, final TopicStores stores, final Duration retention)
    {
        this.term = term;
        this.table = table;
        this.stores = stores;
        this.retention = retention;
    }

    /** How often {@link #run} should be called. */
    Duration interval()
    {
        final Duration part = retention.dividedBy(CHECKPOINTS);
        return part.compareTo(MAX_INTERVAL) < 0 ? part : MAX_INTERVAL;
    }

    CompletableFuture<Void> run()
    {
        final long nowNs = term.nowNs();
        final Map<Group, Long> next = new HashMap<>();
        final List<CompletableFuture<Void>> writes = new ArrayList<>();
        for (final Group group : table.all())
        {
            final long sinceNs = group.takeUse() ? nowNs : idleSinceNs.getOrDefault(group, nowNs);
            final long idleNs = group.storedIdleNs() + nowNs - sinceNs;
            next.put(group, sinceNs);
            if (idleNs >= retention.toNanos())
            {
                writes.add(delete(group));
            }
            else if (nowNs - sinceNs >= retention.toNanos() / CHECKPOINTS)
            {
                next.put(group, nowNs);
                group.storeIdleNs(idleNs);
                writes.add(table.onChanged(group));
            }
        }
        idleSinceNs = next;
        // A failed deletion is repeated by a later run.
        return Futures.all(writes).handle((done, ex) -> null);
    }

    private CompletableFuture<Void> delete(final Group group)
    {
        table.lock(group);
        return Futures.all(group.topics().stream().map(topic -> stores.open(topic).thenCompose(found ->
            found.map(store -> deleteOffsets(group.keys, store)).orElse(CompletableFuture.completedFuture(true))))
            .toList()).whenComplete((done, ex) -> table.unlock(group)).thenCompose(done -> table.delete(group));
    }

    /** Deletes what Kafka clients have committed, unless native consumers have committed too, or are running. */
    private static CompletableFuture<Boolean> deleteOffsets(final GroupKeys keys, final TopicStore store)
    {
        return store.read(keys).thenCompose(stored ->
            stored.offsets().stream().anyMatch(entry -> entry.offset().timeNs() != LogPosition.UNKNOWN_TIME) ?
            CompletableFuture.completedFuture(false) : store.write(keys, TopicStore.MAX_STEP_BYTES,
            stored.offsets().stream().filter(entry -> entry.offset().logId() == LogPosition.UNKNOWN_LOG)
            .map(entry -> keys.deleteOffset(entry.partition())).toList()));
    }
}
