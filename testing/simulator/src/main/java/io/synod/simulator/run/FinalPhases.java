// SPDX-License-Identifier: Apache-2.0
package io.synod.simulator.run;

import java.util.function.Predicate;

import io.synod.protocol.Ballot;
import io.synod.protocol.MemberSet;
import io.synod.quorum.Membership;
import io.synod.simulator.check.Violation;
import io.synod.simulator.cluster.SimCluster;
import io.synod.simulator.cluster.SimMember;
import io.synod.simulator.plan.SimRandom;

/**
 * Optional phases at the end of a {@link SimRun}. Each phase injects one kind of fault into the core, which is the set
 * of members whose earlier faults have been healed.
 */
record FinalPhases(SimCluster cluster, long core, SimRandom random)
{
    private static final int PAUSES = 4;
    private static final double CHANCE = 0.3;
    /** The maximum number of entries appended to fill a disk. If the log is truncated, the disk may never fill up. */
    private static final int MAX_ENTRIES = 1000;
    /**
     * The time allowed for a leadership transfer. The leader first waits for its next journal file before it treats its
     * disk as full, and the transfer may then take several attempts.
     */
    private static final int LEADER_TIMEOUTS_TO_HAND_OVER = 20;

    private long timeoutNs()
    {
        return cluster.options.timing().leaderTimeoutNs();
    }

    /**
     * Fills the leader's disk while entries are appended, so that another member must take over. Repeats this while
     * enough members have free space.
     */
    void fillLeadersDisks()
    {
        if (!new SimRandom(cluster.options.seed(), "fullLeader").chance(CHANCE))
        {
            return;
        }
        long full = MemberSet.EMPTY;
        SimMember leader = leader();
        while (leader != null && isDispensable(leader, full) && fillsUp(leader))
        {
            full |= MemberSet.of(leader.memberId);
            leader = leader();
        }
        cluster.members.forEach(member -> member.disk.freeSpace());
    }

    private SimMember leader()
    {
        return cluster.membersOf(core).filter(member -> member.leads() && member.isLeaderAlive()).findFirst()
            .orElse(null);
    }

    /** Whether the other members that have free space can elect a leader and decide entries. */
    private boolean isDispensable(final SimMember leader, final long full)
    {
        final Membership membership = cluster.chosen.membership();
        final long left = MemberSet.without(alive(), leader.memberId);
        return membership.countVoters(left & ~full) >= membership.quorum().both();
    }

    /** Fills a leader's disk, and returns whether the leader stepped down within {@link #MAX_ENTRIES} entries. */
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
            cluster.events.runFor(cluster.options.delayNs());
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
            if (cluster.events.nowNs() - movedNs > LEADER_TIMEOUTS_TO_HAND_OVER * timeoutNs())
            {
                throw new Violation("V2", "a leader with a full disk did not hand over in time; " +
                    cluster.describe(core));
            }
        }
        cluster.events.runFor(timeoutNs());
        return !leader.leads();
    }

    /** Pauses all members together several times. No member may mistake that for a failure of its peers. */
    void pauseAll()
    {
        if (leaders() == 0 || !random.chance(CHANCE))
        {
            return;
        }
        final long before = cluster.trace.elections();
        for (int i = 0; i < PAUSES; i++)
        {
            final long pauseNs = random.between(timeoutNs() / 2, 5 * timeoutNs());
            cluster.members.forEach(member -> member.pause(pauseNs));
            cluster.events.runFor(pauseNs + 2 * timeoutNs());
        }
        final long elections = cluster.trace.elections() - before;
        if (elections > SimRun.MAX_ELECTIONS_WHEN_STABLE)
        {
            throw new Violation("V4", elections +
                " elections took place, although all members were only paused together; " + cluster.describe(core));
        }
    }

    /** Kills the leader while all members are paused most of the time. They must still detect the failure. */
    void killLeaderDuringPauses()
    {
        final Membership membership = cluster.chosen.membership();
        final long leaders = leaders();
        if (MemberSet.size(leaders) != 1 || !random.chance(CHANCE) ||
            membership.countVoters(alive() & ~leaders) < membership.quorum().both())
        {
            return;
        }
        final int dead = MemberSet.first(leaders);
        cluster.member(dead).dieForGood();
        final long limitNs = cluster.events.nowNs() + SimRun.LEADER_TIMEOUTS_OF_STABILITY * timeoutNs();
        cluster.members.forEach(member -> keepPaused(member, limitNs));
        cluster.events.runUntil(limitNs);
        if (alive() == followersOf(dead))
        {
            throw new Violation("V1", "the members did not detect in time that their leader is dead; " +
                cluster.describe(core));
        }
    }

    /** Keeps a member paused until the limit, except that it occasionally runs one iteration of its work loop. */
    private void keepPaused(final SimMember member, final long limitNs)
    {
        if (cluster.events.nowNs() >= limitNs)
        {
            return;
        }
        final long pauseNs = random.between(timeoutNs() * 5 / 8, timeoutNs() * 7 / 8);
        member.pause(pauseNs);
        cluster.events.after(pauseNs, () ->
        {
            member.input(() -> {});
            keepPaused(member, limitNs);
        });
    }

    private long alive()
    {
        return coreMembers(SimMember::isAlive);
    }

    private long leaders()
    {
        return coreMembers(SimMember::leads);
    }

    private long followersOf(final int leader)
    {
        return coreMembers(member -> member.isAlive() && member.isLeaderAlive() &&
            Ballot.memberId(member.replica().leaderBallot()) == leader);
    }

    private long coreMembers(final Predicate<SimMember> predicate)
    {
        return cluster.setOf(member -> cluster.isIn(core, member) && predicate.test(member));
    }
}
