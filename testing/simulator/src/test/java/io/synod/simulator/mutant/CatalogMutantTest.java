// SPDX-License-Identifier: Apache-2.0
package io.synod.simulator.mutant;

import java.util.List;
import java.util.stream.LongStream;

import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;

import io.synod.simulator.cluster.SimReport;
import io.synod.simulator.run.CatalogRun;
import io.synod.simulator.run.RemovalRun;
import io.synod.testkit.LongForm;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;

/** The catalog keeps its rules in the simulator, which finds each deliberate mistake. */
@Tag("mutants-log")
@Tag("once")
@Tag("slow")
final class CatalogMutantTest
{
    @Test
    void seedsFindNothingAndRepeatExactly()
    {
        final List<SimReport> reports =
            LongStream.rangeClosed(1, LongForm.count(2, 20)).mapToObj(CatalogRun::run).toList();

        reports.forEach(report -> assertNull(report.failure(), "seed " + report.seed()));
        assertEquals(reports.get(0), CatalogRun.run(1));
    }

    /** The main log's leader had lost its replica of the catalog, and allowed a removal while it was founding one. */
    @Test
    void aSeedThatOnceFailedDoesNotFailAgain()
    {
        assertNull(CatalogRun.run(1_798_370_699_000_037L).failure());
    }

    @TestFactory
    List<DynamicTest> killsEveryMutant()
    {
        return MutantSuite.of(getClass(),
            MutantGroup.of(CatalogRun.class, CatalogMutants.ALL, 2000),
            MutantGroup.of(RemovalRun.class, CatalogMutants.OF_REMOVALS, 20));
    }
}
