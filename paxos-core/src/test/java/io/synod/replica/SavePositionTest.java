// SPDX-License-Identifier: Apache-2.0
package io.synod.replica;

import java.util.function.LongSupplier;
import java.util.stream.IntStream;

import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

import io.synod.protocol.Proposal;
import io.synod.quorum.Membership;
import io.synod.session.Claimant;
import io.synod.session.NameReader;
import io.synod.session.SavedPositions;
import io.synod.testkit.DirectCluster;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** Positions of named subscriptions on three members. */
final class SavePositionTest
{
    private static final long SECOND_NS = 1_000_000_000L;
    private static final UnsafeBuffer BILLING = new UnsafeBuffer("billing".getBytes(US_ASCII));
    private static final Claimant ANN = new Claimant("ann", false);
    private static final Claimant BOB = new Claimant("bob", false);

    private final DirectCluster cluster = new DirectCluster(IntStream.range(0, 3)
        .mapToObj(i -> ReplicaConfig.defaults(i, Membership.ofVoters(3)))
        .toList());
    private final UnsafeBuffer command = new UnsafeBuffer(new byte[8]);
    private Replica leader;
    private long session;

    @BeforeEach
    void leadWithTenCommandsInTenSlots()
    {
        cluster.run(SECOND_NS);
        leader = cluster.replica(cluster.leader());
        session = leader.openSession();
        for (int i = 1; i <= 10; i++)
        {
            assertEquals(i, leader.offer(session, i, command, 0, 8));
            cluster.run(SECOND_NS / 10);
        }
    }

    private long save(final Replica replica, final String name, final long nextSequence)
    {
        final UnsafeBuffer bytes = new UnsafeBuffer(name.getBytes(US_ASCII));
        return replica.savePosition(bytes, 0, bytes.capacity(), nextSequence);
    }

    @Test
    void everyMemberHasThePositionAndItTakesNoSequence()
    {
        assertTrue(save(leader, "billing", 4) > 0);
        assertEquals(11, leader.offer(session, 11, command, 0, 8));
        cluster.run(SECOND_NS);
        for (int i = 0; i < 3; i++)
        {
            assertEquals(1, cluster.replica(i).positions().size());
            assertEquals(4, cluster.replica(i).positions().nextSequence(0));
            assertEquals(11, cluster.replica(i).decidedSequence());
        }
    }

    @Test
    void onlyALeaderThatHasTheCommandsBeforeItTakesAPosition()
    {
        assertEquals(Proposal.NOT_LEADER, save(cluster.replica((leader.memberId() + 1) % 3), "a", 1));
        assertEquals(Proposal.NOT_LEADER, save(leader, "a", 12), "11 is the next one");
        assertTrue(save(leader, "a", 11) > 0);
        assertEquals(11, leader.offer(session, 11, command, 0, 8));
        assertTrue(save(leader, "a", 12) > 0, "a command in the open batch counts");
    }

    @Test
    void aStartBeyondTheEndIsSavedAndResumedButNotAdvanced()
    {
        assertTrue(finish(() -> leader.saveStart(BILLING, 50, 0, ANN)) > 0);
        assertTrue(finish(() -> saveAs(ANN, 1)) > 0);
        assertTrue(finish(() -> saveAs(ANN, 50)) > 0);
        assertEquals(Proposal.NOT_LEADER, saveAs(ANN, 51));
        assertEquals(Proposal.NOT_OWNER, finish(() -> leader.saveStart(BILLING, 60, 0, BOB)));
        assertEverywhere("ann", 50);
    }

    @Test
    void aStartTimeBecomesThePositionOfItsFirstCommand()
    {
        final long startNs = (leader.timeNs() / SECOND_NS + 4) * SECOND_NS;
        assertTrue(finish(() -> saveAs(ANN, 11)) > 0);
        assertEquals(Proposal.NOT_OWNER, finish(() -> leader.saveStart(BILLING, 0, startNs, BOB)));
        assertTrue(finish(() -> leader.saveStart(BILLING, 0, startNs, ANN)) > 0);
        assertEquals(11, leader.offer(session, 11, command, 0, 8));
        assertEquals(Proposal.NOT_LEADER, saveAs(ANN, 1), "the time has not come");

        final SavedPositions restored = new SavedPositions();
        restored.load(leader.positions().copy());
        assertEquals("ann " + startNs, restored.owner(0) + " " + restored.startTimeNs(0));

        cluster.run(4 * SECOND_NS);
        assertEquals(12, leader.offer(session, 12, command, 0, 8));
        assertTrue(finish(() -> saveAs(ANN, 1)) > 0);
        assertEverywhere("ann", 12);
        assertEquals(0, leader.positions().startTimeNs(0));
    }

    @Test
    void aNameThatWaitsForItsStartTimeCanBeRemoved()
    {
        assertTrue(finish(() -> saveAs(ANN, 11)) > 0);
        assertTrue(finish(() -> leader.saveStart(BILLING, 0, Long.MAX_VALUE, ANN)) > 0);
        assertTrue(finish(() -> saveAs(ANN, 0)) > 0);
        assertTrue(finish(() -> saveAs(BOB, 2)) > 0);
        assertEverywhere("bob", 2);
    }

