// SPDX-License-Identifier: Apache-2.0
package io.synod.client.logs;

import java.time.Duration;
import java.time.Instant;
import java.util.Objects;
import java.util.concurrent.TimeUnit;

import io.synod.CommandHandler;
import io.synod.OrderedLog;
import io.synod.Start;
import io.synod.Subscription;
import io.synod.client.AdminRequests;
import io.synod.client.loop.NamedSubscription;
import io.synod.transport.client.StartFound;

/**
 * Opens subscriptions whose start has to be looked up, on behalf of a node or client. The lookup is complete before
 * {@code subscribe} returns. Otherwise {@link Start#now} could miss a command that is appended right after the call.
 *
 * @param access   opens the connection for a lookup.
 * @param memberId the member whose log unnamed subscriptions read, or {@link AdminRequests#ALL}.
 * @param timeout  the limit for one call.
 */
public record Starts(OrderedLog log, LogAccess access, int memberId, Duration timeout)
{
    static final Duration TIMEOUT = Duration.ofSeconds(30);

    /** Whether a subscription without a name needs a lookup. */
    public static boolean needsLookup(final Start start)
    {
        return start.kind() == Start.Kind.NOW || start.kind() == Start.Kind.TIME;
    }

    /** Opens a subscription that {@link #needsLookup}. */
    public Subscription subscribe(final Start start, final CommandHandler handler)
    {
        Objects.requireNonNull(handler, "handler");
        final long sequence;
        try (StartLookup lookup = new StartLookup(access, start, timeout))
        {
            sequence = start.kind() == Start.Kind.NOW ?
                lookup.findEnd("").sequence() : lookup.findTime(memberId, timeNs(start));
        }
        if (start.kind() == Start.Kind.NOW)
        {
            return log.subscribe(Start.sequence(sequence), handler);
        }
        final Start from = Start.sequence(sequence);
        return new FromTime(timeNs(start), handler, filter -> log.subscribe(from, filter));
    }

    public Subscription subscribe(final String name, final Start start, final CommandHandler handler)
    {
        SubscriptionNames.check(name);
        Objects.requireNonNull(handler, "handler");
        if (start.position().isPresent())
        {
            throw new IllegalArgumentException("the cluster stores the position of the subscription '" + name +
                "', so it cannot start at " + start + ": omit the name, or use Start.sequence");
        }
        final boolean isAtFront = start.equals(Start.beginning()) || start.equals(Start.oldest());
        final long sequence = isAtFront ? 0 : firstPosition(name, start);
        if (sequence != 0 && start.kind() == Start.Kind.TIME)
        {
            return new FromTime(timeNs(start), handler, filter -> open(name, start, sequence, filter));
        }
        return open(name, start, Math.max(1, sequence), handler);
    }

    private Subscription open(final String name, final Start start, final long sequence, final CommandHandler handler)
    {
        final Subscription subscription = log.subscribe(name, sequence, handler);
        if (start.kind() == Start.Kind.OLDEST && subscription instanceof NamedSubscription named)
        {
            named.allowOldest();
        }
        return subscription;
    }

    /**
     * Returns where a new named subscription starts, or 0 if the name already has a saved position. The start is saved
     * right away. Otherwise an application that stops before its first poll would get a later start the next time.
     */
    private long firstPosition(final String name, final Start start)
    {
        try (StartLookup lookup = new StartLookup(access, start, timeout))
        {
            final StartFound end = lookup.findEnd(name);
            if (end.savedSequence() != 0)
            {
                return 0;
            }
            final long sequence = switch (start.kind())
            {
                case SEQUENCE -> start.sequence();
                case TIME -> lookup.findTime(AdminRequests.ALL, timeNs(start));
                default -> end.sequence();
            };
            final boolean isLaterSequence = start.kind() == Start.Kind.SEQUENCE && sequence > end.sequence();
            final boolean mayBeLaterTime = start.kind() == Start.Kind.TIME && sequence >= end.sequence();
            // A leader does not save an ordinary position beyond the end of its log.
            if (!isLaterSequence)
            {
                lookup.save(name, sequence);
            }
            if (isLaterSequence || mayBeLaterTime)
            {
                lookup.saveStart(name, isLaterSequence ? sequence : 0, isLaterSequence ? 0 : timeNs(start));
            }
            return sequence;
        }
    }

    /** Converts the start time to nanoseconds since 1970. The result saturates for times after the year 2262. */
    private static long timeNs(final Start start)
    {
        final Instant time = start.time();
        return time.isBefore(Instant.EPOCH) ? 0 :
            TimeUnit.NANOSECONDS.convert(Duration.ofSeconds(time.getEpochSecond(), time.getNano()));
    }
}
