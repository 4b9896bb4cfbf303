// SPDX-License-Identifier: Apache-2.0
package io.synod.soak.procedures;

import io.synod.soak.rig.Rig;

/** Kills the application (the process that runs all workloads), and starts it again. */
final class KillClients implements Procedure
{
    @Override
    public void apply(final Rig rig) throws Exception
    {
        rig.clients().killAndDrain();
        rig.restartClients();
    }
}