    private long saveAs(final Claimant claimant, final long nextSequence)
    {
        return leader.savePosition(BILLING, 0, BILLING.capacity(), nextSequence, NameReader.NONE, claimant);
    }

    /** Repeats the request as a member does for its client, and lets the result be decided. */
    private long finish(final LongSupplier request)
    {
        long result = Proposal.WINDOW_FULL;
        for (int i = 0; i < 5 && result == Proposal.WINDOW_FULL; i++)
        {
            result = request.getAsLong();
            cluster.run(SECOND_NS / 10);
        }
        return result;
    }

    private void assertEverywhere(final String owner, final long nextSequence)
    {
        for (int i = 0; i < 3; i++)
        {
            final SavedPositions positions = cluster.replica(i).positions();
            assertEquals("1 " + owner + " " + nextSequence,
                positions.size() + " " + positions.owner(0) + " " + positions.nextSequence(0));
        }
    }

    @Test
    void onlyTheOwnerAndAdministratorsMoveOrRemoveAName()
    {
        assertTrue(finish(() -> saveAs(ANN, 3)) > 0);
        assertEquals(Proposal.NOT_OWNER, finish(() -> saveAs(BOB, 9)));
        assertEquals(Proposal.NOT_OWNER, finish(() -> saveAs(BOB, 0)));
        assertEverywhere("ann", 3);

        assertTrue(finish(() -> saveAs(new Claimant("root", true), 5)) > 0);
        assertEverywhere("ann", 5);
        assertTrue(finish(() -> saveAs(ANN, 0)) > 0);
        assertTrue(finish(() -> saveAs(BOB, 2)) > 0);
        assertEverywhere("bob", 2);
    }

    @Test
    void aClientThatLosesTheRaceForANameHasNotMovedIt()
    {
        assertEquals(Proposal.WINDOW_FULL, saveAs(BOB, 9));
        cluster.run(SECOND_NS / 10);
        assertEquals(Proposal.WINDOW_FULL, saveAs(ANN, 1));
        assertEquals(Proposal.WINDOW_FULL, saveAs(BOB, 9), "the owner is not decided");

        assertEquals(Proposal.NOT_OWNER, finish(() -> saveAs(BOB, 9)));
        assertEverywhere("ann", 1);
    }

    @Test
    void aNameWithoutAnOwnerKeepsItsPositionAndGoesToItsNextUser()
    {
        save(leader, "billing", 4);
        cluster.run(SECOND_NS);
        assertEquals(Proposal.NOT_OWNER, finish(() -> saveAs(BOB, 0)));

        assertTrue(finish(() -> saveAs(ANN, 1)) > 0);
        assertEverywhere("ann", 4);
    }

    @Test
    void theFormerOwnerCannotUndoAnAssignmentThatIsInFlight()
    {
        finish(() -> saveAs(ANN, 3));
        assertTrue(leader.assignSubscription(BILLING, 0, BILLING.capacity(), "bob") > 0);

        assertEquals(Proposal.NOT_OWNER, finish(() -> saveAs(ANN, 9)));
        assertEverywhere("bob", 3);
        assertEquals(Proposal.NO_CHANGE, leader.assignSubscription(BILLING, 0, 4, "bob"));
    }

    @Test
    void moreNamesThanFitAreRefused()
    {
        for (int i = 0; i < SavedPositions.MAX_NAMES; i++)
        {
            assertTrue(save(leader, "name" + i, 1) > 0);
            cluster.run(SECOND_NS / 1000);
        }
        cluster.run(SECOND_NS);
        assertEquals(Proposal.SUBSCRIPTION_LIMIT, save(leader, "one more", 1));
        assertTrue(save(leader, "name7", 2) > 0);
        assertTrue(save(leader, "name7", 0) > 0);
        cluster.run(SECOND_NS);
        assertTrue(save(leader, "one more", 1) > 0);
    }

    @Test
    void theSlotsOfTheLeastPositionAndBehindItAreNeeded()
    {
        final long decided = leader.decidedThrough();
        final long firstSlot = decided - 9;
        assertEquals(decided, leader.snapshots().unneededThrough(decided), "nobody needs anything");

        save(leader, "a", 4);
        save(leader, "b", 7);
        cluster.run(SECOND_NS);
        assertEquals(firstSlot + 2, leader.snapshots().unneededThrough(decided), "the slot of command 3");
        assertEquals(firstSlot, leader.snapshots().unneededThrough(firstSlot), "no more than was asked");

        save(leader, "a", 11);
        cluster.run(SECOND_NS);
        assertEquals(firstSlot + 5, leader.snapshots().unneededThrough(decided));
        save(leader, "b", 1);
        save(leader, "c", 1);
        cluster.run(SECOND_NS);
        assertTrue(leader.snapshots().unneededThrough(decided) < firstSlot);
    }
}
