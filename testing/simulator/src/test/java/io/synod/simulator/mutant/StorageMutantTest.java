// SPDX-License-Identifier: Apache-2.0
package io.synod.simulator.mutant;

import java.util.List;

import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestFactory;

import io.synod.scripts.LostHeaderTest;
import io.synod.simulator.environment.DiskTorture;
import io.synod.simulator.environment.WriteAheadTorture;

/** What the journal's lives on bad disks find: each mistake of {@link StorageMutants}. */
@Tag("mutants-log")
@Tag("once")
@Tag("slow")
class StorageMutantTest
{
    private static final int MEDIAN_LIMIT = 50;
    /** A run takes less than a millisecond. */
    private static final int WORST_LIMIT = 20_000;

    @TestFactory
    List<DynamicTest> killsEveryMutant()
    {
        return MutantSuite.of(getClass(),
            MutantGroup.of(DiskTorture.class, StorageMutants.ALL, WORST_LIMIT).median(MEDIAN_LIMIT),
            MutantGroup.of(DiskTorture.Lazy.class, StorageMutants.LAZY, WORST_LIMIT).median(MEDIAN_LIMIT),
            MutantGroup.of(WriteAheadTorture.class, WriteAheadMutants.ALL, WORST_LIMIT).median(MEDIAN_LIMIT),
            MutantGroup.of(DiskTorture.Small.class, WriteAheadMutants.GROWING, WORST_LIMIT).median(MEDIAN_LIMIT),
            MutantGroup.of(LostHeaderTest.class, LostHeaderMutants.AFTER_TRUNCATION, 1));
    }
}
