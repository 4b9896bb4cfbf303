// SPDX-License-Identifier: Apache-2.0
package io.synod.simulator.mutant;

import java.util.List;
import java.util.stream.LongStream;

import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;

import io.synod.simulator.run.ZonesRun;
import io.synod.testkit.LongForm;

import static org.junit.jupiter.api.Assertions.assertNull;

/** Zones, priorities and alterations keep their rules in the simulator, which finds each deliberate mistake. */
@Tag("mutants-log")
@Tag("once")
@Tag("slow")
final class ZonesMutantTest
{
    private static final String PLANNER = "catalog/Planner.java";

    private static final List<Mutant> MUTANTS = List.of(
        Mutant.of("A log stays in one zone when zones are set", "V2", PLANNER,
            "if (emptier != MemberSet.EMPTY)", "if (emptier != emptier)"),
        Mutant.of("Balancing the load ignores zones", "Z1", PLANNER,
            "zones.below(zones.countInZone(from, voters), others, staying)", "others"),
        Mutant.of("A log keeps replicas that it no longer needs", "V2", PLANNER,
            "MemberSet.size(voters) > entry.options().replicas()", "MemberSet.size(voters) > Long.SIZE"),
        Mutant.of("Leaders are chosen without regard to priorities", "V2", PLANNER,
            "zones.preferred(pinnedOr(voters, entry))", "pinnedOr(voters, entry)"),
        Mutant.of("A log does not move to the node that should lead it", "V2", PLANNER,
            "MemberSet.contains(pinned(entry), to) || ", ""),
        Mutant.of("Any survivor leads while the wanted leader is down", "Z3", "catalog/Mover.java",
            "zones.preferred(all)", "all"),
        Mutant.of("Logs that survive each zone get a warning", "Z5", "catalog/ZoneCheck.java",
            "entry.name(), entry.actual().voters()", "entry.name(), MemberSet.of(0)"),
        Mutant.of("Logs that a zone can stop get no warning", "Z5", "catalog/ZoneCheck.java",
            "entry.name(), entry.actual().voters()", "entry.name(), nodes.voters()"),
        Mutant.of("An alteration overwrites one that its client has not seen", "Z4", "catalog/Catalog.java",
            " || alterations.getOrDefault(entry.id(), 0L) > alter.revision()", ""));

    @Test
    void seedsFindNothing()
    {
        LongStream.rangeClosed(1, LongForm.count(2, 20))
            .forEach(seed -> assertNull(ZonesRun.run(seed).failure(), "seed " + seed));
    }

    @TestFactory
    List<DynamicTest> killsEveryMutant()
    {
        return MutantSuite.of(getClass(), MutantGroup.of(ZonesRun.class, MUTANTS, 200));
    }
}
