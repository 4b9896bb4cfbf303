// SPDX-License-Identifier: Apache-2.0
package io.synod.topics.format;

import io.synod.LogPosition;

/**
 * Where a consumer continues in a partition: a {@link LogPosition}, or the oldest retained record.
 *
 * @param logId      the partition's log, or {@link LogPosition#UNKNOWN_LOG} if the offset was stored without it.
 * @param sequence   the next record, or {@link GroupKeys#BEGINNING}.
 * @param timeNs     the time of the record before it, or {@link LogPosition#UNKNOWN_TIME}.
 * @param mayBeAhead whether the application chose this sequence as a start. It may then lie beyond the end of the
 *                   partition, and the consumer waits for it.
 * @param cleanThrough in a compacted partition, the token of a consumer that starts here; otherwise 0.
 */
public record GroupOffset(int logId, long sequence, long timeNs, boolean mayBeAhead, long cleanThrough)
{
    /**
     * The log id that is stored to invalidate an offset without a log id when the offset's partition is lost. It is the
     * id of the main log, so it matches no partition.
     */
    public static final int LOST_LOG = 0;

    public GroupOffset
    {
        if (sequence < GroupKeys.BEGINNING)
        {
            throw new IllegalArgumentException("sequence=" + sequence + " must not be negative");
        }
    }

    public GroupOffset(final int logId, final long sequence, final long timeNs, final boolean mayBeAhead)
    {
        this(logId, sequence, timeNs, mayBeAhead, 0);
    }

    public GroupOffset withCleanThrough(final long token)
    {
        return token == cleanThrough ? this : new GroupOffset(logId, sequence, timeNs, mayBeAhead, token);
    }

    public static GroupOffset of(final int logId, final long sequence)
    {
        return new GroupOffset(logId, sequence, LogPosition.UNKNOWN_TIME, false);
    }

    /**
     * The first record of a log. Unlike {@link GroupKeys#BEGINNING}, this offset lets a consumer notice that retention
     * has deleted records before it read them.
     */
    public static GroupOffset first(final int logId)
    {
        return of(logId, 1);
    }

    public static GroupOffset of(final LogPosition position)
    {
        return new GroupOffset(position.logId(), position.nextSequence(), position.timeNs(), false);
    }

    /** Returns the position. {@link GroupKeys#BEGINNING} becomes 1, where the search for the oldest record starts. */
    public LogPosition position()
    {
        return new LogPosition(logId, Math.max(1, sequence), timeNs);
    }

    /** Whether the offset is known to belong to a different log. */
    public boolean isForeignTo(final int partitionLogId)
    {
        return logId != LogPosition.UNKNOWN_LOG && logId != partitionLogId;
    }
}
