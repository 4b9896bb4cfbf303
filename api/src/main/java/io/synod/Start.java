// SPDX-License-Identifier: Apache-2.0
package io.synod;

import java.time.Instant;
import java.util.Objects;
import java.util.Optional;
import java.util.function.LongFunction;

import io.synod.annotation.Internal;

/**
 * The position in the log where a subscription starts. A named subscription uses it only if the cluster has no saved
 * position for the name. Instances are immutable.
 */
public final class Start
{
    /** The ways to specify a start. */
    public enum Kind
    {
        /** See {@link Start#oldest}. */
        OLDEST,
        /** See {@link Start#now}. */
        NOW,
        /** See {@link Start#beginning}, {@link Start#sequence(long)} and {@link Start#position(LogPosition)}. */
        SEQUENCE,
        /** See {@link Start#time(Instant)}. */
        TIME
    }

    private static final Start BEGINNING = new Start(Kind.SEQUENCE, 1, null, null);
    private static final Start OLDEST = new Start(Kind.OLDEST, 0, null, null);
    private static final Start NOW = new Start(Kind.NOW, 0, null, null);

    private final Kind kind;
    private final long sequence;
    private final Instant time;
    private final LogPosition position;

    private Start(final Kind kind, final long sequence, final Instant time, final LogPosition position)
    {
        this.kind = kind;
        this.sequence = sequence;
        this.time = time;
        this.position = position;
    }

    /**
     * Returns a start at the first command of the log, which has the sequence 1. If retention has deleted it, the
     * reader fails with {@link LogTruncatedException} and delivers nothing.
     */
    public static Start beginning()
    {
        return BEGINNING;
    }

    /**
     * Returns a start at the oldest command that retention has kept, for a reader that can do without the deleted ones.
     * State that is built from this start depends on when the reader started.
     */
    public static Start oldest()
    {
        return OLDEST;
    }

    /**
     * Returns a start at the end of the log. The subscription delivers every command that is appended after
     * {@code subscribe} returns, and no command that was acknowledged before {@code subscribe} was called.
     */
    public static Start now()
    {
        return NOW;
    }

    /**
     * Returns a start at the given command, which need not exist yet. If retention has deleted it, the reader fails
     * with {@link LogTruncatedException} and delivers nothing.
     *
     * @param sequence the sequence of the first command to deliver.
     * @throws IllegalArgumentException if the sequence is less than 1.
     */
    public static Start sequence(final long sequence)
    {
        if (sequence < 1)
        {
            throw new IllegalArgumentException(
                "sequences start at 1, not " + sequence + ": use Start.beginning() for the first command");
        }
        return new Start(Kind.SEQUENCE, sequence, null, null);
    }

    /**
     * Returns a start at a position that the application has stored, such as one from {@link Message#position}. The
     * reader fails with {@link PositionException} and delivers nothing if the position is from another log, if a
     * restore has lost the command before it, or if it is beyond the end of the log. If the position was reached with
     * another {@linkplain OrderedLog#filter filter}, it fails with {@code INVALID_POSITION}.
     * <p>
     * Named subscriptions, consumer groups and sinks store their own positions. They reject this start with {@link
     * IllegalArgumentException}.
     *
     * @param position where the reader stopped.
     */
    public static Start position(final LogPosition position)
    {
        return new Start(Kind.SEQUENCE, Objects.requireNonNull(position, "position").nextSequence(), null, position);
    }

    /**
     * Returns a start at the first command whose time is at or after the given time. A command's time comes from the
     * leader's clock, and never decreases along the log. If retention may have deleted such a command, the reader fails
     * with {@link LogTruncatedException}, but a consumer group starts at the oldest retained record. For a time in the
     * future, the subscription delivers nothing until the log reaches that time.
     *
     * @param time the earliest time of a command to deliver.
     */
    public static Start time(final Instant time)
    {
        return new Start(Kind.TIME, 0, Objects.requireNonNull(time, "time"), null);
    }

    /** Returns how this start is specified. */
    public Kind kind()
    {
        return kind;
    }

    /**
     * Returns the sequence that was passed to {@link #sequence(long)}, or the next sequence of the {@link #position()}.
     *
     * @throws IllegalStateException if this start is of another kind.
     */
    public long sequence()
    {
        require(Kind.SEQUENCE);
        return sequence;
    }

    /**
     * Returns the time that was passed to {@link #time(Instant)}.
     *
     * @throws IllegalStateException if this start is of another kind.
     */
    public Instant time()
    {
        require(Kind.TIME);
        return time;
    }

    /** Returns the position that was passed to {@link #position(LogPosition)}; empty for any other start. */
    public Optional<LogPosition> position()
    {
        return Optional.ofNullable(position);
    }

    /**
     * Implements {@link OrderedLog#subscribe(Start, CommandHandler)} for the starts that need no lookup.
     *
     * @param atSequence opens the log's subscription at a sequence, with the same handler.
     * @throws UnsupportedOperationException for {@link #now} and {@link #time(Instant)}.
     * @hidden
     */
    @SuppressWarnings("InvalidBlockTag")
    @Internal
    public Subscription subscribeTo(
        final OrderedLog log, final CommandHandler handler, final LongFunction<Subscription> atSequence)
    {
        Objects.requireNonNull(handler, "handler");
        return switch (kind)
        {
            case OLDEST -> new FromOldest(log, handler);
            case SEQUENCE -> position == null ? atSequence.apply(sequence) : new FromPosition(log, position, handler);
            case NOW, TIME -> throw new UnsupportedOperationException(
                log.getClass().getName() + " does not support " + this);
        };
    }

    @Override
    public boolean equals(final Object other)
    {
        return other instanceof Start that && kind == that.kind && sequence == that.sequence &&
            Objects.equals(time, that.time) && Objects.equals(position, that.position);
    }

    @Override
    public int hashCode()
    {
        return Objects.hash(kind, sequence, time, position);
    }

    @Override
    public String toString()
    {
        return switch (kind)
        {
            case OLDEST -> "Start.oldest()";
            case NOW -> "Start.now()";
            case SEQUENCE -> position != null ? "Start.position(" + position + ")" :
                sequence == 1 ? "Start.beginning()" : "Start.sequence(" + sequence + ")";
            case TIME -> "Start.time(" + time + ")";
        };
    }

    private void require(final Kind expected)
    {
        if (kind != expected)
        {
            throw new IllegalStateException(this + " is not of the kind " + expected);
        }
    }
}
