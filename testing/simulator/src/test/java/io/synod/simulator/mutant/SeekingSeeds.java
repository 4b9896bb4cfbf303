// SPDX-License-Identifier: Apache-2.0
package io.synod.simulator.mutant;

import io.synod.simulator.cluster.SimReport;
import io.synod.simulator.plan.SimOptions;
import io.synod.simulator.plan.SimRandom;
import io.synod.simulator.run.SimRun;
import io.synod.simulator.workload.SimSeeker;

/** Runs seeds with a client that looks up start positions. */
public final class SeekingSeeds
{
    private SeekingSeeds()
    {
    }

    /** Runs a seed. */
    public static SimReport run(final long seed)
    {
        return SimRun.run(SimOptions.draw(seed), number -> true, null,
            cluster -> cluster.clients.add(new SimSeeker(cluster.clients, new SimRandom(seed, "seeker"))));
    }
}
