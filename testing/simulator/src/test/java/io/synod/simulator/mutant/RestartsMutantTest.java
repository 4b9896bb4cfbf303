// SPDX-License-Identifier: Apache-2.0
package io.synod.simulator.mutant;

import java.util.List;
import java.util.stream.LongStream;

import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;

import io.synod.simulator.run.RestartsRun;
import io.synod.testkit.LongForm;

import static org.junit.jupiter.api.Assertions.assertNull;

/** An operator can trust the readiness probes in the simulator, which finds each deliberate mistake in them. */
@Tag("mutants-log")
@Tag("once")
@Tag("slow")
final class RestartsMutantTest
{
    private static final String CHECK = "catalog/ReplicaCheck.java";

    private static final List<Mutant> MUTANTS = List.of(
        Mutant.of("A node without a current catalog is ready", "R1", CHECK,
            "isExcused ? \"\" :", "notes != null ? \"\" :"),
        Mutant.of("A node is ready while it lacks replicas", "R1", CHECK,
            "awaited += isHopeless && hasLasted(id, hopeless, nowNs) ? 0 : 1;", ""),
        Mutant.of("A learner is counted as a ready replica", "R1", CHECK,
            "MemberSet.contains(voters, nodeId) ? null : \"it is copying the log\"", "null"),
        Mutant.of("A replica is counted before it is admitted", "R1", CHECK,
            "\"it waits to be admitted by the log's leader\"", "null"),
        Mutant.of("A damaged replica is counted as ready", "R1", CHECK, "leader\" : local.fault();",
        "leader\" : null;"),
        Mutant.of("A log that has demoted the lost replica no longer counts on its node", "R1", CHECK,
            "return !entry.isCreating() &&", "return entry == null &&"),
        Mutant.of("A node waits for logs that are placed elsewhere", "R2", CHECK,
            "isCurrent && isRequired(entry, local, nodes.membership().voters() & ~catalog.draining())", "isCurrent"));

    @Test
    void seedsFindNothing()
    {
        LongStream.rangeClosed(1, LongForm.count(2, 20))
            .forEach(seed -> assertNull(RestartsRun.run(seed).failure(), "seed " + seed));
    }

    @Test
    void pinnedLeadersMayLeaveTheReplicasUneven()
    {
        assertNull(RestartsRun.run(1798899894767053L).failure());
    }

    @TestFactory
    List<DynamicTest> killsEveryMutant()
    {
        return MutantSuite.of(getClass(), MutantGroup.of(RestartsRun.class, MUTANTS, 200));
    }
}
