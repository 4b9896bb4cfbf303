// SPDX-License-Identifier: Apache-2.0
package io.synod.commands.nodes;

import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.stream.Stream;

import io.synod.topics.Assignment;
import io.synod.topics.RecordId;
import io.synod.topics.TopicRecord;

/**
 * Records everything that one consumer group does with one topic in a run, and checks the rules of
 * {@code docs/internals/topics.md}. The records of a partition are numbered from 1 without gaps.
 */
final class GroupLedger
{
    private final String name;
    private final List<Partition> partitions;

    /** One assignment of a partition to a consumer, identified by its fencing token. */
    private static final class Ownership
    {
        private final long token;
        /** The number of the record that must come next; 0 if the assignment may start with repeated records. */
        private long next;
        private boolean hasEndedInOrder;

        private Ownership(final long token)
        {
            this.token = token;
        }
    }

    private static final class Partition
    {
        /** The values of the processed records, by sequence. A processed record was handled or became a dead letter. */
        private final NavigableMap<Long, String> processed = new TreeMap<>();
        private final Map<Long, String> acknowledged = new TreeMap<>();
        /** The highest offset that the group can commit without skipping a record. */
        private long safeOffset = 1;
        private Ownership newest = new Ownership(0);
    }

    GroupLedger(final String name, final int partitionCount)
    {
        this.name = name;
        partitions = Stream.generate(Partition::new).limit(partitionCount).toList();
    }

    void onAcknowledged(final RecordId id, final String value)
    {
        partitions.get(id.partition()).acknowledged.put(id.sequence(), value);
    }

    void onAssigned(final Assignment assignment)
    {
        final Partition partition = partitions.get(assignment.partition());
        final Ownership previous = partition.newest;
        if (assignment.fencingToken() <= previous.token)
        {
            check(!assignment.isHeld(), "G3", "an outdated assignment is held", assignment);
            return;
        }
        partition.newest = new Ownership(assignment.fencingToken());
        partition.newest.next = previous.hasEndedInOrder ? previous.next : 0;
    }

    /** Records that the consumer gives up a partition while there are no faults. */
    void onOrderlyEnd(final Assignment assignment)
    {
        final Ownership ownership = partitions.get(assignment.partition()).newest;
        // The end is orderly only if the assignment has caught up. One that began by repeating records may not have.
        ownership.hasEndedInOrder |= ownership.token == assignment.fencingToken() &&
            ownership.next == partitions.get(assignment.partition()).processed.size() + 1;
    }

    /** Whether a newer assignment of the same partition has superseded this one. */
    boolean isFenced(final Assignment assignment)
    {
        return assignment.fencingToken() < partitions.get(assignment.partition()).newest.token;
    }

    /** Records a delivery to a handler. Unless the handler finishes the record, it must be delivered again. */
    void onRecord(
        final Assignment assignment, final TopicRecord<String> record, final long number, final boolean isFinished)
    {
        final Partition partition = partitions.get(record.partition());
        final String what = "record " + number + " of " + assignment;
        check(!isFenced(assignment), "G3", "a consumer receives records of a partition that another one owns", what);
        check(number <= partition.processed.size() + 1, "G1", "records are skipped after " +
            partition.processed.size(), what);
        final Ownership ownership = partition.newest;
        check(ownership.next == 0 || number == ownership.next, "G4",
            "an assignment or an orderly handover repeats or reorders records: expected " + ownership.next, what);
        ownership.next = isFinished ? number + 1 : number;
        partition.safeOffset = Math.max(partition.safeOffset, record.sequence() + (isFinished ? 1 : 0));
        if (isFinished)
        {
            onProcessed(record, number, what);
        }
    }

    /** Records that a failed record's dead letter is acknowledged. The assignment may have ended meanwhile. */
    void onDeadLetter(final Assignment assignment, final TopicRecord<String> record, final long number)
    {
        final Partition partition = partitions.get(record.partition());
        if (!isFenced(assignment))
        {
            partition.newest.next = number + 1;
        }
        partition.safeOffset = Math.max(partition.safeOffset, record.sequence() + 1);
        onProcessed(record, number, "dead letter " + number + " of " + assignment);
    }

    private void onProcessed(final TopicRecord<String> record, final long number, final String what)
    {
        final Partition partition = partitions.get(record.partition());
        final String before = partition.processed.put(record.sequence(), record.value());
        check(before == null ? number == partition.processed.size() : before.equals(record.value()), "G1",
            "two different records have one number", what);
    }

    void onStoredOffset(final int partition, final long offset)
    {
        check(offset <= partitions.get(partition).safeOffset, "G2", "a committed offset skips a record that is " +
            "neither finished nor a dead letter", "offset " + offset + " of partition " + partition);
    }

    boolean hasProcessed(final int partition, final long count)
    {
        final int processed = partitions.get(partition).processed.size();
        check(processed <= count, "G1", "the group has more records than were sent", processed + " of " + count);
        return processed == count;
    }

    void checkAcknowledged()
    {
        partitions.forEach(partition -> partition.acknowledged.forEach((sequence, value) -> check(
            value.equals(partition.processed.get(sequence)), "G1", "an acknowledged record is missing", value)));
    }

    void check(final boolean condition, final String rule, final String problem, final Object subject)
    {
        if (!condition)
        {
            throw new AssertionError(rule + ": " + problem + " (" + subject + ", " + name + ")");
        }
    }
}
