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
import io.synod.protocol.Ballot;
import io.synod.transport.client.AckRuns;
import io.synod.transport.client.AnswerPart;
import io.synod.transport.client.MemberState;

import static org.junit.jupiter.api.Assertions.assertEquals;

/** A client that waits for each answer of the state machine; a leader takes four requests without one. */
final class WantedAnswersTest
{
    private static final long SESSION = 7;
    private static final UnsafeBuffer COMMAND = new UnsafeBuffer(new byte[8]);

    private final Said said = new Said();
    private final ClientCore core = new ClientCore(said, ClientTimes.defaults(), Members.NOBODY, 8, 1024, 64, 9);
    private final List<String> outcomes = new ArrayList<>();
    private final AckHandler handler = new AckHandler()
    {
        @Override
        public void onAck(final long requestId, final long sequence, final Acknowledged durability)
        {
            // The answers are what counts here.
        }

        @Override
        public void onUnknown(final long requestId)
        {
            outcomes.add(requestId + " unknown");
        }

        @Override
        public void onAnswerLost(final long requestId)
        {
            outcomes.add(requestId + " lost");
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
    void open()
    {
        core.wantAnswers();
        pass(1);
        leads(0, 1);
        pass(1);
        core.onSessionOpened(0, 9, SESSION);
        pass(1);
        assertEquals(List.of("0: open 9", "0: ask answers 7 1"), said.take());
    }

    private void pass(final long durationNs)
    {
        nowNs += durationNs;
        core.onTime(nowNs, handler, (queryId, sequence, buffer, offset, length) -> outcomes.add("query " + queryId));
        core.work();
    }

    private void leads(final int memberId, final int round)
    {
        core.onMemberState(memberId,
            new MemberState().leader(Ballot.pack(round, memberId), true).limits(1, 64, 4).log(1, 0, false));
    }

    private void offer(final int count)
    {
        for (int i = 0; i < count; i++)
        {
            core.submit(COMMAND, 0, 8);
        }
    }

    private void ack(final int count)
    {
        final AckRuns runs = new AckRuns().start(SESSION, 1);
        runs.addRun(1, 11, count);
        core.onAcks(0, runs);
    }

    private void answer(final int memberId, final long requestId)
    {
        core.onResult(memberId, SESSION, requestId, 10 + requestId, COMMAND, 0, 8);
    }

    @Test
    void noMoreAreSentThanMembersKeepAnswersFor()
    {
        offer(5);
        ack(4);
        pass(1);
        assertEquals(4, said.take().size(), "acknowledged is not answered");

        answer(0, 1);
        pass(1);
        assertEquals(List.of("0: append 7 5"), said.take());
    }

    @Test
    void anotherLeaderIsAskedForWhatMayBeLost()
    {
        offer(4);
        ack(3);
        answer(0, 1);
        said.take();

        leads(1, 2);
        pass(1);
        assertEquals(List.of("1: ask answers 7 2", "1: append 7 4"), said.take());

        // What it has just applied may come before what it is asked for.
        answer(1, 4);
        answer(1, 2);
        answer(1, 3);
        answer(1, 4);
        assertEquals(List.of("1 answered", "4 answered", "2 answered", "3 answered"), outcomes);
    }

    @Test
    void leaderThatGivesNoneIsAskedAgain()
    {
        offer(1);
        ack(1);
        said.take();
        pass(1);
        assertEquals(List.of(), said.take());

        pass(ClientTimes.defaults().retryIntervalNs());
        assertEquals(List.of("0: ask answers 7 1"), said.take());
    }

    /** Others may come for ever while the oldest one is lost. */
    @Test
    void lostAnswerIsAskedForWhileOthersCome()
    {
        offer(3);
        ack(3);
        said.take();
        pass(ClientTimes.defaults().retryIntervalNs() / 2);
        answer(0, 2);
        pass(ClientTimes.defaults().retryIntervalNs() / 2);
        answer(0, 3);
        pass(1);
        assertEquals(List.of("0: ask answers 7 1"), said.take());
    }

    @Test
    void nothingIsAskedForWhileALongAnswerComes()
    {
        offer(1);
        ack(1);
        said.take();
        for (int i = 0; i < 4; i++)
        {
            pass(ClientTimes.defaults().retryIntervalNs() - 1);
            core.onAnswerPart(0, new AnswerPart().answers(SESSION, 1, 11).at(8 * i, 32).bytes(COMMAND, 0, 8));
        }
        assertEquals(List.of(), said.take());
        assertEquals(List.of("1 answered"), outcomes);
    }

    @Test
    void whatMembersNoLongerKeepIsLost()
    {
        offer(4);
        ack(3);
        answer(0, 2);
        core.onAnswersLost(0, SESSION, 4);
        assertEquals(List.of("2 answered", "1 lost", "3 lost"), outcomes, "the fourth is not known to be in the log");
    }

    /** As those of {@code append} and {@code submit} of one log. */
    @Test
    void commandsOfOneSessionMayWaitForAnswersOrNot()
    {
        core.offer(COMMAND, 0, 8);
        core.submit(COMMAND, 0, 8);
        core.offer(COMMAND, 0, 8);
        ack(3);
        answer(0, 1);
        said.take();
        pass(ClientTimes.defaults().retryIntervalNs());
        assertEquals(List.of("0: ask answers 7 2"), said.take());

        answer(0, 2);
        answer(0, 3);
        pass(ClientTimes.defaults().retryIntervalNs());
        assertEquals(List.of(), said.take(), "nothing is missing");
        assertEquals(List.of("2 answered"), outcomes);
    }

    /** Members without a state machine never say how short answers are. */
    @Test
    void whereNoAnswerIsMissingThereIsNoLimitForTheirLength()
    {
        core.onMemberState(0,
            new MemberState().leader(Ballot.pack(1, 0), true).limits(1, 64, 100).log(1, 0, false));
        core.submit(COMMAND, 0, 8);
        ack(1);
        core.onNoMachine(0, SESSION);
        said.take();
        for (int i = 0; i < 8; i++)
        {
            core.offer(COMMAND, 0, 8);
        }
        assertEquals(8, said.take().size());
    }

    @Test
    void leaderWithoutAStateMachineAnswersNothing()
    {
        offer(2);
        ack(1);
        core.onNoMachine(0, SESSION);
        assertEquals(List.of("1 lost"), outcomes);
    }

    @Test
    void whenTheSessionEndsAnswersAreLostAndTheRestBeginsAnew()
    {
        offer(6);
        ack(2);
        answer(0, 2);
        said.take();

        core.onSessionExpired(0, SESSION, 2);
        assertEquals(List.of("2 answered", "1 lost"), outcomes);
        pass(1);
        core.onSessionOpened(0, 10, 20);
        pass(1);
        assertEquals(List.of("0: open 10", "0: ask answers 20 1", "0: append 20 1"), said.take().subList(0, 3));
    }
}
