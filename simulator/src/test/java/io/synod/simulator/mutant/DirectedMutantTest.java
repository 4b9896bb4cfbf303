// SPDX-License-Identifier: Apache-2.0
package io.synod.simulator.mutant;

import java.util.List;

import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestFactory;

import io.synod.simulator.FullDiskRuns;

/** Breaks rules that random schedules rarely reach. Each has a directed run, whose first seed must kill the mutant. */
@Tag("once")
@Tag("slow")
final class DirectedMutantTest
{
    private static final String MARKS = "replica/DecidedMarks.java";

    @TestFactory
    List<DynamicTest> killsEveryMutant()
    {
        return MutantSuite.of(getClass(),
            group(FullDiskRuns.RepeatedCrashes.class,
                Mutant.of("Slots that a restart has decided again wait for a regular mark", "10, V2", MARKS,
                    " || markedThrough < foundThrough", "")),
            group(FullDiskRuns.CrashAfterBurst.class,
                Mutant.of("The last slots on a full disk wait for a regular mark", "10, V2", MARKS,
                    "space.isLacking() || ", ""),
                Mutant.of("Decided marks may not use the change reserve", "10, V2", "journal/JournalTail.java",
                    "reserveLength > limit;", "reserveLength + changeReserve(0) > limit;")));
    }

    private static MutantGroup group(final Class<?> run, final Mutant... mutants)
    {
        return MutantGroup.of(run, List.of(mutants), 1);
    }
}
