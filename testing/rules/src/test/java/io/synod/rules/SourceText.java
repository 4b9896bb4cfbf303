// SPDX-License-Identifier: Apache-2.0
package io.synod.rules;

import java.util.Map;
import java.util.TreeMap;

/**
 * Java text with some of its parts blanked out by spaces. Lines and columns stay where they were, so that a finding in
 * the blanked text has the line number of the original.
 */
final class SourceText
{
    private final String text;
    private final boolean keepsComments;
    private final StringBuilder result;
    private final Map<Integer, String> strings = new TreeMap<>();
    private int at;

    private SourceText(final String text, final boolean keepsComments)
    {
        this.text = text;
        this.keepsComments = keepsComments;
        this.result = new StringBuilder(text.length());
    }

    /** Only what the compiler acts on: comments, strings and characters are blank. */
    static String codeOf(final String text)
    {
        return new SourceText(text, false).scan();
    }

    /** Code and comments; strings and characters are blank. */
    static String codeAndCommentsOf(final String text)
    {
        return new SourceText(text, true).scan();
    }

    /** The string literals by their offsets, without their quotes. */
    static Map<Integer, String> stringsOf(final String text)
    {
        final SourceText source = new SourceText(text, false);
        source.scan();
        return source.strings;
    }

    private String scan()
    {
        while (at < text.length())
        {
            if (!mayBeginCommentOrLiteral(at))
            {
                takeCode();
            }
            else if (text.startsWith("//", at))
            {
                take(endOf("\n", at + 2, 0), keepsComments);
            }
            else if (text.startsWith("/*", at))
            {
                take(endOf("*/", at + 2, 2), keepsComments);
            }
            else if (text.startsWith("\"\"\"", at))
            {
                takeLiteral("\"\"\"");
            }
            else if (text.charAt(at) == '"' || text.charAt(at) == '\'')
            {
                takeLiteral(text.substring(at, at + 1));
            }
            else
            {
                take(at + 1, true);
            }
        }
        return result.toString();
    }

    private boolean mayBeginCommentOrLiteral(final int index)
    {
        final char c = text.charAt(index);
        return c == '/' || c == '"' || c == '\'';
    }

    private void takeCode()
    {
        final int from = at;
        while (at < text.length() && !mayBeginCommentOrLiteral(at))
        {
            at++;
        }
        result.append(text.substring(from, at));
    }

    private void takeLiteral(final String quote)
    {
        final int end = endOfLiteral(quote);
        if (!"'".equals(quote) && end - at >= 2 * quote.length())
        {
            strings.put(at, text.substring(at + quote.length(), end - quote.length()));
        }
        take(end, false);
    }

    private int endOf(final String mark, final int from, final int lengthOfMark)
    {
        final int found = text.indexOf(mark, from);
        return found < 0 ? text.length() : found + lengthOfMark;
    }

    private int endOfLiteral(final String quote)
    {
        int end = at + quote.length();
        while (end < text.length() && !text.startsWith(quote, end))
        {
            end += text.charAt(end) == '\\' ? 2 : 1;
        }
        return Math.min(text.length(), end + quote.length());
    }

    private void take(final int limit, final boolean isKept)
    {
        for (; at < limit; at++)
        {
            final char c = text.charAt(at);
            result.append(isKept || c == '\n' ? c : ' ');
        }
    }
}
