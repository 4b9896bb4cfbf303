// SPDX-License-Identifier: Apache-2.0
package io.synod.simulator.mutant;

import java.io.IOException;
import java.util.List;

import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;

import io.synod.scripts.ReplacedSnapshotTest;

import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** Runs {@link AttachedFileSeeds} with each fault at each point, and breaks each storage rule for attached files. */
@Tag("mutants-log")
@Tag("once")
@Tag("slow")
class AttachedFileMutantTest
{
    private static final int SEEDS = AttachedFileSeeds.POINTS * AttachedFileSeeds.Fault.values().length;
    private static final String RULE = "snapshots.md, attached files";
    private static final String STORE = "snapshot/SnapshotStore.java";
    private static final List<Mutant> MUTANTS = List.of(
        Mutant.of("A snapshot's name is durable before its files' names", RULE, STORE, "forceNames(file.name);", ""),
        Mutant.of("A file is deleted before its snapshot's deletion is durable", RULE, "snapshot/FilePool.java",
            "syncDirectory.run();", ""),
        Mutant.of("The format number is not synced", RULE, "snapshot/GrowingFile.java", "finished.force();", ""),
        Mutant.of("A received file is not synced", RULE, "snapshot/IncomingFiles.java",
            "file.finish();", "file.close();"),
        Mutant.of("A startup deletes the files of snapshots", RULE, STORE,
            "pool.hold(info.fileName(), reader.fileTable().distinct());", ""),
        Mutant.of("A finished transfer keeps its files", RULE, STORE, "pool.release(FilePool.TRANSFER);", ""));
    private static final List<Mutant> REPLACEMENTS = List.of(
        Mutant.of("A snapshot replaces one of its slot without being read back", "protocol-truncation.md", STORE,
            "file.verify(info);", ""));

    @Test
    void survivesEachFaultAtEachPoint() throws IOException
    {
        for (int first = 0; first < SEEDS; first += AttachedFileSeeds.POINTS)
        {
            int seed = first;
            AttachedFileSeeds.Result result;
            do
            {
                assertTrue(seed < first + AttachedFileSeeds.POINTS, "a run has more points than are tried");
                result = AttachedFileSeeds.run(seed++);
                assertNull(result.failure());
            }
            while (result.isStruck());
            assertTrue(seed - first > 100, "too few points: " + AttachedFileSeeds.faultOf(first));
        }
    }

    @TestFactory
    List<DynamicTest> killsEveryMutant()
    {
        return MutantSuite.of(getClass(), MutantGroup.of(AttachedFileSeeds.class, MUTANTS, SEEDS).from(0),
            MutantGroup.of(ReplacedSnapshotTest.class, REPLACEMENTS, 1));
    }
}
