// SPDX-License-Identifier: Apache-2.0
package io.synod.simulator.mutant;

import java.util.List;

import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import io.synod.messaging.AtomicSeeds;
import io.synod.messaging.Messaging;
import io.synod.store.Store;

import static org.junit.jupiter.api.Assertions.assertEquals;

/** Breaks each rule of atomic append, and expects the simulation to notice. */
@Tag("once")
@Tag("slow")
class AtomicAppendMutantTest
{
    private static final String APPENDER = "messaging/AppenderMachine.java";
    private static final String TARGET = "messaging/TargetMachine.java";
    private static final String RULE = "transactions.md, atomic append";

    private static final List<Mutant> MUTANTS = List.of(
        Mutant.of("An offset is not compared", RULE, APPENDER, "== move.getValue().expected()", ">= 0"),
        Mutant.of("A duplicate counts", RULE, "messaging/Batch.java", "firstNumber == ", "firstNumber <= "),
        Mutant.of("A target does not note what it drops", RULE, TARGET, "if (!delivery.isNextAfter(last))",
            "if (last < 0)"),
        Mutant.of("A snapshot lacks the dropped sequences", RULE, TARGET, "in.readMap(dropped,",
            "dropped.clear(); in.readMap(new TreeMap<Long, Long>(),"),
        Mutant.of("A courier does not check the target", RULE, "messaging/CourierLink.java",
            "if (!isReceiver(found))", "if (found == null)"),
        Mutant.of("A reader trusts its first envelope", RULE, "messaging/TargetReader.java",
            "last == null ? isValid.test(sequence) :", "last == null ||"));

    private final MutantRunner runner = new MutantRunner(AtomicSeeds.class, Messaging.class, Store.class);

    @Test
    void eachMistakeCanStillBeMade()
    {
        MUTANTS.forEach(runner::compile);
    }

    @Test
    void findsEveryMistake() throws InterruptedException
    {
        Assumptions.assumeTrue(Boolean.getBoolean("synod.long"), "some take dozens of seeds");
        final MutantTrial trial = MutantTrial.run(runner, MUTANTS, Integer.getInteger("synod.seeds", 300));
        System.out.println(trial.table());
        assertEquals(List.of(), trial.survivors());
    }
}
