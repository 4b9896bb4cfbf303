// SPDX-License-Identifier: Apache-2.0
package io.synod.jdbc;

import io.synod.LogPosition;

/**
 * How far a partition has been written: a {@link LogPosition}, or the start of any log.
 *
 * @param logId        the partition's log, or {@link LogPosition#UNKNOWN_LOG}.
 * @param nextSequence the next record to write, or {@link #OLDEST}.
 * @param lastTimeNs   the time of the record before it, or {@link LogPosition#UNKNOWN_TIME}. A restored cluster or a
 *                     new topic reuses sequences, but not with the same times.
 */
record Offset(int logId, long nextSequence, long lastTimeNs)
{
    /** The oldest record that retention has kept. */
    static final long OLDEST = 0;

    /**
     * Creates an offset from a row's columns. Release 0.1.0 and operators change only the sequence and the time. So
     * {@code text}, the stored position, is used only while it agrees with them. It may be null.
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

    /** Compares the columns that every table has. */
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
