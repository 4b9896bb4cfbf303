// SPDX-License-Identifier: Apache-2.0
package io.synod.scripts;

import java.io.IOException;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.IntStream;

import org.agrona.DirectBuffer;
import org.junit.jupiter.api.Test;

import io.synod.memory.Memberships;
import io.synod.memory.MemoryJournal;
import io.synod.protocol.Ballot;
import io.synod.protocol.Entry;
import io.synod.protocol.EntryChecksum;
import io.synod.protocol.EntryKind;
import io.synod.protocol.Heartbeat;
import io.synod.quorum.CurrentMembership;
import io.synod.quorum.Membership;
import io.synod.quorum.Quorum;
import io.synod.replica.Replica;
import io.synod.replica.ReplicaConfig;
import io.synod.session.LogState;
import io.synod.simulator.mutant.TestScript;
import io.synod.testkit.DirectCluster;
import io.synod.testkit.Entries;
import io.synod.testkit.RecordingOutbox;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** Followers that count their leader's vote, and the reads of that leader (protocol.md 4.10, 4.11 and 12). */
public final class EarlyDecisionTest
{
    private static final long MS = 1_000_000L;
    private static final long B1 = Ballot.pack(1, 0);
    private static final long B2 = Ballot.pack(2, 0);
    private static final Membership THREE = Membership.ofVoters(3);

    /** A cluster whose member 0 leads. */
    private DirectCluster cluster;
    private Replica leader;

    /** Member 1 alone, whose messages a test writes. */
    private final MemoryJournal journal = new MemoryJournal();
    private Replica follower;

    public static TestScript.Result run(final long seed) throws IOException, ReflectiveOperationException
    {
        return TestScript.run(EarlyDecisionTest.class);
    }

    @Test
    void aFollowerDecidesBeforeItsLeader()
    {
        lead(THREE, replica -> {});

        final long slot = proposeAndAnnounce();

        assertEquals(List.of(slot - 1, slot, slot), decided());
        assertTrue(cluster.replica(1).decidesEarly());
        assertFalse(leader.decidesEarly());
    }

    @Test
    void aFollowerThatHasTheVoteIsSentNoHeartbeatForTheDecision()
    {
        lead(THREE, replica -> {});
        final long slot = proposeAndAnnounce();

        cluster.run(5 * MS);

        assertEquals(List.of(slot, slot, slot), decided());
        assertEquals(slot - 1, cluster.replica(1).view().decidedThroughOf(0));
    }

    @Test
    void aLearnerIsSentTheDecision()
    {
        lead(new Membership(1, 0b0111, 0b1000, Quorum.majority(3)), replica -> {});
        final long slot = proposeAndAnnounce();
        assertEquals(slot - 1, cluster.replica(3).decidedThrough());
        assertFalse(cluster.replica(3).decidesEarly());

        cluster.run(3 * MS);

        assertEquals(slot, cluster.replica(3).decidedThrough());
    }

    @Test
    void aLeaderAnnouncesOnlyADurableVote()
    {
        lead(THREE, replica -> {});
        cluster.cut(2);
        cluster.stallDisk(0);
        final long slot = leader.tick();

        cluster.run(5 * MS);

        assertEquals(slot - 1, cluster.replica(1).decidedThrough());
    }

    @Test
    void aLeaderAnnouncesNothingUntilAllMembersKnowTheMessage()
    {
        elect(THREE, replica -> {});

        assertNothingIsAnnounced();
    }

    @Test
    void aLeaderWithALeaseAnnouncesNothing()
    {
        lead(THREE, replica -> replica.reads().leases(100 * MS));

        assertNothingIsAnnounced();
    }

    @Test
    void aLeaderAnnouncesNothingWhileAVoterIsFull()
    {
        lead(THREE, replica -> {});
        leader.inbox().onHeartbeat(2, new Heartbeat().links(B1, B1, 0b111, true, true).lacksSpace(true));

        assertNothingIsAnnounced();
    }

