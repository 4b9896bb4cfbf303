// SPDX-License-Identifier: Apache-2.0
package io.synod.node;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.LongStream;

import org.agrona.CloseHelper;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.api.io.TempDir;

import io.synod.Appender;
import io.synod.Consistency;
import io.synod.LogOptions;
import io.synod.OrderedLog;
import io.synod.Start;
import io.synod.Subscription;
import io.synod.SynodException;
import io.synod.client.logs.ClusterLogs;
import io.synod.client.loop.LogRoute;
import io.synod.failure.Reason;
import io.synod.member.metrics.Metric;
import io.synod.node.ManualPlacement.Numbers;
import io.synod.protocol.Ballot;
import io.synod.protocol.MemberSet;
import io.synod.role.Limits;

import static io.synod.node.ManualPlacement.command;
import static io.synod.node.ManualPlacement.resultOf;
import static io.synod.node.TestCluster.await;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** One client uses many logs of three real nodes. Their windows are small, so that they fill up. */
@Tag("slow")
@Tag("once")
final class NamedLogClientTest
{
    private static final long ALL = 0b111;
    private static final Duration PATIENCE = Duration.ofNanos(TestCluster.DEADLINE_NS);
    private static final AtomicInteger IDS = new AtomicInteger(1);

    @TempDir
    private static Path directory;
    private static ManualPlacement nodes;

    private final SynodClient client = SynodClient.builder(nodes.members).connect();

    @BeforeAll
    static void start()
    {
        nodes = new ManualPlacement(directory, 3, config ->
            config.with(Setups.limits(new Limits(2, 128 << 10, 64 << 10, 32 << 10, 64, 64, 256, 1024))));
    }

    @AfterAll
    static void stop()
    {
        CloseHelper.close(nodes);
    }

    @AfterEach
    void close()
    {
        client.close();
    }

    private static NamedLog open(final SynodClient through, final LogRoute route)
    {
        return (NamedLog)((ClusterLogs)through.logs()).open(route, LogOptions.defaults());
    }

    private ClusterAdmin adminOf(final NamedLog log)
    {
        return log.admin(client.admin().config());
    }

    private NamedLog newLog(final long replicas)
    {
        return open(client, nodes.create(IDS.incrementAndGet(), replicas));
    }

    /** Appends the numbers from 1, and does not wait. */
    private static List<CompletableFuture<Long>> flood(final OrderedLog log, final int count, final int length)
    {
        return LongStream.rangeClosed(1, count).mapToObj(number -> log.appendAsync(command(number, length))).toList();
    }

    private static List<Long> numbers(final long count)
    {
        return LongStream.rangeClosed(1, count).boxed().toList();
    }

    private static void read(final Subscription subscription, final long through) throws InterruptedException
    {
        while (subscription.nextSequence() <= through)
        {
            assertTrue(subscription.poll(100, PATIENCE) > 0, "a command arrives");
        }
    }

    private static Set<Thread> clientThreads()
    {
        return Thread.getAllStackTraces().keySet().stream()
            .filter(thread -> "synod-client".equals(thread.getName())).collect(Collectors.toSet());
    }

    @Test
    void aLeaderEndsAnEpochWithoutChangingTheMembers() throws Exception
    {
        final NamedLog log = newLog(ALL);
        assertEquals(1, resultOf(log.appendAsync(command(1, Long.BYTES))));
        final int id = log.logId();
        await("all take part", () -> nodes.metric(0, id, Metric.DECIDED_THROUGH) > 0);

        await("the epoch ends", () -> nodes.endEpoch(id, 1) == 2);

        assertEquals(2, resultOf(log.appendAsync(command(2, Long.BYTES))));
        assertEquals(2, nodes.endEpoch(id, 1));
    }

