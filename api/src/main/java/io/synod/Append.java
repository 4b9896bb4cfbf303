// SPDX-License-Identifier: Apache-2.0
package io.synod;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.UnaryOperator;

import io.synod.annotation.Internal;
import io.synod.failure.Reason;
import io.synod.support.AppendPart;
import io.synod.support.SubjectText;

/**
 * A command with a subject or a condition, or an atomic group of such commands, for {@link OrderedLog#publish}:
 * <pre>{@code
 * LogPosition seen = listener.position();
 * log.publish(Append.to("stock.17", "-3", Codec.utf8()).unlessSubjectAfter(seen));
 * }</pre>
 * A subject has 1 to 255 bytes of UTF-8, and contains no control character and no {@code *}.
 * <p>
 * Instances are immutable. They copy the arrays that they are given.
 */
public final class Append
{
    private static final byte[] NO_SUBJECT = {};

    private final List<AppendPart> parts;

    private Append(final List<AppendPart> parts)
    {
        this.parts = parts;
    }

    private Append(final byte[] subject, final byte[] command)
    {
        this(List.of(new AppendPart(subject, copyOf(command), AppendPart.UNCONDITIONAL, false, 0)));
    }

    private static byte[] copyOf(final byte[] command)
    {
        return Objects.requireNonNull(command, "command must not be null").clone();
    }

    /**
     * Returns a command with a subject.
     *
     * @throws IllegalArgumentException if the subject is invalid.
     */
    public static Append to(final String subject, final byte[] command)
    {
        return new Append(SubjectText.bytesOf(subject), command);
    }

    /**
     * Encodes a value, and returns it as a command with a subject.
     *
     * @param <T> the type of the value.
     * @throws IllegalArgumentException if the subject is invalid, or the codec fails.
     */
    public static <T> Append to(final String subject, final T value, final Codec<T> codec)
    {
        final byte[] name = SubjectText.bytesOf(subject);
        Objects.requireNonNull(value, "value must not be null");
        Objects.requireNonNull(codec, "codec must not be null");
        try
        {
            return new Append(name, Objects.requireNonNull(codec.encode(value), "the codec returned null"));
        }
        catch (final Exception ex)
        {
            if (ex instanceof InterruptedException)
            {
                Thread.currentThread().interrupt();
            }
            throw new IllegalArgumentException("a " + value.getClass().getName() + " cannot be encoded: " + ex, ex);
        }
    }

    /** Returns a command without a subject, for {@link #unlessAnyAfter(LogPosition)} or as a part of a group. */
    public static Append of(final byte[] command)
    {
        return new Append(NO_SUBJECT, command);
    }

    /**
     * Returns an atomic group: the log gets all of its commands, with consecutive sequences, or none. Every condition
     * must hold for the log as it is before the group. The limits are those of {@link OrderedLog#appendAll}.
     *
     * @throws IllegalArgumentException if the list is empty.
     */
    public static Append all(final List<Append> appends)
    {
        if (Objects.requireNonNull(appends, "appends must not be null").isEmpty())
        {
            throw new IllegalArgumentException("an atomic append needs at least one command");
        }
        return new Append(appends.stream()
            .flatMap(append -> Objects.requireNonNull(append, "an append must not be null").parts.stream()).toList());
    }

    /**
     * Returns a copy with the condition that the log has no command with the same subject after those that a reader has
     * passed. For a group, that applies to each of its subjects. The append fails with {@link Reason#INVALID_POSITION}
     * if a restore has lost any of the passed commands. All members must run release 2.0.0 or later.
     *
     * @param seen from {@link Listener#position} or {@link Message#position}, also of an earlier process.
     * @throws IllegalArgumentException if there is no subject, or a condition already.
     */
    public Append unlessSubjectAfter(final LogPosition seen)
    {
        return unlessAfter(seen.nextSequence() - 1, false, seen.timeNs());
    }

    /**
     * Like {@link #unlessSubjectAfter(LogPosition)}, but every later command conflicts, whatever its subject.
     *
     * @throws IllegalArgumentException if there is a condition already.
     */
    public Append unlessAnyAfter(final LogPosition seen)
    {
        return unlessAfter(seen.nextSequence() - 1, true, seen.timeNs());
    }

    /**
     * Returns a copy with the condition that no command with the same subject has a greater sequence. For a group, that
     * applies to each of its subjects. A sequence does not say whether it is from before a restore, so a client that
     * has seen a restore fails the append with {@link Reason#CLUSTER_REPLACED}. If you keep a position across restarts,
     * use {@link #unlessSubjectAfter(LogPosition)}.
     *
     * @param sequence the last command that the caller has passed, or 0 if it has read nothing. The
     *                 subject's own last sequence works too, but only while that is recent; see
     *                 {@link Reason#CONDITION_TOO_OLD}.
     * @throws IllegalArgumentException if the sequence is negative, or there is no subject, or a condition already.
     */
    public Append unlessSubjectAfter(final long sequence)
    {
        return unlessAfter(sequence, false, LogPosition.UNKNOWN_TIME);
    }

    /**
     * Like {@link #unlessSubjectAfter(long)}, but every later command conflicts, whatever its subject.
     *
     * @throws IllegalArgumentException if the sequence is negative, or there is a condition already.
     */
    public Append unlessAnyAfter(final long sequence)
    {
        return unlessAfter(sequence, true, LogPosition.UNKNOWN_TIME);
    }

    private Append unlessAfter(final long sequence, final boolean isAnySubject, final long timeNs)
    {
        AppendPart.checkSequence(sequence);
        final long readNs = sequence == 0 ? LogPosition.UNKNOWN_TIME : timeNs;
        final List<AppendPart> guarded = new ArrayList<>(parts.size());
        boolean hasCondition = false;
        for (final AppendPart part : parts)
        {
            if (part.unlessAfter() != AppendPart.UNCONDITIONAL)
            {
                throw new IllegalArgumentException("a command can have only one condition, and this append has one");
            }
            final boolean applies = isAnySubject || part.subject().length > 0;
            guarded.add(
                applies ? new AppendPart(part.subject(), part.command(), sequence, isAnySubject, readNs) : part);
            hasCondition |= applies;
        }
        if (!hasCondition)
        {
            throw new IllegalArgumentException("the command has no subject: use Append.to, or unlessAnyAfter");
        }
        return new Append(guarded);
    }

    /**
     * Returns an append with the same subjects and conditions, whose commands a {@linkplain ForwardingLog wrapper} has
     * converted.
     */
    public Append mapCommands(final UnaryOperator<byte[]> conversion)
    {
        return new Append(parts.stream().map(part -> new AppendPart(part.subject(),
            copyOf(conversion.apply(part.command().clone())), part.unlessAfter(), part.isAnySubject(), part.timeNs()))
            .toList());
    }

    /**
     * Returns the commands, in order.
     *
     * @hidden
     */
    @SuppressWarnings({"InvalidBlockTag", "exports"})
    @Internal
    public List<AppendPart> parts()
    {
        return parts;
    }
}
