// SPDX-License-Identifier: Apache-2.0
package io.synod.simulator.mutant;

import java.util.List;

/**
 * Mistakes of members whose disks are full: {@code docs/internals/protocol-truncation.md} 10. For {@link FullDisks}.
 */
final class FullDiskMutants
{
    static final List<Mutant> ALL = List.of(
        Mutant.of("The log is truncated up to an unverified snapshot", "I10", "retention/FullDisk.java",
            "if (!newest.equals(checked))",
            "if (newest == null)"),
        Mutant.of("A log with free space is truncated up to the newest snapshot", "I10", "retention/FullDisk.java",
            "if (!log.isOutOfSpace() || isChecking",
            "if (isChecking"));

    /** A real member often frees space in another way, so these need more seeds. */
    static final List<Mutant> RARE = List.of(
        Mutant.of("A full log waits until a snapshot is due", "11 V2", "retention/FullDisk.java",
            "return taker.startInPlaceOfOlder(verifiedSlot) ? 1 : 0;",
            "return 0;"),
        Mutant.of("New files take the space that the next snapshot needs", "11 V2", "retention/RetentionManager.java",
            "            log.leave(needed);\n",
            "")
            .and("member/Member.java", "journal.syncer().leaveFree(snapshots.store.lackingReserve());", "")
            .and("snapshot/SnapshotReserve.java",
                "        if (lacking() == 0 || free != SnapshotDiskFull.UNKNOWN && free < wanted)\n",
                "        if (wanted >= 0)\n"));

    /** For {@code JournalReserveTest}. */
    static final Mutant GREEDY_PROMISES =
        Mutant.of("Promises use up the space for the mark of a snapshot", "11 V2", "journal/JournalTail.java",
            "return ensureSpace(recordLength, reserveLength / SNAPSHOT_PART);",
            "return ensureSpace(recordLength, 0);");

    private FullDiskMutants()
    {
    }
}
