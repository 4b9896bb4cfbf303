// SPDX-License-Identifier: Apache-2.0
package io.synod.simulator.run;

import java.util.List;
import java.util.stream.LongStream;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import io.synod.simulator.cluster.SimReport;

import static org.junit.jupiter.api.Assertions.assertEquals;

/** Seeds with producers and atomic appends: from 1 or {@code -Dsynod.seed}, a few or {@code -Dsynod.seeds}. */
@Tag("slow")
@Tag("once")
final class ProducersRunTest
{
    private static final long FIRST_SEED = Long.getLong("synod.seed", 1);

    @Test
    void eachNumberIsInTheLogOnceAndEachGroupIsContiguous()
    {
        assertEquals(List.of(), LongStream.range(FIRST_SEED, FIRST_SEED + Long.getLong("synod.seeds", 20))
            .mapToObj(ProducersRun::run).filter(SimReport::isFailure)
            .map(report -> "\n-Dsynod.seed=" + report.seed() + ": " + report.failure()).toList());
    }

    @Test
    void eachSeedCanBeRepeated()
    {
        assertEquals(ProducersRun.run(FIRST_SEED).digest(), ProducersRun.run(FIRST_SEED).digest());
    }
}