    @Test
    void aNewLeaderAnnouncesNothingDuringAnEarlierLease()
    {
        lead(THREE, replica -> replica.reads().leases(replica.memberId() == 0 ? 100 * MS : 0));
        final List<Long> before = decided();

        leader.transferLeadership(1);
        cluster.run(50 * MS);

        assertEquals(1, cluster.leader());
        assertEquals(before, decided());
    }

    @Test
    void aReadWaitsForWhatAFollowerMayHaveDecided()
    {
        lead(THREE, replica -> {});
        final long slot = proposeAndAnnounce();
        // Member 1 has decided the slot. Both votes are lost, and member 1 forgets its decision in a restart.
        cluster.cut(0);
        cluster.step();
        cluster.mend(0);
        cluster.restart(1, cluster.journal(1).records().size());
        cluster.restart(2, cluster.journal(2).records().size());

        final long round = leader.reads().start();
        assertEquals(slot, leader.reads().slot());
        cluster.run(5 * MS);

        assertEquals(round, leader.reads().confirmed());
        assertFalse(leader.reads().isReady(round, slot));
        cluster.run(200 * MS);
        assertEquals(slot, leader.decidedThrough());
        assertTrue(leader.reads().isReady(round, slot));
    }

    @Test
    void aReadDoesNotWaitForASlotThatEveryFollowerLacks()
    {
        lead(THREE, replica -> {});
        cluster.cut(0);
        final long slot = proposeAndAnnounce();
        cluster.mend(0);
        cluster.cut(2);

        final long round = leader.reads().start();
        cluster.run(5 * MS);
        assertEquals(round, leader.reads().confirmed());
        assertFalse(leader.reads().isReady(round, slot), "member 2 may have decided it");

        cluster.mend(2);
        final long nextRound = leader.reads().start();
        cluster.run(5 * MS);
        assertEquals(slot - 1, leader.decidedThrough());
        assertTrue(leader.reads().isReady(nextRound, slot));
    }

    @Test
    void aFollowerNeedsBothDurableVotesInEitherOrder()
    {
        follow(Memberships.current(THREE));
        accept(1, Entries.noOp(1, B1));
        follower.inbox().onLeaderVote(0, B1, 1);
        assertEquals(0, follower.decidedThrough());
        sync();
        assertEquals(1, follower.decidedThrough());

        accept(1, Entries.noOp(2, B1));
        follower.inbox().onLeaderVote(0, B1, 2);
        accept(1, Entries.noOp(3, B1));
        assertEquals(1, follower.decidedThrough());
        sync();
        assertEquals(2, follower.decidedThrough());
        follower.inbox().onLeaderVote(0, B1, 3);
        assertEquals(3, follower.decidedThrough());
    }

    @Test
    void aVoteOfAnEarlierBallotDoesNotCount()
    {
        follow(Memberships.current(THREE));
        accept(1, Entries.noOp(1, B1));
        sync();
        // The follower's durable vote is at the first ballot.
        accept(1, Entries.noOp(1, B2));
        follower.inbox().onLeaderVote(0, B2, 1);
        assertEquals(0, follower.decidedThrough());

        // The leader's vote is.
        accept(1, Entries.noOp(2, B2));
        follower.inbox().onLeaderVote(0, B1, 2);
        sync();
        assertEquals(1, follower.decidedThrough());
    }

    @Test
    void aCandidateCountsNothing()
    {
        follow(Memberships.current(THREE));
        accept(1, Entries.noOp(1, B1));
        assertTrue(follower.campaign());

        assertEquals(0, decidedWithVote(1));
    }

    @Test
    void aFollowerWithAHoleDecidesNothing()
    {
        follow(Memberships.current(THREE));
        accept(1, Entries.noOp(1, B1));
        accept(2, Entries.noOp(2, B2));
        sync();

        follower.inbox().onLeaderVote(0, B2, 2);

        assertEquals(0, follower.decidedThrough());
    }

