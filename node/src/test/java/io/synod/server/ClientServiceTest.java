// SPDX-License-Identifier: Apache-2.0
package io.synod.server;

import java.util.ArrayList;
import java.util.List;

import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

import io.synod.protocol.AppendRequest;
import io.synod.quorum.Membership;
import io.synod.replica.Replica;
import io.synod.replica.ReplicaConfig;
import io.synod.testkit.DirectCluster;
import io.synod.transport.client.AckMode;
import io.synod.transport.client.AnswerLimits;
import io.synod.transport.client.ClientVersions;
import io.synod.transport.client.MemberStatus;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** A service over a replica that leads alone: no threads, no sockets, the clock of the test. */
final class ClientServiceTest
{
    private static final long SECOND_NS = 1_000_000_000L;
    private static final long TIMEOUT_NS = 10 * SECOND_NS;
    private static final int MAX_IN_FLIGHT = 4;
    private static final long CLIENT = 77;
    private static final long OWNER = 5;
    private static final UnsafeBuffer ANSWER = new UnsafeBuffer(new byte[16 << 10]);
    private static final UnsafeBuffer LONG_ANSWER = new UnsafeBuffer(new byte[48 << 10]);

    private final DirectCluster cluster =
        new DirectCluster(List.of(ReplicaConfig.defaults(0, Membership.ofVoters(1))));
    private final Replica replica = cluster.replica(0);
    private final Told told = new Told();
    private final Told toldOthers = new Told();
    private final Wires wires = new Wires(client -> client == CLIENT ? told : toldOthers);
    private final List<String> logged = new ArrayList<>();
    private ClientService service;

    /** What the service says to the member. */
    private final class Member implements MemberServices
    {
        @Override
        public void fill(final MemberStatus status)
        {
            status.sessions = 0;
        }

        @Override
        public long sessionOwner()
        {
            return OWNER;
        }

        @Override
        public void onRefused(final String line)
        {
            logged.add(line);
        }
    }

    @BeforeEach
    void opens()
    {
        service = new ClientService(
            replica, new DeskConfig(1, TIMEOUT_NS, 8, 1024, MAX_IN_FLIGHT), wires, wires, new Member());
        cluster.run(SECOND_NS);
        service.onConnect(CLIENT, 1, 2, "somewhere", ClientVersions.CURRENT);
    }

    private void pass(final long durationNs)
    {
        final long endNs = cluster.nowNs() + durationNs;
        while (cluster.nowNs() < endNs)
        {
            cluster.run(SECOND_NS / 20);
            service.work(cluster.nowNs());
        }
    }

    private long openSession(final long nonce)
    {
        service.onOpenSession(CLIENT, nonce);
        pass(SECOND_NS);
        return Long.parseLong(told.last("opened " + nonce).split(" ")[2]);
    }

    private boolean append(final long session, final long requestId)
    {
        return service.onAppend(CLIENT, AppendRequest.of(session, requestId, new byte[8]));
    }

    private boolean result(final long session, final long requestId, final int length)
    {
        return service.machineAnswers().onResult(session, requestId, requestId, ANSWER, 0, length);
    }

    @Test
    void anOutdatedClientIsRefusedAndNamedOnceInTenSeconds()
    {
        for (int i = 0; i < 9; i++)
        {
            service.onConnect(CLIENT + 1, 3, 4, "aeron:udp?endpoint=10.0.0.3:9", ClientVersions.OLDEST - 1);
            service.onOpenSession(CLIENT + 1, 1);
            pass(SECOND_NS);
        }

        final String client = "a client at 10.0.0.3:9, which runs a release before 1.1.0";
        assertEquals(List.of("refused " + client + ": upgrade it to 1.1.0 or later"), logged);
        assertEquals(0, replica.sessions().openSessions());
        assertTrue(toldOthers.words.get(0).startsWith("state"), "it may ask for the status, which has the alarm");
        assertEquals(client, wires.nodeClients.outdated.recentRefusal(cluster.nowNs()));
        assertNull(wires.nodeClients.outdated.recentRefusal(cluster.nowNs() + 60 * SECOND_NS));
    }

