// SPDX-License-Identifier: Apache-2.0
package io.synod.client;

import java.util.ArrayList;
import java.util.List;

import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

import io.synod.AckHandler;
import io.synod.AnswerHandler;
import io.synod.Appender;
import io.synod.Consistency;
import io.synod.protocol.Ballot;
import io.synod.transport.client.AnswerLimits;
import io.synod.transport.client.AnswerPart;
import io.synod.transport.client.MachineMethod;
import io.synod.transport.client.MemberState;

import static org.junit.jupiter.api.Assertions.assertEquals;

/** Whom a client asks, and when again. Member 0 leads. */
final class QueryCoreTest
{
    private static final UnsafeBuffer TEXT = new UnsafeBuffer(new byte[1000]);
    private static final ClientTimes TIMES = ClientTimes.defaults();

    private static final AckHandler NO_COMMANDS = (requestId, sequence, durability) ->
    {
        throw new AssertionError("a query is not in the log");
    };

    private final Said said = new Said();
    private final ClientCore core = new ClientCore(said, TIMES, Members.NOBODY, 8, 1024, 64, 9);
    private final List<String> answers = new ArrayList<>();
    private final AnswerHandler handler = new AnswerHandler()
    {
        @Override
        public void onAnswer(
            final long requestId, final long sequence, final DirectBuffer buffer, final int offset, final int length)
        {
            answers.add(requestId + " at " + sequence);
        }

        @Override
        public void onRefused(final long requestId, final long reason)
        {
            answers.add(requestId + " refused " + reason);
        }
    };
    private long nowNs;
    private int formation = 5;

    @BeforeEach
    void connect()
    {
        hear(10);
    }

    /** Both members say how far they are. */
    private void hear(final long decidedSequence)
    {
        nowNs++;
        core.onTime(nowNs, NO_COMMANDS, handler);
        for (int i = 0; i < 2; i++)
        {
            core.onMemberState(i, new MemberState().leader(Ballot.pack(7, 0), i == 0).limits(1, 64, 4)
                .log(1, decidedSequence, false).formation(formation));
        }
        core.work();
    }

    /** Members answer keep-alives meanwhile. */
    private void pass(final long durationNs, final long decidedSequence)
    {
        final long endNs = nowNs + durationNs;
        while (nowNs < endNs)
        {
            nowNs += TIMES.keepAliveIntervalNs();
            hear(decidedSequence);
        }
    }

    /** What was sent, without the nonces. */
    private List<String> asked()
    {
        return said.take().stream().map(words -> words.replaceAll("machine -?\\d+ ", "")).toList();
    }

    private long nonce()
    {
        return Long.parseLong(said.words.get(said.words.size() - 1).replaceAll(".*machine (-?\\d+) .*", "$1"));
    }

    @Test
    void queryWithoutAnAnswerIsAskedAgain()
    {
        assertEquals(1, core.queries().ask(AnswerLimits.LATEST, TEXT, 0, 8));
        core.work();
        final long nonce = nonce();
        assertEquals(List.of("0: ask -1"), asked());
        pass(2 * TIMES.retryIntervalNs(), 10);
        assertEquals("0: ask -1", asked().get(0));

        core.onMachineAnswer(0, nonce, 10, TEXT, 0, 8);
        core.onMachineAnswer(0, nonce, 10, TEXT, 0, 8);
        assertEquals(List.of("1 at 10"), answers);
        assertEquals(0, core.queries().waiting());
        pass(2 * TIMES.retryIntervalNs(), 10);
        assertEquals(List.of(), asked());
    }

    @Test
    void aQueryThatBlocksAMemberIsSentToNoOtherAndFailsWhenThatMemberRestarts()
    {
        core.queries().ask(0, TEXT, 0, 8);
        final long nonce = nonce();
        assertEquals(1, asked().size());
        for (int i = 0; i < 10; i++)
        {
            core.onMachineAnswer(0, nonce, AnswerLimits.RUNNING, TEXT, 0, 0);
            pass(TIMES.retryIntervalNs(), 10);
        }
        assertEquals(List.of(), answers);

        pass(10 * TIMES.retryIntervalNs(), 10);
        assertEquals(List.of(), asked());
        assertEquals(List.of("1 refused " + Appender.QUERY_FAILED), answers);
    }

    @Test
    void aQueryLeavesAMemberThatPausesForASnapshotAtOnce()
    {
        core.queries().ask(0, TEXT, 0, 8);
        final int first = asked().get(0).charAt(0) - '0';
        core.onMachineStuck(first, MachineMethod.SNAPSHOT);
        hear(10);
        assertEquals(List.of((1 - first) + ": ask 0"), asked());
    }

    @Test
    void whoOnlyAsksOpensNoSession()
    {
        pass(2 * TIMES.retryIntervalNs(), 10);
        assertEquals(List.of(), said.take());
    }

    /** A member without a state machine names the session where others name the query. */
    @Test
    void queryIsNotTakenForASessionWithTheSameNumber()
    {
        core.queries().ask(AnswerLimits.LATEST, TEXT, 0, 8);
        core.onMachineAnswer(0, nonce() & Long.MAX_VALUE, AnswerLimits.NO_MACHINE, TEXT, 0, 0);
        assertEquals(List.of(), answers);
        core.onMachineAnswer(0, nonce(), AnswerLimits.NO_MACHINE, TEXT, 0, 0);
        assertEquals(List.of("1 refused " + Appender.NO_STATE_MACHINE), answers);
    }

