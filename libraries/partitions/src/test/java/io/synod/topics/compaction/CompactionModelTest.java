// SPDX-License-Identifier: Apache-2.0
package io.synod.topics.compaction;

import java.util.Optional;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import io.synod.simulation.TestSeeds;
import io.synod.testkit.LongForm;

import static org.junit.jupiter.api.Assertions.assertEquals;

@Tag("long-rest")
@Tag("once")
@Tag("slow")
class CompactionModelTest
{
    @Test
    void readersOfAnyReplicaGetTheLatestValuesOrAnError() throws Exception
    {
        final int seeds = Integer.getInteger("synod.seeds", LongForm.count(8, 500));
        for (final long seed : TestSeeds.numbers(seeds))
        {
            CompactionModel.run(seed);
        }
    }

    @Test
    void theyDoSoOnSimulatedNodes()
    {
        final int seeds = Integer.getInteger("synod.nodeSeeds", LongForm.count(1, 50));
        for (final long seed : TestSeeds.numbers(seeds))
        {
            assertEquals(Optional.empty(), CompactionSeeds.failureOnNodes(seed), "seed " + seed);
        }
    }
}
