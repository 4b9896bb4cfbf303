// SPDX-License-Identifier: Apache-2.0
package io.synod.spi;

import java.time.Duration;
import java.time.Instant;

import io.synod.CommandHandler;
import io.synod.FromPosition;
import io.synod.LogPosition;
import io.synod.OrderedLog;
import io.synod.PositionException;
import io.synod.Start;
import io.synod.Subscription;

/** Validates a stored {@link LogPosition} as a subscription from it would, for readers that do not subscribe yet. */
public final class PositionChecks
{
    private static final Duration POLL_WAIT = Duration.ofMillis(1);
    private static final CommandHandler IGNORE = (sequence, timeNs, sessionId, buffer, offset, length) -> {};

    private PositionChecks()
    {
    }

    /** For readers that store their start as a sequence. A time in the future has no sequence yet. */
    public static void refuseFutureTime(final Start start)
    {
        if (start.kind() == Start.Kind.TIME && start.time().isAfter(Instant.now()))
        {
            throw new IllegalArgumentException(start + " lies in the future, so earlier records would be read too: " +
                "start the reader after that time, or use Start.now()");
        }
    }

    /**
     * Waits until the position has proved valid, and returns false if the timeout has passed first.
     *
     * @throws PositionException if the position does not belong to the log's history.
     * @throws io.synod.LogTruncatedException if retention has deleted the command at the position.
     */
    public static boolean await(final OrderedLog log, final LogPosition position, final long timeoutNs)
        throws InterruptedException
    {
        final long startNs = System.nanoTime();
        try (FromPosition subscription = open(log, position))
        {
            while (!subscription.isChecked() && System.nanoTime() - startNs < timeoutNs)
            {
                subscription.poll(1, POLL_WAIT);
            }
            return subscription.isChecked();
        }
    }

    /** A filtered view opens the subscription itself, to get the command before the position whatever its subject. */
    private static FromPosition open(final OrderedLog log, final LogPosition position)
    {
        final Subscription own = log.subscribe(Start.position(position), IGNORE);
        if (own instanceof FromPosition checked)
        {
            return checked;
        }
        own.close();
        return new FromPosition(log, position, IGNORE);
    }

    /** Subscribes at a position, and checks it against the commands that this view of a log delivers. */
    public static Subscription subscribe(
        final OrderedLog view, final LogPosition position, final CommandHandler handler)
    {
        return new FromPosition(view, position, handler);
    }

    /** The failure of a position, for a reader that has found a command with this time before it by other means. */
    public static PositionException afterOtherCommand(final LogPosition position, final long timeNs)
    {
        return FromPosition.afterOtherCommand(position, timeNs);
    }
}
