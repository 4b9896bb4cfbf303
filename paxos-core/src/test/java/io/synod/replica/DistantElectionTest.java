// SPDX-License-Identifier: Apache-2.0
package io.synod.replica;

import java.util.List;

import org.junit.jupiter.api.Test;

import io.synod.memory.MemoryJournal;
import io.synod.protocol.Ballot;
import io.synod.protocol.EntryKind;
import io.synod.protocol.Heartbeat;
import io.synod.protocol.PromisePart;
import io.synod.protocol.Role;
import io.synod.quorum.Membership;
import io.synod.testkit.Entries;
import io.synod.testkit.RecordingOutbox;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** Member 0 of three changes its role, and its peers are 100 ms away. */
final class DistantElectionTest
{
    private static final long MS = 1_000_000L;
    private static final long OWN = Ballot.pack(1, 0);
    private static final long RIVAL = Ballot.pack(2, 2);

    private final MemoryJournal journal = new MemoryJournal();
    private final RecordingOutbox outbox = new RecordingOutbox();
    private final Replica replica = new Replica(ReplicaConfig.defaults(0, Membership.ofVoters(3)), journal, outbox);
    private long nowNs = 1000 * MS;
    private long roundTripNs = 100 * MS;
    private long peersDecided;
    private int peersSendingLength;
    private boolean peersHaveLeader = true;
    private boolean isRivalSilent;

    @Test
    void aFollowerThatCampaignsEndsTheResponseToItsFetch()
    {
        peersDecided = 50;
        run(200);
        assertEquals(List.of("fetch -> 1 [1, 51)"), fetches());

        replica.campaign();

        assertEquals(List.of("fetch -> 1 [1, 2)"), fetches());
    }

    @Test
    void aCandidateThatLosesEndsTheResponseToItsFetch()
    {
        campaignAndRecover(5);
        assertEquals(List.of("fetch -> 1 [1, 6)"), fetches());

        replica.inbox().onPrepare(2, RIVAL, 1);

        assertEquals(List.of("fetch -> 1 [1, 2)"), fetches());
    }

    @Test
    void aFetchWaitsBehindTheAcceptsOfAFormerLeader()
    {
        replica.inbox().onPrepare(2, RIVAL, 1);
        peersDecided = 50;
        run(200);
        assertEquals(List.of("fetch -> 1 [1, 51)"), fetches());

        peersSendingLength = 1;
        final long former = Ballot.pack(1, 1);
        for (int slot = 51; slot < 60; slot++)
        {
            replica.inbox().onAccept(1, former, 51, 0, 0, Entries.noOp(slot, former));
            run(200);
        }
        assertEquals(List.of(), fetches());
    }

    @Test
    void aNewLeaderThatIsDeposedGivesItsRivalTime()
    {
        leadAndBeDeposedAfter(100);

        run(380);
        assertEquals(Role.FOLLOWER, replica.role());
        run(200);
        assertEquals(Role.CANDIDATE, replica.role());
    }

    @Test
    void anEstablishedLeaderThatIsDeposedCampaignsAtOnce()
    {
        leadAndBeDeposedAfter(500);

        run(20);
        assertEquals(Role.CANDIDATE, replica.role());
    }

    @Test
    void aLateHeartbeatDoesNotProlongTheWaitForACandidate()
    {
        promiseAfterLateHeartbeats();
        roundTripNs = 100 * MS;

        assertCampaignsBetween(350, 460);
    }

    @Test
    void aCandidateThatFallsSilentGetsNoTimeForItsRoundTrip()
    {
        promiseAfterLateHeartbeats();
        isRivalSilent = true;

        assertCampaignsBetween(250, 360);
    }

    @Test
    void aLateHeartbeatDoesNotProlongTheWaitOfAMemberThatLags()
    {
        roundTripNs = 3000 * MS;
        peersDecided = 50;
        peersHaveLeader = false;
        run(100);
        roundTripNs = 100 * MS;

        assertCampaignsBetween(140, 240);
    }

    private void promiseAfterLateHeartbeats()
    {
        roundTripNs = 3000 * MS;
        run(100);
        replica.inbox().onPrepare(2, RIVAL, 1);
        peersHaveLeader = false;
    }

    private void assertCampaignsBetween(final int fromMillis, final int toMillis)
    {
        int millis = 0;
        while (replica.role() == Role.FOLLOWER && millis <= toMillis)
        {
            run(20);
            millis += 20;
        }
        assertTrue(millis >= fromMillis && millis <= toMillis, replica.role() + " after " + millis + " ms");
    }

    private void leadAndBeDeposedAfter(final int millis)
    {
        campaignAndRecover(0);
        run(millis);
        assertEquals(Role.LEADER, replica.role());
        peersHaveLeader = false;
        replica.inbox().onNack(1, OWN, RIVAL);
    }

    /** Member 1 promises, and reports so many slots that this member lacks. */
    private void campaignAndRecover(final int slots)
    {
        run(20);
        replica.campaign();
        run(20);
        final long earlier = slots == 0 ? Ballot.NONE : Ballot.pack(0, 1);
        final PromisePart part = new PromisePart().summary(earlier, 1, slots, 0, 1).range(1, slots + 1L, true);
        for (int slot = 1; slot <= slots; slot++)
        {
            part.add(slot, earlier, earlier, 0, EntryKind.NO_OP);
        }
        replica.inbox().onPromise(1, OWN, part);
        run(20);
    }

    private void run(final int millis)
    {
        for (int i = 0; i < millis / 20; i++)
        {
            nowNs += 20 * MS;
            final Heartbeat heartbeat = new Heartbeat().links(Ballot.NONE, Ballot.NONE, 0b111, peersHaveLeader, true)
                .log(Ballot.NONE, peersDecided, peersDecided).link(1, nowNs - roundTripNs, peersSendingLength);
            replica.inbox().onHeartbeat(1, heartbeat);
            if (!isRivalSilent)
            {
                replica.inbox().onHeartbeat(2, heartbeat);
            }
            replica.onDurable(journal.tailPosition());
            replica.doWork(nowNs, nowNs);
        }
    }

    private List<String> fetches()
    {
        return outbox.take().stream().filter(line -> line.startsWith("fetch ")).toList();
    }
}
