// SPDX-License-Identifier: Apache-2.0
package io.synod.simulator.mutant;

import java.util.List;

import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestFactory;

import io.synod.scripts.PackedBatchTest;

/** Breaks each rule of packed batches. */
@Tag("mutants-log")
@Tag("once")
@Tag("slow")
class PackingMutantTest
{
    private static final String RULE = "producers.md, packed batches";
    private static final List<Mutant> MUTANTS = List.of(
        Mutant.of("No batch is packed", RULE, "server/ClientAppends.java", "services.allowsPacking()", "false"),
        Mutant.of("A batch is packed while a member is older", RULE, "server/ClientAppends.java",
            " && services.allowsPacking()", ""),
        Mutant.of("Other commands join a packed batch", RULE, "replica/ListOffers.java",
            "leader.closeBatch(); // A packed batch", "//"),
        Mutant.of("A shared header counts as one request", RULE, "session/SessionTable.java",
            "count += BatchDescriptor.commandsAt(body, at);", "count++;"),
        Mutant.of("An older client gets a packed batch", RULE, "feed/FeedCursor.java", "rewriter.unpack(into);", ""));

    @TestFactory
    List<DynamicTest> killsEveryMutant()
    {
        return MutantSuite.of(getClass(), MutantGroup.of(PackedBatchTest.class, MUTANTS, 1));
    }
}
