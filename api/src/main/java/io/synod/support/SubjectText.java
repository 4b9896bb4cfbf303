// SPDX-License-Identifier: Apache-2.0
package io.synod.support;

import java.nio.charset.StandardCharsets;
import java.util.Locale;
import java.util.Objects;

import org.agrona.DirectBuffer;
import org.agrona.MutableDirectBuffer;

/** The rule for subjects, and their UTF-8 form. Only the messages of exceptions allocate. */
public final class SubjectText
{
    public static final int MAX_LENGTH = 255;

    private static final String RULE =
        "a subject has 1 to " + MAX_LENGTH + " bytes of UTF-8, and contains no control character and no '*'";
    private static final int[] LEAST_OF_LENGTH = {0, 0, 0x80, 0x800, 0x10000};

    private SubjectText()
    {
    }

    /** Returns the bytes of a subject. Throws {@link IllegalArgumentException} with the rule if it is invalid. */
    public static byte[] bytesOf(final String subject)
    {
        if (!isPlain(subject))
        {
            check(subject);
        }
        return subject.getBytes(StandardCharsets.UTF_8);
    }

    /** Writes a subject, and returns its length. Throws like {@link #bytesOf}. */
    public static int put(final CharSequence subject, final MutableDirectBuffer into, final int offset)
    {
        if (isPlain(subject))
        {
            return into.putStringWithoutLengthAscii(offset, subject);
        }
        check(subject);
        int at = offset;
        int i = 0;
        while (i < subject.length())
        {
            final int point = Character.codePointAt(subject, i);
            final int length = lengthOf(point);
            into.putByte(at++, (byte)(length == 1 ? point : 0xf00 >> length | point >> 6 * (length - 1)));
            for (int shift = 6 * (length - 2); shift >= 0; shift -= 6)
            {
                into.putByte(at++, (byte)(0x80 | point >> shift & 0x3f));
            }
            i += Character.charCount(point);
        }
        return at - offset;
    }

    /** Whether a subject is valid and all ASCII, as most are. */
    private static boolean isPlain(final CharSequence subject)
    {
        final int length = Objects.requireNonNull(subject, "subject must not be null").length();
        boolean isPlain = length >= 1 && length <= MAX_LENGTH;
        for (int i = 0; i < length && isPlain; i++)
        {
            isPlain = isPlain(subject.charAt(i));
        }
        return isPlain;
    }

    private static boolean isPlain(final int character)
    {
        return character >= ' ' && character <= '~' && character != '*';
    }

    private static void check(final CharSequence subject)
    {
        if (subject.length() == 0)
        {
            throw invalid("is empty");
        }
        int length = 0;
        int i = 0;
        while (i < subject.length())
        {
            final int point = Character.codePointAt(subject, i);
            if (!isAllowed(point))
            {
                throw invalid(String.format(Locale.ROOT, "has the character U+%04X at index %d", point, i));
            }
            length += lengthOf(point);
            if (length > MAX_LENGTH)
            {
                throw invalid("is too long");
            }
            i += Character.charCount(point);
        }
    }

    private static IllegalArgumentException invalid(final String problem)
    {
        return new IllegalArgumentException("the subject " + problem + ": " + RULE);
    }

    /** Whether bytes from the network are a subject. */
    public static boolean isValid(final DirectBuffer buffer, final int offset, final int length)
    {
        final int limit = offset + length;
        int at = offset;
        while (at < limit && isPlain(buffer.getByte(at)))
        {
            at++;
        }
        while (at < limit)
        {
            final int first = buffer.getByte(at++) & 0xff;
            final int size = Integer.numberOfLeadingZeros(~(first << 24));
            if (size == 1 || size > 4 || at + size - 1 > limit)
            {
                return false;
            }
            int point = first & 0x7f >> size;
            for (int i = 1; i < size; i++)
            {
                final int next = buffer.getByte(at++);
                if ((next & 0xc0) != 0x80)
                {
                    return false;
                }
                point = point << 6 | next & 0x3f;
            }
            if (point < LEAST_OF_LENGTH[size] || !isAllowed(point))
            {
                return false;
            }
        }
        return length >= 1 && length <= MAX_LENGTH;
    }

    private static boolean isAllowed(final int point)
    {
        final boolean isSurrogate = point >= Character.MIN_SURROGATE && point <= Character.MAX_SURROGATE;
        return point != '*' && !Character.isISOControl(point) && !isSurrogate && point <= Character.MAX_CODE_POINT;
    }

    private static int lengthOf(final int point)
    {
        return point < 0x80 ? 1 : point < 0x800 ? 2 : point < 0x10000 ? 3 : 4;
    }
}
