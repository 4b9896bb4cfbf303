// SPDX-License-Identifier: Apache-2.0
package io.synod.client;

import java.util.ArrayList;
import java.util.List;

import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

import io.synod.AckHandler;
import io.synod.Acknowledged;
import io.synod.AnswerHandler;
import io.synod.Append;
import io.synod.Appender;
import io.synod.LogPosition;
import io.synod.protocol.Ballot;
import io.synod.protocol.Proposal;
import io.synod.transport.client.AckRuns;
import io.synod.transport.client.ClientVersions;
import io.synod.transport.client.MemberState;
import io.synod.transport.client.Refusals;
import io.synod.transport.client.SessionEnd;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** A client's side of sessions, told by the test what members would say. */
final class ClientCoreTest
{
    private static final long NONCE = 9;
    private static final long SESSION_TIMEOUT_NS = 1000;
    private static final UnsafeBuffer COMMAND = new UnsafeBuffer(new byte[8]);
    private static final AnswerHandler NO_QUERIES = (queryId, sequence, buffer, offset, length) ->
    {
        throw new AssertionError("nothing was asked");
    };

    private final Said said = new Said();
    private final ClientCore core =
        new ClientCore(said, ClientTimes.defaults(), Members.NOBODY, 8, 1024, 64, NONCE);
    private final List<String> outcomes = new ArrayList<>();
    private final AckHandler handler = new AckHandler()
    {
        @Override
        public void onAck(final long requestId, final long sequence, final Acknowledged durability)
        {
            outcomes.add(requestId + " at " + sequence);
        }

        @Override
        public void onUnknown(final long requestId)
        {
            outcomes.add(requestId + " unknown");
        }

        @Override
        public void onRefused(final long requestId, final long reason)
        {
            outcomes.add(requestId + " refused: " + reason);
        }

        @Override
        public void onResult(
            final long requestId, final long sequence, final DirectBuffer buffer, final int offset, final int length)
        {
            outcomes.add(requestId + " answered");
        }
    };
    private long nowNs;

    @BeforeEach
    void wantSession()
    {
        core.wantSession();
    }

    private void leads(final int memberId, final long ballot)
    {
        leads(memberId, ballot, 64);
    }

    private void leads(final int memberId, final long ballot, final int maxCommandLength)
    {
        core.onMemberState(
            memberId, new MemberState().leader(ballot, true).limits(1, maxCommandLength, 4).log(1, 0, false));
    }

    private void pass(final long durationNs)
    {
        nowNs += durationNs;
        core.onTime(nowNs, handler, NO_QUERIES);
        core.work();
    }

    private void open(final long nonce, final long sessionId)
    {
        pass(1);
        leads(0, Ballot.pack(1, 0));
        pass(1);
        assertEquals(List.of("0: open " + nonce), said.take());
        core.onSessionOpened(0, nonce, sessionId);
    }

    @Test
    void failsWhileMostMembersOrTheLeaderAreOutdated()
    {
        core.onOutdatedMember(0);
        assertEquals(Appender.NOT_CONNECTED, core.offer(COMMAND, 0, 8), "the other member may lead");

        core.onOutdatedMember(1);
        assertEquals(Appender.UNSUPPORTED, core.offer(COMMAND, 0, 8));

        core.onMemberState(1, new MemberState().leader(Ballot.pack(1, 0), false).limits(1, 64, 4).log(1, 0, false));
        assertEquals(Appender.UNSUPPORTED, core.offer(COMMAND, 0, 8), "an upgraded member follows an outdated one");

        open(NONCE, 7);
        assertEquals(1, core.offer(COMMAND, 0, 8));
    }

    private static AckRuns acks(final long sessionId, final long requestId, final long sequence, final int count)
    {
        final AckRuns runs = new AckRuns().start(sessionId, 1);
        runs.addRun(requestId, sequence, count);
        return runs;
    }

    private void offer(final int count)
    {
        for (int i = 0; i < count; i++)
        {
            core.offer(COMMAND, 0, 8);
        }
    }

    @Test
    void sendsTogetherWhatIsOfferedWhileSomethingIsUnderWay()
    {
        open(NONCE, 7);
        said.maxBatchLength = 24;
        offer(1);
        assertEquals(List.of("0: append 7 1"), said.take(), "one alone waits for nobody");
        offer(1);
        assertEquals(List.of(), said.take());
        core.flush();
        assertEquals(List.of("0: append 7 2"), said.take());

        offer(2);
        assertEquals(List.of("0: append 7 from 3 of 8 8"), said.take(), "a full frame waits for nobody");
        core.flush();
        assertEquals(List.of(), said.take());
    }

