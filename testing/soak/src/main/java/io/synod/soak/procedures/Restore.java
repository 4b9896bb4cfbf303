// SPDX-License-Identifier: Apache-2.0
package io.synod.soak.procedures;

import io.synod.soak.cluster.Member;
import io.synod.soak.ledger.Loss;
import io.synod.soak.rig.Rig;
import io.synod.soak.workloads.Parallel;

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
        final long backedUpNs = System.nanoTime();
        final String options = restoreOptions(rig.cluster().local("restore --check " + backup).orThrow());
        rig.idle(2, 6);
        endCluster(rig);
        restoreAll(rig, backup + options);
        final long cutNs = System.nanoTime();
        rig.ledger().announce(Loss.rollback(Loss.ALL_LOGS, backupNs, backedUpNs, cutNs));
        onRestored(rig, cutNs);
        rig.cluster().startAll();
    }

    /** Replaces the data of every member. None may be running. */
    static void restoreAll(final Rig rig, final String arguments) throws Exception
    {
        Parallel.forEach(rig.cluster().members(), member ->
        {
            member.disk().erase();
            rig.cluster().local("restore " + arguments + " --config " + member.configure()).orThrow();
        });
    }

    void beforeBackup(final Rig rig) throws Exception
    {
        // By default, nothing needs to be prepared.
    }

    void backUp(final Rig rig, final String backup) throws Exception
    {
        rig.synod("backup --timeout 60s " + backup);
    }

    /** Derives further restore options from the output of {@code restore --check}. Each option starts with a space. */
    String restoreOptions(final String check)
    {
        return "";
    }

    void onRestored(final Rig rig, final long cutNs)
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
