// SPDX-License-Identifier: Apache-2.0
package io.synod.client.catalog;

import java.util.Objects;

import io.synod.NamedLogs;
import io.synod.support.Names;

/** The rules for the names of logs. */
public final class LogNames
{
    private static final int MAX_SHOWN_LENGTH = 60;

    private LogNames()
    {
    }

    /** Returns the name if a log can have it, and otherwise throws {@link IllegalArgumentException}. */
    public static String check(final String name)
    {
        if (!Names.isPath(Objects.requireNonNull(name, "name must not be null"), NamedLogs.MAX_NAME_LENGTH))
        {
            throw new IllegalArgumentException("'" + printable(name, MAX_SHOWN_LENGTH) + "' is not a valid log name: " +
                "use 1 to " + NamedLogs.MAX_NAME_LENGTH + " ASCII letters, digits, '.', '_', '-' and '/', with a " +
                "letter or digit at the start and after each '/'");
        }
        return name;
    }

    /** Shortens a text, and replaces the characters that could control a terminal. */
    public static String printable(final String text, final int maxLength)
    {
        final String shown = text.length() > maxLength ? text.substring(0, maxLength) + "..." : text;
        return shown.replaceAll("[^ -~]", "?");
    }
}
