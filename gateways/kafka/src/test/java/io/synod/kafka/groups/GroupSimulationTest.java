// SPDX-License-Identifier: Apache-2.0
package io.synod.kafka.groups;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import io.synod.simulation.TestSeeds;
import io.synod.testkit.LongForm;

@Tag("long-gateways")
@Tag("once")
@Tag("slow")
class GroupSimulationTest
{
    @Test
    void groupsKeepTheirInvariantsUnderFaults()
    {
        GroupSeeds.simulation().withoutConsensus()
            .run(TestSeeds.first(Integer.getInteger("synod.seeds", LongForm.count(10, 500))));
    }

    @Test
    void groupsKeepTheirInvariantsOverConsensus()
    {
        GroupSeeds.simulation().run(TestSeeds.first(LongForm.count(1, 30)));
    }
}
