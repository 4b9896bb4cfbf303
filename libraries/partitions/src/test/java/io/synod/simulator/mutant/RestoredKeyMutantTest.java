// SPDX-License-Identifier: Apache-2.0
package io.synod.simulator.mutant;

import java.util.List;

import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestFactory;

import io.synod.transactions.RestoredKeyScript;

/**
 * Breaks a rule of the partitioned store that needs a restore between two checks of one transaction. Random schedules
 * find that too rarely, so the simulation follows a script.
 */
@Tag("mutants-rest")
@Tag("once")
@Tag("slow")
final class RestoredKeyMutantTest
{
    private static final Mutant MUTANT = Mutant.of(
        "A check trusts a key that a restore has taken back", "transactions.md, reads",
        "transactions/partition/PartitionKeys.java", "restoredAt > mark.atRevision()", "restoredAt < 0");

    @TestFactory
    List<DynamicTest> killsEveryMutant()
    {
        return MutantSuite.of(getClass(), MutantGroup.of(RestoredKeyScript.class, List.of(MUTANT), 1));
    }
}
