// SPDX-License-Identifier: Apache-2.0
package io.synod.simulator.run;

import java.util.List;
import java.util.stream.LongStream;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import io.synod.simulator.cluster.SimReport;

import static org.junit.jupiter.api.Assertions.assertEquals;

/** Seeds with wrong wall clocks: from 1 or {@code -Dsynod.seed}, a few or {@code -Dsynod.seeds}. */
@Tag("slow")
@Tag("once")
final class ClocksRunTest
{
    private static final long FIRST_SEED = Long.getLong("synod.seed", 1);

    @Test
    void aMinorityOfWrongClocksChangesNeitherTimeNorExpiry()
    {
        final LongStream seeds = LongStream.range(FIRST_SEED, FIRST_SEED + Long.getLong("synod.seeds", 4));
        // In seed 22, the right clock was the middle one of three that disagreed.
        assertEquals(List.of(), LongStream.concat(seeds, LongStream.of(22))
            .mapToObj(ClocksRun::run).filter(SimReport::isFailure)
            .map(report -> "\n-Dsynod.seed=" + report.seed() + ": " + report.failure()).toList());
    }
}
