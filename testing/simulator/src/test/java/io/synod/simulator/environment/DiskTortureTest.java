// SPDX-License-Identifier: Apache-2.0
package io.synod.simulator.environment;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import static org.junit.jupiter.api.Assertions.assertNull;

/**
 * One journal's lives on disks that do all a disk can do. Seeds from 1 on, 20,000 in the build; {@code -Dsynod.minutes}
 * as in {@code SimulatorTest}, for that long.
 */
@Tag("once")
@Tag("slow")
class DiskTortureTest
{
    private static final int SEEDS = Boolean.getBoolean("synod.short") ? 5_000 : 10_000;
    private static final long SEEDS_A_MINUTE = 200_000;

    @Test
    void whatWasVouchedForIsThereInTheNextLife()
    {
        final long seeds = Math.max(SEEDS, SEEDS_A_MINUTE * Long.getLong("synod.minutes", 0));
        for (long seed = 1; seed <= seeds; seed++)
        {
            final DiskTorture.Outcome outcome = DiskTorture.run(seed);
            assertNull(outcome.failure(), "seed " + seed);
        }
    }

    @Test
    void soItIsInJournalsThatShareAWriteAheadFile()
    {
        final long seeds = Math.max(SEEDS / 10, SEEDS_A_MINUTE / 10 * Long.getLong("synod.minutes", 0));
        for (long seed = 1; seed <= seeds; seed++)
        {
            assertNull(WriteAheadTorture.run(seed).failure(), "seed " + seed);
        }
    }

    @Test
    void soItIsInLazySegments()
    {
        final long seeds = Math.max(SEEDS / 10, SEEDS_A_MINUTE / 10 * Long.getLong("synod.minutes", 0));
        for (long seed = 1; seed <= seeds; seed++)
        {
            assertNull(DiskTorture.Lazy.run(seed).failure(), "seed " + seed);
        }
    }

    @Test
    void soItIsInTheJournalOfANamedLog()
    {
        final long seeds = Math.max(SEEDS / 2, SEEDS_A_MINUTE * Long.getLong("synod.minutes", 0));
        for (long seed = 1; seed <= seeds; seed++)
        {
            assertNull(DiskTorture.Small.run(seed).failure(), "seed " + seed);
        }
    }
}
