// SPDX-License-Identifier: Apache-2.0
package io.synod.simulator.mutant;

import java.util.List;

import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestFactory;

import io.synod.commands.bank.TransactionSeeds;

/** Breaks each rule of the partitioned store, and expects its simulation to notice. */
@Tag("mutants-rest")
@Tag("once")
@Tag("slow")
class TransactionMutantTest
{
    private static final String COORDINATOR = "transactions/partition/Coordinator.java";
    private static final String PARTICIPANT = "transactions/partition/Participant.java";
    private static final String QUERIES = "transactions/partition/PartitionQueries.java";
    private static final String KEYS = "transactions/partition/PartitionKeys.java";
    private static final String SPLITTER = "transactions/partition/Splitter.java";
    private static final String RUN = "transactions/TransactionRun.java";
    private static final String COMMIT = "transactions.md, commit";
    private static final String READS = "transactions.md, reads";
    private static final String OUTCOMES = "transactions.md, outcomes";
    private static final String SPLITS = "transactions.md, splits";

    private static final List<Mutant> MUTANTS = List.of(
        Mutant.of("Changed values are not noticed", COMMIT, KEYS, " || newest != mark.newest()", ""),
        Mutant.of("Deleted keys are not noticed", COMMIT, KEYS, "count != mark.count() || newest != mark.newest()",
            "newest > mark.newest()"),
        Mutant.of("Reads are not locked", COMMIT, "transactions/protocol/Footprint.java",
            " || overlap(writes, other.reads) || overlap(reads, other.writes)", " || overlap(writes, other.reads)"),
        Mutant.of("A prepare ignores locks", COMMIT, PARTICIPANT, "locks.blockerOf(footprint) != null || ", ""),
        Mutant.of("A vote of no is taken for yes", COMMIT, COORDINATOR, "if (vote != Verdict.OK)", "if (vote == null)"),
        Mutant.of("The first vote decides", COMMIT, COORDINATOR, "txn.awaited.isEmpty()", "txn.sinceNs > 0"),
        Mutant.of("A missing vote is taken for yes", COMMIT, COORDINATOR, "Verdict.NO_VOTE", "Verdict.OK"),
        Mutant.of("A participant gives up on its own", COMMIT, COORDINATOR, "txn.coordinator == siblings.self && ", ""),
        Mutant.of("An abort is not sent", COMMIT, COORDINATOR, "txn.participants.forEach(",
            "txn.participants.stream().filter(any -> isCommitted).forEach("),
        Mutant.of("A read ignores prepared writes", READS, QUERIES,
            "locks.blockerOf(Footprint.reading(covered)) == null", "covered != null"),
        Mutant.of("A check ignores prepared writes", READS, QUERIES, "locks.blockerOf(part.footprint()) == null",
            "part != null"),
        Mutant.of("A check ignores a key that came and went", READS, KEYS, "lastDeletion > mark.atRevision()",
            "lastDeletion < 0"),
        Mutant.of("A read-only transaction is not checked", READS, RUN, "attempt.readCount() <= 1",
            "thrownByFunction == null"),
        Mutant.of("An exception leaves before its reads are checked", READS, RUN,
            "attempt.isReadOnly() && attempt.readCount() <= 1",
            "thrownByFunction != null || attempt.isReadOnly() && attempt.readCount() <= 1"),
        Mutant.of("An abort is reported without a fence", OUTCOMES, COORDINATOR,
            "outcomes.put(id, own(Verdict.FENCED));", "return own(Verdict.FENCED);"),
        Mutant.of("A commit in one partition is not recorded", OUTCOMES, COORDINATOR,
            "outcomes.put(request.id(), committed);", ""),
        Mutant.of("A client releases its fence", OUTCOMES, "transactions/Commit.java", "if (!wasInDoubt)",
            "if (id != null)"),
        Mutant.of("A timeout is reported as an abort", OUTCOMES, RUN, "attempt.isReadOnly() ? null : commit", "null"),
        Mutant.of("Claims are ignored", "transactions.md, progress", PARTICIPANT,
            " || claims.hasEarlierConflict(ticket, footprint)", ""),
        Mutant.of("Tickets follow only the clocks", "transactions.md, progress", "transactions/StoreClient.java",
            "Math.max(link.timeNs(), lastTicketNs.get() + 1)", "link.timeNs()"),
        Mutant.of("Claims never expire", "transactions.md, progress", "transactions/partition/ClaimTable.java",
            "claim.untilNs <= timeNs", "claim.untilNs < 0"),
        Mutant.of("Keys are written while they are copied", SPLITS, PARTICIPANT, "splitter.isMoving(part) || ", ""),
        Mutant.of("A split does not wait for locks", SPLITS, SPLITTER,
            " && locks.blockerOf(Footprint.writing(new Span(splitKey, null))) == null", ""),
        Mutant.of("A partition commits keys that it has given away", SPLITS, KEYS,
            "span != null && part.isWithin(span)", "span != null"),
        Mutant.of("A new partition starts its own revisions", SPLITS, SPLITTER, "keys.skipPast(in.readLong());",
            "in.readLong();"));

    @TestFactory
    List<DynamicTest> killsEveryMutant()
    {
        return MutantSuite.of(getClass(), MutantGroup.of(TransactionSeeds.class, MUTANTS, 3_000));
    }
}
