// SPDX-License-Identifier: Apache-2.0
package io.synod.simulator.mutant;

import java.util.List;

import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestFactory;

import io.synod.commands.nodes.NodeSeeds;

/** The simulation of whole nodes finds each deliberate mistake in exactly-once processing. */
@Tag("mutants-rest")
@Tag("once")
@Tag("slow")
class TransformMutantTest
{
    private static final String RULES = "topics/Transformer.java";

    private static final List<Mutant> MUTANTS = List.of(
        Mutant.of("A batch that is partly committed is transformed from its start", "X1", RULES,
            "if (covers(stored, record.logPosition()))", "if (stored.nextSequence() < 0)"),
        Mutant.of("A rejected batch counts as committed", "X1", RULES,
            "if (isAppended)", "if (isAppended != null)"),
        Mutant.of("The position covers one record too many", "X1", RULES,
            "after.nextSequence() <= stored.nextSequence()", "after.nextSequence() <= stored.nextSequence() + 1"),
        Mutant.of("A position that exists counts as lost", "X1", RULES,
            "!hasPosition && mark.isPresent()", "mark.isPresent()"),
        Mutant.of("The position moves before the outputs are appended", "X1", RULES,
            "appender.append(batch.moveOffset(nameOf(partition), stored, next))",
            "appender.append(new AtomicBatch().moveOffset(nameOf(partition), stored, next)).thenCompose(" +
                "moved -> moved ? appender.append(batch) : CompletableFuture.completedFuture(false))"));

    @TestFactory
    List<DynamicTest> killsEveryMutant()
    {
        return MutantSuite.of(getClass(), MutantGroup.of(NodeSeeds.Transforms.class, MUTANTS, 200));
    }
}
