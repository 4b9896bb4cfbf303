// SPDX-License-Identifier: Apache-2.0
package io.synod.simulator.mutant;

import java.util.List;
import java.util.stream.LongStream;

import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import io.synod.simulator.CatalogRun;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;

/** The catalog keeps its rules in the simulator, which finds each deliberate mistake. */
@Tag("once")
@Tag("slow")
final class CatalogMutantTest
{
    private static final boolean IS_LONG = Boolean.getBoolean("synod.long");
    private static final int MAX_SEEDS = Integer.getInteger("synod.mutantSeeds", 2000);

    private final MutantRunner runner = new MutantRunner(CatalogRun.class);

    @Test
    void seedsThatOnceFailedDoNotFailAgain()
    {
        assertNull(CatalogRun.run(1_798_310_330_771_661L).failure());
        assertNull(CatalogRun.run(1_798_311_661_271_207L).failure());
        assertNull(CatalogRun.run(1_798_314_223_991_977L).failure());
        assertNull(CatalogRun.run(1_798_316_735_955_423L).failure());
        assertNull(CatalogRun.run(1_798_317_724_788_005L).failure());
        assertNull(CatalogRun.run(1_798_318_148_494_830L).failure());
        assertNull(CatalogRun.run(1_798_318_746_983_247L).failure());
    }

    @Test
    void seedsFindNothingAndRepeatExactly()
    {
        LongStream.rangeClosed(1, 10).forEach(seed -> assertNull(CatalogRun.run(seed).failure(), "seed " + seed));
        assertEquals(CatalogRun.run(1), CatalogRun.run(1));
    }

    @Test
    void eachMistakeCanStillBeMade()
    {
        CatalogMutants.ALL.forEach(runner::compile);
    }

    @Test
    void findsEveryMistake() throws InterruptedException
    {
        Assumptions.assumeTrue(IS_LONG, "some take hundreds of seeds");
        final MutantTrial trial = MutantTrial.run(runner, CatalogMutants.ALL, MAX_SEEDS);
        System.out.println(trial.table());
        assertEquals(List.of(), trial.survivors());
    }
}
