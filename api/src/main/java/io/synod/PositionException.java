// SPDX-License-Identifier: Apache-2.0
package io.synod;

import java.time.Instant;

import io.synod.failure.Reason;

/**
 * Thrown when a stored {@link LogPosition} is not valid for the log: the log was dropped and created again, or a
 * restore has lost commands that the reader had consumed. Continuing from that sequence would skip commands. To
 * continue without skipping any, subscribe from {@link #resumeAt}.
 */
public final class PositionException extends SynodException
{
    private static final long serialVersionUID = 1;

    private final String position;
    private final String problem;
    /** The time of the first command that the reader has not seen; 0 for the oldest retained command. */
    private final long resumeTimeNs;

    private PositionException(final LogPosition position, final String problem, final long resumeTimeNs)
    {
        super(Reason.INVALID_POSITION, "the stored position, sequence " + position.nextSequence() + ", " + problem +
            ". To continue with the first command that was not read yet, subscribe from " + startAt(resumeTimeNs) +
            " (PositionException.resumeAt)");
        this.position = position.toString();
        this.problem = problem;
        this.resumeTimeNs = resumeTimeNs;
    }

    static PositionException ofOtherLog(final LogPosition position)
    {
        return new PositionException(
            position, "belongs to another log, such as one with this name that was dropped", 0);
    }

    static PositionException beyondEnd(final LogPosition position, final long endSequence)
    {
        return new PositionException(position, "is beyond the end of the log, whose next command will be " +
            endSequence + ": the log was restored from a backup or created again", timeAfter(position));
    }

    /**
     * Returns the exception for a log that has a different command before the position. After a restore, that command
     * would be newer than the position's time. If it is older, the log has an unrelated history.
     */
    static PositionException afterOtherCommand(final LogPosition position, final long actualTimeNs)
    {
        return new PositionException(position, "follows a command that is no longer in the log: the log was " +
            "restored from a backup or created again", actualTimeNs < position.timeNs() ? 0 : timeAfter(position));
    }

    private static long timeAfter(final LogPosition position)
    {
        return position.timeNs() == LogPosition.UNKNOWN_TIME ? 0 : position.timeNs() + 1;
    }

    private static Start startAt(final long timeNs)
    {
        return timeNs <= 0 ? Start.beginning() : Start.time(Instant.ofEpochSecond(0, timeNs));
    }

    /** Returns the position that was rejected. */
    public LogPosition position()
    {
        return LogPosition.parse(position);
    }

    /** Returns what is wrong with the position, for use in another message: "belongs to another log", for example. */
    public String problem()
    {
        return problem;
    }

    /**
     * Returns a start at the first command that the reader has not seen. After a restore, that is the first command
     * with a later time than the last one that the reader consumed. If the position is from another log or has no time,
     * it is the first command of the log.
     * <p>
     * This assumes that the backup is from the history that the reader followed. With two restores, that may be false:
     * the reader may have continued after the restore of an older backup, before a newer backup of the original history
     * was restored. In that case, start at the beginning instead.
     */
    public Start resumeAt()
    {
        return startAt(resumeTimeNs);
    }
}
