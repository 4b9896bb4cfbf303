// SPDX-License-Identifier: Apache-2.0
package io.synod.simulator.mutant;

import java.util.List;

import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;

import io.synod.machine.TrialRestoreTest;
import io.synod.simulator.run.AnswersRun;
import io.synod.simulator.run.MachineFaultsRun;
import io.synod.simulator.run.UntriedSnapshotsRun;
import io.synod.testkit.LongForm;

import static org.junit.jupiter.api.Assertions.assertNull;

/** Stuck and diverging state machines in the simulator: the real code passes, and each mutant is found. */
@Tag("mutants-log")
@Tag("once")
@Tag("slow")
final class HealthMutantTest
{
    private static final int SEEDS = Integer.getInteger("synod.seeds", LongForm.count(20, 2000));
    private static final int WORST_LIMIT = 150;
    private static final String RULE = "machine-health.md, trial restores";
    private static final String TRIAL = "machine/TrialRestore.java";
    private static final List<Mutant> OF_TRIALS = List.of(
        Mutant.of("Only the first snapshot is tried", RULE, TRIAL,
            "return spare != null;", "return spare != null && (!isSpareUsed || failure != null);"),
        Mutant.of("A trial ignores the digest", RULE, TRIAL, "spare.newSample().agreesWith(expected) ?", "true ?"),
        Mutant.of("A snapshot that is too long to try is kept", RULE, TRIAL,
            "        {\n            throw withoutHeap(expected);", "        {\n            return;"),
        Mutant.of("A snapshot is kept if the spare instance shares the real state", RULE, TRIAL,
            "            requireNeedless(machine);\n", ""),
        Mutant.of("A snapshot that its service could not verify is kept", RULE, "machine/MachineState.java",
            "snapshot itself.\n        requireVerifiable();", "snapshot itself."));
    private static final List<Mutant> OF_ANSWERS = List.of(
        Mutant.of("The answers of a state machine without a digest are not compared", "H3", "machine/Sampler.java",
            "        answers.forEach(onPart);\n", ""),
        Mutant.of("A restored member compares a period that it has applied only in part", "I20",
            "machine/AnswerHashes.java", "if (periodNow == partialPeriod)", "if (periodNow == NONE)"));
    private static final List<Mutant> OF_UNTRIED = List.of(
        Mutant.of("The log is truncated up to a snapshot that nobody has restored", "H8", TRIAL,
            "!isWaived && machine.needsTrialRestore()", "false"));

    @Test
    void findsNothingInTheUnchangedCode()
    {
        final long first = Long.getLong("synod.seed", 1);
        for (long seed = first; seed < first + SEEDS; seed++)
        {
            assertNull(MachineFaultsRun.run(seed).failure(), "seed " + seed);
            assertNull(AnswersRun.run(seed).failure(), "seed " + seed);
            assertNull(UntriedSnapshotsRun.run(seed).failure(), "seed " + seed);
        }
    }

    @TestFactory
    List<DynamicTest> killsEveryMutant()
    {
        return MutantSuite.of(getClass(), MutantGroup.of(MachineFaultsRun.class, HealthMutants.ALL, WORST_LIMIT),
            MutantGroup.of(TrialRestoreTest.class, OF_TRIALS, 1),
            MutantGroup.of(AnswersRun.class, OF_ANSWERS, WORST_LIMIT),
            MutantGroup.of(UntriedSnapshotsRun.class, OF_UNTRIED, WORST_LIMIT));
    }
}
