// SPDX-License-Identifier: Apache-2.0
package io.synod.recovery;

import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;

import io.synod.LogPosition;
import io.synod.MachineKind;
import io.synod.recovery.copy.Finding;
import io.synod.recovery.copy.LogCopy;
import io.synod.recovery.copy.OfflineContext;
import io.synod.spi.PartitionMarks;
import io.synod.store.KeyRange;
import io.synod.store.KeyValue;
import io.synod.store.StoreMachine;
import io.synod.store.Txn;
import io.synod.topics.format.GroupKeys;
import io.synod.topics.format.GroupOffset;
import io.synod.topics.format.KafkaNote;
import io.synod.topics.format.LeaderEpochs;
import io.synod.topics.format.StoredGroups;
import io.synod.topics.format.TopicLogs;

/**
 * Repairs the offsets of consumer groups for {@code synod recover}, so that no group skips records.
 * <ul>
 * <li>If a partition has lost its last records, new ones reuse their sequences. An offset beyond its end moves there.
 * <li>If the appender of a transform has lost its last batches, the group moves back to the appender's position.
 * </ul>
 */
final class GroupRepair
{
    private final LogCopy groups;
    private final StoredGroups stored;
    private final Consumer<Finding> report;

    private GroupRepair(final LogCopy groups, final StoredGroups stored, final Consumer<Finding> report)
    {
        this.groups = groups;
        this.stored = stored;
        this.report = report;
    }

    /** {@code positions} are those of all atomic appenders, by name. Returns the groups that have dead letters. */
    static DeadLetterCheck repairAll(
        final Collection<? extends LogCopy> copies,
        final Map<String, MachineKind> kinds,
        final Map<String, List<LogPosition>> positions,
        final Consumer<Finding> report)
    {
        final Map<String, LogCopy> byName = new HashMap<>();
        copies.forEach(copy -> byName.put(copy.name(), copy));
        final DeadLetterCheck letters = new DeadLetterCheck();
        for (final LogCopy groups : copies)
        {
            final Optional<TopicLogs> topic = TopicLogs.withGroupsIn(groups.name(), groups.options());
            topic.flatMap(found -> read(groups, kinds, report)).ifPresent(stored ->
            {
                new GroupRepair(groups, stored, report).repairAll(topic.get(), byName, positions);
                letters.add(topic.get(), stored);
            });
        }
        return letters;
    }

    /** Empty if the log cannot be read. */
    static Optional<StoredGroups> read(
        final LogCopy groups, final Map<String, MachineKind> kinds, final Consumer<Finding> report)
    {
        try
        {
            final StoreMachine store =
                (StoreMachine)kinds.get(TopicLogs.GROUPS_KIND).create(new OfflineContext(groups));
            groups.replay(store);
            final KeyRange range = KeyRange.prefix(GroupKeys.OFFSETS);
            final List<KeyValue> keys = new ArrayList<>();
            store.keyspace().scan(range.fromKey(), range.limitKey(), 0,
                key -> keys.add(KeyValue.of(key.key(), key.value(), key.revision(), key.created(), key.number())));
            return Optional.of(checked(StoredGroups.of(keys)));
        }
        catch (final RuntimeException ex)
        {
            report.accept(new Finding(Finding.Kind.UNCHECKED, groups.name(), "the offsets in log " + groups.name() +
                " may lie beyond the ends of their partitions, because they cannot be read: " + ex.getMessage()));
            return Optional.empty();
        }
    }

    /** Throws if an offset is malformed. */
    private static StoredGroups checked(final StoredGroups stored)
    {
        stored.offsets();
        return stored;
    }

    private void repairAll(
        final TopicLogs topic, final Map<String, LogCopy> copies, final Map<String, List<LogPosition>> positions)
    {
        for (final StoredGroups.Entry entry : stored.offsets())
        {
            final LogCopy partition = copies.get(topic.partition(entry.partition()));
            if (partition != null && !entry.offset().isForeignTo(partition.id()) && !entry.offset().mayBeAhead())
            {
                final String name = entry.keys().positionName(partition.name());
                repair(entry, partition, positions.getOrDefault(name, List.of()));
            }
        }
    }

    private void repair(final StoredGroups.Entry entry, final LogCopy partition, final List<LogPosition> positions)
    {
        final GroupOffset offset = entry.offset();
        final long end = partition.lastSequence() + 1;
        final long transformed = positions.stream().filter(position -> position.logId() == partition.id())
            .mapToLong(LogPosition::nextSequence).max().orElse(end);
        if (transformed < Math.min(end, offset.sequence()))
        {
            move(entry, partition, transformed, "was ahead of its appender's position in log ");
        }
        else if (offset.sequence() > end)
        {
            move(entry, partition, end, "had processed lost records of log ");
        }
    }

    /** Keeps the offset's leader epoch. Without one, a Kafka group would go back to the partition's first cut ever. */
    private void move(final StoredGroups.Entry entry, final LogCopy partition, final long sequence, final String why)
    {
        final LeaderEpochs epochs = LeaderEpochs.of(new PartitionMarks(partition.name(), partition.options()));
        final GroupKeys keys = entry.keys();
        groups.append(StoreMachine.commandOf(Txn.of(
            keys.putOffset(entry.partition(), GroupOffset.of(partition.id(), sequence)),
            keys.putNote(entry.partition(), new KafkaNote(stored.epochOf(entry, epochs), -1, false)))));
        report.accept(new Finding(Finding.Kind.OFFSET, groups.name(), "group " + keys.group() + " " + why +
            partition.name() + ". Its offset was moved back from " + entry.offset().sequence() + " to " + sequence +
            "."));
    }
}
