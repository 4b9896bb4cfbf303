// SPDX-License-Identifier: Apache-2.0
package io.synod.simulator.mutant;

import java.util.List;

import io.synod.simulator.SimReport;
import io.synod.simulator.WideAreaRun;

/**
 * Wide-area seeds with a coincidence: a handover and a member's return, a handover and a nearer member's campaign, a
 * lost packet with a fetch, a new leader's probes in a long queue, and a fill behind a former leader's accepts.
 */
public final class RareSeeds
{
    static final List<Long> SEEDS =
        List.of(1_798_287_697_247_284L, 1_798_288_660_595_069L, 1_798_299_541_329_285L, 1_798_302_565_981_100L,
            1_798_302_565_981_252L);

    private RareSeeds()
    {
    }

    /** Runs one of the seeds, counted from 1. */
    public static SimReport run(final long number)
    {
        return WideAreaRun.run(SEEDS.get((int)number - 1));
    }
}
