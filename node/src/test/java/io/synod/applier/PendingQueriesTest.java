// SPDX-License-Identifier: Apache-2.0
package io.synod.applier;

import java.util.ArrayList;
import java.util.List;

import org.agrona.concurrent.ControlledMessageHandler;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import io.synod.protocol.Role;
import io.synod.quorum.Membership;
import io.synod.replica.Replica;
import io.synod.replica.ReplicaConfig;
import io.synod.testkit.DirectCluster;
import io.synod.transport.aeron.Sleeper;
import io.synod.transport.client.AnswerLimits;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** What the applier gets to answer, at the leader of three members. */
final class PendingQueriesTest
{
    private static final long CLIENT = 77;
    private static final long SECOND_NS = 1_000_000_000L;
    private static final UnsafeBuffer TEXT = new UnsafeBuffer(new byte[300]);

    private final List<ReplicaConfig> configs = List.of(
        ReplicaConfig.defaults(0, Membership.ofVoters(3)),
        ReplicaConfig.defaults(1, Membership.ofVoters(3)),
        ReplicaConfig.defaults(2, Membership.ofVoters(3)));
    private final DirectCluster cluster = new DirectCluster(configs);
    private final ApplierMailbox mailbox = new ApplierMailbox(problem ->
    {
        throw new AssertionError(problem);
    }, new Sleeper());
    /** Nonce, result and length of each answer that was sent. */
    private final List<List<Long>> sent = new ArrayList<>();
    private boolean isClientThere = true;
    private Replica leader;
    private PendingQueries queries;
    private long session;

    @BeforeEach
    void lead()
    {
        for (int i = 0; i < 3; i++)
        {
            cluster.replica(i).reads().leases(SECOND_NS);
        }
        cluster.run(3 * SECOND_NS);
        leader = cluster.replica(cluster.leader());
        assertEquals(Role.LEADER, leader.role());
        queries = new PendingQueries(leader, mailbox, client -> isClientThere,
            (connectionId, nonce, result, buffer, offset, length) -> sent.add(List.of(nonce, result, (long)length)),
            () -> leader.reads().isCovered(cluster.nowNs()));
        session = leader.openSession();
        run(SECOND_NS / 10);
    }

    private void run(final long durationNs)
    {
        queries.begin();
        cluster.run(durationNs);
        queries.work(cluster.nowNs());
    }

    private void ask(final long nonce, final long leastSequence, final int length)
    {
        queries.add(CLIENT, nonce, leastSequence, TEXT, 0, length);
    }

    private void append(final long requestId)
    {
        leader.offer(session, requestId, TEXT, 0, 8);
        run(SECOND_NS / 10);
    }

    /** The nonces of the queries that the applier finds. */
    private List<Long> taken()
    {
        final List<Long> nonces = new ArrayList<>();
        mailbox.inbox().readQueries((type, buffer, index, length) ->
        {
            nonces.add(buffer.getLong(index + 16));
            return ControlledMessageHandler.Action.CONTINUE;
        });
        return nonces;
    }

    /** That is how a client waits for news: asking again and again would cost both sides. */
    @Test
    void queryWaitsForItsCommandForAsLongAsItTakes()
    {
        // given
        ask(1, 2, 8);
        ask(2, 1, 300);
        ask(3, 0, 8);
        assertEquals(List.of(3L), taken(), "any state will do");

        // when
        run(10 * SECOND_NS);
        ask(1, 2, 8);

        // then
        assertEquals(List.of(), taken());
        append(1);
        assertEquals(List.of(2L), taken());
        append(2);
        assertEquals(List.of(1L), taken(), "once, though it was asked twice");
    }

    @Test
    void queryOfAClientThatHasLeftIsForgotten()
    {
        ask(1, 1, 8);
        isClientThere = false;
        run(2 * SECOND_NS);
        run(2 * SECOND_NS);
        append(1);
        assertEquals(List.of(), taken());
    }

    @Test
    void withALeaseALinearizableQueryWaitsForNobody()
    {
        // given: the first query asks for a lease
        ask(1, AnswerLimits.LATEST, 8);
        run(SECOND_NS / 10);
        assertEquals(List.of(1L), taken());

        // when
        ask(2, AnswerLimits.LATEST, 8);
        queries.begin();

        // then
        assertEquals(List.of(2L), taken(), "before the replica has worked");
    }

    private void answer(final long nonce, final long result, final int length)
    {
        queries.onAnswer(CLIENT, nonce, result, new UnsafeBuffer(new byte[length]), 0, length);
    }

