// SPDX-License-Identifier: Apache-2.0
package io.synod.jdbc;

import io.synod.LogPosition;

/**
 * How far the sink has written a partition into the database. An offset is either a {@link LogPosition} or the
 * beginning, which is valid in every log.
 *
 * @param logId        the partition's log, or {@link LogPosition#UNKNOWN_LOG}.
 * @param nextSequence the next record to write, or {@link #OLDEST}.
 * @param lastTimeNs   the time of the last record written, or {@link LogPosition#UNKNOWN_TIME}. A restored cluster or a
 *                     new topic reuses sequences, but not with the same times.
 */
record Offset(int logId, long nextSequence, long lastTimeNs)
{
    /**
     * A value of {@code nextSequence} for a sink that has no keys of a compacted partition, and starts with those that
     * it has now. In any other log it means 1, because the sink cannot know what was retained when it was stored.
     */
    static final long OLDEST = 0;

    /**
     * Creates an offset from a row's columns. {@code text} is the column {@code log_position}, and may be null. It is
     * used only if it agrees with the sequence and the time, because it can be stale: an operator may update only the
     * columns for the sequence and the time.
     */
    static Offset of(final long nextSequence, final long lastTimeNs, final String text)
    {
        final boolean isCurrent = text != null && text.matches(nextSequence + "@[0-9]{1,10}/" + lastTimeNs);
        return new Offset(
            isCurrent ? LogPosition.parse(text).logId() : LogPosition.UNKNOWN_LOG, nextSequence, lastTimeNs);
    }

    /** Whether no record comes before this offset, so that it is valid in any log. */
    boolean isStart()
    {
        return nextSequence <= 1;
    }

    /** Whether both offsets have the same sequence and time. Ignores the log id, which some tables do not store. */
    boolean isAt(final Offset other)
    {
        return other != null && nextSequence == other.nextSequence && lastTimeNs == other.lastTimeNs;
    }

    /** Must not be called for {@link #OLDEST}. */
    LogPosition position()
    {
        return new LogPosition(logId, nextSequence, lastTimeNs);
    }

    /** The value of the column {@code log_position}. */
    String text()
    {
        return isStart() ? Long.toString(nextSequence) : position().toString();
    }
}
