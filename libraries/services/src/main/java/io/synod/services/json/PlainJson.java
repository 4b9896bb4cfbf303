// SPDX-License-Identifier: Apache-2.0
package io.synod.services.json;

import java.nio.charset.StandardCharsets;

/**
 * Reads the JSON that most calls consist of: integers and ASCII strings, without spaces or escapes. Creating one of
 * Jackson's parsers takes longer than such a call. A caller falls back to Jackson for anything that this does not
 * match.
 */
public final class PlainJson
{
    /** More digits could overflow. */
    private static final int MAX_DIGITS = 18;

    private final byte[] bytes;
    private final int limit;
    private int at;

    public PlainJson(final byte[] bytes, final int length)
    {
        this.bytes = bytes;
        limit = length;
    }

    /** Skips ASCII text if it comes next, and returns whether it does. */
    public boolean skip(final String text)
    {
        if (limit - at < text.length())
        {
            return false;
        }
        for (int i = 0; i < text.length(); i++)
        {
            if (bytes[at + i] != text.charAt(i))
            {
                return false;
            }
        }
        at += text.length();
        return true;
    }

    /** Whether exactly this text remains. */
    public boolean endsWith(final String text)
    {
        return limit - at == text.length() && skip(text);
    }

    /** Reads a {@code String}, {@code long} or {@code int}. Returns null for another type, or if it does not match. */
    public Object read(final Class<?> type)
    {
        if (type == String.class)
        {
            return readString();
        }
        final Long number = type == long.class || type == int.class ? readLong() : null;
        if (number == null || type == long.class)
        {
            return number;
        }
        return number == number.intValue() ? (Object)number.intValue() : null;
    }

    /** Returns null if no plain string comes next. */
    public String readString()
    {
        if (!skip("\""))
        {
            return null;
        }
        final int from = at;
        while (at < limit && bytes[at] >= ' ' && bytes[at] != '"' && bytes[at] != '\\')
        {
            at++;
        }
        final int length = at - from;
        return skip("\"") ? new String(bytes, from, length, StandardCharsets.ISO_8859_1) : null;
    }

    /** Returns null if no integer comes next. The caller must check that a delimiter follows. */
    public Long readLong()
    {
        final int sign = skip("-") ? -1 : 1;
        final int from = at;
        long value = 0;
        while (at < limit && at - from < MAX_DIGITS && bytes[at] >= '0' && bytes[at] <= '9')
        {
            value = 10 * value + bytes[at++] - '0';
        }
        return at == from || at - from > 1 && bytes[from] == '0' ? null : (Long)(sign * value);
    }
}
