// SPDX-License-Identifier: Apache-2.0
package io.synod.simulator.run;

import java.util.function.Consumer;

import io.synod.role.Limits;
import io.synod.simulator.cluster.SimNode;
import io.synod.simulator.cluster.SimReport;
import io.synod.simulator.plan.DiskOptions;
import io.synod.simulator.plan.SimOptions;
import io.synod.simulator.workload.SimBus;

/**
 * A {@link SimRun} with applications that use whole production clients. One runs outside the cluster, and one inside a
 * node. Members keep their whole log, so that every reader can reach its end.
 */
public final class ClientsRun
{
    private static final int MAX_SESSIONS = 64;

    private ClientsRun()
    {
    }

    public static SimReport run(final long seed)
    {
        return run(seed, null);
    }

    static SimReport run(final long seed, final Consumer<String> lines)
    {
        final SimOptions drawn = SimOptions.draw(seed);
        final Limits limits = drawn.limits();
        final DiskOptions disks = drawn.disks();
        final SimOptions options = drawn.forLog(0, drawn.clients().withSpareConnections())
            .withLimits(new Limits(limits.windowSlots(), limits.windowBytes(), limits.maxBatchLength(),
                limits.maxCommandLength(), MAX_SESSIONS, limits.rememberedRequests(), limits.fetchSlots(),
                limits.decidedMarkSlots()))
            .withDisks(new DiskOptions(disks.segmentLength(), disks.durability(), 0, 0, Long.MAX_VALUE,
                disks.snapshotInterval(), Long.MAX_VALUE));
        return SimRun.run(options, number -> true, lines, cluster ->
        {
            cluster.clients.releaseNothing();
            cluster.clients.add(new SimBus(cluster.clients, 0, null));
            final SimNode node = cluster.nodes.all.get(Math.floorMod(seed, options.memberCount()));
            cluster.clients.add(new SimBus(cluster.clients, 1, node));
        });
    }
}
