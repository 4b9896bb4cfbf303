// SPDX-License-Identifier: Apache-2.0
package io.synod.simulator;

import java.util.function.Predicate;

import io.synod.protocol.Ballot;
import io.synod.protocol.MemberSet;
import io.synod.quorum.Membership;
import io.synod.simulator.check.Violation;

/** Optional phases after the fault-free period, in which members are paused. */
final class PausePhases
{
    private static final int STANDSTILLS = 4;
    private static final double CHANCE = 0.3;

    private final SimCluster cluster;
    private final long core;
    private final SimRandom random;
    private final long timeoutNs;

    PausePhases(final SimCluster cluster, final long core, final SimRandom random)
    {
        this.cluster = cluster;
        this.core = core;
        this.random = random;
        timeoutNs = cluster.options.timing().leaderTimeoutNs();
    }

    /** Pauses all members together several times. No member may mistake that for a failure of its peers. */
    void stalled()
    {
        if (leaders() == 0 || !random.chance(CHANCE))
        {
            return;
        }
        final long before = cluster.trace.elections();
        for (int i = 0; i < STANDSTILLS; i++)
        {
            final long pauseNs = random.between(timeoutNs / 2, 5 * timeoutNs);
            cluster.members.forEach(member -> member.pause(pauseNs));
            cluster.runUntil(cluster.events.nowNs() + pauseNs + 2 * timeoutNs);
        }
        final long elections = cluster.trace.elections() - before;
        if (elections > SimRun.MAX_ELECTIONS_IN_PEACE)
        {
            throw new Violation("V4", elections + " elections though all stood still together; " +
                cluster.describe(core));
        }
    }

    /** Kills the leader while all members are paused most of the time. They must still detect the failure. */
    void limp()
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
        final long limitNs = cluster.events.nowNs() + SimRun.LEADER_TIMEOUTS_OF_PEACE * timeoutNs;
        cluster.members.forEach(member -> limp(member, limitNs));
        cluster.runUntil(limitNs);
        if (alive() == believersIn(dead))
        {
            throw new Violation("V1", "nobody misses a leader that is dead; " + cluster.describe(core));
        }
    }

    /** Keeps a member paused until the limit, except for an occasional duty cycle. */
    private void limp(final SimMember member, final long limitNs)
    {
        if (cluster.events.nowNs() >= limitNs)
        {
            return;
        }
        final long pauseNs = random.between(timeoutNs * 5 / 8, timeoutNs * 7 / 8);
        member.pause(pauseNs);
        cluster.events.after(pauseNs, () ->
        {
            member.input(() -> {});
            limp(member, limitNs);
        });
    }

    private long alive()
    {
        return bits(SimMember::isAlive);
    }

    private long leaders()
    {
        return bits(SimMember::leads);
    }

    private long believersIn(final int leader)
    {
        return bits(member -> member.isAlive() && member.isLeaderAlive() &&
            Ballot.memberId(member.replica().leaderBallot()) == leader);
    }

    private long bits(final Predicate<SimMember> predicate)
    {
        return cluster.setOf(member -> cluster.isIn(core, member) && predicate.test(member));
    }
}
