// SPDX-License-Identifier: Apache-2.0
package io.synod.simulator;

import io.synod.protocol.MemberSet;
import io.synod.quorum.Membership;
import io.synod.simulator.check.Violation;

/**
 * An optional phase after the fault-free period. The leader's disk fills up while entries are appended, and another
 * member must take over. This repeats while enough members have free space.
 */
final class FullLeaderPhase
{
    private static final double CHANCE = 0.3;
    /** Limits the attempt: if the log is truncated, the disk may never fill up. */
    private static final int MAX_ENTRIES = 1000;
    /** Allows for waiting on a segment file that might only be late, and for several handover attempts. */
    private static final int LEADER_TIMEOUTS_TO_HAND_OVER = 20;

    private final SimCluster cluster;
    private final long core;
    private final long timeoutNs;
    private long full;

    FullLeaderPhase(final SimCluster cluster, final long core)
    {
        this.cluster = cluster;
        this.core = core;
        timeoutNs = cluster.options.timing().leaderTimeoutNs();
    }

    void run()
    {
        if (!new SimRandom(cluster.options.seed(), "fullLeader").chance(CHANCE))
        {
            return;
        }
        SimMember leader = leader();
        while (leader != null && isDispensable(leader) && fillsUp(leader))
        {
            full |= MemberSet.of(leader.memberId);
            leader = leader();
        }
        cluster.members.forEach(member -> member.disk.makeRoom());
    }

    private SimMember leader()
    {
        return cluster.membersOf(core).filter(member -> member.leads() && member.isLeaderAlive()).findFirst()
            .orElse(null);
    }

    /** Whether the other members that have free space can elect a leader and decide entries. */
    private boolean isDispensable(final SimMember leader)
    {
        final Membership membership = cluster.chosen.membership();
        final long left = cluster.setOf(member -> cluster.isIn(core, member) && member.isAlive() && member != leader);
        return membership.countVoters(left & ~full) >= membership.quorum().both();
    }

    /** Returns false if the disk is not full after many entries. */
    private boolean fillsUp(final SimMember leader)
    {
        leader.disk.fill(Long.MAX_VALUE / 4);
        long entries = 0;
        long movedNs = cluster.events.nowNs();
        while (leader.leads() && entries < MAX_ENTRIES)
        {
            final long before = leader.replica().view().proposedThrough();
            final long decidedBefore = leader.replica().decidedThrough();
            leader.input(() -> leader.replica().tick());
            cluster.runUntil(cluster.events.nowNs() + cluster.options.delayNs());
            if (leader.leads() && leader.replica().view().proposedThrough() > before)
            {
                entries++;
                movedNs = cluster.events.nowNs();
            }
            if (leader.replica().decidedThrough() > decidedBefore)
            {
                // The leader cannot hand over while slow members are still storing its proposals.
                movedNs = cluster.events.nowNs();
            }
            if (cluster.events.nowNs() - movedNs > LEADER_TIMEOUTS_TO_HAND_OVER * timeoutNs)
            {
                throw new Violation("V2", "a leader without room stays; " + cluster.describe(core));
            }
        }
        cluster.runUntil(cluster.events.nowNs() + timeoutNs);
        return !leader.leads();
    }
}
