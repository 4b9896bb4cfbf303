// SPDX-License-Identifier: Apache-2.0
package io.synod.simulator.mutant;

import java.util.List;

import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;

import io.synod.machine.TrialRestoreTest;
import io.synod.simulator.MachineFaultsRun;
import io.synod.testkit.LongForm;

import static org.junit.jupiter.api.Assertions.assertNull;

/** Stuck and diverging state machines in the simulator: the real code passes, and each mutant is found. */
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
            "        {\n            throw withoutHeap(expected);", "        {\n            return;"));

    @Test
    void findsNothingInTheUnchangedCode()
    {
        final long first = Long.getLong("synod.seed", 1);
        for (long seed = first; seed < first + SEEDS; seed++)
        {
            assertNull(MachineFaultsRun.run(seed).failure(), "seed " + seed);
        }
    }

    @TestFactory
    List<DynamicTest> killsEveryMutant()
    {
        return MutantSuite.of(getClass(), MutantGroup.of(MachineFaultsRun.class, HealthMutants.ALL, WORST_LIMIT),
            MutantGroup.of(TrialRestoreTest.class, OF_TRIALS, 1));
    }
}
