// SPDX-License-Identifier: Apache-2.0
package io.synod.options;

import java.util.Locale;

/** Finds the name that is most similar to a misspelled one. */
final class Spelling
{
    private static final double MIN_LIKENESS = 0.65;

    private Spelling()
    {
    }

    /** The most similar name; null if none is similar. */
    static String nearest(final String word, final Iterable<String> names)
    {
        String nearest = null;
        double best = MIN_LIKENESS;
        for (final String name : names)
        {
            final double likeness = likeness(word.toLowerCase(Locale.ROOT), name.toLowerCase(Locale.ROOT));
            if (likeness > best)
            {
                best = likeness;
                nearest = name;
            }
        }
        return nearest;
    }

    /**
     * Returns a similarity from 0 (no letter in common) to 1 (equal): twice the length of the longest common
     * subsequence, divided by the sum of both lengths. If {@code one} equals the part of {@code other} after the last
     * dot, the two count as equal.
     */
    private static double likeness(final String one, final String other)
    {
        final int[][] common = new int[one.length() + 1][other.length() + 1];
        for (int i = 1; i <= one.length(); i++)
        {
            for (int j = 1; j <= other.length(); j++)
            {
                common[i][j] = one.charAt(i - 1) == other.charAt(j - 1) ?
                    common[i - 1][j - 1] + 1 : Math.max(common[i - 1][j], common[i][j - 1]);
            }
        }
        final String name = other.substring(other.lastIndexOf('.') + 1);
        final int length = name.equals(one) ? name.length() : other.length();
        return 2.0 * common[one.length()][other.length()] / (one.length() + length);
    }
}
