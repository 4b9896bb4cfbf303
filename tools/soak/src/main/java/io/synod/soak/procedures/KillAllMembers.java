// SPDX-License-Identifier: Apache-2.0
package io.synod.soak.procedures;

import io.synod.soak.cluster.Member;
import io.synod.soak.rig.Rig;

/** Kills all members at once, and starts them again. */
final class KillAllMembers implements Procedure
{
    @Override
    public void apply(final Rig rig) throws Exception
    {
        rig.cluster().members().forEach(member -> member.process().kill());
        rig.cluster().members().forEach(Member::kill);
        rig.idle(0, 5);
        rig.cluster().startAll();
    }
}
