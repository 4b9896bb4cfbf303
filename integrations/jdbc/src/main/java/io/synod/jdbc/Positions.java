// SPDX-License-Identifier: Apache-2.0
package io.synod.jdbc;

import java.time.Duration;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;

import io.synod.CommandHandler;
import io.synod.LogPosition;
import io.synod.LogTruncatedException;
import io.synod.OrderedLog;
import io.synod.PositionException;
import io.synod.Start;
import io.synod.Subscription;
import io.synod.SynodException;
import io.synod.failure.Reason;
import io.synod.spi.PositionChecks;

/** Looks up and checks offsets in a log. Any thread may call these methods, and they block. */
final class Positions
{
    static final Duration TIMEOUT = Duration.ofSeconds(5);

    /** For subscriptions that are opened only to find or check a position. */
    private static final CommandHandler IGNORE = (sequence, timeNs, sessionId, buffer, offset, length) -> {};

    private Positions()
    {
    }

    /** Returns sequence 1 for {@link Start#oldest}, and for a time before the oldest retained record. */
    static Offset of(final OrderedLog log, final Start start)
    {
        if (start.kind() == Start.Kind.OLDEST || start.equals(Start.beginning()))
        {
            return before(log, 1);
        }
        PositionChecks.refuseFutureTime(start);
        final long sequence;
        try (Subscription lookup = log.subscribe(start, IGNORE))
        {
            sequence = lookup.nextSequence();
        }
        if (start.kind() == Start.Kind.SEQUENCE && sequence > 1 && !hasReached(log, sequence, TIMEOUT.toNanos()))
        {
            return new Offset(log.logId(), sequence, LogPosition.UNKNOWN_TIME);
        }
        return before(log, sequence);
    }

    /** Returns the oldest retained sequence of a log that is not empty; 1 if the cluster does not respond in time. */
    static long oldestIn(final OrderedLog log) throws InterruptedException
    {
        try (Subscription first = log.subscribe(Start.beginning(), IGNORE))
        {
            first.returnOnSkip();
            first.poll(1, TIMEOUT);
            return 1;
        }
        catch (final LogTruncatedException deleted)
        {
            return deleted.firstSequence();
        }
    }

    /** Whether the log has all records before a sequence; false if its leader does not respond in time. */
    static boolean hasReached(final OrderedLog log, final long sequence, final long timeoutNs)
    {
        try
        {
            return log.endSequence().orTimeout(timeoutNs, TimeUnit.NANOSECONDS).join() >= sequence;
        }
        catch (final CompletionException unknown)
        {
            // An application's wrapper of a log may not support endSequence(). Assume then that the records exist.
            return unknown.getCause() instanceof SynodException refusal && refusal.reason() == Reason.UNSUPPORTED;
        }
    }

    /** Returns the offset just before a record. The offset's time is unknown if the previous record cannot be read. */
    static Offset before(final OrderedLog log, final long sequence)
    {
        final AtomicLong time = new AtomicLong(LogPosition.UNKNOWN_TIME);
        if (sequence > 1)
        {
            // A filter may hide the previous record.
            try (Subscription previous =
                log.subscribe(Start.sequence(sequence - 1), (found, timeNs, sessionId, buffer, at, length) ->
                    time.set(found == sequence - 1 ? timeNs : LogPosition.UNKNOWN_TIME)))
            {
                previous.returnOnSkip();
                previous.poll(1, TIMEOUT);
            }
            catch (final InterruptedException ex)
            {
                Thread.currentThread().interrupt();
            }
            catch (final LogTruncatedException deleted)
            {
                time.set(LogPosition.UNKNOWN_TIME);
            }
        }
        return new Offset(log.logId(), sequence, time.get());
    }

    /**
     * Checks that an offset belongs to the log as it is now.
     *
     * @return false if the cluster has not responded in time.
     * @throws PositionException if it does not belong to the log.
     */
    static boolean check(final OrderedLog log, final Offset offset, final long timeoutNs) throws InterruptedException
    {
        if (offset.isStart())
        {
            return true;
        }
        try
        {
            return PositionChecks.await(log, offset.position(), timeoutNs);
        }
        catch (final LogTruncatedException ex)
        {
            // Retention has deleted the records at the offset. The log has grown far past it, so accept it.
            return true;
        }
    }
}
