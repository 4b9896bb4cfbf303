// SPDX-License-Identifier: Apache-2.0
package io.synod.tools.cli;

import java.nio.charset.StandardCharsets;
import java.util.stream.IntStream;

/**
 * Recognizes UTF-16 input by its first line, so that it can be rejected. Splitting such input at LF bytes would store a
 * stray zero byte in each line. A zero byte alone does not prove UTF-16, because commands may be binary.
 */
final class Utf16
{
    /** The placeholder for a byte that has not arrived. */
    static final int UNKNOWN = -1;

    private Utf16()
    {
    }

    /**
     * Returns whether the input is UTF-16.
     *
     * @param line        the bytes before the first LF.
     * @param hasLineFeed false if the input ended without an LF.
     * @param next        the byte after the LF, or {@link #UNKNOWN}.
     */
    static boolean isFirstLine(final byte[] line, final boolean hasLineFeed, final int next)
    {
        if (hasMark(line) && IntStream.range(2, line.length).anyMatch(i -> line[i] == 0))
        {
            return true;
        }
        if (line.length % 2 == 1)
        {
            return hasLineFeed && line[line.length - 1] == 0 && isText(line, true);
        }
        if (next != UNKNOWN)
        {
            return next == 0 && isText(line, false);
        }
        // UTF-16LE would have a zero after the LF, but that byte has not arrived. So recognize only Latin text, in
        // which every second byte is zero.
        return line.length >= 4 && (isLatin(line, false) || (!hasLineFeed && isLatin(line, true)));
    }

    /** The iconv name of the encoding of a line that was recognized as UTF-16. */
    static String encodingOf(final byte[] line)
    {
        if (hasMark(line))
        {
            return "UTF-16";
        }
        return line.length % 2 == 1 || (line.length > 0 && isLatin(line, true)) ? "UTF-16BE" : "UTF-16LE";
    }

    private static boolean hasMark(final byte[] line)
    {
        final int mark = line.length < 2 ? 0 : (line[0] & 0xFF) << 8 | (line[1] & 0xFF);
        return mark == 0xFEFF || mark == 0xFFFE;
    }

    /**
     * Whether the line is printable as UTF-16 but not as UTF-8. The second test is needed because two ASCII letters,
     * read as UTF-16, also form a Chinese character.
     */
    private static boolean isText(final byte[] line, final boolean isBigEndian)
    {
        final int length = line.length & ~1;
        return isPrintable(decode(line, isBigEndian)) &&
            (length == 0 || !isPrintable(new String(line, 0, length, StandardCharsets.UTF_8)));
    }

    private static boolean isLatin(final byte[] line, final boolean isBigEndian)
    {
        final String text = decode(line, isBigEndian);
        return isPrintable(text) && text.chars().allMatch(letter -> letter <= 0xFF);
    }

    private static String decode(final byte[] line, final boolean isBigEndian)
    {
        return new String(
            line, 0, line.length & ~1, isBigEndian ? StandardCharsets.UTF_16BE : StandardCharsets.UTF_16LE);
    }

    private static boolean isPrintable(final String text)
    {
        return text.codePoints().allMatch(point -> point == '\t' || point == '\r' ||
            (point != 0xFFFD && Character.isDefined(point) && !Character.isISOControl(point)));
    }
}
