// SPDX-License-Identifier: Apache-2.0
package io.synod.simulator.run;

import java.util.function.Consumer;

import io.synod.role.Limits;
import io.synod.simulator.cluster.SimClients;
import io.synod.simulator.cluster.SimReport;
import io.synod.simulator.plan.SimOptions;
import io.synod.simulator.plan.SimRandom;
import io.synod.simulator.workload.SimProducer;

/**
 * A {@link SimRun} with four extra clients: a producer with a unique name, two producers that compete for one name, and
 * a nameless client that makes atomic appends.
 */
public final class ProducersRun
{
    private static final int MAX_BATCH_LENGTH = 512;
    private static final int MAX_COMMAND_LENGTH = 48 * SimProducer.MAX_ATOMIC;
    private static final int MAX_SESSIONS = 16;

    private ProducersRun()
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
        final SimOptions options = drawn.forLog(0, drawn.clients().withSpareConnections()).withLimits(new Limits(
            limits.windowSlots(), Math.max(limits.windowBytes(), MAX_BATCH_LENGTH), MAX_BATCH_LENGTH,
            MAX_COMMAND_LENGTH, MAX_SESSIONS, limits.rememberedRequests(), limits.fetchSlots(),
            limits.decidedMarkSlots()));
        return SimRun.run(options, number -> true, lines, cluster ->
        {
            final SimClients clients = cluster.clients;
            final boolean choosesEpochs = new SimRandom(seed, "epochs").chance(0.3);
            clients.add(new SimProducer(clients, new SimRandom(seed, "single"), "single", false));
            clients.add(new SimProducer(clients, new SimRandom(seed, "first rival"), "shared", choosesEpochs));
            clients.add(new SimProducer(clients, new SimRandom(seed, "second rival"), "shared", choosesEpochs));
            clients.add(new SimProducer(clients, new SimRandom(seed, "nameless"), null, false));
        });
    }
}
