// SPDX-License-Identifier: Apache-2.0
package io.synod.http;

import java.util.Collection;
import java.util.Map;

/** Writes JSON. Maps keep their order. */
public final class Json
{
    private Json()
    {
    }

    /** The text of a map with names, a collection, a string, a number, a boolean or null. */
    public static String of(final Object value)
    {
        final StringBuilder text = new StringBuilder();
        write(value, text);
        return text.toString();
    }

    private static void write(final Object value, final StringBuilder text)
    {
        if (value instanceof Map<?, ?> map)
        {
            text.append('{');
            map.forEach((name, member) ->
            {
                text.append(text.charAt(text.length() - 1) == '{' ? "" : ",");
                write(name, text);
                text.append(':');
                write(member, text);
            });
            text.append('}');
        }
        else if (value instanceof Collection<?> all)
        {
            text.append('[');
            for (final Object member : all)
            {
                text.append(text.charAt(text.length() - 1) == '[' ? "" : ",");
                write(member, text);
            }
            text.append(']');
        }
        else if (value instanceof String string)
        {
            text.append('"');
            string.chars().forEach(c -> text.append(
                c < ' ' || c == '"' || c == '\\' ? String.format("\\u%04x", c) : String.valueOf((char)c)));
            text.append('"');
        }
        else
        {
            text.append(value);
        }
    }
}
