// SPDX-License-Identifier: Apache-2.0
package io.synod.simulator.mutant;

import java.util.List;

import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestFactory;

import io.synod.scripts.LongEntriesTest;

/** Breaks each rule for entries that reach a subscriber in parts. */
@Tag("mutants-log")
@Tag("once")
@Tag("slow")
class LongEntryMutantTest
{
    private static final String RULE = "wire-clients.md, subscription data";
    private static final String ASSEMBLER = "client/BatchAssembler.java";
    private static final String SUBSCRIBER = "client/SubscriberCore.java";
    private static final List<Mutant> MUTANTS = List.of(
        Mutant.of("A command waits for the rest of its entry", RULE, ASSEMBLER,
            "        if (carriedLength > 0)\n",
            "        carry(part, Integer.MAX_VALUE);\n" +
                "        if (end < totalLength) { return true; }\n        if (carriedLength > 0)\n"),
        Mutant.of("A command is delivered before its last byte", "I9", ASSEMBLER,
            "BatchDescriptor.storedLength(buffer, offset) <= length;",
            "BatchDescriptor.storedLength(buffer, offset) <= length + 8;"),
        Mutant.of("A part follows a lost one", "I9", ASSEMBLER,
            "part.partOffset() <= takenLength + carriedLength;", "true;"),
        Mutant.of("Parts of two entries are put together", "I9", ASSEMBLER,
            "part.firstSequence() == firstSequence && part.totalLength() == totalLength &&",
            "(part.partOffset() > 0 || part.firstSequence() == firstSequence) &&"),
        Mutant.of("A skip gets the time of a later entry", RULE, ASSEMBLER,
            "isSkip && next < sequenceLimit ? runLimit : next;", "next;"),
        Mutant.of("An earlier attempt displaces the current one", RULE, SUBSCRIBER,
            " || !isWanted && isSubscribed && assembler.isNeededFor(nextSequence)", ""),
        Mutant.of("A slow subscriber asks again at once", RULE, SUBSCRIBER, "isBlocked || isTruncated()",
            "isTruncated()"),
        Mutant.of("A member drops the command at the position", "I9", "feed/FeedCursor.java",
            "at) <= nextSequence)", "at) <= nextSequence + 1)"));

    @TestFactory
    List<DynamicTest> killsEveryMutant()
    {
        return MutantSuite.of(getClass(), MutantGroup.of(LongEntriesTest.class, MUTANTS, 1));
    }
}
