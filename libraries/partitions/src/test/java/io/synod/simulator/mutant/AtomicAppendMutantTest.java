// SPDX-License-Identifier: Apache-2.0
package io.synod.simulator.mutant;

import java.util.List;

import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestFactory;

import io.synod.messaging.AtomicSeeds;

/** Breaks each rule of atomic append, and expects the simulation to notice. */
@Tag("mutants-rest")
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

    @TestFactory
    List<DynamicTest> killsEveryMutant()
    {
        return MutantSuite.of(getClass(), MutantGroup.of(AtomicSeeds.class, MUTANTS, 300));
    }
}
