// SPDX-License-Identifier: Apache-2.0
package io.synod.topics.format;

import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import io.synod.Consistency;
import io.synod.LogPosition;
import io.synod.store.KeyRange;
import io.synod.store.KeyValue;
import io.synod.store.Op;
import io.synod.store.Store;

/** The keys of a topic's consumer groups, as read from its store. */
public final class StoredGroups
{
    private static final Pattern OFFSET = Pattern.compile(GroupKeys.OFFSETS + "([^/]+)/(0|[1-9][0-9]{0,3})");
    private static final Pattern HOLD = Pattern.compile(GroupKeys.OFFSETS + "[^/]+/hold");

    private final Map<String, KeyValue> stored = new HashMap<>();
    private final Map<GroupKeys, KafkaMembers> kafkaMembers = new HashMap<>();

    /** The offset of one group in one partition, and the revision at which it was stored. */
    public record Entry(GroupKeys keys, int partition, GroupOffset offset, long revision)
    {
    }

    private StoredGroups(final List<List<KeyValue>> lists)
    {
        lists.forEach(list -> list.forEach(each -> stored.put(each.key(), each)));
    }

    /** Wraps keys that the caller has already read from the store. */
    public static StoredGroups of(final List<KeyValue> keys)
    {
        return new StoredGroups(List.of(keys));
    }

    /** Reads each group for which {@code name + "/"} starts with the prefix. */
    public static CompletableFuture<StoredGroups> read(
        final Store store, final String prefix, final Consistency consistency)
    {
        return store.read(Op.list(KeyRange.prefix(GroupKeys.OFFSETS + prefix)), consistency).thenCombine(
            store.read(Op.list(KeyRange.prefix(GroupKeys.LIVE + prefix)), consistency),
            (offsets, live) -> new StoredGroups(List.of(offsets.keys(), live.keys())));
    }

    /** All offsets, by group and partition. */
    public List<Entry> offsets()
    {
        return stored.values().stream().flatMap(this::entryOf)
            .sorted(Comparator.comparing((Entry entry) -> entry.keys.group()).thenComparingInt(Entry::partition))
            .toList();
    }

    private Stream<Entry> entryOf(final KeyValue offset)
    {
        final Matcher key = OFFSET.matcher(offset.key());
        if (!key.matches() || !GroupKeys.isName(key.group(1)))
        {
            return Stream.empty();
        }
        final GroupKeys keys = new GroupKeys(key.group(1));
        final int partition = Integer.parseInt(key.group(2));
        return Stream.of(new Entry(
            keys, partition, GroupKeys.offsetOf(offset, stored.get(keys.position(partition))), offset.revision()));
    }

    /** The groups that have an offset, in the order of their names. */
    public List<GroupKeys> groups()
    {
        return offsets().stream().map(Entry::keys).distinct().toList();
    }

    /** The keys of all {@linkplain GroupKeys#hold holds}. */
    public List<String> holds()
    {
        return stored.keySet().stream().filter(HOLD.asMatchPredicate()).sorted().toList();
    }

    /** The names of a group's consumers, oldest first. */
    public List<String> consumers(final GroupKeys keys)
    {
        final String prefix = keys.consumerPrefix();
        return Stream.concat(kafkaMembers(keys).names().stream(),
            stored.values().stream().filter(each -> each.key().startsWith(prefix))
            .sorted(Comparator.comparingLong(KeyValue::created)).map(KeyValue::text)).toList();
    }

    public KafkaMembers kafkaMembers(final GroupKeys keys)
    {
        return kafkaMembers.computeIfAbsent(keys, absent -> Optional.ofNullable(stored.get(keys.kafkaMembers()))
            .map(key -> KafkaMembers.decode(key.text())).orElse(KafkaMembers.NONE));
    }

    /** The text that a Kafka client has committed with an offset; empty if the offset has moved since. */
    public String metadata(final Entry entry)
    {
        final KeyValue key = stored.get(entry.keys.metadata(entry.partition));
        final String prefix = entry.offset.sequence() + " ";
        return key != null && key.text().startsWith(prefix) ? key.text().substring(prefix.length()) : "";
    }

    /** What a Kafka gateway has stored with an offset. */
    public KafkaNote kafkaNote(final Entry entry)
    {
        final KeyValue key = stored.get(entry.keys.kafkaNote(entry.partition));
        return key != null && key.revision() == entry.revision ? KafkaNote.decode(key.text()) : KafkaNote.NONE;
    }

    /**
     * The leader epoch in which an offset was stored, or an earlier one. A native consumer stores no epoch, but the
     * time of the last record that it has read.
     */
    public int epochOf(final Entry entry, final LeaderEpochs epochs)
    {
        return entry.offset.timeNs() == LogPosition.UNKNOWN_TIME ?
            kafkaNote(entry).epoch() : epochs.begunBefore(entry.offset.timeNs());
    }

    /**
     * The errors of a group in a partition. Ignores a stored failure if its record lies before the offset, because
     * an offset can be moved without clearing the failure.
     */
    private PartitionErrors errorsOf(final Entry entry)
    {
        final KeyValue key = stored.get(entry.keys.errors(entry.partition));
        final PartitionErrors errors =
            key == null ? PartitionErrors.NONE : PartitionErrors.decode(entry.partition, key.value());
        return errors.with(errors.failure().filter(failure -> failure.sequence() >= entry.offset.sequence()));
    }

    /** The errors of a group, by partition. Partitions without any are left out. */
    public SortedMap<Integer, PartitionErrors> errors(final GroupKeys keys)
    {
        return errors().getOrDefault(keys, Collections.emptySortedMap());
    }

    /** The errors of all groups that have any, by group and partition. */
    public Map<GroupKeys, SortedMap<Integer, PartitionErrors>> errors()
    {
        final Map<GroupKeys, SortedMap<Integer, PartitionErrors>> found = new HashMap<>();
        for (final Entry entry : offsets())
        {
            final PartitionErrors errors = errorsOf(entry);
            if (!errors.equals(PartitionErrors.NONE))
            {
                found.computeIfAbsent(entry.keys, keys -> new TreeMap<>()).put(entry.partition, errors);
            }
        }
        return found;
    }

    /** The name of the consumer that has a partition; empty if none has it. */
    public String owner(final GroupKeys keys, final int partition)
    {
        final KeyValue owner = stored.get(keys.owner(partition));
        return owner == null ? kafkaMembers(keys).owner(partition).orElse("") : owner.text();
    }
}
