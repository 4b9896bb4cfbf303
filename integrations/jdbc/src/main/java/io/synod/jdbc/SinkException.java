// SPDX-License-Identifier: Apache-2.0
package io.synod.jdbc;

import io.synod.SynodException;
import io.synod.failure.Reason;

/**
 * Signals that a {@link JdbcSink} cannot write a record. All earlier records of the partition are in the database. The
 * {@link #reason} is:
 * <ul>
 * <li>{@link Reason#REJECTED} if the handler kept failing;</li>
 * <li>{@link Reason#UNDECODABLE} if the codec failed;</li>
 * <li>{@link Reason#TRUNCATED} if retention has deleted the record;</li>
 * <li>{@link Reason#CLUSTER_REPLACED} if the stored offset belongs to another log, follows records that a restore has
 * lost, or is beyond the end of the log. The cause is a {@link io.synod.PositionException}.</li>
 * </ul>
 */
public final class SinkException extends SynodException
{
    private static final long serialVersionUID = 1;

    private final int partition;
    private final long sequence;

    SinkException(
        final Reason reason, final String message, final int partition, final long sequence, final Throwable cause)
    {
        super(reason, message, cause);
        this.partition = partition;
        this.sequence = sequence;
    }

    /** Returns the record's partition; 0 for a log. */
    public int partition()
    {
        return partition;
    }

    /** Returns the sequence of the record that cannot be written. */
    public long sequence()
    {
        return sequence;
    }
}
