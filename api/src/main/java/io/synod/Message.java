// SPDX-License-Identifier: Apache-2.0
package io.synod;

import java.time.Instant;
import java.util.Objects;

import org.agrona.DirectBuffer;

import io.synod.support.Buffers;
import io.synod.support.SubjectBuffer;

/**
 * A decoded command. Unlike a {@link CommandHandler}'s buffer, it may be kept and passed to other threads.
 *
 * @param sequence  the command's position in the log.
 * @param timeNs    replicated time in nanoseconds since the Unix epoch; it never decreases along the log.
 * @param sessionId the session of the client that appended the command.
 * @param value     the result of {@link Codec#decode}.
 * @param <T>       the type of the value.
 */
public record Message<T>(long sequence, long timeNs, long sessionId, T value)
{
    /**
     * Decodes a command. The parameters after the codec are those of {@link CommandHandler#onCommand}.
     *
     * @param <T> the type of the value.
     * @return a message that does not refer to the buffer.
     * @throws DecodingException if the codec throws an exception or returns null.
     */
    public static <T> Message<T> decode(
        final Codec<T> codec,
        final long sequence,
        final long timeNs,
        final long sessionId,
        final DirectBuffer buffer,
        final int offset,
        final int length)
    {
        final T value;
        try
        {
            value = codec.decode(Buffers.copy(buffer, offset, length));
        }
        catch (final Exception ex)
        {
            if (ex instanceof InterruptedException)
            {
                Thread.currentThread().interrupt();
            }
            throw new DecodingException(sequence, Buffers.copy(buffer, offset, length), ex);
        }
        if (value == null)
        {
            throw new DecodingException(
                sequence, Buffers.copy(buffer, offset, length), new NullPointerException("the codec returned null"));
        }
        final DirectBuffer subject = SubjectBuffer.subjectOf(buffer);
        return new Message<>(sequence, timeNs, sessionId, subject.capacity() == 0 ? value :
            withSubject(value, subject.getStringWithoutLengthUtf8(0, subject.capacity())));
    }

    /** A fifth component would break the record patterns of applications, so the subject is stored with the value. */
    private record WithSubject(Object value, String subject)
    {
    }

    @SuppressWarnings({"unchecked", "TypeParameterUnusedInFormals"}) // Only value() reads the component as a T.
    private static <T> T withSubject(final Object value, final String subject)
    {
        return (T)new WithSubject(value, subject);
    }

    /** Returns the result of {@link Codec#decode}. */
    @SuppressWarnings("unchecked") // See withSubject.
    @Override
    public T value()
    {
        return value instanceof WithSubject both ? (T)both.value : value;
    }

    /**
     * Returns the command's {@linkplain Append subject}; an empty string if it has none. It is no component of the
     * record, so {@link #equals} ignores it.
     */
    public String subject()
    {
        return value instanceof WithSubject both ? both.subject : "";
    }

    /** Returns {@link #timeNs} as an instant. */
    public Instant time()
    {
        return Instant.ofEpochSecond(0, timeNs);
    }

    /**
     * Returns the position after this command. Store it with the command's effects, and resume with {@link
     * Start#position(LogPosition)}.
     *
     * @param log the log or view that delivered this message.
     */
    public LogPosition position(final OrderedLog log)
    {
        return LogPosition.after(log, sequence, timeNs);
    }

    @Override
    public boolean equals(final Object other)
    {
        return other instanceof Message<?> that && sequence == that.sequence && timeNs == that.timeNs &&
            sessionId == that.sessionId && Objects.equals(value(), that.value());
    }

    @Override
    public int hashCode()
    {
        return Objects.hash(sequence, timeNs, sessionId, value());
    }

    @Override
    public String toString()
    {
        return "Message[sequence=" + sequence + ", timeNs=" + timeNs + ", sessionId=" + sessionId +
            (subject().isEmpty() ? "" : ", subject=" + subject()) + ", value=" + value() + "]";
    }
}