    @Test
    void aSubjectWaitsForALeaderThatTakesItAndIsThenRefused()
    {
        final DirectBuffer list = TaggedCommands.of(Append.to("a", new byte[1]));
        final MemberState leader =
            new MemberState().leader(Ballot.pack(1, 0), true).limits(1, 64, 4).version(ClientVersions.OLDEST);
        open(NONCE, 7);
        core.onMemberState(0, leader);
        core.offerTagged(list, list.capacity(), 1, false);
        for (int i = 0; i < 50; i++)
        {
            core.onMemberState(0, leader);
            pass(100_000_000L);
        }
        assertEquals(List.of(), outcomes);
        pass(100_000_000L);
        assertEquals(List.of("1 refused: " + Appender.UNSUPPORTED), outcomes);
        assertEquals(List.of(), said.take().stream().filter(request -> request.contains("tagged")).toList());

        core.onMemberState(0, leader.wideWindow(32));
        core.offerTagged(list, list.capacity(), 1, false);
        assertEquals(List.of("0: tagged 7 from 1 of 1"), said.take());
    }

    @Test
    void aConditionWithAPositionWaitsForALeaderThatChecksIt()
    {
        final DirectBuffer list =
            TaggedCommands.of(Append.to("a", new byte[1]).unlessSubjectAfter(LogPosition.after(0, 5, 99)));
        final MemberState leader = new MemberState().leader(Ballot.pack(1, 0), true).limits(1, 64, 4).wideWindow(32);
        open(NONCE, 7);
        core.onMemberState(0, leader.version(ClientVersions.OLDEST));
        core.offerTagged(list, list.capacity(), 1, false);
        core.flush();
        assertEquals(List.of(), said.take());

        core.onMemberState(0, leader.version(ClientVersions.CURRENT));
        core.flush();
        assertEquals(List.of("0: tagged 7 from 1 of 1"), said.take());
    }

    @Test
    void anUnsentConditionIsNotSentToARestoredCluster()
    {
        final DirectBuffer list = TaggedCommands.of(Append.to("a", new byte[1]).unlessSubjectAfter(5));
        final MemberState follower = new MemberState().leader(Ballot.NONE, false);
        open(NONCE, 7);
        core.onMemberState(0, follower.formation(1));
        assertEquals(1, core.offerTagged(list, list.capacity(), 1, false));

        core.onMemberState(0, follower.formation(2));
        assertEquals(List.of("1 refused: " + Appender.REPLACED), outcomes);
    }

    @Test
    void whatDoesNotFitAFullFrameWaitsForThoseBehindIt()
    {
        open(NONCE, 7);
        said.maxBatchLength = 30;
        offer(4);
        assertEquals(List.of("0: append 7 1", "0: append 7 from 2 of 8 8"), said.take());
        core.flush();
        assertEquals(List.of("0: append 7 4"), said.take());
    }

    @Test
    void whereNothingWaitsForAPollWhatWasHeldUpLeavesWithTheNextOffer()
    {
        open(NONCE, 7);
        offer(1);
        said.isBackPressured = true;
        offer(1);
        said.isBackPressured = false;
        offer(1);
        assertEquals(List.of("0: append 7 1", "0: append 7 2", "0: append 7 3"), said.take());
    }

    @Test
    void sendsTheRestInOrderWhenPolled()
    {
        open(NONCE, 7);
        said.maxBatchLength = 1000;
        offer(4);
        pass(1);

        assertEquals(List.of("0: append 7 1", "0: append 7 from 2 of 8 8 8"), said.take());
    }

    @Test
    void sendsNoMoreThanTheMembersRemember()
    {
        open(NONCE, 7);
        offer(6);
        assertEquals(List.of("0: append 7 1", "0: append 7 2", "0: append 7 3", "0: append 7 4"), said.take());

        core.onAcks(0, acks(7, 1, 11, 2));
        pass(1);

        assertEquals(List.of("1 at 11", "2 at 12"), outcomes);
        assertEquals(List.of("0: append 7 5", "0: append 7 6"), said.take());
    }

    @Test
    void sendsToTheNextLeaderWhatHasNoAnswer()
    {
        open(NONCE, 7);
        offer(3);
        core.onAcks(0, acks(7, 1, 11, 1));
        said.take();

        leads(1, Ballot.pack(2, 1));
        pass(1);

        assertEquals(List.of("1: append 7 2", "1: append 7 3"), said.take());
    }

    @Test
    void acknowledgementsBehindALostOneWaitForIt()
    {
        open(NONCE, 7);
        offer(3);
        core.onAcks(0, acks(7, 2, 12, 1));
        assertEquals(List.of(), outcomes);

        core.onAcks(0, acks(7, 1, 11, 3));
        assertEquals(List.of("1 at 11", "2 at 12", "3 at 13"), outcomes);
    }

