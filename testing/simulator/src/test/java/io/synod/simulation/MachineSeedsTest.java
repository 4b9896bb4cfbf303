// SPDX-License-Identifier: Apache-2.0
package io.synod.simulation;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import static org.junit.jupiter.api.Assertions.assertNull;

/**
 * Seeds in which members host a state machine: a few from {@code -Dsynod.seed} on, or for {@code -Dsynod.minutes}. With
 * {@code -Dsynod.fresh=true} the clock chooses the first seed.
 */
@Tag("seeds")
final class MachineSeedsTest
{
    private static final int MIN_SEEDS = 3;

    @Test
    void nothingIsFound()
    {
        final long first =
            Boolean.getBoolean("synod.fresh") ? System.currentTimeMillis() * 1000 : Long.getLong("synod.seed", 1);
        final long endNs =
            System.nanoTime() + (long)(Double.parseDouble(System.getProperty("synod.minutes", "0")) * 60e9);
        long seed = first;
        while (seed < first + MIN_SEEDS || System.nanoTime() - endNs < 0)
        {
            assertNull(MachineSeeds.run(seed).failure(), "replay with -Dtest=HostedSeedsTest -Dsynod.seed=" + seed);
            seed++;
        }
        System.out.println("hosted state machines: " + (seed - first) + " seeds from " + first);
    }
}
