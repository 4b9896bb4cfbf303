// SPDX-License-Identifier: Apache-2.0
package io.synod.simulator.run;

import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.stream.IntStream;

import io.synod.simulator.catalog.CatalogNode;
import io.synod.simulator.catalog.CatalogUser;
import io.synod.simulator.catalog.WholeNodes;
import io.synod.simulator.check.Violation;
import io.synod.simulator.cluster.SimReport;
import io.synod.simulator.environment.EventQueue;
import io.synod.simulator.plan.NodeSettings;

/** Two directed schedules around the removal of a node. {@link CatalogRun} needs thousands of seeds to meet them. */
public final class RemovalRun
{
    private static final int NODES = 3;
    private static final int LOGS = 4;
    private static final long STEP_NS = 1_000_000L;
    private static final long LIMIT_NS = 60 * WholeNodes.SECOND_NS;

    private final WholeNodes whole;

    private RemovalRun(final long seed)
    {
        whole = new WholeNodes(seed, new NodeSettings(NODES, 64, 4 << 10, false, false), new EventQueue(),
            log -> memberId -> (command, reply) -> {}, null);
    }

    /** In odd seeds a node loses the catalog and its named logs. Even seeds reuse a node's id. */
    public static SimReport run(final long seed)
    {
        final RemovalRun run = new RemovalRun(seed);
        return run.whole.nodes.report(seed, SimRun.failureOf(() -> run.play(seed % 2 == 1)));
    }

    private void play(final boolean losesCatalog)
    {
        final List<CatalogUser> users =
            IntStream.rangeClosed(1, LOGS).mapToObj(i -> new CatalogUser(whole, "log-" + i)).toList();
        whole.settle(() -> users.stream().allMatch(CatalogUser::isServed) ? null : "a log is not served");
        await(() -> whole.hasLeader(WholeNodes.MAIN_LOG));
        final int leader = whole.log(WholeNodes.MAIN_LOG).leader().orElseThrow().memberId;
        final CatalogNode removed = whole.machines.get((leader + 1) % NODES);
        final CatalogNode third = whole.machines.get((leader + 2) % NODES);
        if (losesCatalog)
        {
            askAfterLosingTheCatalog(third, removed);
        }
        else
        {
            reuseTheId(whole.machines.get(leader), third, removed);
        }
    }

    /** The node restarts as a founder of the catalog, and must not take that for a cluster without named logs. */
    private void askAfterLosingTheCatalog(final CatalogNode asked, final CatalogNode removed)
    {
        asked.lose(asked.ids());
        for (long askedNs = 0; askedNs < 2 * WholeNodes.SECOND_NS; askedNs += STEP_NS)
        {
            whole.events.runFor(STEP_NS);
            if (asked.isRunning() && asked.mayRemove(removed.id))
            {
                whole.checker.onRemoved(removed.id);
            }
        }
    }

    /** An agent is asked to remove a node, and stalls until a new node has that id. The new node must get replicas. */
    private void reuseTheId(final CatalogNode leader, final CatalogNode stalled, final CatalogNode removed)
    {
        await(() -> leader.mayRemove(removed.id));
        stalled.stall(true, LIMIT_NS);
        Violation.check(!stalled.mayRemove(removed.id), "C2", "a node allowed a removal that it has not prepared");
        whole.operator.remove(removed);
        await(() -> !whole.operator.isBusy);
        whole.operator.replace(removed);
        await(() -> !whole.operator.isBusy);
        whole.settle(() -> null);
    }

    private void await(final BooleanSupplier condition)
    {
        final long limitNs = whole.events.nowNs() + LIMIT_NS;
        while (!condition.getAsBoolean())
        {
            Violation.check(whole.events.nowNs() < limitNs, "V2", "the schedule makes no progress");
            whole.events.runFor(STEP_NS);
        }
    }
}
