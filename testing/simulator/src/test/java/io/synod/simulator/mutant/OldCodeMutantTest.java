// SPDX-License-Identifier: Apache-2.0
package io.synod.simulator.mutant;

import java.util.List;

import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestFactory;

import io.synod.applier.MigrationGateTest;
import io.synod.retention.OldCodeTest;

/** Breaks the rules for trying the migration of a service, and for deleting its old code. */
@Tag("mutants-log")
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

    private static final String TRIAL = "applier/MigrationTrial.java";
    private static final List<Mutant> OF_TRIALS = List.of(
        Mutant.of("A leader activates without a trial", RULES, "applier/VersionRollout.java",
            " && migrations.checkMayPropose(tally.part, nowNs)", ""),
        Mutant.of("A follower agrees without a trial", RULES, "applier/VersionReplies.java",
            ".filter(this::checkMayReport)", ""),
        Mutant.of("A leader relies on the trial of an earlier state", RULES, TRIAL,
            "isHolding() && outcome.slot >= heldSlot && ", "isHolding() && "),
        Mutant.of("Commands continue during the last trial", RULES, "applier/VersionRollout.java",
            "if (migrations.isHolding())", "if (false)"),
        Mutant.of("Commands wait although the members no longer agree", RULES, TRIAL,
            " || nowNs - agreedNs > DISAGREEMENT_NS", ""),
        Mutant.of("A follower's success never expires", RULES, TRIAL,
            "!isOlderThan(VALID_PERIODS, outcome, nowNs)", "outcome.slot != NONE"));

    @TestFactory
    List<DynamicTest> killsEveryMutant()
    {
        return MutantSuite.of(getClass(), MutantGroup.of(OldCodeTest.class, ALL, 1),
            MutantGroup.of(MigrationGateTest.class, OF_TRIALS, 1));
    }
}
