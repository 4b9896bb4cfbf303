// SPDX-License-Identifier: Apache-2.0
package io.synod.simulator.mutant;

import java.util.List;

import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestFactory;

import io.synod.kafka.cluster.LeadingPartsTest;
import io.synod.kafka.records.GapsTest;
import io.synod.kafka.records.InterruptionsTest;
import io.synod.kafka.records.LongBatchesTest;
import io.synod.kafka.records.TimeLookupTest;
import io.synod.kafka.records.UnknownProducersTest;

/** Breaks the rules for long and resent batches, a partition's start, and searches by time. */
@Tag("mutants-rest")
@Tag("once")
@Tag("slow")
class KafkaRecordMutantTest
{
    private static final String LONG = "kafka/records/LongBatches.java";
    private static final String PARTS = "kafka/cluster/LeadingParts.java";
    private static final String LOOKUP = "kafka/records/TimeLookup.java";
    private static final String LARGE = "kafka.md, large records";
    private static final String TIME = "kafka.md, offsets by time";
    private static final String RULE = "kafka.md, produce";
    private static final List<Mutant> MUTANTS = List.of(
        Mutant.of("A long batch is always divided", RULE, LONG, "length >= rejectedLength", "length >= 0"),
        Mutant.of("A batch is divided outside a transaction", RULE, LONG, "return isTransactional ?", "return true ?"),
        Mutant.of("A rejected length is tried again", RULE, LONG, "rejectedLength = length;", ""),
        Mutant.of("No batch is too long", RULE, LONG, "> maxLength", "> ANY_LENGTH"),
        Mutant.of("A batch that has begun is rejected", RULE, LONG, "firstNumber == nextNumber && ", ""),
        Mutant.of("Any failure divides a batch", RULE, LONG, "!= Reason.TOO_LONG", "== null"),
        Mutant.of("A resend repeats the group that was cut", RULE, LONG, "missing >= group.size()", "missing > 0"),
        Mutant.of("Parts count as contiguous", RULE, LONG, "next == first + count", "next > 0"));

    private static final String RESENDS = "kafka/records/Interruptions.java";
    private static final List<Mutant> OF_RESENDS = List.of(
        Mutant.of("Any batch counts as the oldest", RULE, RESENDS, "batch.sequence == 0 ||", "true ||"),
        Mutant.of("Any resent batch counts as the oldest", RULE, RESENDS, " && batch.sequence == failure.first", ""),
        Mutant.of("A batch overtakes one that has failed", RULE, RESENDS, "return failure != null && ",
            "return false && "));

    private static final String WRITER = "kafka/records/BatchWriter.java";
    private static final List<Mutant> OF_PRODUCERS = List.of(
        Mutant.of("A later batch starts an unknown producer", RULE, WRITER, "if (isOldest)", "if (epoch >= 0)"),
        Mutant.of("A later batch starts a producer that has just expired", RULE, WRITER, "(isOldest && ", "("));
    private static final List<Mutant> OF_GAPS = List.of(
        Mutant.of("A busy writer trusts its next number", RULE, WRITER, "isUsed = true;", ""),
        Mutant.of("A gap is never final", RULE, WRITER, " && !write.isFirst", ""));

    private static final List<Mutant> OF_STARTS = List.of(
        Mutant.of("A partition starts at a cut record", LARGE, PARTS, "start = sequence + 1;", "start = sequence;"),
        Mutant.of("An intact record hides a cut one", LARGE, PARTS, "> lookaheadBytes", "> 0"),
        Mutant.of("A cut record's fragments are not followed", LARGE, PARTS, "intactBytes = 0;", ""),
        Mutant.of("The start passes an intact record", LARGE, PARTS, ">= firstKept", "> firstKept"));

    private static final List<Mutant> OF_SEARCHES = List.of(
        Mutant.of("Gaps are never read", TIME, LOOKUP, "each.highestMs() >= ", "!each.isGap() && each.highestMs() >= "),
        Mutant.of("A late search skips the rest", TIME, LOOKUP, "throw Errors.REQUEST_TIMED_OUT.exception()", "break"),
        Mutant.of("Any unreadable command fails a search", TIME, LOOKUP, "storedMs > floorMs", "storedMs > 0"));

    @TestFactory
    List<DynamicTest> killsEveryMutant()
    {
        return MutantSuite.of(getClass(), MutantGroup.of(LongBatchesTest.class, MUTANTS, 1),
            MutantGroup.of(InterruptionsTest.class, OF_RESENDS, 1),
            MutantGroup.of(UnknownProducersTest.class, OF_PRODUCERS, 1), MutantGroup.of(GapsTest.class, OF_GAPS, 1),
            MutantGroup.of(LeadingPartsTest.class, OF_STARTS, 1), MutantGroup.of(TimeLookupTest.class, OF_SEARCHES, 1));
    }
}
