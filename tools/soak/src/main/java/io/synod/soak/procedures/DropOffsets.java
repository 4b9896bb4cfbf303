// SPDX-License-Identifier: Apache-2.0
package io.synod.soak.procedures;

import io.synod.soak.rig.Rig;
import io.synod.soak.workloads.Orders;

/**
 * Drops the log that stores the offsets of the orders topic's consumer groups. The groups may then receive records
 * again, but must not skip any.
 */
final class DropOffsets implements Procedure
{
    @Override
    public void apply(final Rig rig) throws Exception
    {
        rig.drop("log", Orders.TOPIC + "/groups");
        rig.expectUnhealthySoon(Orders.TOPIC + "/groups is missing");
    }
}
