// SPDX-License-Identifier: Apache-2.0
package io.synod.node;

import java.lang.Thread.State;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import io.synod.Consistency;
import io.synod.Listener;
import io.synod.LogOptions;
import io.synod.LogProducer;
import io.synod.OrderedLog;
import io.synod.Start;
import io.synod.failure.Reason;
import io.synod.support.Causes;
import io.synod.transport.client.MemberChange;

import static io.synod.node.MemberChangeResult.DONE;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** A node's own client, which runs on the replica thread. */
@Tag("slow")
final class OwnClientTest
{
    private static final Duration TIMEOUT = Duration.ofSeconds(30);
    private static final byte[] ONE = { 1 };

    @TempDir
    private Path directory;

    private static <T> T get(final CompletableFuture<T> future) throws Exception
    {
        return future.get(TIMEOUT.toSeconds(), TimeUnit.SECONDS);
    }

    private static Throwable failureOf(final CompletableFuture<?> future)
    {
        return assertThrows(ExecutionException.class, () -> get(future)).getCause();
    }

    /** The call throws, or its future fails. */
    private static void assertRejectsCommands(final SynodNode node)
    {
        assertEquals(Reason.FAULTED,
            Causes.reasonOf(failureOf(CompletableFuture.completedFuture(ONE).thenCompose(node::appendAsync))));
    }

    private static Stream<String> threadNames()
    {
        return Thread.getAllStackTraces().keySet().stream().map(Thread::getName);
    }

    @Test
    void itNeedsNoThreadOnALeaderOrAFollower() throws Exception
    {
        final long before = threadNames().filter("synod-client"::equals).count();
        try (TestCluster cluster = new TestCluster(directory, 3, id -> new FragileSum()))
        {
            for (int id = 0; id < 3; id++)
            {
                final SynodNode node = cluster.node(id);
                assertEquals(id + 1, FragileSum.numberOf(get(node.submit(ONE))));
                assertEquals(id + 1, FragileSum.numberOf(get(node.query(ONE, Consistency.LINEARIZABLE))));
                assertTrue(node.admin().status(TIMEOUT).stream().allMatch(ClusterAdmin.Answer::isThere));
            }
            assertTrue(threadNames().filter("synod-client"::equals).count() <= before);
        }
    }

    @Test
    void noCallbackOrContinuationRunsOnTheReplicaThread() throws Exception
    {
        final List<String> threads = new CopyOnWriteArrayList<>();
        final Runnable record = () -> threads.add(Thread.currentThread().getName());
        try (TestCluster cluster = new TestCluster(directory, 1, id -> new FragileSum()))
        {
            final SynodNode node = cluster.node(0);
            for (int i = 0; i < 50; i++)
            {
                get(node.append(ONE).thenRun(record));
                get(CompletableFuture.allOf(node.append(ONE)).thenRun(record));
                get(node.endSequence().thenRun(record));
                get(node.submit(ONE, (answer, failure) -> CompletableFuture.completedFuture(0).thenRun(record)));
                get(node.query(ONE, Consistency.LOCAL,
                    (answer, failure) -> CompletableFuture.completedFuture(0).thenRun(record)));
            }
            final CompletableFuture<LogProducer> opened = node.openProducer("producer");
            get(opened.thenRun(record));
            get(get(opened).append(1, ONE).thenRun(record));
        }
        assertEquals(List.of(), threads.stream().filter(name -> name.startsWith("synod-replica")).toList());
    }

    @Test
    void aLongRunOfCompletionsWakesEveryWaiter() throws Exception
    {
        try (TestCluster cluster = new TestCluster(directory, 1, id -> new FragileSum()))
        {
            final SynodNode node = cluster.node(0);
            final List<Thread> waiters = new ArrayList<>();
            for (int i = 0; i < 32; i++)
            {
                waiters.add(new Thread(node.query(ONE, Consistency.atLeast(1))::join));
                waiters.get(i).start();
            }
            TestCluster.await("all wait", () -> waiters.stream().allMatch(one -> one.getState() == State.WAITING));
            get(node.append(ONE));
            TestCluster.await("all have woken", () -> waiters.stream().noneMatch(Thread::isAlive));
        }
    }

