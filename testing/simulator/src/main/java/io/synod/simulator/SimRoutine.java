// SPDX-License-Identifier: Apache-2.0
package io.synod.simulator;

import java.util.List;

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
