// SPDX-License-Identifier: Apache-2.0
package io.synod.simulator.cluster;

import java.util.stream.LongStream;

import io.synod.protocol.BatchDescriptor;
import io.synod.simulator.plan.Fault;
import io.synod.simulator.plan.Shapes;

/** Injects planned faults into a cluster. */
public record FaultInjector(SimCluster cluster)
{
    public void inject(final Fault fault)
    {
        cluster.trace.fault(fault);
        final SimMember member = cluster.member(fault.member());
        switch (fault.kind())
        {
            case CRASH -> member.crash(fault.amount());
            case CRASH_INSIDE -> member.node.crashPoint.arm(fault.other());
            case CRASH_ALL -> cluster.members.forEach(each -> each.crash(fault.amount()));
            case PAUSE -> member.pause(fault.amount());
            case CLOCK_STEP -> member.node.clock.step(fault.amount());
            case SLOW_DISK -> member.disk.slow(fault.amount());
            case FAILING_DISK -> member.disk.fail();
            case ROT -> member.rot(fault.amount(), fault.other() == 0);
            case FULL_DISK -> member.disk.fill(fault.amount());
            case HAND_OVER -> handOver(fault.other());
            case CAMPAIGN -> order(member, () -> member.replica().campaign());
            case CUT_LEADER ->
                cluster.leader().ifPresent(leader -> cluster.network.shape(Shapes.ISOLATE, leader.memberId));
            case CHANGE_MEMBERS -> cluster.operator.change(fault.other());
            case EXPIRE -> expire(fault.other());
            case RESTORE -> cluster.restores.begin(fault.amount());
            case CLIENT_CUT, CLIENT_LOSS, CLIENT_PAUSE, CLIENT_VANISH -> cluster.clients.inject(fault);
            case CUT_ONE_WAY -> cluster.network.set(fault.member(), fault.other(), false);
            case CUT -> cluster.network.setBothWays(fault.member(), fault.other(), false);
            case HEAL -> cluster.network.setBothWays(fault.member(), fault.other(), true);
            case SHAPE -> cluster.network.shape(fault.other(), fault.member());
            case FLAP -> flap(fault.member(), fault.other(), fault.amount(), 8);
            default -> cluster.network.healAll();
        }
    }

    /** Runs an operator's command on a member. The command is skipped if a pause delays it beyond the fault phase. */
    private void order(final SimMember member, final Runnable order)
    {
        member.input(() ->
        {
            if (cluster.events.nowNs() < cluster.options.safetyNs())
            {
                order.run();
            }
        });
    }

    private void flap(final int a, final int b, final long intervalNs, final int times)
    {
        cluster.network.setBothWays(a, b, times % 2 != 0);
        if (times > 1)
        {
            cluster.events.after(intervalNs, () -> flap(a, b, intervalNs, times - 1));
        }
    }

    private void handOver(final int to)
    {
        cluster.members.stream()
            .filter(member -> member.leads() && member.memberId != to && cluster.options.membership().isVoter(to))
            .forEach(member -> order(member, () -> member.replica().transferLeadership(to)));
    }

    private void expire(final int slot)
    {
        cluster.members.stream().filter(SimMember::leads).forEach(member ->
        {
            // A session's id is the slot that opened it, so search the slots for an open session.
            final long last = Math.max(1, member.replica().decidedThrough());
            LongStream.rangeClosed(slot % last, last).filter(member.replica().sessions()::isOpen).findFirst()
                .ifPresent(id -> order(member, () -> member.replica().closeSession(id, BatchDescriptor.CLOSED)));
        });
    }
}
