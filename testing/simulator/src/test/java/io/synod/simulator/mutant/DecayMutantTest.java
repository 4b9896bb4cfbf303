// SPDX-License-Identifier: Apache-2.0
package io.synod.simulator.mutant;

import java.util.List;

import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestFactory;

import io.synod.simulator.run.DecayRun;

/** The simulator must find the {@link DecayMutants}. */
@Tag("mutants-log")
@Tag("once")
@Tag("slow")
class DecayMutantTest
{
    private static final int WORST_LIMIT = 2000;

    @TestFactory
    List<DynamicTest> killsEveryMutant()
    {
        return MutantSuite.of(getClass(), MutantGroup.of(DecayRun.class, DecayMutants.ALL, WORST_LIMIT));
    }
}
