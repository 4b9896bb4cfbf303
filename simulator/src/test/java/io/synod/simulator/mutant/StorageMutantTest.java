// SPDX-License-Identifier: Apache-2.0
package io.synod.simulator.mutant;

import java.util.List;
import java.util.stream.Stream;

import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import io.synod.simulator.DiskTorture;
import io.synod.simulator.WriteAheadTorture;
import io.synod.testkit.Replayed;

import static org.junit.jupiter.api.Assertions.assertNull;

/** What the journal's lives on bad disks find: each mistake of {@link StorageMutants}. */
@Tag("slow")
class StorageMutantTest
{
    static final List<Mutant> ALL =
        Stream.of(StorageMutants.ALL, WriteAheadMutants.ALL, WriteAheadMutants.GROWING).flatMap(List::stream).toList();

    /** A {@link MutantSample} has one mutant in this many. */
    private static final int STEP = 12;
    private static final int MEDIAN_LIMIT = 50;
    /** A run takes less than a millisecond. */
    private static final int WORST_LIMIT = 20_000;

    @Test
    void findsEveryMutant() throws InterruptedException
    {
        Assumptions.assumeFalse(Boolean.getBoolean("synod.short"), "no other JVM changes what tests find");
        assertFound(StorageMutants.ALL, DiskTorture.class);
    }

    @Test
    void findsEveryMistakeWithSmallJournals() throws InterruptedException
    {
        Assumptions.assumeFalse(Boolean.getBoolean("synod.short"), "no other JVM changes what tests find");
        assertFound(WriteAheadMutants.ALL, WriteAheadTorture.class);
        assertFound(WriteAheadMutants.GROWING, DiskTorture.Small.class);
    }

    @Test
    @Tag("once")
    void everyMutantCompiles()
    {
        final MutantRunner runner = new MutantRunner(DiskTorture.class);

        ALL.forEach(runner::compile);
    }

    private static void assertFound(final List<Mutant> all, final Class<?> torture) throws InterruptedException
    {
        final MutantRunner runner = new MutantRunner(torture, Replayed.class);
        // Otherwise a class that the mutants' loader cannot find would kill them all.
        assertNull(runner.run(null, 1, 1).failure());
        MutantSample.assertFound(all, STEP, runner, WORST_LIMIT, MEDIAN_LIMIT);
    }
}
