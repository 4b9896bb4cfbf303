// SPDX-License-Identifier: Apache-2.0
package io.synod.simulator.run;

import java.util.List;
import java.util.function.Consumer;
import java.util.stream.IntStream;

import io.synod.simulator.catalog.CatalogUser;
import io.synod.simulator.catalog.WholeNodes;
import io.synod.simulator.cluster.SimReport;
import io.synod.simulator.environment.EventQueue;
import io.synod.simulator.plan.NodeSettings;
import io.synod.simulator.plan.SimRandom;

/**
 * A run of {@link WholeNodes} that tests the catalog. Clients create and drop logs all the time, on one to six nodes,
 * and lost disks may destroy logs. In one run of four, replicas are also damaged, and the clients recover their logs.
 */
public final class CatalogRun
{
    private static final long FAULTS_NS = 20 * WholeNodes.SECOND_NS;

    private CatalogRun()
    {
    }

    public static SimReport run(final long seed)
    {
        return run(seed, null);
    }

    /** Runs a seed. {@code lines} receives the trace, unless it is null. */
    static SimReport run(final long seed, final Consumer<String> lines)
    {
        final SimRandom random = new SimRandom(seed, "catalog");
        final int nodes = seed % 6 == 0 ? 1 : random.pick(1, 2, 3, 3, 3, 4, 5);
        final NodeSettings settings = new NodeSettings(nodes, 64, 4 << 10, random.chance(0.3), true);
        final WholeNodes whole =
            new WholeNodes(seed, settings, new EventQueue(), log -> memberId -> (command, reply) -> {}, lines);
        return whole.nodes.report(seed, SimRun.failureOf(() -> play(whole, random, seed)));
    }

    /**
     * Runs the workload and the faults. Every third seed gives a quiet run, which has one log and hardly any faults, so
     * that nodes are added and removed in quick succession.
     */
    private static void play(final WholeNodes whole, final SimRandom random, final long seed)
    {
        final boolean isQuiet = seed % 3 == 0;
        // Some quiet runs add or remove only a few nodes, because each change can hide a bug in the previous one.
        final boolean changesNodesOften = isQuiet && seed % 9 != 3;
        final List<CatalogUser> users = IntStream.rangeClosed(1, isQuiet ? 1 : random.between(2, 8))
            .mapToObj(i -> new CatalogUser(whole, "log-" + i)).toList();
        for (int i = random.between(0, isQuiet ? 3 : 40); i > 0; i--)
        {
            final int nodeId = random.between(0, whole.machines.size() - 1);
            whole.events.after(random.between(0, FAULTS_NS), () -> whole.operator.strike(nodeId));
        }
        for (int i = changesNodesOften ? 100 : random.between(2, 12); i > 0; i--)
        {
            whole.events.after(random.between(0, FAULTS_NS - 1), whole.operator::act);
        }
        whole.hasRepairs = seed % 4 == 2;
        for (int i = whole.hasRepairs ? random.between(1, 5) : 0; i > 0; i--)
        {
            whole.events.after(random.between(FAULTS_NS / 8, FAULTS_NS - 1), whole.operator::wreck);
        }
        whole.events.runFor(FAULTS_NS);
        whole.settle(() -> users.stream().filter(user -> !user.isServed()).findFirst()
            .map(user -> user.name + " is not served: " + whole.checker.entries.values()).orElse(null));
        if (whole.hasRepairs)
        {
            users.forEach(CatalogUser::examineHealthyLog);
            whole.settle(() -> users.stream().allMatch(CatalogUser::isServed) ? null :
                "a request to the catalog has no response");
        }
    }
}
