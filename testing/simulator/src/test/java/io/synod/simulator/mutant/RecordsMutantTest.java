// SPDX-License-Identifier: Apache-2.0
package io.synod.simulator.mutant;

import java.util.List;

import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestFactory;

import io.synod.scripts.ProducerTableScript;

/** Breaks the memory of a producer's sequences; see {@link TestScript}. */
@Tag("mutants-log")
@Tag("once")
@Tag("slow")
final class RecordsMutantTest
{
    private static final String STATE = "producers.md, state";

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
        return MutantSuite.of(getClass(), MutantGroup.of(ProducerTableScript.class, SEQUENCES, 1));
    }
}
