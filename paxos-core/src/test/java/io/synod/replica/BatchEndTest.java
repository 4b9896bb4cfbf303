// SPDX-License-Identifier: Apache-2.0
package io.synod.replica;

import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.Arrays;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import org.agrona.DirectBuffer;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

import io.synod.memory.Memberships;
import io.synod.port.Inbox;
import io.synod.quorum.Membership;
import io.synod.session.Claimant;
import io.synod.session.LogState;
import io.synod.session.NameReader;
import io.synod.session.ProducerClaim;
import io.synod.testkit.DirectCluster;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

/**
 * A batch holds commands that are offered one directly after the other: every input but an offer ends it. The inputs
 * are found by reflection, so that one that is added later is tried too.
 */
final class BatchEndTest
{
    private static final long SECOND_NS = 1_000_000_000L;

    /**
     * What only reads, or only sets a field for the next step and touches neither journal nor outbox. A method of
     * {@link Replica} that is not named here must end the batch.
     */
    private static final Set<String> READS = Set.of("retains",
        "inbox", "memberId", "role", "leaderBallot", "decidedThrough",
        "decidedSequence", "sessions", "positions", "snapshots", "reads", "unneededThrough", "ignored", "view",
        "timeNs", "isJournalFull", "roleCause", "onTraffic", "applicationReady", "enableStandingHeartbeats", "restNs",
        "campaignSoon", "treatDemotionsAsRemovals", "timeSettled", "useGraceOf", "awaitedPeers", "pollGap",
        "substituteFor", "enableEarlyDecisions", "decidesEarly");

    private static final Set<String> OFFERS = Set.of("offer", "offerPacked", "offerRun", "refuse");

    private final DirectCluster cluster = new DirectCluster(IntStream.range(0, 3)
        .mapToObj(i -> ReplicaConfig.defaults(i, Membership.ofVoters(3)))
        .toList());
    private final DirectBuffer command = Memberships.describe(2, 0b111, 0);
    private int peer;
    private Replica leader;
    private long session;

    static Stream<Method> inputsButOffers()
    {
        return Stream.of(Inbox.class.getMethods(), Replica.class.getDeclaredMethods(),
            ReplicaSnapshots.class.getDeclaredMethods())
            .flatMap(Arrays::stream)
            .filter(method -> Modifier.isPublic(method.getModifiers()))
            .filter(method -> !READS.contains(method.getName()) && !OFFERS.contains(method.getName()));
    }

    @BeforeEach
    void leadWithASession()
    {
        cluster.run(SECOND_NS);
        leader = cluster.replica(cluster.leader());
        peer = cluster.leader() == 1 ? 2 : 1;
        session = leader.openSession();
        cluster.run(SECOND_NS);
    }

    @ParameterizedTest
    @MethodSource("inputsButOffers")
    void everyOtherInputEndsTheBatch(final Method input) throws ReflectiveOperationException
    {
        final long before = leader.view().proposedThrough();
        assertEquals(1, leader.offer(session, 1, command, 0, 8));
        assertEquals(before, leader.view().proposedThrough(), "the batch is open");

        input.invoke(targetOf(input), Arrays.stream(input.getParameterTypes()).map(this::argument).toArray());

        assertTrue(leader.view().proposedThrough() > before,
            () -> input.getName() + " must begin with leader.beginInput()");
    }

    private Object targetOf(final Method input)
    {
        if (input.getDeclaringClass() == Inbox.class)
        {
            return leader.inbox();
        }
        return input.getDeclaringClass() == Replica.class ? leader : leader.snapshots();
    }

    @Test
    void anOfferJoinsTheOpenBatch()
    {
        final long before = leader.view().proposedThrough();
        for (long request = 1; request <= 5; request++)
        {
            assertEquals(request, leader.offer(session, request, command, 0, 8));
        }
        leader.doWork(cluster.nowNs(), cluster.nowNs());
        assertEquals(before + 1, leader.view().proposedThrough());
    }

    private Object argument(final Class<?> type)
    {
        try
        {
            if (type == int.class)
            {
                return peer;
            }
            if (type == boolean.class)
            {
                return false;
            }
            if (type == ProducerClaim.class)
            {
                return new ProducerClaim("importer", ProducerClaim.Mode.NEXT, 1, 1, 0, SECOND_NS);
            }
            if (type == Claimant.class)
            {
                return Claimant.ANONYMOUS;
            }
            if (type == NameReader.class)
            {
                return NameReader.NONE;
            }
            if (type == LogState.class || type == DirectBuffer.class)
            {
                return type == LogState.class ? LogState.EMPTY : command;
            }
            return type == long.class ? (Object)cluster.nowNs() : type.getConstructor().newInstance();
        }
        catch (final ReflectiveOperationException e)
        {
            throw new LinkageError("give this test an argument of " + type, e);
        }
    }
}
