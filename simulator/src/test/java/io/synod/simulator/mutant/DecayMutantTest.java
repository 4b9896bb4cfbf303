// SPDX-License-Identifier: Apache-2.0
package io.synod.simulator.mutant;

import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import io.synod.simulator.DecayRun;

/** The simulator must find the {@link DecayMutants}: all with {@code -Dsynod.long=true}, else a sample. */
@Tag("once")
@Tag("slow")
class DecayMutantTest
{
    private static final int STEP = 5;
    private static final int WORST_LIMIT = 2000;

    @Test
    void findsEveryMistakeWithDamagedRecords() throws InterruptedException
    {
        Assumptions.assumeFalse(Boolean.getBoolean("synod.short"), "no other JVM changes what tests find");
        final MutantRunner runner = new MutantRunner(DecayRun.class);
        DecayMutants.ALL.forEach(runner::compile);

        MutantSample.assertFound(DecayMutants.ALL, STEP, runner, WORST_LIMIT, WORST_LIMIT);
    }
}
