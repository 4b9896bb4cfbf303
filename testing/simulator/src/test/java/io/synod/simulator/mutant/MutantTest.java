// SPDX-License-Identifier: Apache-2.0
package io.synod.simulator.mutant;

import java.util.List;
import java.util.Optional;

import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;

import io.synod.simulation.MachineLeaseSeeds;
import io.synod.simulation.MachineSeeds;
import io.synod.simulator.run.ClocksRun;
import io.synod.simulator.run.ManyLogsRun;
import io.synod.simulator.run.ProducersRun;
import io.synod.simulator.run.RetentionRun;
import io.synod.simulator.run.SimRun;
import io.synod.simulator.run.WideAreaRun;
import io.synod.simulator.run.WideWindowsRun;

import static org.junit.jupiter.api.Assertions.assertEquals;

/** Tests the simulator itself: it must kill each mutant of the core and the clients, and most within a few seeds. */
@Tag("mutants-core")
@Tag("once")
@Tag("slow")
class MutantTest
{
    private static final int MEDIAN_LIMIT = 50;
    /** A run has few changes of members, and a mistake shows only if something else goes wrong meanwhile. */
    private static final int MEMBERSHIP_MEDIAN_LIMIT = 100;
    private static final int RARE_MEDIAN_LIMIT = 500;
    private static final int WORST_LIMIT = 2000;
    private static final int UNCHANGED_SEEDS = Boolean.getBoolean("synod.long") ? 4 * MEDIAN_LIMIT : MEDIAN_LIMIT / 2;

    @Test
    void findsNothingInTheUnchangedCore()
    {
        assertEquals(Optional.empty(), MutantRunner.runUnpatched(SimRun.class, 1, UNCHANGED_SEEDS));
        assertEquals(Optional.empty(), MutantRunner.runUnpatched(SeekingSeeds.class, 1, UNCHANGED_SEEDS));
    }

    @TestFactory
    List<DynamicTest> killsEveryMutant()
    {
        return MutantSuite.of(getClass(),
            MutantGroup.of(SimRun.class, Mutants.ALL, WORST_LIMIT).median(MEDIAN_LIMIT),
            MutantGroup.of(ShortLogs.class, RetentionMutants.ALL, WORST_LIMIT).median(MEDIAN_LIMIT),
            MutantGroup.of(FullDisks.class, FullDiskMutants.ALL, WORST_LIMIT).median(MEDIAN_LIMIT),
            MutantGroup.of(FullDisks.class, FullDiskMutants.RARE, WORST_LIMIT).median(RARE_MEDIAN_LIMIT),
            MutantGroup.of(ChangingMembers.class, MembershipMutants.ALL, WORST_LIMIT).median(MEMBERSHIP_MEDIAN_LIMIT),
            MutantGroup.of(ReadingSeeds.class, ReadMutants.ALL, WORST_LIMIT).median(MEDIAN_LIMIT),
            MutantGroup.of(SeekingSeeds.class, StartMutants.ALL, WORST_LIMIT).median(MEDIAN_LIMIT),
            MutantGroup.of(ProducersRun.class, ProducerMutants.ALL, WORST_LIMIT).median(MEDIAN_LIMIT),
            MutantGroup.of(MachineSeeds.class, ReplyMutants.ALL, WORST_LIMIT).median(MEDIAN_LIMIT),
            MutantGroup.of(MachineLeaseSeeds.class, List.of(ReadMutants.EARLY_LEADER), WORST_LIMIT)
                .median(RARE_MEDIAN_LIMIT),
            MutantGroup.of(WideWindowsRun.class, WindowMutants.ALL, WORST_LIMIT),
            MutantGroup.of(WideAreaRun.class, WideAreaMutants.ALL, WORST_LIMIT).median(MEDIAN_LIMIT),
            MutantGroup.of(WideAreaRun.class, WideAreaMutants.RARE, WORST_LIMIT),
            MutantGroup.of(ManyLogsRun.class, IdleMutants.ALL, WORST_LIMIT).median(MEDIAN_LIMIT),
            MutantGroup.of(RetentionRun.class, ExpiryMutants.ALL, WORST_LIMIT).median(MEDIAN_LIMIT),
            MutantGroup.of(ClocksRun.class, ClockMutants.ALL, WORST_LIMIT).median(MEDIAN_LIMIT));
    }
}