    /** A closed session has no owner, and the state machine may not yet have answered its last command. */
    @Test
    void theLastRepliesOfAClosedSessionGoToNoOtherConnection()
    {
        service.onConnect(CLIENT + 1, 3, 4, "elsewhere", ClientVersions.CURRENT);
        final long session = openSession(1);
        append(session, 1);
        service.onCloseSession(CLIENT, session);
        pass(SECOND_NS);

        service.onKeepAlive(CLIENT + 1, session, 0, AckMode.DIRECT);
        service.onAskAnswers(CLIENT + 1, session, 1);
        result(session, 1, 8);
        pass(SECOND_NS);

        assertEquals(List.of("closed", "state"),
            toldOthers.words.stream().map(text -> text.split(" ")[0]).distinct().sorted().toList());
        assertTrue(told.last("result").startsWith("result"));
    }

    @Test
    void aClientThatConnectsBeforeTheFirstWorkIsNotForgotten()
    {
        pass(SECOND_NS);

        assertEquals(1, service.connectionCount());
        assertEquals("state leads", told.last("state"));
    }

    @Test
    void theLogSaysWhoseASessionIs()
    {
        assertEquals(OWNER, replica.sessions().ownerOf(openSession(5)));
    }

    @Test
    void requestsAreAcknowledgedWhenTheyAreDecided()
    {
        final long session = openSession(5);
        cluster.stallDisk(0);
        assertTrue(append(session, 1));
        assertTrue(append(session, 2));
        pass(SECOND_NS / 10);
        assertEquals("", told.last("acks"));

        cluster.goOnWithDisk(0);
        pass(SECOND_NS / 10);

        assertEquals("acks 1 to 2 at 1", told.last("acks"));
    }

    @Test
    void aJournalWhoseNextFileIsLateIsWaitedForAndOneThatIsFullIsTold()
    {
        final long session = openSession(5);
        cluster.journal(0).lengthLimit(cluster.journal(0).tailPosition());
        assertFalse(append(session, 1), "it stays where it is");
        for (int i = 1; i < 8; i++)
        {
            pass(SECOND_NS / 20);
            assertFalse(append(session, 1));
        }
        pass(SECOND_NS / 10);
        assertTrue(append(session, 1), "it is refused");
        pass(SECOND_NS / 20);
        assertEquals("expected 1", told.last("expected"));

        cluster.journal(0).lengthLimit(Long.MAX_VALUE);
        assertTrue(append(session, 1));
        pass(SECOND_NS / 20);
        cluster.journal(0).lengthLimit(cluster.journal(0).tailPosition());
        assertFalse(append(session, 2), "late again");
        assertTrue(append(session, 1), "a retry needs no room");
        pass(SECOND_NS / 2);
        assertTrue(append(session, 1));
        assertTrue(append(session, 2), "the retries do not hide that there is no room");
    }

    @Test
    void anAnswerWithoutRoomIsToldLater()
    {
        final long session = openSession(5);
        told.room = 0;
        assertTrue(append(session, 1));
        pass(SECOND_NS);
        told.room = Integer.MAX_VALUE;
        pass(SECOND_NS / 10);

        assertEquals("acks 1 to 1 at 1", told.last("acks"));
    }

    @Test
    void moreThanTheTableRemembersIsNotTakenBeforeItIsAcknowledged()
    {
        final long session = openSession(5);
        for (int i = 1; i <= MAX_IN_FLIGHT; i++)
        {
            assertTrue(append(session, i));
        }
        assertFalse(append(session, MAX_IN_FLIGHT + 1));

        pass(SECOND_NS / 10);

        assertTrue(append(session, MAX_IN_FLIGHT + 1));
    }

