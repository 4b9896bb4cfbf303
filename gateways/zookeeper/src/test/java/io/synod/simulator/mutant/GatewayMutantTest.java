// SPDX-License-Identifier: Apache-2.0
package io.synod.simulator.mutant;

import java.util.List;

import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestFactory;

/** Clients in the simulator notice each mistake that was made on purpose in the tree or in a gateway. */
@Tag("mutants-rest")
@Tag("once")
@Tag("slow")
class GatewayMutantTest
{
    private static final int MAX_SEEDS = 1_000;

    @TestFactory
    List<DynamicTest> killsEveryMutant()
    {
        return MutantSuite.of(getClass(),
            MutantGroup.of(GatewaySeeds.class, GatewayMutants.TREE, MAX_SEEDS),
            MutantGroup.of(GatewaySeeds.class, GatewayMutants.GATEWAY, MAX_SEEDS));
    }
}