    @Test
    void aNamedLogIsAnOrdinaryLog() throws Exception
    {
        final NamedLog log = open(client,
            nodes.create(IDS.incrementAndGet(), "counted", 0b110, LogOptions.defaults().withMachine("counter")));
        final Numbers fromNow = new Numbers();
        final Numbers named = new Numbers();

        assertTrue(log.awaitLeader(PATIENCE));
        assertEquals(1, resultOf(log.append(command(1, 8))));
        try (Subscription subscription = log.subscribe(Start.now(), fromNow))
        {
            assertArrayEquals(command(2, 8), resultOf(log.submit(command(2, 8))));
            read(subscription, 2);
        }
        try (Appender appender = log.newAppender())
        {
            TestCluster.append(appender, Long.reverseBytes(3), 1, TestCluster.NOBODY);
        }
        try (Subscription subscription = log.subscribe("reader", Start.beginning(), named))
        {
            read(subscription, 3);
            assertTrue(subscription.savePosition(PATIENCE));
        }

        assertArrayEquals(command(3, 8), resultOf(log.query(new byte[1], Consistency.LINEARIZABLE)));
        assertEquals(List.of(2L), fromNow.all);
        assertEquals(numbers(3), named.all);
        assertEquals(4, adminOf(log).subscriptions(PATIENCE).orElseThrow().get(0).nextSequence());
        assertEquals(List.of(1, 2),
            adminOf(log).status(PATIENCE).stream().map(answer -> answer.address().memberId()).toList());
        assertEquals(3, client.admin().status(PATIENCE).size(), "the log's members are not the cluster's");
    }

    @Test
    void oneThreadWritesAndOneReadsManyLogs() throws Exception
    {
        final Set<Thread> before = clientThreads();
        final List<NamedLog> all = IntStream.range(0, 12).mapToObj(i -> newLog(1L << i % 3)).toList();
        final Numbers read = new Numbers();
        final List<Subscription> subscriptions =
            all.stream().map(log -> log.subscribe(Start.beginning(), read)).toList();

        all.forEach(log -> flood(log, 10, 8));
        await("all commands", () ->
        {
            Subscription.awaitAny(subscriptions, Duration.ofDays(1));
            subscriptions.forEach(subscription -> subscription.poll(3));
            return read.all.size() == 120;
        });

        assertEquals(1, clientThreads().stream().filter(thread -> !before.contains(thread)).count());
        subscriptions.forEach(subscription -> assertEquals(11, subscription.nextSequence()));
    }

    @Test
    void anUnusedLogHasNeitherSessionNorConnection() throws Exception
    {
        final LogRoute route = nodes.create(IDS.incrementAndGet(), 0b001);
        final NamedLog log = new NamedLog(client.access().connector().open(route, LogOptions.defaults(), 1));

        for (long number = 1; number <= 3; number++)
        {
            assertEquals(number, resultOf(log.append(command(number, 8))));
            final long sequence = number;
            await("the client leaves", () -> nodes.metric(0, route.id(), Metric.DECIDED_SEQUENCE) == sequence &&
                nodes.metric(0, route.id(), Metric.SESSIONS) == 0 &&
                nodes.metric(0, route.id(), Metric.CONNECTIONS) == 0);
        }
    }

    @Test
    void requestsWaitForTheRouteAndFindNodesThatTheClientWasNotGiven() throws Exception
    {
        final LogRoute known = nodes.create(IDS.incrementAndGet(), 0b100);
        final CompletableFuture<Void> lost = new CompletableFuture<>();
        final LogRoute route = new LogRoute(known.name(), () -> lost.complete(null));
        try (SynodClient partial = SynodClient.builder(nodes.members.split(",", -1)[0]).connect())
        {
            final NamedLog log = open(partial, route);
            final Subscription subscription = log.subscribe(Start.beginning(), new Numbers());
            final CompletableFuture<Long> sequence = log.append(command(1, 8));

            resultOf(lost);
            route.update(known.id(), 0b001);
            route.update(known.id(), known.replicas());

            assertEquals(1, resultOf(sequence));
            read(subscription, 1);
        }
    }

