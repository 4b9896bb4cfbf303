// SPDX-License-Identifier: Apache-2.0
package io.synod.journal.oldformats;

/**
 * Formats 1 and 3 of a backup file, which releases up to 1.1.0 wrote for a log without subjects. Both have the current
 * layout. Format 1 has no skipped lines, and zeros for their length and checksum.
 */
public final class OldBackups
{
    private OldBackups()
    {
    }

    public static boolean isOldFormat(final int format)
    {
        return format == 1 || format == 3;
    }
}