    @Test
    void aRequestTooManyOfASessionThatIsClosedIsAnswered()
    {
        final long session = openSession(5);
        assertTrue(append(session, 1));
        pass(SECOND_NS / 10);
        replica.closeSession(session, 2);
        pass(SECOND_NS / 10);

        assertTrue(append(session, MAX_IN_FLIGHT + 2), "it would come again for ever, and nothing behind it");
        pass(SECOND_NS / 10);

        assertEquals("expired " + session + " after 1", told.last("expired"));
    }

    @Test
    void aRequestTooManyWithNothingInFlightIsAnsweredWithTheOneExpected()
    {
        final long session = openSession(5);
        assertTrue(append(session, 1));
        pass(SECOND_NS / 10);

        assertTrue(append(session, MAX_IN_FLIGHT + 2));
        pass(SECOND_NS / 10);

        assertEquals("expected 2", told.last("expected"));
    }

    @Test
    void resultsWithoutRoomAreToldLaterAndMakeAcknowledgementsWait()
    {
        // given: three requests, decided and applied, while the client reads nothing
        final long session = openSession(5);
        told.room = 0;
        for (int i = 1; i <= 3; i++)
        {
            assertTrue(append(session, i));
        }
        pass(SECOND_NS / 10);
        for (int i = 1; i <= 3; i++)
        {
            assertTrue(result(session, i, 8));
        }
        final int before = told.words.size();

        // when
        told.room = 2;
        pass(SECOND_NS / 10);
        told.room = Integer.MAX_VALUE;
        pass(SECOND_NS / 10);

        // then
        assertEquals(List.of("result 1", "result 2", "result 3", "acks 1 to 3 at 1"),
            told.words.subList(before, before + 4));
    }

    @Test
    void aClientThatLeavesItsResultsUnreadIsForgottenThoughItSpeaks()
    {
        // given: as much is kept for it as may be
        final long session = openSession(5);
        told.room = 0;
        service.onKeepAlive(CLIENT, session, 0, AckMode.DIRECT);
        int kept = 0;
        while (result(session, kept + 1, 16 << 10))
        {
            kept++;
        }
        assertTrue(kept >= 1000 && kept < 1100, "kept: " + kept);

        // when
        for (int i = 0; i < 6; i++)
        {
            pass(TIMEOUT_NS / 4);
            service.onKeepAlive(CLIENT, session, 0, AckMode.DIRECT);
        }

        // then: the state machine that waits for it goes on
        assertEquals(List.of(CLIENT), wires.closed);
        assertTrue(result(session, kept + 1, 16 << 10));
    }

    @Test
    void aClientThatReadsAgainGetsAllThatWasKeptInOrder()
    {
        final long session = openSession(5);
        service.onKeepAlive(CLIENT, session, 0, AckMode.DIRECT);
        told.words.clear();
        int sent = 0;
        for (int round = 0; round < 50; round++)
        {
            told.room = 0;
            for (int i = 0; i < 2000 && result(session, sent + 1, sent * 37 % 9000); i++)
            {
                sent++;
            }
            told.room = 100 * (round % 13);
            pass(SECOND_NS / 20);
            service.onKeepAlive(CLIENT, session, 0, AckMode.DIRECT);
        }
        told.room = Integer.MAX_VALUE;
        pass(SECOND_NS / 10);

        final List<String> results = told.words.stream().filter(word -> word.startsWith("result")).toList();
        assertEquals(sent, results.size());
        for (int i = 0; i < sent; i++)
        {
            assertEquals("result " + (i + 1), results.get(i));
        }
    }

    /** It takes some seconds to send what waits, and an acknowledgement behind it would come too late. */
    @Test
    void longResultsDoNotMakeAcknowledgementsWait()
    {
        final long session = openSession(5);
        assertTrue(append(session, 1));
        cluster.run(SECOND_NS / 10);
        told.room = 0;
        assertTrue(service.machineAnswers().onResult(session, 1, 1, LONG_ANSWER, 0, LONG_ANSWER.capacity()));
        told.words.clear();
        told.room = 3;
        service.work(cluster.nowNs());

        assertEquals(List.of("acks 1 to 1 at 1", "part 1 at 0", "part 1 at 16384"), told.words);
    }

