// SPDX-License-Identifier: Apache-2.0
package io.synod.zookeeper;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import io.synod.testkit.LongForm;

import static org.junit.jupiter.api.Assertions.assertTrue;

/**
 * Clients can count on what a ZooKeeper promises, whatever fails: {@link GatewayRun} says what that is. With
 * {@code -Dsynod.long=true} in 5,000 runs, or {@code -Dsynod.seeds=N}; {@code -Dsynod.seed=N} begins there.
 */
@Tag("long-gateways")
@Tag("once")
class GatewaySimulationTest
{
    private static final int SEEDS = Integer.getInteger("synod.seeds", LongForm.count(5, 5_000));
    private static final long FIRST = Long.getLong("synod.seed", 1);

    /** Two of three members replay the whole log when the faults end, which takes longer than a session's timeout. */
    @Test
    void sessionsSurviveALongReplay()
    {
        assertTrue(GatewayRun.run(1_798_925_593_029L) > 0);
    }

    @Test
    void clientsCanCountOnWhatAZooKeeperPromises()
    {
        long answers = 0;
        for (long seed = FIRST; seed < FIRST + SEEDS; seed++)
        {
            try
            {
                answers += GatewayRun.run(seed);
            }
            catch (final AssertionError | RuntimeException ex)
            {
                throw new AssertionError("seed " + seed + ": " + ex.getMessage(), ex);
            }
        }
        assertTrue(answers > 1_000L * SEEDS, answers + " answers");
        System.out.println(answers + " answers in " + SEEDS + " runs from seed " + FIRST);
    }
}
