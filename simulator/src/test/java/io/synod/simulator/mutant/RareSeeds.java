// SPDX-License-Identifier: Apache-2.0
package io.synod.simulator.mutant;

import java.util.List;

import io.synod.simulator.SimReport;
import io.synod.simulator.WideAreaRun;

/**
 * Wide-area seeds in which a handover coincides with a member's return or with a nearer member's campaign, or in which
 * the packet with a fetch is lost on a long link.
 */
public final class RareSeeds
{
    static final List<Long> SEEDS =
        List.of(1_798_287_697_247_284L, 1_798_288_660_595_069L, 1_798_299_541_329_285L);

    private RareSeeds()
    {
    }

    /** Runs one of the seeds, counted from 1. */
    public static SimReport run(final long number)
    {
        return WideAreaRun.run(SEEDS.get((int)number - 1));
    }
}