    @Test
    void whoAsksTooMuchAtOnceIsToldToAskAgainWhenThereIsRoom()
    {
        final UnsafeBuffer longest = new UnsafeBuffer(new byte[AnswerLimits.MAX_LENGTH]);
        told.room = 0;
        for (int nonce = 1; nonce <= 17; nonce++)
        {
            service.machineAnswers().onMachineAnswer(CLIENT, nonce, 5, longest, 0, longest.capacity());
        }
        told.room = Integer.MAX_VALUE;
        service.work(cluster.nowNs());

        assertEquals(15 * 64, told.words.stream().filter(word -> word.startsWith("part 0")).count());
        assertEquals(List.of("machine 16 -3", "machine 17 -3"),
            told.words.stream().filter(word -> word.startsWith("machine")).toList());
    }

    @Test
    void longAnswersComeInPartsAndLostOnesAreReported()
    {
        service.onKeepAlive(CLIENT, 1000, 0, AckMode.DIRECT);
        told.words.clear();
        assertTrue(service.machineAnswers().onResult(1000, 1, 1, LONG_ANSWER, 0, 16 << 10));
        assertTrue(service.machineAnswers().onResult(1000, 2, 2, LONG_ANSWER, 0, (16 << 10) + 1));
        assertTrue(service.machineAnswers().onResult(1000, 3, 0, LONG_ANSWER, 0, 0),
            "the replies up to the third are lost");
        service.machineAnswers().onMachineAnswer(CLIENT, 99, 1, LONG_ANSWER, 0, (16 << 10) + 1);
        service.work(cluster.nowNs());

        assertEquals(List.of("result 1", "part 2 at 0", "part 2 at 16384", "lost 3", "part 0 at 0", "part 0 at 16384"),
            told.words.stream().filter(word -> !word.startsWith("state")).toList());
    }

    @Test
    void resultsGoToTheClientThatBeganLastToSpeakForASession()
    {
        final long session = openSession(5);
        service.onKeepAlive(CLIENT, session, 0, AckMode.DIRECT);
        service.onConnect(CLIENT + 1, 1, 2, "elsewhere", ClientVersions.CURRENT);
        service.onKeepAlive(CLIENT + 1, session, 0, AckMode.DIRECT);

        assertTrue(result(session, 1, 8));
        service.onDisconnect(CLIENT + 1);
        assertTrue(result(session, 2, 8), "nobody waits for one that is gone");

        assertEquals("", told.last("result"));
        assertEquals("result 1", toldOthers.last("result"));
    }

    @Test
    void requestsGoOnAtAMemberThatLedBeforeOthersDid()
    {
        // given: requests up to 2 were answered here, and those up to 40 by others, under other ballots
        final Connection connection = new Connection(CLIENT, "somewhere", told, 0, 2);
        connection.use(7);
        connection.lead(1L << 8, 1, MAX_IN_FLIGHT);
        connection.ackedThrough = 2;

        // when
        connection.lead(3L << 8, 41, MAX_IN_FLIGHT);

        // then
        assertEquals(40, connection.ackedThrough);
    }

    @Test
    void aWishForASessionThatComesAgainGetsTheSameSession()
    {
        final long session = openSession(5);

        assertEquals(session, openSession(5));
        assertEquals(1, replica.sessions().openSessions());
    }

    @Test
    void aSessionThatWasJustOpenedIsNotSilent()
    {
        pass(2 * TIMEOUT_NS);
        service.onConnect(CLIENT, 1, 2, "somewhere", ClientVersions.CURRENT);
        final long session = openSession(5);
        pass(TIMEOUT_NS / 2);

        assertTrue(replica.sessions().isOpen(session));
    }

