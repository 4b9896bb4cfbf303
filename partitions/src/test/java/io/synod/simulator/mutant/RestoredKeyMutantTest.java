// SPDX-License-Identifier: Apache-2.0
package io.synod.simulator.mutant;

import java.util.List;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import io.synod.store.Store;
import io.synod.transactions.PartitionedStore;
import io.synod.transactions.RestoredKeyScript;

import static org.junit.jupiter.api.Assertions.assertEquals;

/**
 * Breaks a rule of the partitioned store that needs a restore between two checks of one transaction. Random schedules
 * find that too rarely, so the simulation follows a script.
 */
@Tag("once")
@Tag("slow")
final class RestoredKeyMutantTest
{
    @Test
    void findsTheMistake() throws InterruptedException
    {
        final Mutant mutant = Mutant.of("A check trusts a key that a restore has taken back", "transactions.md, reads",
            "transactions/partition/PartitionKeys.java", "restoredAt > mark.atRevision()", "restoredAt < 0");
        final MutantRunner runner = new MutantRunner(RestoredKeyScript.class, PartitionedStore.class, Store.class);

        assertEquals(List.of(), MutantTrial.run(runner, List.of(mutant), 1).survivors());
    }
}