    @Test
    void whatTwoLeadersAnswerIsHeardOnce()
    {
        open(NONCE, 7);
        offer(3);
        core.onResult(0, 7, 1, 11, COMMAND, 0, 8);
        core.onResult(0, 7, 2, 12, COMMAND, 0, 8);
        core.onResult(1, 7, 1, 11, COMMAND, 0, 8);
        core.onResult(1, 7, 2, 12, COMMAND, 0, 8);
        core.onResult(1, 7, 3, 13, COMMAND, 0, 8);
        assertEquals(List.of("1 answered", "2 answered", "3 answered"), outcomes);
    }

    @Test
    void whatWasSentInAForgottenSessionIsUnknownAndTheRestIsRefused()
    {
        open(NONCE, 7);
        offer(6);

        core.onSessionClosed(1, 7, SessionEnd.UNKNOWN);
        assertEquals(List.of(), outcomes, "the leader may know more");
        core.onSessionClosed(0, 7, SessionEnd.UNKNOWN);
        core.onAcks(0, acks(7, 1, 11, 2));

        assertEquals(List.of("1 unknown", "2 unknown", "3 unknown", "4 unknown", "5 refused: " + Appender.AFTER_GAP,
            "6 refused: " + Appender.AFTER_GAP), outcomes);
    }

    @Test
    void anExpiredSessionThatEndsBeforeAnAcknowledgedRequestIsNotResumed()
    {
        open(NONCE, 7);
        offer(3);
        core.onAcks(0, acks(7, 1, 11, 2));

        core.onSessionExpired(0, 7, 1);

        assertEquals(List.of("1 at 11", "2 at 12", "3 unknown"), outcomes);
    }

    @Test
    void whatAnExpiredSessionHasNotStoredGoesIntoTheNext()
    {
        open(NONCE, 7);
        offer(6);
        core.onSessionExpired(0, 7, 4);
        assertEquals(7, core.sessionId(), "four acknowledgements are missing");
        core.onAcks(0, acks(7, 1, 11, 4));
        pass(1);
        assertTrue(said.take().contains("0: append 7 6"));

        core.onSessionExpired(0, 7, 4);
        assertEquals(List.of("1 at 11", "2 at 12", "3 at 13", "4 at 14"), outcomes);

        pass(1);
        assertEquals(List.of("0: open " + (NONCE + 1)), said.take());
        core.onSessionOpened(0, NONCE, 7);
        assertEquals(0, core.sessionId());
        core.onSessionOpened(0, NONCE + 1, 50);
        pass(1);
        assertEquals(List.of("0: append 50 1", "0: append 50 2"), said.take());
        core.onAcks(0, acks(7, 1, 11, 2));
        assertEquals(List.of(), outcomes.stream().filter(outcome -> outcome.startsWith("5 ")).toList());
        core.onAcks(0, acks(50, 1, 31, 2));
        assertTrue(outcomes.contains("5 at 31"), outcomes.toString());
    }

    @Test
    void aNewClusterAtTheSameAddressesEndsTheSessionThoughItsBallotsAreLower()
    {
        open(NONCE, 7);
        final MemberState state = new MemberState().limits(1, 64, 4).log(1, 0, false);
        core.onMemberState(1, state.leader(Ballot.pack(9, 1), true).formation(5));
        offer(1);
        said.take();

        core.onMemberState(0, state.leader(Ballot.pack(2, 0), true).formation(6));

        assertEquals(List.of("1 unknown"), outcomes);
        assertEquals(0, core.members().leader());
        pass(1);
        assertEquals(List.of("0: open " + (NONCE + 1)), said.take());
    }

    @Test
    void sendsAgainWhatIsNotAnsweredInTime()
    {
        open(NONCE, 7);
        offer(2);
        said.take();
        pass(ClientTimes.defaults().retryIntervalNs());

        assertEquals(List.of("0: append 7 1", "0: append 7 2"), said.take());
    }

    @Test
    void aCommandIsNoLongerThanTheLeaderTakesAFrameHoldsAndThereIsRoomFor()
    {
        final UnsafeBuffer longCommand = new UnsafeBuffer(new byte[4096]);
        open(NONCE, 7);
        assertEquals(64, core.maxCommandLength());
        core.onMemberState(1, new MemberState().leader(Ballot.NONE, false).limits(1, 16, 4).log(1, 0, false));
        assertEquals(64, core.maxCommandLength(), "another than the leader has no say");

        leads(0, Ballot.pack(1, 0), 4096);
        assertEquals(1020, core.maxCommandLength(), "the room for what waits");
        said.maxCommandLength = 100;
        assertEquals(100, core.maxCommandLength());
        assertEquals(Appender.TOO_LONG, core.offer(longCommand, 0, 101));
        assertEquals(1, core.offer(longCommand, 0, 100));
    }

