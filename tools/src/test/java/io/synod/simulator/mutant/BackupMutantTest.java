// SPDX-License-Identifier: Apache-2.0
package io.synod.simulator.mutant;

import java.util.List;

import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestFactory;

import io.synod.tools.MutantTargets;

/**
 * Breaks the rules of backups and of restores into a running cluster. This code needs threads and files, so tests on
 * real clusters take the simulator's place.
 */
@Tag("mutants-rest")
@Tag("once")
@Tag("slow")
final class BackupMutantTest
{
    private static final String IMPORTS = "logs/agent/ReplicaImports.java";
    private static final String BACKUP = "backup.md";
    private static final String RESTORE = "live-restore.md";

    private static final List<Mutant> SOURCES = List.of(
        Mutant.of("Offsets are copied after their partitions", BACKUP, "tools/backup/SourceLog.java",
            "mayContainPositions ? POSITIONS : RECORDS", "mayContainPositions ? RECORDS : POSITIONS"),
        Mutant.of("A copy may lack what a new leader has only accepted", BACKUP, "tools/backup/SourceState.java",
            "leader -> leader.acceptedThrough", "leader -> leader.decidedThrough"),
        Mutant.of("Only partitions with transactions are held", RESTORE, "tools/backup/TruncationHolds.java",
            ".limit(MAX_OTHER_LOGS)", ".limit(0)"));

    private static final List<Mutant> ALL_LOGS = List.of(
        Mutant.of("A log that cannot be copied is left out silently", BACKUP, "tools/backup/ClusterBackup.java",
            "missing.add(new BackupSet.Missing(log.id(), log.name(), refusal));", ""),
        Mutant.of("A backup without a cut claims to have one", BACKUP, "tools/backup/ClusterBackup.java",
            "isCutBroken |= !isAtCut && log.dependsOnCut();", ""),
        Mutant.of("An incomplete backup is restored without consent", BACKUP, "tools/restore/RestoreCommand.java",
            "!set.isComplete() && !isIncompleteAllowed", "set == null"));

    private static final List<Mutant> FOUNDERS = List.of(
        Mutant.of("A founder reads any upload of the right name", RESTORE, IMPORTS,
            "source.is(logs.find(name).get(timeoutS, TimeUnit.SECONDS))",
            "logs.find(name).get(timeoutS, TimeUnit.SECONDS).isPresent()")
            .and("upload.logId() == source.uploadId()", "upload != null"),
        Mutant.of("Founders restore a log that sends messages", RESTORE, IMPORTS,
            "property(ReservedProperties.OUTBOX)", "property(\"none\")"));

    private static final List<Mutant> TARGET = List.of(
        Mutant.of("An appender writes to the copy of its target", RESTORE, "tools/restore/LogCopy.java",
            "TargetCopies.detached(log.options())", "log.options()"));

    private static final List<Mutant> GROUPS = List.of(
        Mutant.of("A restored topic keeps the consumers of the original", RESTORE, "tools/restore/TopicImport.java",
            "tool.await(store.commit(Txn.of(Op.delete(KeyRange.prefix(GroupKeys.LIVE)))));", ""),
        Mutant.of("Offsets keep pointing into the original topic", RESTORE, "tools/restore/TopicImport.java",
            "from < puts.size(); from +=", "from < 0; from +="));

    @TestFactory
    List<DynamicTest> killsEveryMutant()
    {
        return MutantSuite.of(getClass(),
            killedBy(MutantTargets.SOURCES, SOURCES),
            killedBy(MutantTargets.ALL_LOGS, ALL_LOGS),
            killedBy(MutantTargets.FOUNDERS, FOUNDERS),
            killedBy(MutantTargets.TARGET, TARGET),
            killedBy(MutantTargets.GROUPS, GROUPS));
    }

    /** Tries only the given test, because the failure of another would be a coincidence. */
    private static MutantGroup killedBy(final long test, final List<Mutant> mutants)
    {
        return MutantGroup.of(MutantTargets.class, mutants, 1).from(test).isolated();
    }
}
