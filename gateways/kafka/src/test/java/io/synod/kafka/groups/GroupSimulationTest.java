// SPDX-License-Identifier: Apache-2.0
package io.synod.kafka.groups;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import io.synod.simulation.TestSeeds;

@Tag("once")
@Tag("slow")
class GroupSimulationTest
{
    private static final boolean IS_LONG = Boolean.getBoolean("synod.long");

    @Test
    void groupsKeepTheirInvariantsUnderFaults()
    {
        GroupSeeds.simulation().withoutConsensus()
            .run(TestSeeds.first(Integer.getInteger("synod.seeds", IS_LONG ? 500 : 10)));
    }

    @Test
    void groupsKeepTheirInvariantsOverConsensus()
    {
        GroupSeeds.simulation().run(TestSeeds.first(IS_LONG ? 30 : 1));
    }
}
