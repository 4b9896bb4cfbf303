// SPDX-License-Identifier: Apache-2.0
package io.synod.simulator.mutant;

import java.util.List;

/** Mistakes in deleting by age and by cap: {@code docs/internals/idle-logs.md}. For {@code RetentionRun}. */
final class ExpiryMutants
{
    static final List<Mutant> ALL = List.of(
        Mutant.of("The file that is appended to keeps its expired commands", "E3", "retention/Cleaner.java",
            "            log.closeFileWithDroppedRecords();\n",
            ""),
        Mutant.of("A replica sleeps through the expiry of its oldest command", "E3", "retention/Cleaner.java",
            "return isRetained ? Replica.UNTIL_WOKEN : untilNs;",
            "return Replica.UNTIL_WOKEN;"),
        Mutant.of("A log without commands wakes up to look for expired ones", "E4", "retention/Cleaner.java",
            "        if (oldestNs < 0)\n        {\n            return Replica.UNTIL_WOKEN;",
            "        if (oldestNs < 0)\n        {\n            return DELAY_NS;"),
        Mutant.of("A log polls until its oldest command expires", "E4", "retention/Cleaner.java",
            "return isRetained ? Replica.UNTIL_WOKEN : untilNs;",
            "return isRetained || untilNs == Replica.UNTIL_WOKEN ? Replica.UNTIL_WOKEN : Math.min(DELAY_NS, untilNs);"),
        Mutant.of("Files that are kept for recycling keep their expired commands", "E3", "retention/Cleaner.java",
            "        log.eraseTruncated();\n",
            ""),
        Mutant.of("Young commands are deleted with the expired ones", "E1", "retention/Expiry.java",
            " && entry.timeNs() < searchedTimeNs;",
            ";"),
        Mutant.of("The age overrides the minimum size", "E1", "retention/Truncation.java",
            "lastSlotBefore(needed, throughSlot(slot));",
            "throughSlot(slot);"),
        Mutant.of("The age overrides named subscriptions", "I15", "retention/Truncation.java",
            "Math.max(replica.snapshots().unneededThrough(throughSlot), lastSlotBefore(held, throughSlot));",
            "throughSlot;"),
        Mutant.of(
        "Commands expire up to a snapshot that was not verified", "I10", "retention/TruncationSnapshot.java",
            " && snapshots.get(0).equals(verified))\n        {\n            return verified.head().slot();",
            ")\n        {\n            return snapshots.get(0).head().slot();"),
        Mutant.of("The cap yields to the other options", "E2", "retention/Truncation.java",
            "final boolean isCutToCap = isCapped() &&",
            "final boolean isCutToCap = false &&"),
        Mutant.of("A log with a cap keeps only its last file", "E1", "retention/Truncation.java",
            "log.tailPosition() - maxBytes + log.segmentLength());",
            "Long.MAX_VALUE);"),
        Mutant.of("A lower minimum size waits until the log grows", "E2", "retention/Cleaner.java",
            "reviewSlot = isReviewDue ? replica.decidedThrough() : reviewSlot;",
            "")
            .and("size.enable();", ""),
        Mutant.of("An idle log keeps what a burst has left", "E2", "retention/SizeReview.java",
            "return isStalled && isWaiting;",
            "return false;")
            .and("return isWaiting ? sinceNs + QUIET_NS - nowNs : Replica.UNTIL_WOKEN;", "return Replica.UNTIL_WOKEN;"),
        Mutant.of("A replica sleeps before it has shed what a burst has left", "E2", "retention/SizeReview.java",
            "return isWaiting ? sinceNs + QUIET_NS - nowNs : Replica.UNTIL_WOKEN;",
            "return Replica.UNTIL_WOKEN;"));

    private ExpiryMutants()
    {
    }
}
