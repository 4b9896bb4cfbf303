// SPDX-License-Identifier: Apache-2.0
package io.synod.protocol;

import org.agrona.DirectBuffer;
import org.agrona.MutableDirectBuffer;

import io.synod.annotation.Internal;

import static java.nio.ByteOrder.LITTLE_ENDIAN;

/**
 * The layout of a command with a subject or a condition, in a request. Methods take the index of its end.
 *
 * <pre>
 *   command ... | subject ... | timeNs(8), optional | sequence(8) | condition(1) | subjectLength(1)
 * </pre>
 * Numbers are little-endian. The time is that of the command with the condition's sequence, as the writer has read it.
 * A flag in the condition's byte says whether it is there. Members of 1.1.0 reject that flag.
 */
@Internal
public final class TaggedCommand
{
    public static final int TRAILER_LENGTH = 10;

    public static final int ALWAYS = 0;
    public static final int UNLESS_SUBJECT_AFTER = 1;
    public static final int UNLESS_ANY_AFTER = 2;

    private static final int HAS_TIME = 0x80;
    private static final int CONDITION_MASK = HAS_TIME - 1;

    private TaggedCommand()
    {
    }

    /** Writes the trailer after the subject, and returns the end. */
    public static int putTrailer(
        final MutableDirectBuffer buffer,
        final int index,
        final int subjectLength,
        final int condition,
        final long sequence)
    {
        buffer.putLong(index, sequence, LITTLE_ENDIAN);
        buffer.putByte(index + Long.BYTES, (byte)condition);
        buffer.putByte(index + Long.BYTES + 1, (byte)subjectLength);
        return index + TRAILER_LENGTH;
    }

    /** As {@link #putTrailer}, with the time of the command that has this sequence. */
    public static int putTimedTrailer(
        final MutableDirectBuffer buffer,
        final int index,
        final int subjectLength,
        final int condition,
        final long sequence,
        final long timeNs)
    {
        buffer.putLong(index, timeNs, LITTLE_ENDIAN);
        return putTrailer(buffer, index + Long.BYTES, subjectLength, condition | HAS_TIME, sequence);
    }

    /** The length of all that follows the subject. */
    public static int trailerLength(final DirectBuffer buffer, final int end)
    {
        return hasTime(buffer, end) ? Long.BYTES + TRAILER_LENGTH : TRAILER_LENGTH;
    }

    public static boolean hasTime(final DirectBuffer buffer, final int end)
    {
        return (buffer.getByte(end - 2) & HAS_TIME) != 0;
    }

    /** Only for a command that {@link #hasTime}. */
    public static long timeNs(final DirectBuffer buffer, final int end)
    {
        return buffer.getLong(end - TRAILER_LENGTH - Long.BYTES, LITTLE_ENDIAN);
    }

    public static int subjectLength(final DirectBuffer buffer, final int end)
    {
        return buffer.getByte(end - 1) & 0xff;
    }

    /** The length of all that follows the command. */
    public static int tagLength(final DirectBuffer buffer, final int end)
    {
        return subjectLength(buffer, end) + trailerLength(buffer, end);
    }

    public static int condition(final DirectBuffer buffer, final int end)
    {
        return buffer.getByte(end - 2) & CONDITION_MASK;
    }

    public static long sequence(final DirectBuffer buffer, final int end)
    {
        return buffer.getLong(end - TRAILER_LENGTH, LITTLE_ENDIAN);
    }

    /** Checks everything except the text of the subject. */
    public static boolean isWellFormed(final DirectBuffer buffer, final int end, final int length)
    {
        return length >= TRAILER_LENGTH && length >= tagLength(buffer, end) && sequence(buffer, end) >= 0 &&
            condition(buffer, end) <= UNLESS_ANY_AFTER &&
            (!hasTime(buffer, end) || condition(buffer, end) != ALWAYS && sequence(buffer, end) > 0) &&
            (condition(buffer, end) != UNLESS_SUBJECT_AFTER || subjectLength(buffer, end) > 0);
    }
}