    @ParameterizedTest
    @ValueSource(ints = {3, 1000, 1 << 20})
    void theMachineIsAskedWhileTheOthersConfirmTheLeaderAndItsAnswerIsHeldBack(final int length)
    {
        // given
        ask(1, AnswerLimits.LATEST, 8);
        queries.begin();
        assertEquals(List.of(1L), taken());

        // when
        answer(1, 7, length);
        queries.work(cluster.nowNs());

        // then
        assertEquals(List.of(), sent);
        run(SECOND_NS / 10);
        assertEquals(List.of(List.of(1L, 7L, (long)length)), sent);
        assertEquals(List.of(), taken(), "it is not asked again");
    }

    @Test
    void aLinearizableQueryWaitsForASlotThatAFollowerHasDecidedFirst()
    {
        // given
        leader.reads().leases(0);
        leader.enableEarlyDecisions();
        final long slot = leader.tick();
        cluster.step();
        cluster.step();
        assertEquals(slot, cluster.replica((leader.memberId() + 1) % 3).decidedThrough());
        assertEquals(slot - 1, leader.decidedThrough());

        // when
        ask(1, AnswerLimits.LATEST, 8);
        queries.begin();

        // then
        assertEquals(List.of(), taken(), "the slot may never be decided here");
        run(SECOND_NS / 10);
        final List<Long> slots = new ArrayList<>();
        mailbox.inbox().readQueries((type, buffer, index, length) ->
        {
            slots.add(buffer.getLong(index));
            return ControlledMessageHandler.Action.CONTINUE;
        });
        assertEquals(List.of(slot), slots);
    }

    @Test
    void anAnswerThatComesLaterIsSentAtOnce()
    {
        ask(1, AnswerLimits.LATEST, 8);
        run(SECOND_NS / 10);
        assertEquals(List.of(), sent);
        answer(1, 7, 3);
        assertEquals(List.of(List.of(1L, 7L, 3L)), sent);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void whatALeaderAnswersThatNobodyConfirmsIsNotSent(final boolean isAnsweredFirst)
    {
        // given
        cluster.cut(leader.memberId());
        ask(1, AnswerLimits.LATEST, 8);
        queries.begin();
        assertEquals(List.of(1L), taken());

        // when
        if (isAnsweredFirst)
        {
            answer(1, 7, 3);
        }
        run(10 * SECOND_NS);
        assertNotEquals(Role.LEADER, leader.role());
        ask(1, 0, 8);
        if (!isAnsweredFirst)
        {
            assertEquals(List.of(), taken(), "its answer would be taken for that of this one");
            answer(1, 7, 3);
            ask(1, 0, 8);
        }

        // then
        assertEquals(List.of(), sent);
        assertEquals(List.of(1L), taken(), "the client has asked again");
        answer(1, 8, 3);
        assertEquals(List.of(List.of(1L, 8L, 3L)), sent);
    }

    /** Another member has led in between, and may have decided what the answer lacks. */
    @Test
    void whoLeadsAgainDoesNotSendWhatItHadAnsweredBefore()
    {
        // given
        ask(1, AnswerLimits.LATEST, 8);
        queries.begin();
        answer(1, 7, 3);

        // when
        leader.transferLeadership((leader.memberId() + 1) % 3);
        cluster.run(SECOND_NS);
        assertNotEquals(Role.LEADER, leader.role());
        cluster.replica(cluster.leader()).transferLeadership(leader.memberId());
        cluster.run(SECOND_NS);
        assertEquals(Role.LEADER, leader.role());
        run(SECOND_NS);

        // then
        assertEquals(List.of(), sent);
    }

    @Test
    void withoutRoomForAnAnswerTheMachineIsAskedAgain()
    {
        final int count = 20;
        for (int nonce = 1; nonce <= count; nonce++)
        {
            ask(nonce, AnswerLimits.LATEST, 8);
        }
        queries.begin();
        assertEquals(count, taken().size());
        for (int nonce = 1; nonce <= count; nonce++)
        {
            answer(nonce, 7, 1 << 20);
        }
        run(SECOND_NS / 10);
        final List<Long> again = taken();
        assertEquals(count, sent.size() + again.size());
        assertTrue(again.size() >= 4, again::toString);
        again.forEach(nonce -> answer(nonce, 7, 1 << 20));
        assertEquals(count, sent.stream().distinct().count());
        assertEquals(count, sent.size());
    }
}
