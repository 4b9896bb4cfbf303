// SPDX-License-Identifier: Apache-2.0
package io.synod.simulator.run;

import java.util.concurrent.atomic.AtomicLong;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import io.synod.testkit.LongForm;

import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** Records are damaged while their members run. */
@Tag("long-simulator")
@Tag("once")
@Tag("slow")
class DecayTest
{
    private static final long SEEDS = Long.getLong("synod.seeds", LongForm.count(60, 2_000));

    @Test
    void nothingReadsDamagedRecordsAndPeersRepairThem()
    {
        final long fromSeed = Long.getLong("synod.seed", 1);
        final AtomicLong strikes = new AtomicLong();
        for (long seed = fromSeed; seed < fromSeed + SEEDS; seed++)
        {
            assertNull(DecayRun.run(seed, null, decay -> strikes.addAndGet(decay.strikes())).failure(), "seed " + seed);
        }
        assertTrue(SEEDS == 1 || strikes.get() > SEEDS, "damaged records: " + strikes);
    }
}
