// SPDX-License-Identifier: Apache-2.0
package io.synod.processes;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.stream.IntStream;

import org.agrona.concurrent.IdleStrategy;
import org.agrona.concurrent.SleepingMillisIdleStrategy;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

import io.synod.node.ClusterAdmin;
import io.synod.node.SynodClient;
import io.synod.transport.client.MemberStatus;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** Three members, one of whose links are cut in each test. In long form until Aeron has given up its streams. */
@Timeout(value = 3, unit = TimeUnit.MINUTES, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
@Tag("long-faults")
@Tag("once")
@Tag("slow")
class CutLinksTest
{
    private static final int SIZE = 3;
    /** Two leader timeouts, in which members that are disturbed would campaign. */
    private static final long HOLD_NS = TimeUnit.MILLISECONDS.toNanos(Boolean.getBoolean("synod.long") ? 12_000 : 600);

    private static ProcessCluster cluster;
    private static SynodClient client;
    private static ClusterAdmin admin;
    private static long sum;

    @BeforeAll
    static void start()
    {
        cluster = ProcessCluster.of(() -> new Sum(0)).members(SIZE).start();
        client = cluster.newClient();
        admin = SynodClient.builder(cluster.members()).connectAdmin();
    }

    @AfterAll
    static void end()
    {
        admin.close();
        cluster.close();
    }

    /** Each number was added once, on each member. */
    @AfterEach
    void allAgreeWhenTheLinksAreHealed() throws Exception
    {
        cluster.heal();
        awaitSumAt(0, 1, 2);
    }

    private static CompletableFuture<byte[]> offer(final long number) throws InterruptedException
    {
        sum += number;
        return client.submit(Sum.bytes(number));
    }

    private static void check(final CompletableFuture<byte[]> answer) throws Exception
    {
        assertEquals(sum, new UnsafeBuffer(answer.get(1, TimeUnit.MINUTES)).getLong(0));
    }

    /** A busy machine can cost a leader its place, so one quiet while is enough. Endless campaigns would leave none. */
    private static void addUntilNobodyCampaigns() throws Exception
    {
        long before;
        do
        {
            before = campaigns();
            addForAWhile();
        }
        while (campaigns() != before);
    }

    private static void addForAWhile() throws Exception
    {
        final IdleStrategy idle = new SleepingMillisIdleStrategy(20);
        final long startNs = System.nanoTime();
        while (System.nanoTime() - startNs < HOLD_NS)
        {
            check(offer(1));
            idle.idle();
        }
    }

    private static void awaitSumAt(final int... members) throws Exception
    {
        check(offer(0));
        await(() -> IntStream.of(members).allMatch(id -> cluster.output(id).lines().anyMatch(Sum.line(sum)::equals)));
    }

    private static void awaitLine(final int memberId, final String end)
    {
        await(() -> cluster.output(memberId).lines().anyMatch(line -> line.matches(".*" + end)));
    }

    private static void await(final BooleanSupplier condition)
    {
        final IdleStrategy idle = new SleepingMillisIdleStrategy(20);
        while (!condition.getAsBoolean())
        {
            cluster.awaitMembers();
            idle.idle();
        }
    }

    private static List<MemberStatus> statuses()
    {
        try
        {
            return admin.status(Duration.ofMinutes(1)).stream().map(ClusterAdmin.Answer::status).toList();
        }
        catch (final InterruptedException ex)
        {
            throw new AssertionError(ex);
        }
    }

    private static long campaigns()
    {
        return statuses().stream().mapToLong(status -> status.campaigns).sum();
    }

    private static void cutAndAwaitSilence(final int one, final int other)
    {
        cluster.cut(one, other);
        await(() ->
        {
            final List<MemberStatus> statuses = statuses();
            return !statuses.get(one).peers.get(other).isHeard() && !statuses.get(other).peers.get(one).isHeard();
        });
    }

    @Test
    void anIsolatedLeaderIsReplacedAndWhatItWasAskedForIsDoneOnceAfterwards() throws Exception
    {
        check(offer(1));
        final int oldLeader = cluster.awaitLeader();
        IntStream.range(0, SIZE).filter(id -> id != oldLeader).forEach(cluster::cutClients);
        cluster.isolate(oldLeader);
        final CompletableFuture<byte[]> answer = offer(2);
        final int newLeader = cluster.awaitLeader();
        assertNotEquals(oldLeader, newLeader);
        awaitLine(newLeader,
            "this member leads, .*: member " + oldLeader + ", the previous leader, has been silent for .*");
        awaitLine(oldLeader, "no longer leads, .*: it could not reach a majority for longer than timing.leaderTimeout");
        assertFalse(answer.isDone(), "the client reaches only the old leader, which reaches nobody");
        cluster.heal();
        check(answer);
    }

    @Test
    void clientsFollowTheNextLeaderWhenOneIsIsolated() throws Exception
    {
        final int oldLeader = cluster.awaitLeader();
        cluster.isolate(oldLeader);
        check(offer(3));
        assertNotEquals(oldLeader, cluster.awaitLeader());
        addUntilNobodyCampaigns();
    }

    @Test
    void aCutBetweenTwoFollowersDisturbsNobody() throws Exception
    {
        final int leader = cluster.awaitLeader();
        cutAndAwaitSilence((leader + 1) % SIZE, (leader + 2) % SIZE);
        addUntilNobodyCampaigns();
        awaitSumAt(0, 1, 2);
    }

    @Test
    void aFollowerThatReachesOnlyTheOtherOneGetsAllFromItAndDeposesNobody() throws Exception
    {
        final int leader = cluster.awaitLeader();
        cutAndAwaitSilence(leader, (leader + 1) % SIZE);
        addUntilNobodyCampaigns();
        awaitSumAt(0, 1, 2);
    }

    @Test
    void onlyLinksBetweenTwoMembersCanBeCut()
    {
        assertThrows(IndexOutOfBoundsException.class, () -> cluster.cut(0, SIZE));
        assertThrows(IndexOutOfBoundsException.class, () -> cluster.isolate(-1));
        final String refusal = assertThrows(IllegalArgumentException.class, () -> cluster.cut(1, 1)).getMessage();
        assertTrue(refusal.contains("member 1 has no link to itself"), refusal);
    }
}
