// SPDX-License-Identifier: Apache-2.0
package io.synod.soak.procedures;

import io.synod.soak.rig.Rig;

/** The rolling upgrade of docs/operating/upgrades.md. The clients are upgraded before or after the members. */
public final class Upgrade implements Procedure
{
    @Override
    public void apply(final Rig rig) throws Exception
    {
        rig.cluster().install(rig.tested());
        final boolean areClientsFirst = rig.random().nextBoolean();
        if (areClientsFirst)
        {
            new KillClients().apply(rig);
        }
        rig.cluster().members().forEach(member -> member.install(rig.tested()));
        new RollingRestart().apply(rig);
        rig.onMembersUpgraded();
        if (!areClientsFirst)
        {
            new KillClients().apply(rig);
        }
        rig.useNewFeatures();
    }
}
