// SPDX-License-Identifier: Apache-2.0
package io.synod.simulator.mutant;

import java.util.List;

import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;

import io.synod.simulation.Seeds;
import io.synod.simulation.Simulation;
import io.synod.simulator.plan.MachinePlan;
import io.synod.simulator.plan.MachineSettings;
import io.synod.store.StoreMachine;
import io.synod.testkit.LongForm;

import static org.junit.jupiter.api.Assertions.assertTrue;

/** Programs with a store keep its promises in the simulator, and find mistakes that were made on purpose. */
@Tag("mutants-rest")
@Tag("once")
@Tag("slow")
class StoreMutantTest
{
    private static final int SEEDS = 12;
    private static final int MAX_SEEDS = 100;
    private static final int MISFORTUNES = Integer.getInteger("synod.misfortunes", LongForm.count(0, 10_000));
    /** Between two lines that say how far it is. */
    private static final int STEP = 1_000;
    private static final int MANY_FAULTS = 30;

    @Test
    void neverDoTwoHaveALock()
    {
        StoreSeeds.locks().run(Seeds.first(SEEDS));
    }

    @Test
    void watchesTellEachChangeOnceInOrderAndWhole()
    {
        StoreSeeds.watches().run(Seeds.first(SEEDS));
    }

    @Test
    void aFullStoreRefusesPutsForGoodAndTakesDeletes()
    {
        StoreSeeds.rooms().run(Seeds.first(SEEDS));
    }

    @Test
    void aLeaseHasOnlyKeysOfItsOwner()
    {
        StoreSeeds.owners().run(Seeds.first(SEEDS));
    }

    @Test
    void neverDoTwoHaveALockThatABackupHas()
    {
        runRestored(StoreSeeds.restoredLocks());
    }

    @Test
    void watchesEndWhenTheClusterIsRestoredAndCopiesAreReadAnew()
    {
        runRestored(StoreSeeds.restoredWatches());
    }

    private static void runRestored(final Simulation<StoreMachine> simulation)
    {
        simulation.run(Seeds.first(SEEDS));
        System.out.println(simulation.faults());
        assertTrue(simulation.faults().getOrDefault("RESTORE", 0) >= SEEDS / 2);
    }

    /** Runs seeds in which much fails, until so much has failed. */
    @Test
    void promisesOutliveThousandsOfMisfortunes()
    {
        Assumptions.assumeTrue(MISFORTUNES > 0, "it takes some minutes");
        final Simulation<StoreMachine> locks = StoreSeeds.locks();
        final Simulation<StoreMachine> watches = StoreSeeds.watches();
        final long first = Long.getLong("synod.seed", 1);
        int told = 0;
        for (long seed = first; told < MISFORTUNES; seed++)
        {
            if (failsOften(seed))
            {
                locks.run(Seeds.of(seed));
                watches.run(Seeds.of(seed));
                final int count = countOf(locks) + countOf(watches);
                if (count >= Math.min(told + STEP, MISFORTUNES))
                {
                    told = count;
                    System.out.println("seeds " + first + " to " + seed + " have had " + count +
                        " misfortunes: with locks " + locks.faults() + ", with watches " + watches.faults());
                }
            }
        }
    }

    private static int countOf(final Simulation<?> simulation)
    {
        return simulation.faults().values().stream().mapToInt(Integer::intValue).sum();
    }

    private static boolean failsOften(final long seed)
    {
        return new MachinePlan(seed, new MachineSettings(3, true, false, false, false,
            false), 0, List.of(), List.of(), 4)
            .faults().size() >= MANY_FAULTS;
    }

    @TestFactory
    List<DynamicTest> killsEveryMutant()
    {
        return MutantSuite.of(getClass(),
            MutantGroup.of(StoreSeeds.Locks.class, StoreMutants.LOCKS, MAX_SEEDS),
            MutantGroup.of(StoreSeeds.Watches.class, StoreMutants.WATCHES, MAX_SEEDS),
            MutantGroup.of(StoreSeeds.Rooms.class, StoreMutants.ROOMS, MAX_SEEDS),
            MutantGroup.of(StoreSeeds.Owners.class, StoreMutants.OWNERS, MAX_SEEDS),
            MutantGroup.of(StoreSeeds.RestoredLocks.class, StoreMutants.RESTORED_LOCKS, MAX_SEEDS),
            MutantGroup.of(StoreSeeds.RestoredWatches.class, StoreMutants.RESTORED_WATCHES, MAX_SEEDS));
    }
}
