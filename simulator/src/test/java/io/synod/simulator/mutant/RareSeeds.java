// SPDX-License-Identifier: Apache-2.0
package io.synod.simulator.mutant;

import java.util.List;

import io.synod.simulator.SimReport;
import io.synod.simulator.WideAreaRun;

/** Wide-area seeds with rare coincidences: one for each of {@link WideAreaMutants#RARE}, in the same order. */
public final class RareSeeds
{
    static final List<Long> SEEDS =
        List.of(1_798_288_660_595_069L, 1_798_299_541_329_285L, 1_798_302_565_981_100L,
            1_798_302_565_981_252L, 1_798_303_597_064_113L, 1_798_305_225_112_775L);

    private RareSeeds()
    {
    }

    /** Runs one of the seeds, counted from 1. */
    public static SimReport run(final long number)
    {
        return WideAreaRun.run(SEEDS.get((int)number - 1));
    }
}
