// SPDX-License-Identifier: Apache-2.0
package io.synod.catalog;

import java.util.Objects;

import io.synod.NamedLogs;

/** The rules for the names of logs. */
public final class LogNames
{
    private static final int MAX_SHOWN_LENGTH = 60;

    private LogNames()
    {
    }

    /**
     * Returns the name if a log can have it.
     *
     * @throws IllegalArgumentException otherwise.
     */
    public static String check(final String name)
    {
        if (!isValid(Objects.requireNonNull(name, "name must not be null")))
        {
            throw new IllegalArgumentException("'" + printable(name, MAX_SHOWN_LENGTH) + "' is not a valid log name: " +
                "use 1 to " + NamedLogs.MAX_NAME_LENGTH + " ASCII letters, digits, '.', '_', '-' and '/', with a " +
                "letter or digit at the start and after each '/'");
        }
        return name;
    }

    static boolean isValid(final String name)
    {
        return !name.isEmpty() && !name.endsWith("/") && isPrefix(name);
    }

    /** Returns whether some valid name starts with a text. */
    static boolean isPrefix(final String text)
    {
        if (text.length() > NamedLogs.MAX_NAME_LENGTH)
        {
            return false;
        }
        boolean isPartStart = true;
        for (int i = 0; i < text.length(); i++)
        {
            final char c = text.charAt(i);
            final boolean isAlphanumeric = c < 128 && Character.isLetterOrDigit(c);
            if (!isAlphanumeric && (isPartStart || "._-/".indexOf(c) < 0))
            {
                return false;
            }
            isPartStart = c == '/';
        }
        return true;
    }

    /** Shortens a text, and replaces the characters that could control a terminal. */
    static String printable(final String text, final int maxLength)
    {
        final String shown = text.length() > maxLength ? text.substring(0, maxLength) + "..." : text;
        return shown.replaceAll("[^ -~]", "?");
    }
}
