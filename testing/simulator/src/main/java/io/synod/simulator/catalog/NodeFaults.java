// SPDX-License-Identifier: Apache-2.0
package io.synod.simulator.catalog;

import java.util.List;

import io.synod.simulator.cluster.FaultInjector;
import io.synod.simulator.cluster.SimMember;
import io.synod.simulator.cluster.SimNode;
import io.synod.simulator.environment.SimNetwork;
import io.synod.simulator.plan.Fault;
import io.synod.simulator.plan.SimRandom;

/** Injects faults into {@link WholeNodes}. Each begins at once, and has no effect on a node that is not in use. */
public final class NodeFaults
{
    private final WholeNodes whole;
    private final SimRandom random;
    private final List<SimNode> nodes;

    NodeFaults(final WholeNodes whole)
    {
        this.whole = whole;
        random = whole.random;
        nodes = whole.nodes.all;
    }

    /** Crashes a node now, or in the middle of one of its next operations on a journal or on the write-ahead file. */
    public void crash(final int nodeId, final long downNs)
    {
        final SimNode node = nodes.get(nodeId);
        final List<SimMember> running = node.members();
        switch (running.isEmpty() ? 0 : random.between(0, 7))
        {
            case 5, 6 -> node.crashPoint.arm(random.between(1, 60));
            case 7 -> random.pick(running).disk.fail();
            default -> node.crash(downNs);
        }
    }

    /** Crashes all nodes at the same moment. */
    public void crashAll(final long downNs)
    {
        nodes.forEach(node -> node.crash(downNs));
    }

    /** Stops all replicas of one log, while their nodes continue. */
    public void stopLog(final int logId, final long downNs)
    {
        whole.log(logId).members.forEach(member -> member.crash(downNs));
    }

    public void pause(final int nodeId, final long durationNs)
    {
        nodes.get(nodeId).pause(durationNs);
    }

    /** Stalls either the catalog's agent or its state machine on a node. */
    public void stallCatalog(final int nodeId, final long durationNs)
    {
        whole.machines.get(nodeId).stall(random.chance(0.5), durationNs);
    }

    public void stepClock(final int nodeId, final long byNs)
    {
        nodes.get(nodeId).clock.step(byNs);
    }

    /** Cuts most links of a node, each in one direction or both. */
    public void cut(final int nodeId, final long durationNs)
    {
        final SimNetwork network = whole.nodes.network;
        for (final SimNode peer : nodes)
        {
            final int directions = random.pick(0, 0, 1, 2, 3, 3, 3, 3);
            network.set(nodeId, peer.memberId, (directions & 1) == 0);
            network.set(peer.memberId, nodeId, (directions & 2) == 0);
        }
        whole.events.after(durationNs, () -> nodes.forEach(peer -> network.setBothWays(nodeId, peer.memberId, true)));
    }

    /** Makes a log's leader hand over to the replica on a node. */
    public void handOver(final int logId, final int nodeId)
    {
        whole.log(logId).leader().filter(leader -> leader.memberId != nodeId)
            .ifPresent(leader -> leader.input(() -> leader.replica().transferLeadership(nodeId)));
    }

    /** Closes one of a log's sessions. */
    public void expireSession(final int logId)
    {
        new FaultInjector(whole.log(logId))
            .inject(new Fault(0, whole.events.nowNs(), Fault.Kind.EXPIRE, 0, random.between(0, 1 << 20), 0));
    }

    /** Adds, removes or replaces a node, or deletes some of its directories. */
    public void changeNodes()
    {
        whole.operator.act();
    }
}
