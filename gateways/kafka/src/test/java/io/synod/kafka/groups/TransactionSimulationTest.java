// SPDX-License-Identifier: Apache-2.0
package io.synod.kafka.groups;

import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import io.synod.simulation.TestSeeds;
import io.synod.testkit.LongForm;

@Tag("long-gateways")
@Tag("once")
@Tag("slow")
class TransactionSimulationTest
{
    private static final boolean IS_LONG = Boolean.getBoolean("synod.long");

    @Test
    void transactionsKeepTheirInvariantsUnderFaults()
    {
        TransactionSeeds.withoutConsensus()
            .run(TestSeeds.first(Integer.getInteger("synod.seeds", LongForm.count(6, 500))));
    }

    @Test
    void transactionsKeepTheirInvariantsOverConsensus()
    {
        Assumptions.assumeTrue(IS_LONG, "a seed takes several seconds");
        TransactionSeeds.withConsensus().run(TestSeeds.first(LongForm.count(3, 20)));
    }
}
