// SPDX-License-Identifier: Apache-2.0
package io.synod.simulator.mutant;

import java.util.List;

import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestFactory;

import io.synod.services.RawReplayScripts;

/** Breaks the check of a raw state machine's replay. */
@Tag("mutants-rest")
@Tag("once")
@Tag("slow")
final class RawReplayMutantTest
{
    private static final String RULE = "machine-health.md";
    private static final String VERIFIER = "machine/RawReplayVerifier.java";
    private static final List<Mutant> MUTANTS = List.of(
        Mutant.of("A replay may give other responses", RULE, VERIFIER, "row.responses() != now.responses()", "false"),
        Mutant.of("A replay may give another digest", RULE, VERIFIER, "row.digest() != now.digest()", "false"),
        Mutant.of("A replay passes the noted slot", RULE, VERIFIER,
            "Math.min(decidedThrough, noted.slot())", "decidedThrough"),
        Mutant.of("A replay from a snapshot is not compared", RULE, "machine/RawResults.java",
            "        }\n        addBase(slot);", "        }"));

    @TestFactory
    List<DynamicTest> killsEveryMutant()
    {
        return MutantSuite.of(getClass(), MutantGroup.of(RawReplayScripts.class, MUTANTS, 1));
    }
}
