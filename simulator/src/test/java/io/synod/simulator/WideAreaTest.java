// SPDX-License-Identifier: Apache-2.0
package io.synod.simulator;

import java.util.List;
import java.util.function.LongFunction;
import java.util.stream.LongStream;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import static org.junit.jupiter.api.Assertions.assertEquals;

/** Seeds in which members measure their links: from 1 or {@code -Dsynod.seed}, a few or {@code -Dsynod.seeds}. */
@Tag("slow")
@Tag("once")
final class WideAreaTest
{
    private static final long FIRST_SEED = Long.getLong("synod.seed", 1);

    @Test
    void aLeaderOnSlowLinksStaysLeaderAndLittleIsSentTwice()
    {
        assertEquals(List.of(), failures(seeds(16), WideAreaRun::run));
    }

    @Test
    void eachSeedCanBeRepeated()
    {
        assertEquals(WideAreaRun.run(FIRST_SEED).digest(), WideAreaRun.run(FIRST_SEED).digest());
    }

    /** With different priorities leadership would return, which these runs count as a needless election. */
    @Test
    void measuredTimeoutsSurviveAllFaults()
    {
        final LongStream seeds = seeds(100).filter(seed -> SimOptions.draw(seed).priorityOf(1) == 0);

        assertEquals(List.of(), failures(seeds, SimRun::runMeasured));
    }

    private static LongStream seeds(final long count)
    {
        return LongStream.range(FIRST_SEED, FIRST_SEED + Long.getLong("synod.seeds", count));
    }

    private static List<String> failures(final LongStream seeds, final LongFunction<SimReport> run)
    {
        return seeds.mapToObj(run).filter(SimReport::isFailure)
            .map(report -> "\n-Dsynod.seed=" + report.seed() + ": " + report.failure()).toList();
    }
}
