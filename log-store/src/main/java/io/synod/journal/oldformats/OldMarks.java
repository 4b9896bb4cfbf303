// SPDX-License-Identifier: Apache-2.0
package io.synod.journal.oldformats;

/**
 * Formats 1 to 6 of a journal's file {@code mark}. Releases up to 1.1.0 raised the number with the first use of a
 * feature: 2 for truncation, 3 for a restore, 4 for producers, 5 for versions, and 6 for subjects. Only format 1 has
 * another layout: it lacks the position of the first segment.
 */
public final class OldMarks
{
    /** Where format 1 has its checksum. */
    public static final int SHORT_CHECKSUM_OFFSET = 48;

    private static final int SHORT_FORMAT = 1;
    private static final int FIRST_LONG_FORMAT = 2;

    private OldMarks()
    {
    }

    public static boolean isShort(final int format)
    {
        return format == SHORT_FORMAT;
    }

    /** The lowest format that says the same as this one, in the current layout. */
    public static int withCurrentLayout(final int format)
    {
        return Math.max(format, FIRST_LONG_FORMAT);
    }
}
