// SPDX-License-Identifier: Apache-2.0
package io.synod.simulator.run;

import java.util.ArrayList;
import java.util.List;
import java.util.function.LongFunction;
import java.util.stream.LongStream;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import io.synod.simulator.cluster.SimReport;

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

    @Test
    void seedsThatOnceFailedDoNotFailAgain()
    {
        final LongStream seeds = LongStream.of(
            1934, 2015, 1_798_287_697_247_284L, 1_798_288_660_595_069L, 1_798_293_151_730_268L,
            1_798_299_541_329_285L, 1_798_302_150_044_560L, 1_798_302_565_981_100L, 1_798_302_565_981_252L,
            1_798_303_597_064_113L, 1_798_303_597_064_142L, 1_798_305_225_112_775L, 1_798_307_627_401_243L,
            1_798_314_224_101_300L, 1_798_314_289_198_204L, 1_798_314_595_383_044L, 1_798_314_595_385_580L,
            1_798_317_724_688_464L, 1_798_331_847_113_107L, 1_798_347_665_447_920L, 1_799_166_859_902L);

        assertEquals(List.of(), failures(seeds, WideAreaRun::run));
    }

    @Test
    void measuredTimeoutsSurviveAllFaults()
    {
        final LongStream seeds = seeds(100).filter(Scenario.MEASURED::allows);

        assertEquals(List.of(), failures(seeds, seed -> Scenario.MEASURED.run(seed, null)));
    }

    /** In this seed a candidate needs 667 bodies from its peers, and fills overtake each other. */
    @Test
    void aLongRecoveryOutlastsLostFetches()
    {
        final LongStream seed = LongStream.of(1_798_282_119_731_729L);

        assertEquals(List.of(), failures(seed, each -> Scenario.MEASURED.run(each, null)));
    }

    @Test
    void aSeriesOfSeedsRunsEveryScenario()
    {
        final List<String> runs = new ArrayList<>();

        new SeedRunner(31, 3, Long.MAX_VALUE / 2, 1)
            .run(List.of(Scenario.values()), (scenario, report) -> runs.add(scenario + " " + report.seed()));

        assertEquals(List.of("faults 31", "wide-area 31", "faults 32", "faults 33", "measured 33"), runs);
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
