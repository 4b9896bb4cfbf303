// SPDX-License-Identifier: Apache-2.0
package io.synod.support;

/** The syntax of the names that users choose. */
public final class Names
{
    private static final int MAX_WORD_LENGTH = 64;

    private Names()
    {
    }

    /** Whether {@code text} has 1 to 64 ASCII letters, digits, '.', '_' or '-', and starts with a letter or digit. */
    public static boolean isWord(final String text)
    {
        return text.indexOf('/') < 0 && isPath(text, MAX_WORD_LENGTH);
    }

    /** Whether {@code text} consists of words of any length separated by '/', like the name of a log or topic. */
    public static boolean isPath(final String text, final int maxLength)
    {
        return !text.isEmpty() && !text.endsWith("/") && isPathPrefix(text, maxLength);
    }

    /** Whether {@code text} is a prefix of a valid path. */
    public static boolean isPathPrefix(final String text, final int maxLength)
    {
        if (text.length() > maxLength)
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
}
