// SPDX-License-Identifier: Apache-2.0
package io.synod.simulator.mutant;

import java.util.List;

import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestFactory;

import io.synod.commands.bank.SnapshotSeeds;

/** Breaks the rules of snapshot reads, adds and range deletes, and expects their simulation to notice. */
@Tag("mutants-rest")
@Tag("once")
@Tag("slow")
class SnapshotReadMutantTest
{
    private static final String CUT = "transactions/SnapshotCut.java";
    private static final String OPENING = "transactions/SnapshotOpening.java";
    private static final String HISTORY = "transactions/partition/KeyHistory.java";
    private static final String SNAPSHOTS = "transactions.md, snapshot reads";
    private static final String CHANGES = "transactions.md, adds and range deletes";

    private static final List<Mutant> MUTANTS = List.of(
        Mutant.of("A transaction that is half applied is left out", SNAPSHOTS, CUT,
            "wasAppliedEarlier(traces) || ", ""),
        Mutant.of("What a transaction has read from is left out", SNAPSHOTS, CUT,
            "traces.forEach(this::advance);", ""),
        Mutant.of("A transaction is included only where another depends on it", SNAPSHOTS, CUT,
            " || isWithinPositions(traces)", ""),
        Mutant.of("A snapshot does not wait for prepared transactions", SNAPSHOTS, OPENING,
            "if (isSettled(reports))", "if (isSettled(reports) || round >= 0)"),
        Mutant.of("A partition hides its prepared transactions", SNAPSHOTS, "transactions/partition/CommitTrail.java",
            "locks.all().forEach(txn -> traces.add(traceOf(txn, 0, 0)));", ""),
        Mutant.of("A snapshot reads the present", SNAPSHOTS, HISTORY, "base = each.older();", ""),
        Mutant.of("An add after a hidden add is lost", SNAPSHOTS, HISTORY,
            "firstHidden == null || point.later().isEmpty()", "point != null"),
        Mutant.of("Adds ignore the locks of writes", CHANGES, "transactions/protocol/Footprint.java",
            "overlap(adds, other.writes) || ", ""),
        Mutant.of("A range delete takes no lock", CHANGES, "transactions/protocol/TxnPart.java",
            "written.addAll(clears);", ""),
        Mutant.of("A partition deletes a range that it has partly given away", CHANGES,
            "transactions/protocol/TxnPart.java", "clears.stream().allMatch(span::contains) && ", ""),
        Mutant.of("A partition adds to a key that it has given away", CHANGES, "transactions/protocol/TxnPart.java",
            " && adds.stream().allMatch(add -> span.has(add.key()))", ""));

    @TestFactory
    List<DynamicTest> killsEveryMutant()
    {
        return MutantSuite.of(getClass(), MutantGroup.of(SnapshotSeeds.class, MUTANTS, 500));
    }
}
