// SPDX-License-Identifier: Apache-2.0
package io.synod.soak.procedures;

import io.synod.soak.rig.Rig;
import io.synod.soak.workloads.Orders;

/** Stops the consumers, and resets a group's offsets to the beginning. See docs/programming/consumers.md. */
final class ResetGroup implements Procedure
{
    @Override
    public void apply(final Rig rig) throws Exception
    {
        rig.clients().killAndDrain();
        final String group = Orders.GROUPS.get(rig.random().nextInt(Orders.GROUPS.size()));
        rig.synodUntilDone("group reset " + Orders.TOPIC + " " + group + " --to-beginning");
        rig.restartClients();
    }
}
