// SPDX-License-Identifier: Apache-2.0
package io.synod.node;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

import io.synod.protocol.Ballot;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** How a program learns who leads, and how far its state machine is. */
@Timeout(value = 1, threadMode = Timeout.ThreadMode.SEPARATE_THREAD, unit = TimeUnit.MINUTES)
@Tag("once")
final class LeadershipTest
{
    @TempDir
    private Path directory;

    /** What one listener was told. */
    private static final class Told implements LeaderListener
    {
        private final AtomicReference<String> last = new AtomicReference<>("nothing");

        @Override
        public void onLeaderChange(final int memberId, final long ballot)
        {
            last.set(memberId + " at " + Ballot.toString(ballot));
        }

        void awaitLeaderOf(final SynodNode node)
        {
            TestCluster.await("told of the leader that the node knows", () ->
            {
                final long ballot = node.leaderBallot();
                return ballot != Ballot.NONE &&
                    last.get().equals(Ballot.memberId(ballot) + " at " + Ballot.toString(ballot));
            });
        }

        void awaitEnd()
        {
            TestCluster.await("told of a leader, and then of none", () -> "-1 at none".equals(last.get()));
        }
    }

    @Test
    void listenersOfAllMembersAreToldOfEachLeader()
    {
        try (TestCluster cluster = new TestCluster(directory, 3, null))
        {
            // given: a leader that all know
            final Told[] told = { new Told(), new Told(), new Told() };
            for (int i = 0; i < 3; i++)
            {
                cluster.node(i).onLeaderChange(told[i]);
            }
            for (int i = 0; i < 3; i++)
            {
                told[i].awaitLeaderOf(cluster.node(i));
            }

            // when
            final int first = cluster.leader();
            cluster.stop(first);

            // then
            told[first].awaitEnd();
            for (int i = (first + 1) % 3; i != first; i = (i + 1) % 3)
            {
                final SynodNode node = cluster.node(i);
                TestCluster.await("another leads", () -> node.leaderMemberId() >= 0 && node.leaderMemberId() != first);
                told[i].awaitLeaderOf(node);
            }
        }
    }

    @Test
    void listenersThatThrowOrBlockHarmNobody() throws Exception
    {
        final CountDownLatch blocked = new CountDownLatch(1);
        final CountDownLatch never = new CountDownLatch(1);
        final Queue<Integer> thrown = new ConcurrentLinkedQueue<>();
        final Told told = new Told();
        try (TestCluster cluster = new TestCluster(directory, 1, null))
        {
            final SynodNode node = cluster.node(0);
            node.onLeaderChange((memberId, ballot) ->
            {
                thrown.add(memberId);
                throw new IllegalStateException("thrown by a listener");
            });
            node.onLeaderChange((memberId, ballot) ->
            {
                blocked.countDown();
                TestCluster.await(never);
            });
            node.onLeaderChange(told);
            assertTrue(node.awaitLeader(Duration.ofSeconds(30)));

            told.awaitLeaderOf(node);
            blocked.await();
            assertEquals(1, node.append(new byte[1]).get());
            final Path ownDirectory = node.setup().dataDirectory();
            TestCluster.await("what was thrown is in the error log", () -> hasError(ownDirectory));
        }
        told.awaitEnd();
        TestCluster.await("told again after it has thrown", () -> thrown.size() >= 2);
        never.countDown();
    }

    private static boolean hasError(final Path nodeDirectory)
    {
        try
        {
            return NodeReport.read(nodeDirectory).errors().stream()
                .anyMatch(error -> error.headline().endsWith("thrown by a listener"));
        }
        catch (final IOException ex)
        {
            throw new AssertionError(ex);
        }
    }

    @Test
    void aListenerMayCloseItsNode()
    {
        try (TestCluster cluster = new TestCluster(directory, 1, null))
        {
            final SynodNode node = cluster.node(0);
            final Told told = new Told();
            node.onLeaderChange(told);
            told.awaitLeaderOf(node);
            node.onLeaderChange((memberId, ballot) -> node.close());
            told.awaitEnd();
            assertThrows(IllegalStateException.class, () -> node.awaitLeader(Duration.ofSeconds(0)));
        }
    }

    @Test
    void aStateThatHasAppliedACommandCanBeReadWithIt() throws Exception
    {
        final AtomicLong applied = new AtomicLong();
        try (TestCluster cluster = new TestCluster(directory, 1, i -> (command, reply) -> applied.getAndIncrement()))
        {
            final SynodNode node = cluster.node(0);
            assertEquals(0, node.appliedSequence());
            for (int i = 0; i < 100; i++)
            {
                final long sequence = node.append(new byte[1]).get();
                TestCluster.await("applied " + sequence, () -> node.appliedSequence() >= sequence);
                assertTrue(applied.get() >= sequence);
            }
        }
    }

    @Test
    void aClientWaitsForALeader() throws Exception
    {
        final String members = TestCluster.membersOn(TestCluster.freePorts(1));
        final SynodClient client = SynodClient.builder(members).connect();
        try (client)
        {
            assertFalse(client.awaitLeader(Duration.ofMillis(100)));
            try (SynodNode node = Nodes.start(Setups.of(0, members, directory)))
            {
                assertTrue(client.awaitLeader(Duration.ofSeconds(30)));
                TestCluster.await("the member publishes that it leads", () -> node.leaderMemberId() == 0);
            }
        }
        assertThrows(IllegalStateException.class, () -> client.awaitLeader(Duration.ofSeconds(30)));
    }
}
