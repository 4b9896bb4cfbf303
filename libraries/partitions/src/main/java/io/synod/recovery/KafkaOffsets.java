// SPDX-License-Identifier: Apache-2.0
package io.synod.recovery;

import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

import io.synod.LogPosition;
import io.synod.MachineKind;
import io.synod.recovery.copy.LogCopy;
import io.synod.store.StoreMachine;
import io.synod.store.Txn;
import io.synod.topics.format.GroupKeys;
import io.synod.topics.format.GroupOffset;
import io.synod.topics.format.KafkaNames;
import io.synod.topics.format.KafkaNote;
import io.synod.topics.format.StoredGroups;
import io.synod.topics.format.TopicLogs;
import io.synod.topics.transactional.StoredTransaction.Offset;

/** Compares the offsets of Kafka's transactions with those of the surviving consumer groups, and stores lost ones. */
final class KafkaOffsets
{
    private record Groups(ScannedLog log, Map<String, Long> sequences)
    {
    }

    private final Map<String, LogCopy> copies;
    private final Map<String, ScannedLog> partitions;
    private final Map<String, MachineKind> kinds;
    /** By the name of the log; empty if it is missing or cannot be read. */
    private final Map<String, Optional<Groups>> groups = new HashMap<>();
    private final Set<Offset.Key> settled = new HashSet<>();

    /** The first two maps have the logs' names as keys. */
    KafkaOffsets(
        final Map<String, LogCopy> copies, final Map<String, ScannedLog> partitions,
        final Map<String, MachineKind> kinds)
    {
        this.copies = copies;
        this.partitions = partitions;
        this.kinds = kinds;
    }

    private Optional<Groups> groupsOf(final Offset offset)
    {
        return groups.computeIfAbsent(topicOf(offset).groups(), name -> Optional.ofNullable(copies.get(name))
            .flatMap(copy ->
                GroupRepair.read(copy, kinds, reportedThere -> {}).map(stored -> groupsOf(copy, stored.offsets()))));
    }

    private static Groups groupsOf(final LogCopy copy, final List<StoredGroups.Entry> entries)
    {
        final Map<String, Long> sequences = new HashMap<>();
        entries.forEach(entry -> sequences.put(entry.keys().offset(entry.partition()), entry.offset().sequence()));
        return new Groups(new ScannedLog(copy), sequences);
    }

    private static TopicLogs topicOf(final Offset offset)
    {
        return new TopicLogs(KafkaNames.topic(offset.key().topic()));
    }

    private static GroupKeys keysOf(final Offset offset)
    {
        return new GroupKeys(KafkaNames.group(offset.key().groupId()));
    }

    private static long storedIn(final Groups found, final Offset offset)
    {
        return found.sequences.getOrDefault(keysOf(offset).offset(offset.key().partition()), GroupKeys.BEGINNING);
    }

    /** Whether the group has reached an offset. */
    boolean isReached(final Offset offset)
    {
        return offset.offset() >= 0 &&
            groupsOf(offset).filter(found -> storedIn(found, offset) > offset.offset()).isPresent();
    }

    /**
     * Stores an offset of a committed transaction if the group has lost it, and returns whether it had. A group never
     * moves back, or beyond the end of its partition. The newest transactions must come first.
     *
     * @param endedMs the offset was written by then. If the log has later commands, the group was reset since.
     */
    boolean restore(final Offset offset, final long endedMs)
    {
        final int index = offset.key().partition();
        final ScannedLog input = partitions.get(topicOf(offset).partition(index));
        final Groups found = groupsOf(offset).orElse(null);
        // A topic whose records are all newer has been created again.
        if (!settled.add(offset.key()) || offset.offset() < 0 || input == null || found == null ||
            !input.beginsBefore(endedMs) || found.log.completeBeforeMs() > endedMs)
        {
            return false;
        }
        final long sequence = Math.min(offset.offset(), input.copy.lastSequence()) + 1;
        if (storedIn(found, offset) >= sequence)
        {
            return false;
        }
        final GroupKeys keys = keysOf(offset);
        found.sequences.put(keys.offset(index), sequence);
        found.log.copy.append(StoreMachine.commandOf(Txn.of(
            keys.putOffset(index, GroupOffset.of(LogPosition.UNKNOWN_LOG, sequence)),
            keys.putMetadata(index, sequence, offset.metadata()),
            keys.putNote(index, new KafkaNote(offset.leaderEpoch(), -1, false)))));
        return true;
    }
}
