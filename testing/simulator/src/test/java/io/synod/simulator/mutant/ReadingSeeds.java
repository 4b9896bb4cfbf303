// SPDX-License-Identifier: Apache-2.0
package io.synod.simulator.mutant;

import io.synod.simulator.cluster.SimReport;
import io.synod.simulator.run.SimRun;

/** Runs seeds in which leaders are read from: see {@link io.synod.simulator.plan.SimOptions#hasReads}. */
public final class ReadingSeeds
{
    private ReadingSeeds()
    {
    }

    /** Runs a seed. */
    public static SimReport run(final long seed)
    {
        return SimRun.run(4 * seed + 1);
    }
}
