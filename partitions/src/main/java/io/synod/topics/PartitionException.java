// SPDX-License-Identifier: Apache-2.0
package io.synod.topics;

import io.synod.LogTruncatedException;
import io.synod.SynodException;
import io.synod.failure.Reason;

/**
 * Thrown when a consumer cannot deliver the next record of a partition. The {@link #reason} is
 * {@link Reason#TRUNCATED} if retention has deleted the record, and {@link Reason#UNDECODABLE} if it cannot be decoded.
 * The consumer stays at that record. To accept the loss, pass {@link #resumeSequence} to {@link Assignment#seek} or
 * reset the group.
 */
public final class PartitionException extends SynodException
{
    private static final long serialVersionUID = 1;

    private final int partition;
    private final long sequence;
    private final long resumeSequence;

    private PartitionException(
        final Reason reason, final String problem, final RecordId record, final long resumeSequence,
        final Throwable cause)
    {
        super(reason, problem + " To continue at record " + resumeSequence + ", use Assignment.seek, or 'synod " +
            "group reset --partition " + record.partition() + " --to-sequence " + resumeSequence + "'", cause);
        this.partition = record.partition();
        this.sequence = record.sequence();
        this.resumeSequence = resumeSequence;
    }

    static PartitionException truncated(final Topic topic, final int partition, final LogTruncatedException cause)
    {
        return new PartitionException(Reason.TRUNCATED, "retention has deleted records " + cause.wantedSequence() +
            " to " + (cause.firstSequence() - 1) + " of partition " + partition + " of " + topic +
            " before they were consumed.", new RecordId(partition, cause.wantedSequence()), cause.firstSequence(),
            cause);
    }

    static PartitionException undecodable(final Topic topic, final RecordId record, final Exception cause)
    {
        return new PartitionException(Reason.UNDECODABLE, "record " + record.sequence() + " of partition " +
            record.partition() + " of " + topic + " cannot be decoded (" + cause + ").", record,
            record.sequence() + 1, cause);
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

    /** Returns the sequence of the first record after the deleted or undecodable ones. */
    public long resumeSequence()
    {
        return resumeSequence;
    }
}
