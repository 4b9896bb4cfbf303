// SPDX-License-Identifier: Apache-2.0
package io.synod.simulator.mutant;

import java.util.List;

import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestFactory;

import io.synod.topics.PartitionCursorTest;

/** Breaks the rules by which a partition is read. */
@Tag("mutants-rest")
@Tag("once")
@Tag("slow")
class ReadingMutantTest
{
    private static final String DECODER = "topics/format/PartitionDecoder.java";
    private static final String WALK = "topics/reading/JournalWalk.java";
    private static final String CURSOR = "topics/reading/PartitionCursor.java";
    private static final String RULE = "reading.md";

    private static final List<Mutant> MUTANTS = List.of(
        Mutant.of("A batch takes an orphan", RULE, DECODER, "tagLength) - 1 : 0", "tagLength) : 0"),
        Mutant.of("A run of placeholders counts as one", RULE, DECODER, "heldCount += taken;", "heldCount++;"),
        Mutant.of("Orphans wait at the end", RULE, WALK, "decoder.onEnd(endSequence);", ""),
        Mutant.of("The position passes placeholders", RULE, WALK, "isInBatch() ? decoder.firstHeld() : ", ""),
        Mutant.of("A large record is lost with the journal", RULE, WALK, "throw large.truncation();", "return true;"),
        Mutant.of("A declined record of a page is lost", RULE, CURSOR, "throw Declined.INSTANCE;", ""),
        Mutant.of("Pages repeat what a poll has read", RULE, CURSOR, "nextSequence() == from", "from > 0"));

    @TestFactory
    List<DynamicTest> killsEveryMutant()
    {
        return MutantSuite.of(getClass(), MutantGroup.of(PartitionCursorTest.class, MUTANTS, 1));
    }
}
