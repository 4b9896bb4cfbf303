// SPDX-License-Identifier: Apache-2.0
package io.synod.simulator.mutant;

import java.util.List;

import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestFactory;

import io.synod.retention.OldCodeTest;

/** Breaks the rules for deleting the old code of a service. */
@Tag("once")
@Tag("slow")
final class OldCodeMutantTest
{
    private static final String RULES = "machine-versions.md";

    private static final List<Mutant> ALL = List.of(
        Mutant.of("A silent member needs no old code", RULES, "diagnosis/VersionDiagnosis.java",
            "needing = members &", "needing = answering &"),
        Mutant.of("A member gives up during a long transfer", RULES, "retention/DeletedCodeWait.java",
            " || progress != seenProgress", ""),
        Mutant.of("A member keeps waiting after a restore", RULES, "machine/MachineVersions.java",
            "isWaitingForSnapshot = false;", ""));

    @TestFactory
    List<DynamicTest> killsEveryMutant()
    {
        return MutantSuite.of(getClass(), MutantGroup.of(OldCodeTest.class, ALL, 1));
    }
}