    @Test
    void aNamedLogIsWrittenAndReadWithCommandsOfAnyLength() throws Exception
    {
        try (TestCluster cluster =
            new TestCluster(directory, 1, null, setup -> setup.with(NodeOptions.NAMED_LOGS, true)))
        {
            final SynodNode node = cluster.node(0);
            get(node.logs().create("orders", LogOptions.defaults().withReplicas(1)));
            final OrderedLog log = node.log("orders");
            final List<Integer> lengths = List.of(0, 100, node.setup().maxCommandLength(), 1, 300_000);
            final List<Integer> read = new CopyOnWriteArrayList<>();
            try (Listener listener =
                log.listen(Start.beginning(), (sequence, timeNs, session, buffer, offset, length) -> read.add(length)))
            {
                for (final int length : lengths)
                {
                    assertFalse(log.append(new byte[length]).isCompletedExceptionally());
                }
                TestCluster.await("all are read", () -> read.size() == lengths.size());
                assertFalse(listener.completion().isDone());
            }
            assertEquals(lengths, read);
        }
    }

    @Test
    void closingAFollowerAndThenTheLeaderStoresTheirQueuedCommands() throws Exception
    {
        try (TestCluster cluster = new TestCluster(directory, 3, null))
        {
            final int leader = cluster.leader();
            for (final int id : new int[]{ (leader + 1) % 3, leader })
            {
                final List<CompletableFuture<Long>> futures = new ArrayList<>();
                for (int i = 0; i < 2000; i++)
                {
                    futures.add(cluster.node(id).append(new byte[1000]));
                }
                cluster.node(id).close();
                assertTrue(futures.stream().allMatch(future -> future.isDone() && !future.isCompletedExceptionally()));
            }
        }
    }

    @Test
    void aFaultFailsTheRequestsInFlight() throws Exception
    {
        final FragileSum machine = new FragileSum();
        try (TestCluster cluster = new TestCluster(directory, 1, id -> machine))
        {
            final SynodNode node = cluster.node(0);
            get(node.submit(ONE));
            machine.gate = new CompletableFuture<>();
            final CompletableFuture<byte[]> command = node.submit(ONE);
            final CompletableFuture<byte[]> query = node.query(ONE, Consistency.atLeast(1000));
            TestCluster.assertDecided(2, node);
            machine.gate.completeExceptionally(new IllegalStateException("broken"));

            assertEquals(Reason.UNKNOWN_OUTCOME, Causes.reasonOf(failureOf(command)));
            assertEquals(Reason.FAULTED, Causes.reasonOf(failureOf(query)));
            assertRejectsCommands(node);
        }
    }

    @Test
    void aJoiningMemberAppendsThroughTheOthersUntilItIsRemoved() throws Exception
    {
        final int[] ports = TestCluster.freePorts(2);
        final NodeSetup first = Setups.of(0, TestCluster.membersOn(ports[0]), directory.resolve("0")).withListening(0);
        final NodeSetup second =
            Setups.of(1, TestCluster.membersOn(ports), directory.resolve("1")).with(NodeOptions.JOIN, true);
        try (SynodNode leader = Nodes.start(TestCluster.steady(first));
            SynodNode joiner = Nodes.start(TestCluster.steady(second)))
        {
            assertEquals(1, get(joiner.append(ONE)));
            assertEquals(DONE, MembersComeAndGoTest.changeOnceAsked(leader.admin(), MemberChange.ADMIT, 1));
            assertTrue(joiner.awaitTakingPart(TIMEOUT));
            assertEquals(2, get(joiner.append(ONE)));
            assertNull(joiner.fault());

            final CompletableFuture<byte[]> waiting = joiner.query(ONE, Consistency.atLeast(1000));
            assertEquals(DONE, leader.admin().change(MemberChange.REMOVE, 1, TIMEOUT));
            TestCluster.await("the removed member stops", () -> joiner.fault() != null);
            failureOf(waiting);
            assertRejectsCommands(joiner);
        }
    }
}
