// SPDX-License-Identifier: Apache-2.0
package io.synod.soak.procedures;

import io.synod.soak.cluster.Member;
import io.synod.soak.rig.Rig;

/** Reloads the members' options, and takes snapshots for later restarts, moves and backups to start from. */
final class TakeSnapshots implements Procedure
{
    @Override
    public boolean isFault()
    {
        return false;
    }

    @Override
    public void apply(final Rig rig) throws Exception
    {
        for (final Member member : rig.cluster().members())
        {
            member.configure("retention.snapshotInterval=" + (1 + rig.random().nextInt(4)) + "m");
            rig.shell().require("kill", "-HUP", Long.toString(member.process().process().pid()));
        }
        rig.synod("snapshot take --timeout 60s");
    }
}
