// SPDX-License-Identifier: Apache-2.0
package io.synod.soak.procedures;

import io.synod.soak.rig.ClientProcess;
import io.synod.soak.rig.Rig;

/** Pauses the application until a second process has taken over. Both then run for a while, and the second dies. */
final class PauseClients implements Procedure
{
    @Override
    public void apply(final Rig rig) throws Exception
    {
        rig.clients().pause();
        final ClientProcess successor = rig.startClients();
        rig.idle(12, 20);
        rig.clients().resume();
        rig.idle(3, 6);
        successor.killAndDrain();
    }
}
