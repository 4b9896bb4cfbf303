// SPDX-License-Identifier: Apache-2.0
package io.synod.simulator.mutant;

import java.util.List;
import java.util.stream.IntStream;

import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import io.synod.simulator.DecayRun;

import static org.junit.jupiter.api.Assertions.assertEquals;

/** The simulator must find the {@link DecayMutants}: all with {@code -Dsynod.long=true}, else every third. */
@Tag("once")
@Tag("slow")
class DecayMutantTest
{
    private static final int STEP = Boolean.getBoolean("synod.long") ? 1 : 3;
    private static final int WORST_LIMIT = 2000;

    @Test
    void findsEveryMistakeWithDamagedRecords() throws InterruptedException
    {
        Assumptions.assumeFalse(Boolean.getBoolean("synod.short"), "no other JVM changes what tests find");
        final MutantRunner runner = new MutantRunner(DecayRun.class);
        DecayMutants.ALL.forEach(runner::compile);
        final List<Mutant> mutants = IntStream.range(0, DecayMutants.ALL.size())
            .filter(i -> i % STEP == 0).mapToObj(DecayMutants.ALL::get).toList();

        final MutantTrial trial = MutantTrial.run(runner, mutants, WORST_LIMIT);
        System.out.println(trial.table());
        assertEquals(List.of(), trial.survivors(), "the simulator is too weak for these, or they are no mistakes");
    }
}