    @Test
    void aSilentSessionExpiresAndItsClientIsForgotten()
    {
        final long session = openSession(5);
        pass(2 * TIMEOUT_NS);

        assertFalse(replica.sessions().isOpen(session));
        assertEquals(0, service.connectionCount());
        assertEquals(List.of(CLIENT), wires.closed);
    }

    @Test
    void aSignOfLifeKeepsASessionAndSaysWhenItIsNoMore()
    {
        final long session = openSession(5);
        for (int i = 0; i < 10; i++)
        {
            pass(TIMEOUT_NS / 4);
            service.onKeepAlive(CLIENT, session, 0, AckMode.DIRECT);
        }
        assertTrue(replica.sessions().isOpen(session));

        replica.closeSession(session, 2);
        pass(SECOND_NS / 10);
        service.onKeepAlive(CLIENT, session, 0, AckMode.DIRECT);
        pass(SECOND_NS / 10);

        assertEquals("expired " + session + " after 0", told.last("expired"));
    }

    @Test
    void aClientWhoseWayBackFailedGetsAnotherWhenItConnectsAgain()
    {
        // given
        pass(SECOND_NS);
        service.onDisconnect(CLIENT);
        wires.closed.clear();
        service.onConnect(CLIENT, 1, 2, "somewhere", ClientVersions.CURRENT);
        wires.areFailed = true;
        assertEquals(2, wires.opened);

        // when: the first time is too early
        service.onConnect(CLIENT, 1, 2, "somewhere", ClientVersions.CURRENT);
        assertEquals(2, wires.opened);
        pass(SECOND_NS);
        service.onConnect(CLIENT, 1, 2, "somewhere", ClientVersions.CURRENT);

        // then
        assertEquals(3, wires.opened);
        assertEquals(List.of(CLIENT), wires.closed);
        wires.areFailed = false;
        pass(SECOND_NS);
        assertEquals("state leads", told.last("state"));
        assertEquals(1, service.connectionCount());
    }

    @Test
    void aClientWhoseWayBackFailedAndThatIsGoneTakesNoRoom()
    {
        pass(SECOND_NS / 2);
        wires.areFailed = true;
        pass(TIMEOUT_NS / 2);

        assertEquals(0, service.connectionCount());
        assertEquals(List.of(CLIENT), wires.closed);
    }

    @Test
    void whoSendsTooMuchIsToldTheLimitsAndLaterRequestsGoOn()
    {
        final long session = openSession(5);
        told.words.clear();

        assertTrue(service.onAppend(CLIENT, AppendRequest.of(session, 1, new byte[2 << 20])));
        pass(SECOND_NS / 10);
        assertEquals("state leads", told.last("state"));

        assertTrue(append(session, 1));
        pass(SECOND_NS / 10);
        assertEquals("acks 1 to 1 at 1", told.last("acks"));
    }

    @Test
    void aMemberThatStoodStillHasHeardNobodyAndForgetsNobody()
    {
        final long session = openSession(5);
        cluster.run(2 * TIMEOUT_NS);
        service.work(cluster.nowNs());
        pass(SECOND_NS);

        assertEquals(1, service.connectionCount());
        assertTrue(replica.sessions().isOpen(session));
    }

    /** Each refusal costs a socket, for two seconds after it was closed too. */
    @Test
    void ofManyClientsAboveTheLimitAFewAreRefusedAtATime()
    {
        for (int i = 1; i < 8; i++)
        {
            service.onConnect(CLIENT + i, 1, 2, "client " + i, ClientVersions.CURRENT);
        }
        final int served = wires.opened;
        for (int i = 100; i < 140; i++)
        {
            service.onConnect(CLIENT + i, 1, 2, "client " + i, ClientVersions.CURRENT);
            pass(SECOND_NS / 20);
        }
        assertEquals(served + 16, wires.opened);
        pass(SECOND_NS);
        service.onConnect(CLIENT + 140, 1, 2, "client 140", ClientVersions.CURRENT);
        assertEquals(served + 17, wires.opened);
    }
}
