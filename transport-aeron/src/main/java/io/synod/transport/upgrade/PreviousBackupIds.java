// SPDX-License-Identifier: Apache-2.0
package io.synod.transport.upgrade;

/** 1.1.0 has the kind of a backup request in the high bits of its id. Kinds are the codes of AskBackup's field. */
public final class PreviousBackupIds
{
    /** What each kind adds to an id: a copy, a provisional copy, a confirmation and a hold. The last two have no id. */
    private static final long[] MARKS = {0, 1L << 48, 1L << 49, (1L << 49) + 1};
    private static final int PROVISIONAL = 1;

    private PreviousBackupIds()
    {
    }

    public static long mark(final long backupId, final int kind)
    {
        return MARKS[kind] + backupId;
    }

    public static int kindOf(final long markedId)
    {
        for (int kind = PROVISIONAL + 1; kind < MARKS.length; kind++)
        {
            if (markedId == MARKS[kind])
            {
                return kind;
            }
        }
        return markedId > MARKS[PROVISIONAL] ? PROVISIONAL : 0;
    }

    /** The id that was passed to {@link #mark}. */
    public static long unmark(final long markedId)
    {
        return markedId - MARKS[kindOf(markedId)];
    }
}
