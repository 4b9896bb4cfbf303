// SPDX-License-Identifier: Apache-2.0
package io.synod.soak.procedures;

import io.synod.soak.cluster.Member;
import io.synod.soak.rig.Rig;

/**
 * Makes the members reload their options, and takes snapshots, so that later restarts, moves and backups begin with a
 * snapshot.
 */
final class TakeSnapshots implements Procedure
{
    @Override
    public void apply(final Rig rig) throws Exception
    {
        for (final Member member : rig.cluster().members())
        {
            member.configure("retention.snapshotInterval=" + (1 + rig.random().nextInt(4)) + "m");
            rig.shell().require("kill", "-HUP", Long.toString(member.process().process().pid()));
        }
        rig.synodUntilDone("snapshot take");
    }
}
