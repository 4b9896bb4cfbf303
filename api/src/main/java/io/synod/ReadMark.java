// SPDX-License-Identifier: Apache-2.0
package io.synod;

import java.util.concurrent.atomic.AtomicLong;

import io.synod.annotation.Internal;

/**
 * How far a reader has got: a {@link LogPosition} that advances without allocation. One thread at a time writes it, and
 * any thread may call {@link #position}.
 *
 * @hidden
 */
@SuppressWarnings("InvalidBlockTag")
@Internal
public final class ReadMark
{
    private static final long CHANGING = -1;

    /** 0 until the first {@link #advance}, and {@link #CHANGING} while {@link #timeNs} does not belong to it. */
    private final AtomicLong nextSequence = new AtomicLong();
    private final AtomicLong timeNs = new AtomicLong();
    /** Null unless the reader has started at a stored position, which may be from another log. */
    private volatile LogPosition start;

    /**
     * Moves to a later sequence, and ignores any other.
     *
     * @param previousTimeNs the time of the command before that sequence, or {@link LogPosition#UNKNOWN_TIME}.
     */
    public void advance(final long next, final long previousTimeNs)
    {
        if (next > nextSequence.getPlain())
        {
            nextSequence.setRelease(CHANGING);
            timeNs.setRelease(previousTimeNs);
            nextSequence.setRelease(next);
        }
    }

    /** The time of the command before the position. Only the writer may call this. */
    public long timeNs()
    {
        return timeNs.getPlain();
    }

    /** Advances another mark to this one. Only the writer of both may call this. */
    public void copyTo(final ReadMark other)
    {
        other.advance(nextSequence.getPlain(), timeNs());
    }

    /** Only the writer may call this. */
    public long nextSequence()
    {
        return nextSequence.getPlain();
    }

    /** Makes a stored position the result of {@link #position}, until the reader has passed a command after it. */
    void startAt(final LogPosition position)
    {
        if (start == null)
        {
            start = position;
        }
    }

    LogPosition position(final OrderedLog log)
    {
        long next;
        long time;
        do
        {
            next = nextSequence.getAcquire();
            time = timeNs.getAcquire();
        }
        while (next == CHANGING || next != nextSequence.getAcquire());
        final LogPosition stored = start;
        return stored != null && next <= stored.nextSequence() ?
            stored : new LogPosition(log.logId(), Math.max(1, next), time, LogPosition.filterIdOf(log));
    }
}
