// SPDX-License-Identifier: Apache-2.0
package io.synod.soak.procedures;

import io.synod.soak.rig.Rig;

/** Kills all members at once, and starts them again. */
final class KillAllMembers implements Procedure
{
    @Override
    public void apply(final Rig rig) throws Exception
    {
        rig.cluster().killAll();
        rig.idle(0, 5);
        rig.cluster().startAll();
    }
}
