// SPDX-License-Identifier: Apache-2.0
package io.synod.simulator.cluster;

import java.util.List;

import io.synod.simulator.environment.SimPart;
import io.synod.simulator.plan.SimRandom;

/**
 * The base of workloads that call a cluster's members directly, bypassing the client links. They act at random times
 * until the fault phase ends.
 */
abstract class SimRoutine extends SimPart
{
    final List<SimMember> members;
    private boolean isDone;

    SimRoutine(final SimCluster cluster, final String name)
    {
        super(cluster.options, cluster.events, new SimRandom(cluster.options.seed(), name));
        members = cluster.members;
    }

    /** Runs an action at random intervals with this mean, until {@link #finish} is called. */
    final void repeat(final long meanNs, final Runnable action)
    {
        events.after(random.exponential(meanNs), () ->
        {
            if (!isDone)
            {
                repeat(meanNs, action);
                action.run();
            }
        });
    }

    final void finish()
    {
        isDone = true;
    }
}
