// SPDX-License-Identifier: Apache-2.0
package io.synod.testkit;

/**
 * How often a test repeats its work. {@code -Dsynod.long=true} selects the long form of the tests, and
 * {@code -Dsynod.longPercent=N} scales its seeds, faults and rounds.
 */
public final class LongForm
{
    private LongForm()
    {
    }

    /** Returns {@code usual}, or in the long form that number plus the selected share of the way to {@code whole}. */
    public static int count(final int usual, final int whole)
    {
        return Boolean.getBoolean("synod.long") ?
            usual + Math.toIntExact(((long)(whole - usual) * percent() + 99) / 100) : usual;
    }

    /** Returns whether less than the whole long form was selected. */
    public static boolean isShortened()
    {
        return percent() < 100;
    }

    private static int percent()
    {
        final String text = System.getProperty("synod.longPercent", "100");
        if (!text.matches("[1-9][0-9]{0,3}"))
        {
            throw new IllegalArgumentException("synod.longPercent must be a number from 1 to 9999, not " + text);
        }
        return Integer.parseInt(text);
    }
}
