// SPDX-License-Identifier: Apache-2.0
package io.synod.simulator.run;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import io.synod.simulator.cluster.SimReport;
import io.synod.simulator.mutant.ElectionsOnFullDisks;
import io.synod.simulator.mutant.FullDisks;
import io.synod.testkit.LongForm;

import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** All members have full disks for good: they make room by themselves, and the cluster goes on. */
@Tag("long-simulator")
@Tag("once")
@Tag("slow")
final class FullDisksTest
{
    private static final int SEEDS = LongForm.count(50, 1_000);

    @Test
    void clustersComeBackByThemselves()
    {
        final long fromSeed = Long.getLong("synod.seed", 1);
        long truncations = 0;
        for (long seed = fromSeed; seed < fromSeed + Long.getLong("synod.seeds", SEEDS); seed++)
        {
            final SimReport report = FullDisks.run(seed);
            assertNull(report.failure(), "seed " + seed);
            truncations += report.truncations();
        }
        assertTrue(truncations > SEEDS, "truncations: " + truncations);
    }

    /** In this seed, a single member is restored from a backup, and crashes before it has a second snapshot. */
    @Test
    void aRestoredMemberRestartsFromItsOnlySnapshot()
    {
        assertNull(FullDisks.run(1798945005040L).failure());
    }

    /** In this seed, a series of crashes would fill the disks with the records of the same slots. */
    @Test
    void slotsThatWereDecidedAgainAreMarkedBeforeTheNextCrash()
    {
        assertNull(FullDisks.run(1798945005358L).failure());
    }

    /** In this seed, ballots that decide nothing fill all disks. */
    @Test
    void aClusterWhoseDisksHoldOnlyUndecidedSlotsResumesWithMoreSpace()
    {
        assertNull(ElectionsOnFullDisks.run(24).failure());
    }
}