    @Test
    void whatWasNeverSentAndIsTooLongForTheNextLeaderIsRefusedAndTheRestGoesOn()
    {
        // given: four are sent, a fifth and a sixth wait for room
        open(NONCE, 7);
        offer(4);
        core.offer(new UnsafeBuffer(new byte[60]), 0, 60);
        offer(1);
        said.take();

        // when
        leads(1, Ballot.pack(2, 1), 10);
        core.onAcks(1, acks(7, 1, 11, 4));
        pass(1);

        // then: a session has no gaps, so there is another one
        assertEquals(List.of("1: close 7"), said.take());
        pass(1);
        assertEquals(List.of(), said.take(), "once in a while");
        core.onSessionClosed(1, 7, SessionEnd.CLOSED);
        pass(1);
        assertEquals(List.of("1: open " + (NONCE + 1)), said.take());
        core.onSessionOpened(1, NONCE + 1, 50);
        pass(1);
        pass(1);
        assertEquals(List.of("1: append 50 1"), said.take());
        core.onAcks(1, acks(50, 1, 15, 1));
        assertEquals(List.of("1 at 11", "2 at 12", "3 at 13", "4 at 14", "5 refused: -3", "6 at 15"), outcomes);
    }

    @Test
    void whatWasSentAndIsTooLongForTheNextLeaderIsUnknown()
    {
        open(NONCE, 7);
        core.offer(new UnsafeBuffer(new byte[60]), 0, 60);
        offer(1);
        said.take();

        leads(1, Ballot.pack(2, 1), 10);
        pass(1);
        assertEquals(List.of("1: close 7"), said.take());
        core.onSessionClosed(1, 7, SessionEnd.CLOSED);

        assertEquals(List.of("1 unknown", "2 unknown"), outcomes);
    }

    @Test
    void saysWhatStandsInTheWay()
    {
        assertEquals(Appender.NOT_CONNECTED, core.obstacle());
        core.onMemberState(0, new MemberState().leader(Ballot.pack(1, 0), true).limits(1, 64, 4).log(1, 0, false)
            .refusal(Refusals.CONNECTION_LIMIT));
        assertEquals(Appender.CONNECTION_LIMIT, core.obstacle());

        pass(1);
        leads(0, Ballot.pack(1, 0));
        assertEquals(Appender.NOT_CONNECTED, core.offer(COMMAND, 0, 8));
        pass(1);
        core.onSessionOpened(0, NONCE, Proposal.SESSION_LIMIT);
        assertEquals(Appender.SESSION_LIMIT, core.offer(COMMAND, 0, 8));
        core.onSessionOpened(0, NONCE, Proposal.JOURNAL_FULL);
        assertEquals(Appender.JOURNAL_FULL, core.obstacle());

        core.onSessionOpened(0, NONCE, 7);
        assertEquals(0, core.obstacle());
        assertTrue(Appender.describe(Appender.SESSION_LIMIT).contains("limits.maxSessions"));
        assertTrue(Appender.describe(Appender.CONNECTION_LIMIT).contains("maxConnections"));
    }

    @Test
    void aMemberThatLedOnceIsNotFollowedAgainstALaterLeader()
    {
        open(NONCE, 7);
        leads(1, Ballot.pack(5, 1));
        leads(0, Ballot.pack(1, 0));

        assertEquals(1, core.members().leader());
    }

    private void leadsWide(final int memberId, final int wideWindow)
    {
        core.onMemberState(memberId, new MemberState().leader(Ballot.pack(2 + memberId, memberId), true)
            .limits(SESSION_TIMEOUT_NS, 64, 4).wideWindow(wideWindow).log(1, 0, false));
    }

    private List<String> sent(final String kind)
    {
        return said.take().stream().filter(line -> line.contains(kind)).toList();
    }

    @Test
    void goesBeyondTheRememberedRequestsOnlyAsFarAsTheLeaderOffers()
    {
        open(NONCE, 7);
        leadsWide(0, 6);
        offer(8);
        pass(1);

        assertEquals(List.of("0: wide 7 from 5 of 1 after 1", "0: wide 7 from 6 of 1 after 1"), sent("wide"));
    }

    @Test
    void staysNarrowWhileItRepeatsRequests()
    {
        open(NONCE, 7);
        leadsWide(0, 8);
        offer(8);
        pass(1);
        said.take();

        core.onExpected(0, 7, 5);
        pass(1);
        assertEquals(List.of(), sent("wide"));

        core.onAcks(0, acks(7, 1, 1, 8));
        offer(5);
        pass(1);
        assertEquals(List.of("0: wide 7 from 13 of 1 after 9"), sent("wide"));
    }

    @Test
    void staysNarrowIfItWantsAnswers()
    {
        open(NONCE, 7);
        leadsWide(0, 8);
        core.wantAnswers();
        offer(7);
        pass(1);

        assertEquals(List.of(), sent("wide"));
    }
}
