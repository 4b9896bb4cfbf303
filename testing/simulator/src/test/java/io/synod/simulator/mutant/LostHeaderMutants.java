// SPDX-License-Identifier: Apache-2.0
package io.synod.simulator.mutant;

import java.util.List;

/** Mistakes of a startup that finds unreadable headers or sectors. For {@link io.synod.scripts.LostHeaderTest}. */
final class LostHeaderMutants
{
    private static final String RULE = "journal-recovery.md";
    private static final String PROOF = "journal/GapProof.java";

    static final List<Mutant> ALL = List.of(
        Mutant.of("A gap may hide an election", RULE, PROOF, " && isSameBallot", ""),
        Mutant.of("A gap may hide the filling of a hole", RULE, PROOF,
            "mayBeSteady = RecordDescriptor.chainFrom", "mayBeSteady = offset >= 0 || RecordDescriptor.chainFrom"),
        Mutant.of("A gap may hide an entry that has no copy", RULE, PROOF, "span.missingSlots.isEmpty() && ", ""),
        Mutant.of("A gap may hide the last entry before a mark", RULE, PROOF,
            "expectThrough(RecordDescriptor.recoveryEnd(mark, offset));", ""),
        Mutant.of("A copy in a torn tail counts", RULE, PROOF, "span.provenAt = position;", ""),
        Mutant.of("The mark after a gap is not applied", RULE, "journal/Replayer.java",
            "isAfterGap = false;\n            handler.onStateRecord(stateAt(buffer, offset));", "isAfterGap = false;"),
        Mutant.of("A truncation removes the mark before a gap", RULE, "journal/TruncationPoints.java",
            "nextLost.applyAsLong(basePosition(i))", "Long.MAX_VALUE"),
        Mutant.of("Any header without a checksum is torn", RULE, "journal/Recovery.java",
            "(from / SECTOR_LENGTH + 1) * SECTOR_LENGTH", "from + Integer.BYTES"),
        Mutant.of("An unreadable block with records is overwritten", RULE, "journal/UnusedBlocks.java",
            "return offset + HEADER_LENGTH <= block && ", "return offset > 0 || "));

    static final List<Mutant> AFTER_TRUNCATION = List.of(
        Mutant.of("A gap before the first mark of a truncated journal prevents the start", RULE, PROOF,
            "head.gaps.putAll(open.gaps);", ""),
        Mutant.of("A lost first mark may drop undecided slots", RULE, PROOF, "isDecided && slot >=", "slot >="),
        Mutant.of("A truncated journal may begin in a later segment", RULE, PROOF, " < headLimit)", " > 0)"),
        Mutant.of("A gap before the first mark hides the accepts after it", RULE, "journal/Replayer.java",
            "isAfterGap = isBegun;", "isAfterGap = true;"));

    private LostHeaderMutants()
    {
    }
}
