// SPDX-License-Identifier: Apache-2.0
package io.synod.simulator.mutant;

import java.util.List;

import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestFactory;

import io.synod.scripts.ReaderRulesTest;

/** Mistakes in how a leader checks the filter of a name, and the position in a condition. */
@Tag("mutants-log")
@Tag("once")
@Tag("slow")
final class ReaderMutantTest
{
    private static final String RULE = "subjects.md";
    private static final String POSITIONS = "replica/PositionRules.java";
    private static final String TIMES = "replica/CommandTimes.java";
    private static final String BEFORE_READER = "reader.filterId(), claimant);\n        }\n        if (";
    private static final List<Mutant> MUTANTS = List.of(
        Mutant.of("A name takes another filter", RULE, POSITIONS, "if (known != SavedPositions.ANY_FILTER)",
            "if (known == Long.MIN_VALUE)"),
        Mutant.of("A filter is checked while another is undecided", RULE, POSITIONS, "return change(slot);",
            "return slot;"),
        Mutant.of("Snapshots lack the filters of names", RULE, "session/SavedPositions.java",
            "if (saved.filterId != ANY_FILTER)", "if (saved.filterId == Long.MIN_VALUE)"),
        Mutant.of("An earlier reader keeps saving", RULE, POSITIONS, "holder != reader.holderId()",
            "holder != reader.holderId() && reader.isNew()"),
        Mutant.of("A new reader takes the name from a reader that it has not seen", RULE, POSITIONS,
            "holder != reader.holderId()", "!reader.isNew()"),
        Mutant.of("A reader is checked while another is undecided", RULE, POSITIONS,
            BEFORE_READER + "!areOwnersDecided()", BEFORE_READER + "reader.isNew() && !areOwnersDecided()"),
        Mutant.of("A new reader is checked while another is undecided", RULE, POSITIONS,
            BEFORE_READER + "!areOwnersDecided()", BEFORE_READER + "!reader.isNew() && !areOwnersDecided()"),
        Mutant.of("A position always takes the room of its record", RULE, POSITIONS, "isRecordRefused = slot < 0;",
            "isRecordRefused = false;"),
        Mutant.of("Snapshots lack the readers of names", RULE, "session/SavedPositions.java",
            "if (saved.readerId != NameReader.NO_ID)", "if (saved.readerId == Long.MIN_VALUE)"),
        Mutant.of("A condition from before a restore holds", RULE, TIMES, "probe.timeNs() != timeNs",
            "probe.timeNs() < timeNs"),
        Mutant.of("A position in the open batch is accepted", RULE, TIMES,
            "readSequence >= leader.proposer.nextSequence()", "readSequence > leader.proposer.nextSequence()"));

    @TestFactory
    List<DynamicTest> killsEveryMutant()
    {
        return MutantSuite.of(getClass(), MutantGroup.of(ReaderRulesTest.class, MUTANTS, 1));
    }
}
