// SPDX-License-Identifier: Apache-2.0
package io.synod.simulator.mutant;

import java.util.List;

import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestFactory;

import io.synod.kafka.records.LongBatchesTest;

/** Breaks the rules for long batches. */
@Tag("once")
@Tag("slow")
class KafkaRecordMutantTest
{
    private static final String LONG = "kafka/records/LongBatches.java";
    private static final String RULE = "kafka.md, produce";
    private static final List<Mutant> MUTANTS = List.of(
        Mutant.of("A long batch is always divided", RULE, LONG, "length >= rejectedLength", "length >= 0"),
        Mutant.of("A rejected length is tried again", RULE, LONG, "rejectedLength = length;", ""),
        Mutant.of("Any failure divides a batch", RULE, LONG, "!= Reason.TOO_LONG", "== null"),
        Mutant.of("A resend repeats the group that was cut", RULE, LONG, "missing >= group.size()", "missing > 0"),
        Mutant.of("Parts count as contiguous", RULE, LONG, "next == first + count", "next > 0"));

    @TestFactory
    List<DynamicTest> killsEveryMutant()
    {
        return MutantSuite.of(getClass(), MutantGroup.of(LongBatchesTest.class, MUTANTS, 1));
    }
}
