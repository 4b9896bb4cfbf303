// SPDX-License-Identifier: Apache-2.0
package io.synod.simulator.mutant;

import java.util.List;

import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;

import io.synod.simulator.run.VersionsRun;
import io.synod.testkit.LongForm;

import static org.junit.jupiter.api.Assertions.assertNull;

/** Rolling upgrades of state machines in the simulator: the real code passes, and each mutant is found. */
@Tag("mutants-log")
@Tag("once")
@Tag("slow")
final class VersionMutantTest
{
    private static final int SEEDS = Integer.getInteger("synod.seeds", LongForm.count(6, 2000));
    private static final int WORST_LIMIT = 150;

    @Test
    void findsNothingInTheUnchangedCode()
    {
        final long first = Long.getLong("synod.seed", 1);
        for (long seed = first; seed < first + SEEDS; seed++)
        {
            assertNull(VersionsRun.run(seed).failure(), "seed " + seed);
        }
    }

    @TestFactory
    List<DynamicTest> killsEveryMutant()
    {
        return MutantSuite.of(getClass(), MutantGroup.of(VersionsRun.class, VersionMutants.ALL, WORST_LIMIT));
    }
}
