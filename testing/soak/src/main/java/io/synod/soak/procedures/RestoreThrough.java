// SPDX-License-Identifier: Apache-2.0
package io.synod.soak.procedures;

import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

import io.synod.soak.ledger.Loss;
import io.synod.soak.rig.Rig;

/** Undoes the last seconds of one named log: restores a backup with {@code --through} for that log. */
final class RestoreThrough extends Restore
{
    private static final String LOG = "settings";
    private static final Pattern RANGE =
        Pattern.compile("(?m)^  " + LOG + ": ends at \\d+; --through can be from (\\d+) to (\\d+)$");

    private long mistakeNs;
    /** The records that are sent after this time are beyond the restored end. */
    private long goneNs;
    /** The sequence number of the last command that the restore should keep. */
    private long lastGood;

    @Override
    void beforeBackup(final Rig rig) throws Exception
    {
        // Find the log's current end by backing it up. A backup contains every command acknowledged before it began.
        final String mark = rig.newName("mark");
        mistakeNs = System.nanoTime();
        rig.synod("backup --timeout 60s --log " + LOG + " " + mark);
        goneNs = System.nanoTime();
        lastGood = Long.parseLong(rangeIn(rig.cluster().local("restore --check " + mark).orThrow()).group(2));
        rig.idle(2, 4);
    }

    private static MatchResult rangeIn(final String check)
    {
        return RANGE.matcher(check).results().findFirst()
            .orElseThrow(() -> new IllegalStateException("there is no range for " + LOG + " in:\n" + check));
    }

    /**
     * Returns the {@code --through} option. It names {@code lastGood}, unless the backup's snapshot is newer; in that
     * case it names the earliest point that can be restored.
     */
    @Override
    String restoreOptions(final String check)
    {
        final long first = Long.parseLong(rangeIn(check).group(1));
        goneNs = first > lastGood ? Loss.NEVER : goneNs;
        return " --through " + LOG + "=" + Math.max(lastGood, first);
    }

    @Override
    void onRestored(final Rig rig, final long cutNs)
    {
        rig.ledger().announce(Loss.rollback(List.of(LOG), mistakeNs, goneNs, cutNs));
    }
}
