// SPDX-License-Identifier: Apache-2.0
package io.synod.simulator.run;

import io.synod.logs.SleepingReplicas;
import io.synod.logs.SleepingTask;
import io.synod.replica.Replica;
import io.synod.simulator.check.Violation;
import io.synod.simulator.cluster.SimCluster;
import io.synod.simulator.cluster.SimNode;
import io.synod.simulator.cluster.SimNodes;
import io.synod.simulator.plan.SimOptions;
import io.synod.simulator.plan.SimRandom;

/**
 * Starves nodes with hundreds of logs of CPU time, as a container's quota does. Their sleeping logs must keep their
 * leaders (V12), and must notice a dead node as quickly as before once the overload is over (V11).
 */
record Starvation(SimOptions options, SimNodes nodes, SimRandom random)
{
    private static final int LOGS = 600;
    private static final int PAUSES = 8;
    /** The most by which a pause exceeds the leader timeout. The grace is at most 3 s, and two pauses may add up. */
    private static final long MAX_EXCESS_NS = 1_000_000_000L;
    /** The manual promises the usual failover time this long after an overload. */
    private static final long AFTERMATH_NS = 24_000_000_000L;

    /** Call this when all logs sleep. It leaves the first node down. */
    void run(final IdleChecks checks, final SimCluster main)
    {
        for (final SimNode node : nodes.all)
        {
            for (int logId = nodes.logs.size() + 1; logId <= LOGS; logId++)
            {
                new EmptyLog(node.running.manager().router().replicas(), logId).wake();
            }
        }
        nodes.events.runFor(options.timing().leaderTimeoutNs());

        final long elections = main.trace.elections();
        checks.keepLeaders(() -> nodes.events.runFor(nodes.all.stream().mapToLong(this::planPauses).max().orElse(0)));

        Violation.check(main.trace.elections() == elections, "V12", "the main log lost its leader in an overload");
        nodes.events.runFor((long)(AFTERMATH_NS * options.maxClockRate()));
        nodes.all.get(0).shutDown();
        checks.awaitNotice(0);
    }

    /** Returns the time until the node's last pause ends. */
    private long planPauses(final SimNode node)
    {
        final long timeoutNs = options.timing().leaderTimeoutNs();
        long delayNs = 0;
        for (int i = 0; i < PAUSES; i++)
        {
            final long pauseNs = timeoutNs + random.between(0, Math.min(3 * timeoutNs / 2, MAX_EXCESS_NS));
            nodes.events.after(delayNs, () -> node.pause(pauseNs));
            delayNs += pauseNs + random.between(timeoutNs / 8, timeoutNs / 2);
        }
        return delayNs;
    }

    /** Only counts as a log of its node. */
    private static final class EmptyLog extends SleepingTask
    {
        EmptyLog(final SleepingReplicas replicas, final int logId)
        {
            super(replicas, logId);
        }

        @Override
        protected int step(final long nowNs)
        {
            return 0;
        }

        @Override
        protected long restNs()
        {
            return Replica.UNTIL_WOKEN;
        }
    }
}
