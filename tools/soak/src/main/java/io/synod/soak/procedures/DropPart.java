// SPDX-License-Identifier: Apache-2.0
package io.synod.soak.procedures;

import io.synod.soak.rig.Rig;
import io.synod.soak.workloads.Orders;

/** Drops one partition of the orders topic. The errors that its clients get must explain how to continue. */
final class DropPart implements Procedure
{
    @Override
    public void apply(final Rig rig) throws Exception
    {
        final String partition = Orders.logOf(rig.random().nextInt(AddPartitions.partitionsOfOrders(rig)));
        rig.drop("log", partition);
        rig.expectUnhealthySoon(partition + " is missing");
        // Repeat "topic create", as a deployment script would. Whatever the result, no consumer may skip a record.
        rig.cluster().synod(Orders.CREATE);
    }
}
