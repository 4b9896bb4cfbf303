// SPDX-License-Identifier: Apache-2.0
package io.synod.simulator.mutant;

import java.util.List;

import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestFactory;

import io.synod.topics.compaction.CompactionSeeds;

/** Breaks each rule of compaction, and expects the simulated nodes or the model to notice. */
@Tag("mutants-rest")
@Tag("once")
@Tag("slow")
class CompactionMutantTest
{
    private static final String AGENDA = "topics/compaction/Agenda.java";
    private static final String CLEANING = "topics/compaction/Cleaning.java";
    private static final String REWRITE = "topics/compaction/Rewrite.java";
    private static final String LOG = "topics/compaction/CompactedLog.java";
    private static final String CURSOR = "topics/compaction/RecordCursor.java";
    private static final String UPKEEP = "topics/compaction/Upkeep.java";
    private static final String CLEAN = "compaction.md, cleaning";
    private static final String TRANSACTIONS = "compaction.md, transactions";
    private static final String TOMBSTONES = "compaction.md, tombstones";
    private static final String LARGE = "compaction.md, large records";
    private static final String SNAPSHOTS = "compaction.md, snapshots";
    private static final List<Mutant> MUTANTS = List.of(
        Mutant.of("The latest record of a key is removed", CLEAN, REWRITE, "key) > cursor.sequence",
            "key) >= cursor.sequence"),
        Mutant.of("A command without a key is removed", CLEAN, REWRITE,
            "if (!key.find(cursor.bytes))\n        {\n            return true;",
            "if (!key.find(cursor.bytes)) { return false;"),
        Mutant.of("A pass counts the keys that did not fit as cleaned", CLEAN, CLEANING,
            "mappedThrough = dirty.sequence - 1;", ""),
        Mutant.of("A pass skips the clean files", CLEAN, AGENDA, "tombstones, 0, through)",
            "tombstones, dirty.get(0).firstSequence(), through)"),
        Mutant.of("Young records replace others", CLEAN, AGENDA, "settings.minLagNs() == 0 ||",
            "settings.minLagNs() >= 0 ||"),
        Mutant.of(
            "An idle partition has no deadline", CLEAN, AGENDA, "nextNs = Math.min(nextNs, sinceNs + durationNs);", ""),
        Mutant.of("Retention deletes a file by its oldest record", CLEAN, AGENDA,
            "segment.lastTimeNs(), settings.retentionNs()", "segment.firstTimeNs(), settings.retentionNs()"),
        Mutant.of("Retention does not move the first sequence", CLEAN, LOG,
            "deletedThrough = old.get(old.size() - 1).lastSequence();", ""),
        Mutant.of("The cleaner passes an open transaction", TRANSACTIONS, AGENDA, "log.firstOpen()", "Segment.NONE"),
        Mutant.of("An aborted record replaces others", TRANSACTIONS, CLEANING,
            "dirty.kind == RecordCursor.Kind.RECORD && ", ""),
        Mutant.of("A page has open records", TRANSACTIONS, CURSOR, "return Kind.OPEN;", "return Kind.RECORD;"),
        Mutant.of("A page skips open records", TRANSACTIONS, CURSOR, "return Kind.OPEN;", "return Kind.ABORTED;"),
        Mutant.of("A local page has open records", TRANSACTIONS, LOG,
            "Segment.find(sealed, spool.outcomes.firstOpen())", "sealed.size()"),
        Mutant.of("A local page has aborted records", TRANSACTIONS, LOG, "pinned.outcomes,", "new Outcomes(),"),
        Mutant.of("An abort is forgotten too early", TRANSACTIONS, "topics/compaction/Outcomes.java",
            "marker < sequence", "marker > 0"),
        Mutant.of("A tombstone's retention begins at its append", TOMBSTONES, UPKEEP, "cleaning.finish(nowNs);",
            "cleaning.finish(1);"),
        Mutant.of("The horizon does not move", TOMBSTONES, LOG, "horizon = Math.max(horizon, lastTombstone);", ""),
        Mutant.of("Tombstones stay in an idle partition", TOMBSTONES, REWRITE, "writer.onTombstone();", ""),
        Mutant.of("Fragments are removed before their stub arrives", LARGE, REWRITE,
            " || group.view.openRuns().contains(run)", ""),
        Mutant.of(
            "Fragments are removed before their stub is resolved", LARGE, REWRITE, "run >= fragmentsFrom || ", ""),
        Mutant.of("Retention deletes the fragments of a later stub", LARGE, AGENDA, "count--;", "break;"),
        Mutant.of(
            "A snapshot lacks the active file", SNAPSHOTS, LOG, "if (!active.seal())", "if (active.failure() != null)"),
        Mutant.of("The cleaner deletes a snapshot's files", SNAPSHOTS, "topics/compaction/SegmentFiles.java",
            "pins > 0 || ", ""),
        Mutant.of("A restore forgets the horizon", SNAPSHOTS, LOG, "horizon = head.readLong();", "head.readLong();"),
        Mutant.of("A restore forgets the transactions", SNAPSHOTS, "topics/compaction/Spool.java",
            "outcomes.read(in);", "new Outcomes().read(in);"),
        Mutant.of(
            "A cleaning continues after a restore", SNAPSHOTS, UPKEEP, " && cleaning.log.equals(current.get())", ""),
        Mutant.of(
            "The journal is not truncated", SNAPSHOTS, UPKEEP, "host.truncateThrough(log.supersededThrough());", ""));

    @TestFactory
    List<DynamicTest> killsEveryMutant()
    {
        return MutantSuite.of(getClass(), MutantGroup.of(CompactionSeeds.class, MUTANTS, 300));
    }
}
