// SPDX-License-Identifier: Apache-2.0
package io.synod.replica;

import java.util.stream.IntStream;

import org.junit.jupiter.api.Test;

import io.synod.memory.Memberships;
import io.synod.quorum.Membership;
import io.synod.testkit.DirectCluster;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** Leadership returns to the best priority. The leader timeout is 250 ms, so ten reviews take 2.5 s. */
final class PreferenceTest
{
    private static final long SECOND = 1_000_000_000L;

    private DirectCluster cluster;

    @Test
    void returnsToThePreferredMemberAfterItHasBeenBackForAWhile()
    {
        start(0, 2, 2);
        awayAndBack(0);

        cluster.run(2 * SECOND);
        assertNotEquals(0, cluster.leader());
        cluster.run(2 * SECOND);
        assertEquals(0, cluster.leader());
    }

    /** A new membership restarts the streams, so in an idle log no peer has acknowledged anything. */
    @Test
    void returnsInAnIdleLogAfterAChangeOfMembership()
    {
        start(0, 2, 2, 2);
        awayAndBack(0);
        cluster.run(SECOND);
        assertNotEquals(0, cluster.leader());
        assertTrue(cluster.replica(cluster.leader()).changeMembership(Memberships.describe(2, 0b1111, 0)) > 0);

        cluster.run(4 * SECOND);
        assertEquals(0, cluster.leader());
    }

    @Test
    void goesStraightToTheBestOfSeveral()
    {
        start(0, 1, 2, 2, 2);
        cluster.cut(1);
        awayAndBack(0);
        cluster.mend(1);

        cluster.run(4 * SECOND);
        assertEquals(0, cluster.leader());
    }

    @Test
    void staysWithEqualPriorities()
    {
        start(1, 1, 1);
        awayAndBack(cluster.leader());

        assertLeaderStays();
    }

    @Test
    void waitsUntilTheHostIsReady()
    {
        start(0, 2, 2);
        cluster.replica(0).applicationReady(false);
        awayAndBack(0);
        assertLeaderStays();

        cluster.replica(0).applicationReady(true);
        cluster.run(4 * SECOND);
        assertEquals(0, cluster.leader());
    }

    @Test
    void doesNotReturnToAMemberThatKeepsGoingAway()
    {
        start(0, 2, 2);
        awayAndBack(0);
        final long ballot = leaderBallot();
        for (int i = 0; i < 10; i++)
        {
            cluster.run(2 * SECOND);
            awayAndBack(0);
        }

        assertEquals(ballot, leaderBallot());
    }

    @Test
    void waitsTwiceAsLongForAMemberThatHasFailedAgain()
    {
        start(0, 2, 8);
        awayAndBack(0);
        cluster.run(4 * SECOND);
        awayAndBack(0);

        cluster.run(4 * SECOND);
        assertEquals(1, cluster.leader());
        cluster.run(2 * SECOND);
        assertEquals(0, cluster.leader());
    }

    @Test
    void aTransferHoldsUntilThePreferredMemberHasBeenAway()
    {
        start(0, 1, 2);
        cluster.replica(0).transferLeadership(2);
        cluster.run(SECOND);
        assertEquals(2, cluster.leader());
        assertLeaderStays();
        awayAndBack(1);
        assertLeaderStays();

        awayAndBack(0);
        cluster.run(4 * SECOND);
        assertEquals(0, cluster.leader());
    }

    @Test
    void anAutomaticHandOverPassesOverNobody()
    {
        start(0, 1, 2);
        cluster.replica(1).inbox().onHandOver(0, leaderBallot(), true);
        cluster.run(SECOND);
        assertEquals(1, cluster.leader());

        cluster.run(4 * SECOND);
        assertEquals(0, cluster.leader());
    }

    private void start(final int... priorities)
    {
        final Membership membership = Membership.ofVoters(priorities.length);
        cluster = new DirectCluster(IntStream.range(0, priorities.length)
            .mapToObj(i -> ReplicaConfig.defaults(i, membership).withPriority(priorities[i])).toList());
        cluster.measure(0);
        cluster.run(2 * SECOND);
    }

    private void awayAndBack(final int memberId)
    {
        cluster.cut(memberId);
        cluster.run(2 * SECOND);
        cluster.mend(memberId);
    }

    private void assertLeaderStays()
    {
        final long ballot = leaderBallot();
        cluster.run(10 * SECOND);
        assertEquals(ballot, leaderBallot());
    }

    private long leaderBallot()
    {
        return cluster.replica(cluster.leader()).leaderBallot();
    }
}
