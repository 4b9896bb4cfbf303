// SPDX-License-Identifier: Apache-2.0
package io.synod.tools.cli;

import java.io.PrintWriter;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.StringJoiner;

/** Formats what commands print: tables, and bytes as readable text that stays on one line. */
public final class CommandText
{
    private static final HexFormat ESCAPES = HexFormat.of().withPrefix("\\x");

    private CommandText()
    {
    }

    /** The bytes as UTF-8 text; null if they are not UTF-8. */
    public static String textOf(final byte... bytes)
    {
        try
        {
            return StandardCharsets.UTF_8.newDecoder().decode(ByteBuffer.wrap(bytes)).toString();
        }
        catch (final CharacterCodingException ex)
        {
            return null;
        }
    }

    /** Replaces each unprintable byte with {@code \xNN}, and doubles each backslash. */
    public static String escaped(final byte... bytes)
    {
        final String text = textOf(bytes);
        final StringBuilder escaped = new StringBuilder(bytes.length + 16);
        if (text == null)
        {
            for (final byte b : bytes)
            {
                if (b >= ' ' && b < 0x7F)
                {
                    append(escaped, b, true);
                }
                else
                {
                    ESCAPES.formatHex(escaped, new byte[]{b});
                }
            }
        }
        else
        {
            text.codePoints().forEach(point -> append(escaped, point, !Character.isISOControl(point)));
        }
        return escaped.toString();
    }

    private static void append(final StringBuilder escaped, final int point, final boolean isShown)
    {
        if (point == '\\')
        {
            escaped.append("\\\\");
        }
        else if (isShown)
        {
            escaped.appendCodePoint(point);
        }
        else
        {
            ESCAPES.formatHex(escaped, Character.toString(point).getBytes(StandardCharsets.UTF_8));
        }
    }

    /** Prints a name and a value, so that the values of consecutive lines are aligned. */
    public static void printField(final PrintWriter out, final String name, final Object value)
    {
        out.println(String.format("%-16s %s", name, value));
    }

    /** The name of a constant, in lower case. */
    public static String wordOf(final Enum<?> constant)
    {
        return constant.name().toLowerCase(Locale.ROOT);
    }

    /** Lays out rows as a table. A column is right-aligned if {@code alignment} has {@code >} at its index. */
    public static List<String> table(final List<List<String>> rows, final String alignment)
    {
        final StringJoiner format = new StringJoiner("  ");
        for (int i = 0; i < rows.get(0).size(); i++)
        {
            final int column = i;
            final int width = rows.stream().mapToInt(row -> row.get(column).length()).max().orElseThrow();
            format.add((alignment.startsWith(">", column) ? "%" : "%-") + width + "s");
        }
        return rows.stream().map(row -> String.format(format.toString(), row.toArray()).stripTrailing()).toList();
    }
}
