// SPDX-License-Identifier: Apache-2.0
package io.synod.topics;

import io.synod.LogTruncatedException;
import io.synod.PositionException;
import io.synod.Start;
import io.synod.SynodException;
import io.synod.failure.Reason;
import io.synod.topics.compaction.TombstonesRemovedException;
import io.synod.topics.format.GroupKeys;

/**
 * Thrown when a consumer cannot deliver the next record of a partition. The {@link #reason} is
 * {@link Reason#TRUNCATED} if retention has deleted the record, and {@link Reason#UNDECODABLE} if it cannot be decoded.
 * The consumer stays at that record. To accept the loss, pass {@link #resumeSequence} to {@link Assignment#seek(long)}
 * or reset the group. In a compacted topic, the reason is also {@link Reason#TRUNCATED} if the consumer may have missed
 * a tombstone. {@link #resumeSequence} is then 0: discard what was read from the partition, and read it again.
 * <p>
 * The reason is {@link Reason#INVALID_POSITION} if the consumer's offset is not valid for the partition, as after a
 * restore. The cause is then a {@link PositionException}. Continue with {@link ConsumerGroup#resetToUnread}, or seek as
 * above.
 */
public final class PartitionException extends SynodException
{
    private static final long serialVersionUID = 1;

    private final int partition;
    private final long sequence;
    private final long resumeSequence;

    private PartitionException(
        final Reason reason, final String message, final RecordId record, final long resumeSequence,
        final Throwable cause)
    {
        super(reason, message, cause);
        this.partition = record.partition();
        this.sequence = record.sequence();
        this.resumeSequence = resumeSequence;
    }

    private static String toContinue(final int partition, final long resumeSequence)
    {
        return " To continue at record " + resumeSequence + ", use Assignment.seek, or 'synod group reset " +
            "--partition " + partition + " --to-sequence " + resumeSequence + "'";
    }

    static PartitionException invalidOffset(
        final Topic topic, final Assignment assignment, final PositionException cause)
    {
        final long sequence = cause.position().nextSequence();
        final long resumeSequence = cause.resumeAt().kind() == Start.Kind.TIME ?
            topic.offsetAt(assignment.partition(), cause.resumeAt()) : GroupKeys.BEGINNING;
        return new PartitionException(Reason.INVALID_POSITION, "the offset " + sequence + " in partition " +
            assignment.partition() + " of " + topic + " " + cause.problem() + ". To continue with the records that " +
            "were not read yet, " + assignment.groupOfOffset().map(group -> "stop the consumers and run 'synod " +
            "group reset " + topic.name() + " " + group + " --to-unread'")
            .orElse("pass " + resumeSequence + " (resumeSequence) to Assignment.seek"),
            new RecordId(assignment.partition(), sequence), resumeSequence, cause);
    }

    static PartitionException truncated(final Topic topic, final int partition, final LogTruncatedException cause)
    {
        return new PartitionException(Reason.TRUNCATED, "retention has deleted records " + cause.wantedSequence() +
            " to " + (cause.firstSequence() - 1) + " of partition " + partition + " of " + topic +
            " before they were consumed." + toContinue(partition, cause.firstSequence()) +
            (cause.wantedSequence() == 1 ? ". A new consumer can use withStart(Start.oldest())" : ""),
            new RecordId(partition, cause.wantedSequence()), cause.firstSequence(), cause);
    }

    static PartitionException tombstonesRemoved(
        final Topic topic, final int partition, final TombstonesRemovedException cause)
    {
        return new PartitionException(Reason.TRUNCATED, "in partition " + partition + " of " + topic + ", " +
            cause.getMessage() + ". Discard what was read from the partition, and start again with " +
            "Assignment.seek(0) or 'synod group reset --partition " + partition + " --to-beginning'. To prevent " +
            "this, raise the topic's delete.retention.ms", new RecordId(partition, cause.sequence()),
            GroupKeys.BEGINNING, cause);
    }

    static PartitionException undecodable(final Topic topic, final RecordId record, final Exception cause)
    {
        return new PartitionException(Reason.UNDECODABLE, "record " + record.sequence() + " of partition " +
            record.partition() + " of " + topic + " cannot be decoded (" + cause + ")." +
            toContinue(record.partition(), record.sequence() + 1), record, record.sequence() + 1, cause);
    }

    /** Returns the partition. */
    public int partition()
    {
        return partition;
    }

    /** Returns the sequence of the record that cannot be delivered. */
    public long sequence()
    {
        return sequence;
    }

    /**
     * Returns the sequence of the first record after the deleted or undecodable ones. After an invalid offset, it is
     * the first record that the consumer has not seen, or 0 for the oldest retained record.
     */
    public long resumeSequence()
    {
        return resumeSequence;
    }
}
