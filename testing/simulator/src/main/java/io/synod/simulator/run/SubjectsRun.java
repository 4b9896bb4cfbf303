// SPDX-License-Identifier: Apache-2.0
package io.synod.simulator.run;

import java.util.function.Consumer;

import io.synod.role.Limits;
import io.synod.simulator.cluster.SimReport;
import io.synod.simulator.plan.SimOptions;
import io.synod.simulator.plan.SimRandom;
import io.synod.simulator.workload.SimFilteredReader;
import io.synod.simulator.workload.SimPublisher;

/**
 * A {@link SimRun} with clients that race for a few subjects, and with filtered subscribers. In most seeds the leader's
 * table of subjects is so small that it overflows.
 */
public final class SubjectsRun
{
    private static final int MAX_BATCH_LENGTH = 256;
    private static final int MAX_COMMAND_LENGTH = 76 * SimPublisher.MAX_GROUP;
    private static final int MAX_SESSIONS = 16;

    private SubjectsRun()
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
        final long windowBytes = (long)MAX_BATCH_LENGTH * new SimRandom(seed, "table").pick(1, 2, 4, 64);
        final SimOptions options = drawn.forLog(0, drawn.clients().withSpareConnections()).withLimits(new Limits(
            limits.windowSlots(), windowBytes, MAX_BATCH_LENGTH, MAX_COMMAND_LENGTH, MAX_SESSIONS,
            limits.rememberedRequests(), limits.fetchSlots(), limits.decidedMarkSlots()));
        return SimRun.run(options, number -> true, lines, cluster ->
        {
            for (int i = 0; i < 2; i++)
            {
                cluster.clients.add(new SimPublisher(cluster.clients, new SimRandom(seed, "publisher" + i), i));
                cluster.clients.add(new SimFilteredReader(cluster.clients, new SimRandom(seed, "filter" + i)));
            }
        });
    }
}
