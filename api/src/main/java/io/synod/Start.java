// SPDX-License-Identifier: Apache-2.0
package io.synod;

import java.time.Instant;
import java.util.Objects;

/**
 * The position in the log where a subscription starts. A named subscription uses it only if the cluster has no saved
 * position for the name. Instances are immutable.
 */
public final class Start
{
    /** The ways to specify a start. */
    public enum Kind
    {
        /** See {@link Start#beginning}. */
        BEGINNING,
        /** See {@link Start#now}. */
        NOW,
        /** See {@link Start#sequence(long)}. */
        SEQUENCE,
        /** See {@link Start#time(Instant)}. */
        TIME
    }

    private static final Start BEGINNING = new Start(Kind.BEGINNING, 0, null);
    private static final Start NOW = new Start(Kind.NOW, 0, null);

    private final Kind kind;
    private final long sequence;
    private final Instant time;

    private Start(final Kind kind, final long sequence, final Instant time)
    {
        this.kind = kind;
        this.sequence = sequence;
        this.time = time;
    }

    /** Returns a start at the oldest command that retention has kept. */
    public static Start beginning()
    {
        return BEGINNING;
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
     * Returns a start at the given command, which need not exist yet.
     *
     * @param sequence the sequence of the first command to deliver.
     * @throws IllegalArgumentException if the sequence is less than 1.
     */
    public static Start sequence(final long sequence)
    {
        if (sequence < 1)
        {
            throw new IllegalArgumentException(
                "sequences start at 1, not " + sequence + ": use Start.beginning() for the oldest retained command");
        }
        return new Start(Kind.SEQUENCE, sequence, null);
    }

    /**
     * Returns a start at the first retained command whose time is at or after the given time. A command's time comes
     * from the leader's clock, and never decreases along the log. A time before the oldest retained command starts at
     * that command. For a time in the future, the subscription delivers nothing until the log reaches that time.
     *
     * @param time the earliest time of a command to deliver.
     */
    public static Start time(final Instant time)
    {
        return new Start(Kind.TIME, 0, Objects.requireNonNull(time, "time"));
    }

    /** Returns how this start is specified. */
    public Kind kind()
    {
        return kind;
    }

    /**
     * Returns the sequence that was passed to {@link #sequence(long)}.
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

    @Override
    public boolean equals(final Object other)
    {
        return other instanceof Start that && kind == that.kind && sequence == that.sequence &&
            Objects.equals(time, that.time);
    }

    @Override
    public int hashCode()
    {
        return Objects.hash(kind, sequence, time);
    }

    @Override
    public String toString()
    {
        return switch (kind)
        {
            case BEGINNING -> "Start.beginning()";
            case NOW -> "Start.now()";
            case SEQUENCE -> "Start.sequence(" + sequence + ")";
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
