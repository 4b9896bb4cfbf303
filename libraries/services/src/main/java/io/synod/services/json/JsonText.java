// SPDX-License-Identifier: Apache-2.0
package io.synod.services.json;

import java.nio.charset.StandardCharsets;
import java.util.regex.Pattern;

/**
 * Prepares JSON for Jackson's parser. Jackson writes an unpaired surrogate as an escape, but some of its versions
 * reject that escape in a map's key. All accept the character itself.
 */
public final class JsonText
{
    /** Also matches an escaped backslash, so that its second half starts no escape. */
    private static final Pattern ESCAPE = Pattern.compile("\\\\(?:\\\\|u([dD][89a-fA-F]\\p{XDigit}{2}))");
    private static final int MAX_NAME_LENGTH = 100;

    private JsonText()
    {
    }

    public static String decode(final byte[] json, final int offset, final int length)
    {
        return unescapeSurrogates(new String(json, offset, length, StandardCharsets.UTF_8));
    }

    public static String unescapeSurrogates(final String json)
    {
        return json.indexOf('\\') < 0 ? json : ESCAPE.matcher(json).replaceAll(
            match -> match.group(1) == null ? "$0" : String.valueOf((char)Integer.parseInt(match.group(1), 16)));
    }

    /** Shortens a name from a request, for a message. */
    public static String abridged(final String name)
    {
        return name.length() > MAX_NAME_LENGTH ? name.substring(0, MAX_NAME_LENGTH) + "..." : name;
    }
}
