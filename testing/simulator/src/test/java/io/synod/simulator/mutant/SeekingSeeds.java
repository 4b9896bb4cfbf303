// SPDX-License-Identifier: Apache-2.0
package io.synod.simulator.mutant;

import io.synod.simulator.cluster.SimReport;
import io.synod.simulator.run.SimRun;

/** Runs seeds with a client that looks up start positions. */
public final class SeekingSeeds
{
    private SeekingSeeds()
    {
    }

    /** Runs a seed. */
    public static SimReport run(final long seed)
    {
        return SimRun.runWithSeeker(seed);
    }
}