    @Test
    void aFailedRouteEndsItsLogOnly() throws Exception
    {
        final NamedLog log = newLog(0b010);
        final NamedLog other = newLog(0b010);
        final Appender appender = log.newAppender();
        final Subscription subscription = log.subscribe(Start.beginning(), new Numbers());
        assertEquals(1, resultOf(log.append(command(1, 8))));
        nodes.delete(1, log.logId());
        final CompletableFuture<Long> waiting = log.append(command(2, 8));
        final CompletableFuture<byte[]> query = log.query(new byte[1], Consistency.LINEARIZABLE);
        // The thread that has sent the query sends this command afterwards.
        assertEquals(1, resultOf(other.append(command(1, 8))));

        log.access().route().fail(Reason.NO_SUCH_LOG, "it was dropped");

        for (final Executable use : List.<Executable>of(
            waiting::join,
            query::join,
            () -> log.append(command(3, 8)).join(),
            () -> log.query(new byte[1], Consistency.LINEARIZABLE).join(),
            () -> adminOf(log).leader(PATIENCE),
            () -> appender.poll(TestCluster.NOBODY),
            () -> subscription.poll(1, PATIENCE),
            log::newAppender))
        {
            final Throwable thrown = assertThrows(RuntimeException.class, use);
            assertEquals(Reason.NO_SUCH_LOG, SynodException.failureOf(thrown).orElseThrow().reason());
            assertTrue(thrown.getMessage().endsWith("it was dropped"), thrown::toString);
        }
        assertTrue(SynodException.failureOf(assertThrows(RuntimeException.class, query::join)).orElseThrow()
            .isRetrySafe());
        assertEquals(2, resultOf(other.append(command(2, 8))));
    }

    @Test
    void aLogWithoutAQuorumDelaysNoOtherLog() throws Exception
    {
        final NamedLog stuck = newLog(0b011);
        resultOf(stuck.append(command(0, 8)));
        final int leader = Ballot.memberId(adminOf(stuck).leader(PATIENCE).orElseThrow().leaderBallot);
        final NamedLog other = newLog(MemberSet.of(leader));
        nodes.delete(1 - leader, stuck.logId());

        final List<CompletableFuture<Long>> waiting = flood(stuck, 1000, 16 << 10);

        assertEquals(1, resultOf(other.append(command(1, 8))));
        assertTrue(resultOf(client.append(command(1, 8))) > 0);
        assertFalse(waiting.stream().anyMatch(CompletableFuture::isDone));
        client.abort();
        assertTrue(waiting.stream().allMatch(CompletableFuture::isCompletedExceptionally));
    }

    @Test
    void commandsThatAFullWindowDropsArriveOnceAndInOrder() throws Exception
    {
        final NamedLog log = newLog(ALL);
        final Numbers read = new Numbers();

        final List<CompletableFuture<Long>> sequences = flood(log, 400, 16 << 10);

        assertEquals(400, resultOf(sequences.get(399)));
        assertEquals(numbers(400), sequences.stream().map(CompletableFuture::join).toList());
        read(log.subscribe(Start.beginning(), read), 400);
        assertEquals(numbers(400), read.all);
    }

    @Test
    void aSubscriberThatDoesNotReadDelaysNoOtherOnTheSameStream() throws Exception
    {
        final NamedLog log = newLog(0b001);
        final Numbers late = new Numbers();
        final Subscription slow = log.subscribe(Start.beginning(), late);
        await("it is served", () -> slow.poll(1) == 0 && slow.isServed());
        final Subscription quick = log.subscribe(Start.beginning(), new Numbers());

        flood(log, 500, 16 << 10);

        read(quick, 500);
        read(slow, 500);
        assertEquals(numbers(500), late.all);
    }

    @Test
    void aSubscriptionOutlivesTheReplicaThatServesIt() throws Exception
    {
        final NamedLog log = newLog(ALL);
        final int id = log.logId();
        final Subscription subscription = log.subscribe(Start.beginning(), new Numbers());
        resultOf(log.append(command(1, 8)));
        read(subscription, 1);
        final int[] serving = {-1};
        await("a replica serves it", () ->
        {
            serving[0] = (serving[0] + 1) % 3;
            return nodes.metric(serving[0], id, Metric.SUBSCRIPTIONS) > 0;
        });

        nodes.delete(serving[0], id);

        read(subscription, resultOf(log.append(command(2, 8))));
    }

    @Test
    void aReplicaThatNoLongerHearsItsLeaderReportsNoEndForTheLag() throws Exception
    {
        final LogRoute route = nodes.create(IDS.incrementAndGet(), ALL);
        resultOf(open(client, route).append(new byte[8]));
        final int follower = (Ballot.memberId(nodes.metric(0, route.id(), Metric.LEADER_BALLOT)) + 1) % 3;
        await("the follower is current", () -> nodes.localEnd(follower, route.id()).orElse(0) == 2);

        nodes.delete((follower + 1) % 3, route.id());
        nodes.delete((follower + 2) % 3, route.id());

        await("its end is unknown", () -> nodes.localEnd(follower, route.id()).isEmpty());
    }
}
