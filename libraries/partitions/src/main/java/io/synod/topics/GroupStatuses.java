// SPDX-License-Identifier: Apache-2.0
package io.synod.topics;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.IntFunction;
import java.util.stream.IntStream;

import io.synod.Consistency;
import io.synod.LogPosition;
import io.synod.OrderedLog;
import io.synod.store.Store;
import io.synod.support.Futures;
import io.synod.topics.format.GroupKeys;
import io.synod.topics.format.GroupOffset;
import io.synod.topics.format.StoredGroups;
import io.synod.topics.lag.PartitionEnd;

/** Reads the state of a topic's groups, and compares their offsets with the ends of the partitions. */
final class GroupStatuses
{
    private static final GroupOffset UNSET = GroupOffset.of(LogPosition.UNKNOWN_LOG, GroupKeys.BEGINNING);

    private GroupStatuses()
    {
    }

    /**
     * Reads the status of each group for which {@code name + "/"} starts with the prefix.
     *
     * @param ends finds the end of a partition, or reports that it is unknown.
     */
    static CompletableFuture<List<GroupStatus>> read(
        final String topic, final OrderedLog groupsLog, final String prefix, final int partitions,
        final IntFunction<CompletableFuture<Optional<PartitionEnd>>> ends)
    {
        final Store store = Store.on(groupsLog);
        return StoredGroups.read(store, prefix, Consistency.LINEARIZABLE).whenComplete((stored, ex) -> store.close())
            .thenCompose(stored -> stored.offsets().isEmpty() ? CompletableFuture.completedFuture(List.of()) :
            Futures.all(IntStream.range(0, partitions).mapToObj(ends).toList())
            .thenApply(found -> statusesOf(topic, stored, found)));
    }

    private static List<GroupStatus> statusesOf(
        final String topic, final StoredGroups stored, final List<Optional<PartitionEnd>> ends)
    {
        final Map<GroupKeys, Map<Integer, GroupOffset>> groups = new LinkedHashMap<>();
        stored.offsets().forEach(entry ->
            groups.computeIfAbsent(entry.keys(), keys -> new HashMap<>()).put(entry.partition(), entry.offset()));
        final List<GroupStatus> statuses = new ArrayList<>();
        groups.forEach((keys, offsets) -> statuses.add(new GroupStatus(topic, keys.group(), stored.consumers(keys),
            IntStream.range(0, ends.size()).mapToObj(partition -> statusOf(partition, stored.owner(keys, partition),
            offsets.getOrDefault(partition, UNSET), ends.get(partition))).toList())));
        return List.copyOf(statuses);
    }

    private static PartitionStatus statusOf(
        final int partition, final String owner, final GroupOffset offset, final Optional<PartitionEnd> end)
    {
        final boolean isInvalid = end.isPresent() && end.get().lagOf(offset).isEmpty();
        return new PartitionStatus(partition, owner, isInvalid ? PartitionStatus.UNKNOWN : offset.sequence(),
            end.map(known -> known.nextSequence() - 1).orElse(PartitionStatus.UNKNOWN));
    }
}