    @Test
    void twoVotesOfFiveDecideNothing()
    {
        follow(Memberships.current(Membership.ofVoters(5)));
        accept(1, Entries.noOp(1, B1));

        assertEquals(0, decidedWithVote(1));
    }

    @Test
    void twoVotesOfFiveDecideIfThatIsTheQuorum()
    {
        follow(Memberships.current(new Membership(1, 0b11111, 0, new Quorum(5, 4, 2))));
        accept(1, Entries.noOp(1, B1));

        assertEquals(1, decidedWithVote(1));
    }

    @Test
    void aFollowerStopsBeforeAMembershipEntry()
    {
        follow(Memberships.current(THREE));
        accept(1, Entries.noOp(1, B1));
        accept(1, change(2, Memberships.describe(2, 0b1111, 0)));
        accept(1, Entries.noOp(3, B1));

        assertEquals(1, decidedWithVote(3));
    }

    @Test
    void anAdmittedMemberDoesNotCountInSlotsBeforeItsAdmission()
    {
        follow(new CurrentMembership(Memberships.describe(2, 0b111, 0), 5));
        accept(1, Entries.noOp(1, B1));

        assertEquals(0, decidedWithVote(1));
    }

    @Test
    void aReplacedIncarnationDoesNotCountItsVote()
    {
        follow(Memberships.current(THREE));
        final long[] digests = Memberships.digests();
        digests[1]++;
        accept(1, change(1, Memberships.describe(new Membership(2, 0b111, 0, Quorum.majority(3)), digests)));
        follower.inbox().onAccept(0, B1, 1, 0, 1, Entries.noOp(2, B1));

        assertEquals(1, decidedWithVote(2));
    }

    private void lead(final Membership membership, final Consumer<Replica> setUp)
    {
        elect(membership, setUp.andThen(Replica::enableEarlyDecisions));
    }

    private void elect(final Membership membership, final Consumer<Replica> setUp)
    {
        final int count = Long.bitCount(membership.members());
        cluster = new DirectCluster(
            IntStream.range(0, count).mapToObj(id -> ReplicaConfig.defaults(id, membership)).toList());
        for (int id = 0; id < count; id++)
        {
            setUp.accept(cluster.replica(id));
        }
        leader = cluster.replica(0);
        leader.campaign();
        // End shortly after a periodic heartbeat, so that the next one is far away.
        cluster.run(610 * MS);
        assertEquals(0, cluster.leader());
    }

    /** Runs until the leader's vote has arrived, but no follower's. */
    private long proposeAndAnnounce()
    {
        final long slot = leader.tick();
        cluster.step();
        cluster.step();
        return slot;
    }

    private void assertNothingIsAnnounced()
    {
        final long slot = proposeAndAnnounce();
        assertEquals(List.of(slot - 1, slot - 1, slot - 1), decided());
        assertEquals(slot - 1, leader.reads().slot());
        cluster.run(3 * MS);
        assertEquals(List.of(slot, slot, slot), decided());
    }

    private List<Long> decided()
    {
        return IntStream.range(0, 3).mapToObj(id -> cluster.replica(id).decidedThrough()).toList();
    }

    private void follow(final CurrentMembership membership)
    {
        follower = new Replica(
            ReplicaConfig.defaults(1, membership.get()), membership, journal, new RecordingOutbox(), LogState.EMPTY);
    }

    private void accept(final long streamFrom, final Entry entry)
    {
        follower.inbox().onAccept(0, entry.ballot(), streamFrom, 0, 0, entry);
        assertEquals(entry.slot(), follower.view().acceptedThrough());
    }

    private void sync()
    {
        follower.onDurable(journal.tailPosition());
    }

    private long decidedWithVote(final long through)
    {
        sync();
        follower.inbox().onLeaderVote(0, B1, through);
        return follower.decidedThrough();
    }

    private static Entry change(final long slot, final DirectBuffer description)
    {
        final Entry entry =
            Entries.noOp(slot, B1).kind(EntryKind.MEMBERSHIP).body(description, 0, description.capacity());
        return entry.checksum(new EntryChecksum().compute(entry));
    }
}
