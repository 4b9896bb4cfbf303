// SPDX-License-Identifier: Apache-2.0
package io.synod.replica;

import java.util.stream.IntStream;

import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import io.synod.memory.MemoryRecord;
import io.synod.protocol.Proposal;
import io.synod.quorum.Membership;
import io.synod.role.Timing;
import io.synod.testkit.DirectCluster;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** Who leads when journals are full: {@code docs/internals/protocol.md} 6. */
final class FullLeaderTest
{
    private static final long MS = 1_000_000L;
    /** Until a lack of room counts, with a hand-over behind it. */
    private static final long NOTICED_NS = 450 * MS;
    private static final long FAILED_NS = Timing.defaults().handOverTimeoutNs();
    /** Room for promises and for entries without commands, not for a batch. */
    private static final long RESERVE = 64 << 10;

    private final UnsafeBuffer command = new UnsafeBuffer(new byte[8]);
    private DirectCluster cluster;

    private int lead(final int members, final long seed)
    {
        cluster = new DirectCluster(IntStream.range(0, members)
            .mapToObj(i -> ReplicaConfig.defaults(i, Membership.ofVoters(members)).withSeed(seed + i))
            .toList());
        cluster.run(1000 * MS);
        return cluster.leader();
    }

    private void fill(final int memberId)
    {
        cluster.journal(memberId).lengthLimit(cluster.journal(memberId).tailPosition() + RESERVE);
    }

    private void ensureSpace(final int memberId)
    {
        cluster.journal(memberId).lengthLimit(Long.MAX_VALUE);
    }

    @Test
    void itHandsOverToAMemberThatHasRoomAndClientsGoOn()
    {
        final int full = lead(3, 1);
        final long session = cluster.replica(full).openSession();
        cluster.run(MS);
        fill(full);

        cluster.run(NOTICED_NS);

        final Replica next = cluster.replica(cluster.leader());
        assertNotEquals(full, cluster.leader());
        assertEquals(1, next.offer(session, 1, command, 0, 8));
        cluster.run(10 * MS);
        assertEquals(1, next.decidedSequence());
    }

    @Test
    void aNextFileThatIsOnlyLateIsNoReason()
    {
        final int leader = lead(3, 1);
        final long ballot = cluster.replica(leader).leaderBallot();
        for (int i = 0; i < 10; i++)
        {
            fill(leader);
            cluster.run(390 * MS);
            assertFalse(cluster.replica(leader).isJournalFull());
            ensureSpace(leader);
            cluster.run(10 * MS);
        }
        assertEquals(ballot, cluster.replica(leader).leaderBallot());
    }

    @Test
    void aLeaderThatStoodStillIsNotFull()
    {
        final int leader = lead(3, 1);
        fill(leader);
        cluster.run(10 * MS);
        cluster.stalled(2000 * MS);
        cluster.run(10 * MS);
        ensureSpace(leader);
        cluster.run(1000 * MS);
        assertEquals(leader, cluster.leader());
    }

    @Test
    void itStaysWhereTheOthersWithRoomAreTooFewToDecide()
    {
        final int leader = lead(3, 1);
        final long ballot = cluster.replica(leader).leaderBallot();
        fill(leader);
        fill((leader + 1) % 3);

        cluster.run(10_000 * MS);

        assertEquals(ballot, cluster.replica(leader).leaderBallot());
        assertTrue(cluster.replica(leader).isJournalFull());
        assertFalse(cluster.replica((leader + 1) % 3).isJournalFull(), "that is for leaders");
        ensureSpace((leader + 1) % 3);
        cluster.run(NOTICED_NS);
        assertNotEquals(leader, cluster.leader());
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2, 3, 4})
    void noneThatIsFullTakesItsPlace(final int otherFull)
    {
        final int leader = lead(5, 1);
        fill((leader + otherFull) % 5);
        cluster.run(NOTICED_NS);
        fill(leader);

        cluster.run(NOTICED_NS);

        assertNotEquals(leader, cluster.leader());
        assertNotEquals((leader + otherFull) % 5, cluster.leader());
    }

    @Test
    void whenOneAfterTheOtherFillsUpTheNextOneLeads()
    {
        int leader = lead(7, 1);
        for (int i = 0; i < 3; i++)
        {
            fill(leader);
            cluster.run(NOTICED_NS);
            assertNotEquals(leader, cluster.leader());
            leader = cluster.leader();
        }
        fill(leader);
        cluster.run(10_000 * MS);
        assertEquals(leader, cluster.leader(), "three of seven have room");
    }

    @Test
    void ifAHandOverFailsClientsAreToldAndItIsAnothersTurnLater()
    {
        // given: the next one is lost, which the leader has not noticed yet
        final int leader = lead(5, 1);
        final long ballot = cluster.replica(leader).leaderBallot();
        fill(leader);
        cluster.run(390 * MS);
        final int next = leader == 0 ? 1 : 0;
        cluster.cut(next);
        cluster.run(20 * MS);
        // then
        assertEquals(Proposal.HANDING_OVER, cluster.replica(leader).openSession());
        assertFalse(cluster.replica(leader).isJournalFull());
        cluster.run(FAILED_NS);
        assertEquals(ballot, cluster.replica(leader).leaderBallot());
        assertTrue(cluster.replica(leader).isJournalFull());
        cluster.run(2 * FAILED_NS);
        assertNotEquals(leader, cluster.leader());
    }

    @ParameterizedTest
    @ValueSource(longs = {1, 11, 21, 31, 41, 51, 61, 71})
    void aFullMemberLeavesAnElectionToOthers(final long seed)
    {
        final int lost = lead(5, seed);
        final int full = (lost + 1) % 5;
        final long round = cluster.replica(lost).leaderBallot() >>> 8;
        fill(full);
        cluster.run(NOTICED_NS);
        cluster.cut(lost);

        cluster.run(1000 * MS);

        assertTrue(cluster.leader() >= 0);
        assertNotEquals(full, cluster.leader());
        assertEquals(
            round + 1, cluster.replica(cluster.leader()).leaderBallot() >>> 8, "nobody campaigned before");
    }

    @Test
    void aLeaderThatWasFullWhenItWasElectedHandsOverToo()
    {
        final int full = (lead(3, 1) + 1) % 3;
        fill(full);
        cluster.run(NOTICED_NS);
        cluster.journal(full).lengthLimit(cluster.journal(full).tailPosition() + MemoryRecord.HEADER_LENGTH);
        assertTrue(cluster.replica(full).campaign(), "there is room for a promise");
        final long ballot = cluster.replica(full).view().campaignBallot();

        cluster.run(100 * MS);

        assertNotEquals(full, cluster.leader());
        assertTrue(cluster.replica(cluster.leader()).leaderBallot() > ballot);
    }

    @Test
    void ifAllAreFullOneOfThemLeads()
    {
        final int lost = lead(3, 1);
        IntStream.range(0, 3).forEach(this::fill);
        cluster.run(NOTICED_NS);
        cluster.cut(lost);

        cluster.run(1000 * MS);

        assertTrue(cluster.leader() >= 0);
        assertTrue(cluster.replica(cluster.leader()).isJournalFull());
    }
}
