// SPDX-License-Identifier: Apache-2.0
package io.synod.simulator.run;

import java.util.List;
import java.util.stream.LongStream;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import io.synod.simulator.cluster.SimReport;

import static org.junit.jupiter.api.Assertions.assertEquals;

/** Seeds with several logs on each node: from 1 or {@code -Dsynod.seed}, a few or {@code -Dsynod.seeds}. */
@Tag("slow")
@Tag("once")
final class ManyLogsTest
{
    private static final long FIRST_SEED = Long.getLong("synod.seed", 1);

    @Test
    void idleLogsSleepAndStillGetLeaders()
    {
        assertEquals(List.of(), failures(LongStream.range(FIRST_SEED, FIRST_SEED + Long.getLong("synod.seeds", 30))));
    }

    @Test
    void logsDeleteWhatTheirRetentionDoesNotKeepAndSleepInBetween()
    {
        final LongStream seeds = LongStream.range(FIRST_SEED, FIRST_SEED + Long.getLong("synod.seeds", 6));
        // Seeds 14 and 15 left a truncated file on the disk.
        assertEquals(List.of(), LongStream.concat(seeds, LongStream.of(14, 15))
            .mapToObj(RetentionRun::run).filter(SimReport::isFailure)
            .map(report -> "\n-Dsynod.seed=" + report.seed() + ": " + report.failure()).toList());
    }

    @Test
    void seedsThatOnceFailedDoNotFailAgain()
    {
        assertEquals(List.of(), failures(LongStream.of(
            1_798_310_330_755_974L, 1_798_319_580_775_828L, 1_798_319_820_875_794L, 1_798_320_043_129_912L,
            1_798_330_355_906_129L, 1_798_331_018_702_182L, 1_798_331_421_731_107L, 1_798_332_458_323_750L)));
    }

    @Test
    void eachSeedCanBeRepeated()
    {
        assertEquals(ManyLogsRun.run(FIRST_SEED).digest(), ManyLogsRun.run(FIRST_SEED).digest());
    }

    private static List<String> failures(final LongStream seeds)
    {
        return seeds.mapToObj(ManyLogsRun::run).filter(SimReport::isFailure)
            .map(report -> "\n-Dsynod.seed=" + report.seed() + ": " + report.failure()).toList();
    }
}
