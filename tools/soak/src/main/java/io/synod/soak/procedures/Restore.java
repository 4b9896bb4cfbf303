// SPDX-License-Identifier: Apache-2.0
package io.synod.soak.procedures;

import io.synod.soak.cluster.Member;
import io.synod.soak.rig.Rig;

/** Takes a backup under load, and restores it a few seconds later, as docs/operating/backup.md says. */
class Restore implements Procedure
{
    @Override
    public final void apply(final Rig rig) throws Exception
    {
        final String backup = rig.newName("backup");
        final long backupNs = System.nanoTime();
        rig.insist("backup " + backup);
        rig.cluster().local("restore --check " + backup).orThrow();
        rig.idle(2, 6);
        endCluster(rig);
        final long stoppedNs = System.nanoTime();
        for (final Member member : rig.cluster().members())
        {
            member.loseData();
            rig.cluster().local("restore " + backup + " --config " + member.configure()).orThrow();
        }
        rig.onRestored(backupNs, stoppedNs);
        rig.cluster().startAll();
    }

    /** Leaves no member running. */
    void endCluster(final Rig rig) throws Exception
    {
        rig.cluster().members().forEach(member -> member.process().terminate());
        rig.cluster().members().forEach(Member::stop);
    }
}
