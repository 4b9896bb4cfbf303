// SPDX-License-Identifier: Apache-2.0
package io.synod.tools.cli;

import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.CodingErrorAction;
import java.nio.charset.StandardCharsets;

import org.agrona.DirectBuffer;

/** Formats a command as readable text. Other bytes are escaped, so that a command stays on one line. */
public final class CommandText
{
    private CommandText()
    {
    }

    public static byte[] bytes(final DirectBuffer buffer, final int offset, final int length)
    {
        final byte[] bytes = new byte[length];
        buffer.getBytes(offset, bytes);
        return bytes;
    }

    /** The bytes as UTF-8 text; null if they are not UTF-8. */
    public static String textOf(final byte... bytes)
    {
        try
        {
            return StandardCharsets.UTF_8.newDecoder()
                .onMalformedInput(CodingErrorAction.REPORT)
                .onUnmappableCharacter(CodingErrorAction.REPORT)
                .decode(ByteBuffer.wrap(bytes)).toString();
        }
        catch (final CharacterCodingException ex)
        {
            return null;
        }
    }

    /** Replaces each byte that cannot be printed by {@code \xNN}, and each backslash by two. */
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
                    escaped.append(String.format("\\x%02x", b));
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
            for (final byte b : Character.toString(point).getBytes(StandardCharsets.UTF_8))
            {
                escaped.append(String.format("\\x%02x", b));
            }
        }
    }
}
