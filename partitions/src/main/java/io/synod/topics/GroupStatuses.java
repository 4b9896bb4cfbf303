// SPDX-License-Identifier: Apache-2.0
package io.synod.topics;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.LongStream;

import io.synod.Start;
import io.synod.store.KeyRange;
import io.synod.store.KeyValue;
import io.synod.store.Store;
import io.synod.topics.format.GroupKeys;

/** Reads the state of a topic's groups, and compares their offsets with the ends of the partitions. */
final class GroupStatuses
{
    private GroupStatuses()
    {
    }

    /** Reads the groups whose name, followed by a slash, starts with the prefix. */
    static List<GroupStatus> read(final Topic topic, final String prefix) throws InterruptedException
    {
        final Map<String, KeyValue> stored = new HashMap<>();
        try (Store store = Store.on(topic.groupsLog()))
        {
            for (final String kind : List.of(GroupKeys.OFFSETS, GroupKeys.LIVE))
            {
                Futures.await(store.list(KeyRange.prefix(kind + prefix)), "read the groups of " + topic)
                    .forEach(each -> stored.put(each.key(), each));
            }
        }
        final List<String> groups = stored.keySet().stream().filter(key -> key.startsWith(GroupKeys.OFFSETS))
            .map(key -> key.split("/", -1)[1]).filter(GroupKeys::isName).distinct().sorted().toList();
        if (groups.isEmpty())
        {
            return List.of();
        }
        final long[] lastSequences =
            LongStream.of(topic.offsetsOf(topic.allPartitions(), Start.now())).map(end -> end - 1).toArray();
        return groups.stream().map(group -> statusOf(topic, new GroupKeys(group), stored, lastSequences)).toList();
    }

    private static GroupStatus statusOf(
        final Topic topic, final GroupKeys keys, final Map<String, KeyValue> stored, final long[] lastSequences)
    {
        final String consumerPrefix = keys.consumerPrefix();
        final List<String> consumers = stored.values().stream().filter(each -> each.key().startsWith(consumerPrefix))
            .sorted(Comparator.comparingLong(KeyValue::created)).map(KeyValue::text).toList();
        final List<PartitionStatus> partitions = new ArrayList<>();
        for (int partition = 0; partition < lastSequences.length; partition++)
        {
            final KeyValue owner = stored.get(keys.owner(partition));
            final KeyValue offset = stored.get(keys.offset(partition));
            partitions.add(new PartitionStatus(partition, owner == null ? "" : owner.text(),
                offset == null ? GroupKeys.BEGINNING : GroupKeys.offsetOf(offset), lastSequences[partition]));
        }
        return new GroupStatus(topic.name(), keys.group(), consumers, partitions);
    }
}
