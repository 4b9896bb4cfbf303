// SPDX-License-Identifier: Apache-2.0
package io.synod.replica;

import java.util.List;
import java.util.stream.IntStream;

import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import io.synod.memory.Memberships;
import io.synod.protocol.MemberSet;
import io.synod.quorum.Membership;
import io.synod.quorum.Quorum;
import io.synod.testkit.DirectCluster;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** A learner with free space becomes a voter, although the other voters' journals are full. */
final class ChangeOnFullJournalsTest
{
    private static final long SECOND_NS = 1_000_000_000L;

    private final UnsafeBuffer command = new UnsafeBuffer(new byte[8]);
    private DirectCluster cluster;
    private int voters;
    private int first;
    private long session;

    private void start(final int voterCount, final long seed)
    {
        voters = voterCount;
        final Membership members =
            new Membership(1, MemberSet.ofFirst(voters), MemberSet.of(voters), Quorum.majority(voters));
        cluster = new DirectCluster(IntStream.rangeClosed(0, voters)
            .mapToObj(i -> ReplicaConfig.defaults(i, members).withSeed(seed + i)).toList());
        cluster.run(SECOND_NS);
        first = cluster.leader();
        session = cluster.replica(first).openSession();
        cluster.run(SECOND_NS);
    }

    /** Fills the journals of the voters at these distances from the first leader. */
    private void fill(final int... distances)
    {
        IntStream.of(distances).mapToObj(distance -> cluster.journal((first + distance) % voters))
            .forEach(journal -> journal.entryLimit(journal.tailPosition()));
    }

    private void offer(final long requestId)
    {
        assertEquals(requestId, cluster.replica(cluster.leader()).offer(session, requestId, command, 0, 8));
        cluster.run(SECOND_NS);
    }

    /** Repeats the request as an operator's client does. Returns whether it was decided. */
    private boolean tryPromote()
    {
        for (int i = 0; i < 100; i++)
        {
            if (cluster.leader() >= 0)
            {
                cluster.replica(cluster.leader())
                    .changeMembership(Memberships.describe(2, MemberSet.ofFirst(voters + 1), 0));
            }
            cluster.run(SECOND_NS / 10);
        }
        return cluster.replica(voters).view().membership().epoch() == 2;
    }

    @Test
    void aNewLeaderChangesTheMembershipInTheReserve()
    {
        start(3, 1);
        fill(0, 1, 2);
        cluster.replica(first).transferLeadership((first + 1) % 3);
        cluster.run(SECOND_NS);

        assertTrue(tryPromote());
        assertEquals((first + 1) % 3, cluster.leader());
    }

    @ParameterizedTest
    @CsvSource({"3,1", "3,11", "3,21", "3,31", "5,1", "5,11", "5,21", "5,31"})
    void commandsThatNoQuorumCanStoreGiveWayAndAreRetried(final int voterCount, final long seed)
    {
        start(voterCount, seed);
        fill(1);
        offer(1);
        fill(voterCount == 3 ? new int[]{2} : new int[]{2, 3});
        offer(2);
        assertEquals(1, cluster.replica(first).decidedSequence());

        assertTrue(tryPromote());

        IntStream.range(0, voters).forEach(i -> cluster.journal(i).entryLimit(Long.MAX_VALUE));
        cluster.run(SECOND_NS);
        offer(2);
        IntStream.rangeClosed(0, voters).forEach(i -> assertEquals(2, cluster.replica(i).decidedSequence()));
    }

    @Test
    void theLeaderStaysWhileNoChangeWaits()
    {
        start(3, 1);
        fill(1, 2);
        offer(1);
        final long ballot = cluster.replica(first).leaderBallot();

        cluster.run(10 * SECOND_NS);

        assertEquals(ballot, cluster.replica(first).leaderBallot());
    }

    @Test
    void theLeaderStaysIfTheOthersCannotElectOne()
    {
        start(3, 1);
        cluster.cut((first + 2) % 3);
        fill(1);
        offer(1);
        final long ballot = cluster.replica(first).leaderBallot();

        assertEquals(List.of(false, ballot), List.of(tryPromote(), cluster.replica(first).leaderBallot()));
    }

    @Test
    void theLeaderStaysIfNotEvenTheChangeFits()
    {
        start(3, 1);
        final long ballot = cluster.replica(first).leaderBallot();
        IntStream.of(1, 2).mapToObj(distance -> cluster.journal((first + distance) % 3))
            .forEach(journal -> journal.lengthLimit(journal.tailPosition()));

        assertEquals(List.of(false, ballot), List.of(tryPromote(), cluster.replica(first).leaderBallot()));
    }
}
