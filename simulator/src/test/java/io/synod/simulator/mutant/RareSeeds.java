// SPDX-License-Identifier: Apache-2.0
package io.synod.simulator.mutant;

import java.util.List;

import io.synod.simulator.SimReport;
import io.synod.simulator.WideAreaRun;

/**
 * Wide-area seeds with a coincidence: a handover and a nearer member's campaign, a lost packet with a fetch, a new
 * leader's probes in a long queue, a fill behind a former leader's accepts, and a restarted member that hears a near
 * peer long before its leader.
 */
public final class RareSeeds
{
    static final List<Long> SEEDS =
        List.of(1_798_288_660_595_069L, 1_798_299_541_329_285L, 1_798_302_565_981_100L,
            1_798_302_565_981_252L, 1_798_303_597_064_113L);

    private RareSeeds()
    {
    }

    /** Runs one of the seeds, counted from 1. */
    public static SimReport run(final long number)
    {
        return WideAreaRun.run(SEEDS.get((int)number - 1));
    }
}