    /** It may wait for days. */
    @Test
    void queryForACommandToComeIsAskedOnceUntilThereIsOne()
    {
        // given
        core.queries().ask(11, TEXT, 0, 1000);
        core.work();
        final List<String> first = asked();
        assertEquals(1, first.size());

        // when
        pass(20 * TIMES.retryIntervalNs(), 10);

        // then
        assertEquals(List.of(), asked());
        pass(2 * TIMES.retryIntervalNs(), 11);
        assertEquals(first.get(0).startsWith("0") ? "1: ask 11" : "0: ask 11", asked().get(0), "another member");
    }

    /** Answers may be long, so few are asked for at first; but these have none yet. */
    @Test
    void manyQueriesMayWaitForNews()
    {
        for (int i = 0; i < 1000; i++)
        {
            core.queries().ask(11 + i % 2, TEXT, 0, 8);
        }
        core.queries().ask(1, TEXT, 0, 8);
        core.work();
        assertEquals(1001, asked().size());
    }

    @Test
    void fewAreUnderWayUntilAnswersAreKnownToBeShort()
    {
        for (int i = 0; i < 20; i++)
        {
            core.queries().ask(AnswerLimits.LATEST, TEXT, 0, 8);
        }
        core.work();
        assertEquals(7, said.words.size());

        core.onMachineAnswer(0, nonce(), 10, TEXT, 0, 8);
        core.work();
        assertEquals(8, said.words.size());
    }

    @Test
    void nothingIsAskedAgainWhileALongAnswerComes()
    {
        core.queries().ask(AnswerLimits.LATEST, TEXT, 0, 8);
        core.work();
        said.take();
        for (int i = 0; i < 4; i++)
        {
            pass(TIMES.keepAliveIntervalNs(), 10);
            core.onAnswerPart(
                0, new AnswerPart().answers(99, AnswerPart.QUERY, 10).at(8 * i, 1 << 20).bytes(TEXT, 0, 8));
        }
        assertEquals(List.of(), asked());

        pass(2 * TIMES.retryIntervalNs(), 10);
        assertEquals(List.of("0: ask -1"), asked());
    }

    /** It had no room for a long answer, and has some now. */
    @Test
    void memberThatWantsToBeAskedAgainIs()
    {
        core.queries().ask(AnswerLimits.LATEST, TEXT, 0, 8);
        core.work();
        final long nonce = nonce();
        said.take();
        core.onMachineAnswer(0, nonce, AnswerLimits.AGAIN, TEXT, 0, 0);
        core.work();
        assertEquals(List.of("0: ask -1"), asked());

        core.onMachineAnswer(0, nonce, 10, TEXT, 0, 8);
        assertEquals(List.of("1 at 10"), answers);
    }

    @Test
    void memberThatWasAwayIsAskedAgain()
    {
        core.queries().ask(11, TEXT, 0, 8);
        core.work();
        final String first = asked().get(0);
        nowNs += 2 * TIMES.memberTimeoutNs();
        core.onTime(nowNs, NO_COMMANDS, handler);
        core.work();
        assertEquals(List.of(), asked(), "nobody is there");
        hear(10);
        assertEquals(List.of("ask 11"), asked().stream().map(words -> words.substring(3)).toList(), first);
    }

    /** Its ballots begin at 1 again. */
    @Test
    void queryForACommandOfAClusterThatWasReplacedIsRefused()
    {
        core.queries().ask(0, TEXT, 0, 8);
        core.queries().ask(17, TEXT, 0, 8);
        core.queries().ask(AnswerLimits.LATEST, TEXT, 0, 8);
        core.work();
        formation++;
        hear(3);

        assertEquals(List.of("2 refused " + Appender.REPLACED), answers);
        assertEquals(2, core.queries().waiting());
    }

    @Test
    void leaderOfARestoredClusterIsAsked()
    {
        core.queries().ask(AnswerLimits.LATEST, TEXT, 0, 8);
        core.work();
        said.take();
        core.onMemberState(1, new MemberState().leader(Ballot.pack(1, 1), true).limits(1, 64, 4)
            .log(1, 3, false).formation(6));
        core.work();
        assertEquals(List.of("1: ask -1"), asked());
    }

    @Test
    void placesOfAnsweredQueriesAreUsedAgain()
    {
        for (int i = 1; i <= 3 * 4096; i++)
        {
            assertEquals(i, core.queries().ask(AnswerLimits.LATEST, TEXT, 0, 8));
            core.work();
            core.onMachineAnswer(0, nonce(), 10, TEXT, 0, 8);
            said.words.clear();
        }
        assertEquals(3 * 4096, answers.size());
    }

    @Test
    void ranksReachEachMemberAsLocalQueries()
    {
        for (int rank = 0; rank < 3; rank++)
        {
            core.queries().ask(Consistency.localAt(rank).leastSequence(), TEXT, 0, 8);
            core.work();
            core.onMachineAnswer(rank % 2, nonce(), 10, TEXT, 0, 8);
        }
        assertEquals(List.of("0: ask 0", "1: ask 0", "0: ask 0"), asked());
    }
}
