// SPDX-License-Identifier: Apache-2.0
package io.synod.simulator;

import org.junit.jupiter.api.Test;

import static org.junit.jupiter.api.Assertions.assertEquals;

/** The class that ran seeds in the first release has another name now. */
final class ReleasedNameTest
{
    private static final long SEED = 3;

    @Test
    void theOldNameRunsTheSameSeed()
    {
        final SimReport report = SimRun.run(SEED);
        assertEquals(report, Simulation.run(SEED));
        assertEquals(report, Simulation.run(SimOptions.draw(SEED), number -> true, null));
    }
}
