// SPDX-License-Identifier: Apache-2.0
package io.synod.soak.procedures;

import io.synod.soak.rig.Rig;
import io.synod.soak.workloads.Orders;

/** Drops the log with the offsets of the topic's groups. They may repeat records, but must not skip any. */
final class DropOffsets implements Procedure
{
    @Override
    public void apply(final Rig rig) throws Exception
    {
        rig.drop("log", Orders.TOPIC + "/groups");
        rig.expectUnhealthySoon(Orders.TOPIC + "/groups is missing");
    }
}
