// SPDX-License-Identifier: Apache-2.0
package io.synod.soak.procedures;

import io.synod.soak.rig.Rig;
import io.synod.soak.workloads.Orders;

/** Drops the orders topic while its clients are running, and creates it again. */
final class DropTopic implements Procedure
{
    @Override
    public void apply(final Rig rig) throws Exception
    {
        final int partitions = AddPartitions.partitionsOfOrders(rig);
        rig.drop("topic", Orders.TOPIC);
        rig.idle(0, 2);
        rig.synodUntilDone(Orders.CREATE);
        if (partitions > Orders.PARTITIONS)
        {
            // The ledger expects new records in every partition that the topic has had.
            rig.synodUntilDone("topic alter " + Orders.TOPIC + " --partitions " + partitions + " --timeout 120s");
        }
    }
}
