// SPDX-License-Identifier: Apache-2.0
package io.synod.simulator.mutant;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import io.synod.simulator.VersionsRun;

import static org.junit.jupiter.api.Assertions.assertNull;

/** Rolling upgrades of state machines in the simulator: the real code passes, and each mutant is found. */
@Tag("once")
@Tag("slow")
final class VersionMutantTest
{
    private static final int SEEDS = Integer.getInteger("synod.seeds", Boolean.getBoolean("synod.long") ? 2000 : 6);
    private static final int STEP = 10;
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

    @Test
    void findsEveryMutant() throws InterruptedException
    {
        final MutantRunner runner = new MutantRunner(VersionsRun.class);
        VersionMutants.ALL.forEach(runner::compile);

        MutantSample.assertFound(VersionMutants.ALL, STEP, runner, WORST_LIMIT, WORST_LIMIT);
    }
}
