// SPDX-License-Identifier: Apache-2.0
package io.synod.simulator.mutant;

import java.util.List;

import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestFactory;

import io.synod.scripts.OldReadersTest;
import io.synod.scripts.ProducerTableScript;

/** Breaks the reader level, and the memory of a producer's sequences; see {@link TestScript}. */
@Tag("once")
@Tag("slow")
final class RecordsMutantTest
{
    private static final String CHECK = "server/ReaderCheck.java";
    private static final String SERVICE = "server/ClientService.java";
    private static final String MARKS = "spi/PartitionMarks.java";
    private static final String LEVEL = "earlier-releases.md, old readers";
    private static final String STATE = "producers.md, state";

    private static final List<Mutant> READERS = List.of(
        Mutant.of("An old reader may subscribe", LEVEL, SERVICE, "nowNs))\n        {\n            final boolean reads",
            "nowNs) || true) { final boolean reads"),
        Mutant.of("An old tool gets a backup", LEVEL, SERVICE, "nowNs))\n        {\n            feeds.backUp(",
            "nowNs) || true) { feeds.backUp("),
        Mutant.of("A running reader outlasts a higher level", LEVEL, CHECK, "connection.isReader = true;", ""),
        Mutant.of("A reader at the level is refused", LEVEL, "server/ReaderLevel.java", ">= version", "> version"),
        Mutant.of("Batches do not raise the level", LEVEL, MARKS, "return storesBatches || ", "return "),
        Mutant.of("Compaction does not raise the level", LEVEL, MARKS, "COMPACTED_KIND", "TARGET_KIND"),
        Mutant.of("Large records do not raise the level", LEVEL, MARKS, "hasLargeRecords() || ", ""),
        Mutant.of("Transactions do not raise the level", LEVEL, MARKS, " || property(FORMATS).isPresent()", ""));

    private static final List<Mutant> SEQUENCES = List.of(
        Mutant.of("A session's ring overwrites a producer's sequences", STATE, "session/SessionTable.java",
            "producers.saveSequences(this, i);", ""),
        Mutant.of("A snapshot loses the runs", STATE, "session/ProducerTable.java",
            "runsBySession.put(row.sessionId, earlier.state.recent());", ""),
        Mutant.of("A new leader starts without the runs", STATE, "session/ProducerTable.java",
            "runsBySession.put(sessionId, runs.copy())", "runsBySession.get(sessionId)"));

    @TestFactory
    List<DynamicTest> killsEveryMutant()
    {
        return MutantSuite.of(getClass(),
            MutantGroup.of(OldReadersTest.class, READERS, 1), MutantGroup.of(ProducerTableScript.class, SEQUENCES, 1));
    }
}
