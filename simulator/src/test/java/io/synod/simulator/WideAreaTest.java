// SPDX-License-Identifier: Apache-2.0
package io.synod.simulator;

import java.util.List;
import java.util.function.LongFunction;
import java.util.stream.LongStream;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import io.synod.role.Limits;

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

        assertEquals(List.of(), failures(seeds, seed -> SimRun.runMeasured(withLongCommands(seed))));
    }

    /** In two of three seeds, a few entries in flight are enough for the leader to probe instead of resending. */
    static SimOptions withLongCommands(final long seed)
    {
        final SimOptions drawn = SimOptions.draw(seed);
        final Limits limits = drawn.limits();
        final DiskOptions disks = drawn.disks();
        return seed % 3 == 0 ? drawn : drawn
            .withLimits(new Limits(limits.windowSlots(), 1 << 15, 6000, 5000, limits.maxSessions(),
                limits.rememberedRequests(), limits.fetchSlots(), limits.decidedMarkSlots()))
            .withDisks(new DiskOptions(1 << 17, disks.durability(), disks.rotten(), disks.rots(), disks.keptLength(),
                1 << 17, disks.heldLength()));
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
