// SPDX-License-Identifier: Apache-2.0
package io.synod.simulator.mutant;

import java.util.List;

import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestFactory;

import io.synod.scripts.SuspendedLeaderTest;

/** Breaks the rules for read leases on a machine that is suspended. */
@Tag("mutants-log")
@Tag("once")
@Tag("slow")
final class SuspensionMutantTest
{
    @TestFactory
    List<DynamicTest> killsEveryMutant()
    {
        return MutantSuite.of(getClass(), MutantGroup.of(SuspendedLeaderTest.class, ReadMutants.SUSPENSIONS, 1));
    }
}
