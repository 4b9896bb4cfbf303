// SPDX-License-Identifier: Apache-2.0
package io.synod.simulator.mutant;

import java.util.List;

import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestFactory;

import io.synod.kafka.groups.GroupSeeds;

/** Breaks each rule of the Kafka gateway's group coordinator, and expects its simulation to notice. */
@Tag("mutants-rest")
@Tag("once")
@Tag("slow")
class KafkaGroupMutantTest
{
    private static final String TERM = "kafka/term/Term.java";
    private static final String GROUP = "kafka/groups/Group.java";
    private static final String STORE = "kafka/groups/TopicStore.java";
    private static final String GENERATIONS = "kafka-groups.md, generations";
    private static final String OFFSETS = "kafka-groups.md, offsets";

    private static final List<Mutant> MUTANTS = List.of(
        Mutant.of("A deposed coordinator stores a generation", GENERATIONS, TERM,
            "Txn.when(Condition.isUnchanged(KEY, revision))", "Txn.when()"),
        Mutant.of("Members are answered before the group is stored", GENERATIONS, "kafka/groups/MemberRequests.java",
            "table.onChanged(group).thenApply(stored -> value)", "CompletableFuture.completedFuture(value)"),
        Mutant.of("A new generation is not stored", GENERATIONS, GROUP, "leader);\n        version++;", "leader);"),
        Mutant.of("An assignment is not stored", GENERATIONS, GROUP, "State.STABLE;\n        version++;",
            "State.STABLE;"),
        Mutant.of("A session never ends", GENERATIONS, "kafka/groups/ActiveCoordinator.java", "members::expire",
            "() -> {}"),
        Mutant.of("A member of an earlier generation commits", OFFSETS, GROUP, "memberGeneration >= 0 || state !=",
            "memberGeneration < 0 && state !="),
        Mutant.of("Offsets are written without the fence", OFFSETS, STORE,
            "Txn.when(Condition.isUnchanged(FENCE, fence))", "Txn.when()"),
        Mutant.of("A deposed coordinator takes the fence back", OFFSETS, STORE,
            "term.confirm().thenRun(", "CompletableFuture.completedFuture(null).thenRun("),
        Mutant.of("A write with an unknown outcome is not fenced", OFFSETS, STORE,
            "fence = NO_FENCE;\n                    final List", "final List"),
        Mutant.of("A commit is acknowledged before it is stored", OFFSETS, STORE,
            "return step.result;", "return op == null ? step.result : CompletableFuture.completedFuture(true);"),
        Mutant.of("A read overtakes queued commits", OFFSETS, STORE, "add(null, 0)",
            "CompletableFuture.completedFuture(true)"));

    @TestFactory
    List<DynamicTest> killsEveryMutant()
    {
        return MutantSuite.of(getClass(), MutantGroup.of(GroupSeeds.class, MUTANTS, 300));
    }
}
