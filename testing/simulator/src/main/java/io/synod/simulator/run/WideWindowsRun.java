// SPDX-License-Identifier: Apache-2.0
package io.synod.simulator.run;

import java.util.function.Consumer;

import io.synod.simulator.cluster.SimClient;
import io.synod.simulator.cluster.SimCluster;
import io.synod.simulator.cluster.SimReport;
import io.synod.simulator.plan.ClientOptions;
import io.synod.simulator.plan.SimOptions;
import io.synod.simulator.plan.SimRandom;

/**
 * All faults of {@link SimRun}, with clients that append in bursts and have more requests in flight than the members
 * remember one by one. A request whose sequence the members forget too early is never acknowledged.
 */
public final class WideWindowsRun
{
    private static final int LOSSES = 4;

    private WideWindowsRun()
    {
    }

    public static SimReport run(final long seed)
    {
        return run(seed, null);
    }

    static SimReport run(final long seed, final Consumer<String> lines)
    {
        final SimOptions drawn = SimOptions.draw(seed);
        final boolean isInterleaved = seed % 2 == 0;
        final ClientOptions clients =
            drawn.clients().withWindow(4 * drawn.limits().rememberedRequests(), isInterleaved);
        return SimRun.run(drawn.forLog(0, clients), number -> true, lines, cluster ->
        {
            final SimRandom random = new SimRandom(seed, "lost replies");
            cluster.clients.areInterleaved = isInterleaved;
            for (int i = isInterleaved ? LOSSES : 0; i > 0; i--)
            {
                final long startNs = random.between(0, drawn.safetyNs());
                final long endNs = startNs + random.between(1, 3) * drawn.timing().leaderTimeoutNs();
                final SimClient client = random.pick(cluster.clients.appenders);
                cluster.events.after(startNs, () -> loseReplies(cluster, client, Math.min(endNs, drawn.safetyNs())));
            }
        });
    }

    /** A client gets no replies for a while, and then the leader crashes, so that the client retries old requests. */
    private static void loseReplies(final SimCluster cluster, final SimClient client, final long endNs)
    {
        final boolean isOver = cluster.events.nowNs() >= endNs;
        cluster.members.forEach(member -> client.linksTo(member.memberId).forEach(link -> link.isDeaf = !isOver));
        if (isOver)
        {
            // After a restart of all members, the new leader knows the session only from a snapshot.
            cluster.members.stream().filter(member -> member.leads() || endNs % 2 == 0)
                .forEach(member -> member.crash(0));
        }
        else
        {
            cluster.events.after(endNs - cluster.events.nowNs(), () -> loseReplies(cluster, client, endNs));
        }
    }
}
