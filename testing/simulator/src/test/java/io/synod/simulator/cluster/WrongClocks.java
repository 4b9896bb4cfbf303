// SPDX-License-Identifier: Apache-2.0
package io.synod.simulator.cluster;

import java.util.concurrent.TimeUnit;

import io.synod.clock.ClusterClock;
import io.synod.protocol.MemberSet;
import io.synod.protocol.Role;
import io.synod.replica.Replica;
import io.synod.simulator.check.Violation;
import io.synod.simulator.plan.SimRandom;

/**
 * The wall clocks of {@link SimNodes}, a minority of which may be wrong, and the production {@link ClusterClock} of
 * each node. Checks the time that leaders use against the true time:
 * <ul>
 * <li>T1: it is never ahead by more than the bound. So no timer fires early.
 * <li>T2: while a log has clients, it is never behind by more than the bound. So nothing looks older than it is.
 * </ul>
 */
public final class WrongClocks implements LeaderTimeCheck
{
    /** The true time at the start of a run, in 2024. */
    private static final long START_NS = TimeUnit.DAYS.toNanos(20_000);
    private static final long MAX_SYNC_ERROR_NS = 5_000_000L;

    private final SimNodes nodes;
    private final long boundNs;
    private final Node[] all;

    private static final class Node
    {
        private long syncErrorNs;
        private long wrongByNs;
        /** Identifies the process that the next fields belong to. */
        private ClusterClock clock;
        private long logTimeNs;
        private boolean mayBeBehind;
    }

    public WrongClocks(final SimNodes nodes, final SimRandom random, final long boundNs)
    {
        this.nodes = nodes;
        this.boundNs = boundNs;
        all = new Node[nodes.all.size()];
        for (int i = 0; i < all.length; i++)
        {
            all[i] = new Node();
            all[i].syncErrorNs = random.between(0L, MAX_SYNC_ERROR_NS);
            set(i, 0);
        }
    }

    private long trueNs()
    {
        return START_NS + nodes.events.nowNs();
    }

    @Override
    public long latestNs()
    {
        return trueNs() + boundNs;
    }

    /** Sets a node's wall clock, whether or not the node runs; 0 corrects it. */
    public void set(final int memberId, final long wrongByNs)
    {
        all[memberId].wrongByNs = wrongByNs;
        nodes.all.get(memberId).clock.set(trueNs() + all[memberId].syncErrorNs + wrongByNs);
    }

    public long wrongByNs(final int memberId)
    {
        return all[memberId].wrongByNs;
    }

    @Override
    public void check(final SimMember member)
    {
        final ClusterClock clock = member.node.running.storage.clock();
        final Replica replica = member.replica();
        final boolean hasClients = member.clientSide.connectionCount() > 0;
        final Node node = all[member.memberId];
        if (node.clock != clock)
        {
            node.clock = clock;
            node.logTimeNs = 0;
        }
        node.logTimeNs = Math.max(node.logTimeNs, replica.view().decidedTimeNs());
        node.mayBeBehind = clock.disputedMember() != MemberSet.NOBODY && (node.mayBeBehind || isUndecidable(node));
        if (replica.role() == Role.LEADER)
        {
            final long errorNs = replica.timeNs() - trueNs();
            Violation.check(errorNs <= boundNs, "T1",
                "member {} leads log {} with a time that is too far ahead: its error is {} ns", member.memberId,
                member.logId, errorNs);
            Violation.check(errorNs >= -boundNs || !hasClients || node.mayBeBehind, "T2",
                "member {} leads log {} with a time that is too far behind: its error is {} ns", member.memberId,
                member.logId, errorNs);
        }
    }

    /**
     * Whether a clock that is behind is nearer to the node's last entry than the true time is. Until a majority agrees,
     * the node cannot tell that from a right clock beside one that is ahead.
     */
    private boolean isUndecidable(final Node node)
    {
        for (final Node other : all)
        {
            if (other.wrongByNs < 0 && node.logTimeNs <= trueNs() + other.wrongByNs / 2 + boundNs)
            {
                return true;
            }
        }
        return false;
    }
}
