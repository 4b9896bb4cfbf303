// SPDX-License-Identifier: Apache-2.0
package io.synod.soak.procedures;

import io.synod.soak.rig.ClientProcess;
import io.synod.soak.rig.Rig;

/**
 * Pauses the application's process until a second process has taken over its work. Then lets both run for a while, and
 * kills the second.
 */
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
