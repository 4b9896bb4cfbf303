// SPDX-License-Identifier: Apache-2.0
package io.synod.simulator.mutant;

import java.util.List;

import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestFactory;

import io.synod.applier.SkippingTest;

/** Breaks the rules of {@code synod skip}. */
@Tag("mutants-log")
@Tag("once")
@Tag("slow")
final class SkipMutantTest
{
    private static final String RULES = "skipping.md";
    private static final String STEPS = "applier/BadSteps.java";
    private static final String EXCHANGE = "applier/SkipExchange.java";
    private static final String APPLIER = "machine/Applier.java";

    private static final List<Mutant> ALL = List.of(
        Mutant.of("A restarted member tries the failed step at once", RULES, STEPS, "isHeld = failed != null;", ""),
        Mutant.of("A restarted member does not wait for a leader", RULES, EXCHANGE, "view.isLeaderAlive()", "true"),
        Mutant.of("An order skips a step that was applied", RULES, STEPS, " && hasFailedAt(asked)", ""),
        Mutant.of("An order is confirmed before it is durable", RULES, STEPS,
            "skips.stored().contains(step) ? whenStored", "request.isOrder() ? whenStored"),
        Mutant.of("One peer makes any member skip", RULES, EXCHANGE, "> MemberSet.size(voters) / 2", "> 0"),
        Mutant.of("A skip holds for a sequence that is used again", RULES, "machine/SkipList.java",
            " && step.timeNs() == timeNs", ""),
        Mutant.of("A command that is skipped while it runs is answered", RULES, APPLIER,
            "else if (!isSkipped(false, batch.sequence()))", "else"),
        Mutant.of("A command that is skipped while it runs keeps its changes", RULES, APPLIER,
            "if (isSkipped(false, sequence))", "if (sequence < 0)"));

    @TestFactory
    List<DynamicTest> killsEveryMutant()
    {
        return MutantSuite.of(getClass(), MutantGroup.of(SkippingTest.class, ALL, 1));
    }
}
