// SPDX-License-Identifier: Apache-2.0
package io.synod.soak.procedures;

import io.synod.soak.cluster.Member;
import io.synod.soak.rig.Rig;

/** Takes a backup under load, and restores it a few seconds later, as described in docs/operating/backup.md. */
class Restore implements Procedure
{
    @Override
    public final void apply(final Rig rig) throws Exception
    {
        final String backup = rig.newName("backup");
        beforeBackup(rig);
        final long backupNs = System.nanoTime();
        backUp(rig, backup);
        final String options = restoreOptions(rig.cluster().local("restore --check " + backup).orThrow());
        rig.idle(2, 6);
        endCluster(rig);
        final long stoppedNs = System.nanoTime();
        for (final Member member : rig.cluster().members())
        {
            member.disk().erase();
            rig.cluster().local("restore " + backup + options + " --config " + member.configure()).orThrow();
        }
        rig.onRestored(backupNs, stoppedNs);
        onRestored(rig, stoppedNs);
        rig.cluster().startAll();
    }

    void beforeBackup(final Rig rig) throws Exception
    {
        // By default, nothing needs to be prepared.
    }

    /** Repeats the backup until it is complete. Each attempt replaces the incomplete backup of the one before. */
    void backUp(final Rig rig, final String backup) throws Exception
    {
        rig.synodUntilDone("backup --replace " + backup);
    }

    /** Derives further restore options from the output of {@code restore --check}. Each option starts with a space. */
    String restoreOptions(final String check)
    {
        return "";
    }

    void onRestored(final Rig rig, final long stoppedNs)
    {
        // By default, only the records after the backup are lost, and the ledger already permits that loss.
    }

    /** Shuts the cluster down before the restore. Must leave no member running. */
    void endCluster(final Rig rig) throws Exception
    {
        rig.cluster().members().forEach(member -> member.process().terminate());
        rig.cluster().members().forEach(Member::stop);
    }
}
