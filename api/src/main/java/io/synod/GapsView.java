// SPDX-License-Identifier: Apache-2.0
package io.synod;

import java.time.Instant;
import java.util.Objects;
import java.util.function.Consumer;

/** Implements {@link OrderedLog#allowGaps}. */
final class GapsView extends ForwardingLog
{
    private final OrderedLog log;
    private final Consumer<LogTruncatedException> onGap;

    GapsView(final OrderedLog log, final Consumer<LogTruncatedException> onGap)
    {
        super(log);
        this.log = log;
        this.onGap = Objects.requireNonNull(onGap, "onGap must not be null");
    }

    @Override
    public Subscription subscribe(final Start start, final CommandHandler handler)
    {
        return unnamed(log.subscribe(start, handler), notBefore(start, handler));
    }

    @Override
    public Subscription subscribe(final String name, final long fromSequence, final CommandHandler handler)
    {
        return named(log.subscribe(name, fromSequence, handler), name, handler);
    }

    @Override
    public Subscription subscribe(final String name, final Start start, final CommandHandler handler)
    {
        return named(log.subscribe(name, start, handler), name, notBefore(start, handler));
    }

    private Subscription unnamed(final Subscription first, final CommandHandler handler)
    {
        return new AcrossGaps(first, onGap, next -> log.subscribe(Start.sequence(next), handler));
    }

    private Subscription named(final Subscription first, final String name, final CommandHandler handler)
    {
        return new AcrossGaps(first, onGap, next -> log.subscribe(name, next, handler));
    }

    /** A gap may end before a start in the future. */
    private static CommandHandler notBefore(final Start start, final CommandHandler handler)
    {
        return start.kind() != Start.Kind.TIME ? handler : (sequence, timeNs, sessionId, buffer, offset, length) ->
        {
            if (!Instant.ofEpochSecond(0, timeNs).isBefore(start.time()))
            {
                handler.onCommand(sequence, timeNs, sessionId, buffer, offset, length);
            }
        };
    }

    @Override
    public OrderedLog filter(final String... patterns)
    {
        return new GapsView(log.filter(patterns), onGap);
    }

    @Override
    public OrderedLog allowGaps(final Consumer<LogTruncatedException> other)
    {
        return new GapsView(log, onGap.andThen(other));
    }

    @Override
    public void close()
    {
        // The log has other users.
    }
}
