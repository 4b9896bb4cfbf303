// SPDX-License-Identifier: Apache-2.0
package io.synod.node;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import io.synod.protocol.Ballot;
import io.synod.transport.client.MemberChange;
import io.synod.transport.client.MemberOrder;
import io.synod.transport.client.MemberStatus;

import static io.synod.node.MemberChangeResult.DONE;
import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** An administrator of a cluster in this process. */
@Tag("slow")
final class ClusterAdminTest
{
    private static final Duration TIMEOUT = Duration.ofSeconds(30);

    @TempDir
    private Path directory;

    @Test
    void theReplyToAChangeSaysThatItIsInForce() throws Exception
    {
        try (TestCluster cluster = new TestCluster(directory, 3, null);
            ClusterAdmin admin = SynodClient.builder(cluster.members()).connectAdmin())
        {
            for (int priority = 1; priority <= 3; priority++)
            {
                assertEquals(DONE, admin.change(new MemberOrder(MemberChange.PRIORITY, 1, priority), TIMEOUT));
                assertEquals(1 + priority, admin.leader(TIMEOUT).orElseThrow().epoch);
            }
            final int next = (cluster.leader() + 1) % 3;
            assertEquals(DONE, admin.change(MemberChange.TRANSFER, next, TIMEOUT));
            assertEquals(next, leaderOf(admin));
            assertEquals(DONE, admin.change(MemberChange.TRANSFER, next, TIMEOUT), "it leads already");

            // The leader hands over first.
            assertEquals(DONE, admin.change(MemberChange.DEMOTE, next, TIMEOUT));
            final MemberStatus leader = admin.leader(TIMEOUT).orElseThrow();
            assertEquals(0b111 & ~(1L << next), leader.voters);
            assertEquals(1L << next, leader.learners());

            assertEquals(MemberChangeResult.NO_CHANGE, admin.change(MemberChange.PROMOTE, 9, TIMEOUT));
            assertEquals(MemberChangeResult.NO_APPLICANT, admin.change(MemberChange.ADMIT, 9, Duration.ofSeconds(3)));
        }
    }

    private static int leaderOf(final ClusterAdmin admin) throws InterruptedException
    {
        return Ballot.memberId(admin.leader(TIMEOUT).orElseThrow().leaderBallot);
    }

    @Test
    void whoeverKnowsOneMemberFindsTheLeader() throws Exception
    {
        try (TestCluster cluster = new TestCluster(directory, 3, null))
        {
            final int follower = (cluster.leader() + 1) % 3;
            final String one = SynodClient.builder(cluster.members()).config().members().address(follower).toString();
            try (ClusterAdmin admin = SynodClient.builder(one).connectAdmin())
            {
                assertEquals(cluster.leader(), leaderOf(admin));
                assertEquals(cluster.members(), admin.config().members().toString());
                assertEquals(3, admin.status(TIMEOUT).size());
            }
        }
    }

    @Test
    void aCallEndsInTimeOrWhenItsThreadIsInterrupted() throws Exception
    {
        final String nobody = TestCluster.membersOn(TestCluster.freePorts(1));
        try (ClusterAdmin admin = SynodClient.builder(nobody).connectAdmin())
        {
            assertEquals(ClusterAdmin.Reach.NOBODY, admin.status(Duration.ofMillis(100)).get(0).reach());
            assertEquals(Optional.empty(), admin.leader(Duration.ofMillis(100)));
            assertEquals(Optional.empty(), admin.subscriptions(Duration.ofMillis(100)));
            assertEquals(
                MemberChangeResult.NO_LEADER, admin.change(MemberChange.REMOVE, 0, Duration.ofMillis(100)));

            Thread.currentThread().interrupt();
            assertThrows(InterruptedException.class, () -> admin.leader(TIMEOUT));
            Thread.currentThread().interrupt();
        }
        assertTrue(Thread.interrupted(), "closing leaves the flag as it is");
    }

    @Test
    void aLogHasOneConnectionForCommandsAndAdministration() throws Exception
    {
        try (TestCluster cluster = new TestCluster(directory, 3, null))
        {
            final int follower = (cluster.leader() + 1) % 3;
            final String one = SynodClient.builder(cluster.members()).config().members().address(follower).toString();
            final ClusterAdmin admin;
            try (SynodClient client = SynodClient.builder(one).connect())
            {
                admin = client.admin();
                assertEquals(DONE, admin.change(new MemberOrder(MemberChange.PRIORITY, 1, 5), TIMEOUT));
                client.append(new byte[1]).get(30, TimeUnit.SECONDS);

                assertEquals(1, admin.leader(TIMEOUT).orElseThrow().connections);
                assertEquals(3, admin.status(TIMEOUT).stream().filter(answer -> answer.status() != null).count());
                assertEquals(cluster.members(), admin.config().members().toString());
                assertEquals(Optional.of(List.of()), cluster.node(follower).admin().subscriptions(TIMEOUT));

                admin.close();
                assertEquals(2, client.append(new byte[1]).get(30, TimeUnit.SECONDS), "the log's connection stays");
            }
            assertEquals("the log was closed",
                assertThrows(IllegalStateException.class, () -> admin.status(TIMEOUT)).getMessage());
        }
    }

    @Test
    void theAdministratorOfALogDoesNotWaitForAMemberThatWasRemoved() throws Exception
    {
        try (TestCluster cluster = new TestCluster(directory, 3, null);
            SynodClient client = SynodClient.builder(cluster.members()).connect())
        {
            final int removed = (cluster.leader() + 1) % 3;
            cluster.node(removed).close();
            assertEquals(DONE, client.admin().change(MemberChange.REMOVE, removed, TIMEOUT));
            TestCluster.await("a status without it", () -> sizeOfStatus(client.admin(), Duration.ofMillis(200)) == 2);

            assertEquals(2, sizeOfStatus(client.admin(), Duration.ofDays(1)));
        }
    }

    private static int sizeOfStatus(final ClusterAdmin admin, final Duration timeout)
    {
        return assertDoesNotThrow(() -> admin.status(timeout)).size();
    }

    @Test
    void aCallOverALogEndsWhenItsThreadIsInterruptedOrTheLogIsClosed() throws Exception
    {
        final SynodClient client =
            SynodClient.builder(TestCluster.membersOn(TestCluster.freePorts(1))).connect();
        final FutureTask<?> interrupted = new FutureTask<>(() -> client.admin().status(Duration.ofDays(1)));
        final FutureTask<?> closed = new FutureTask<>(() -> client.admin().status(Duration.ofDays(1)));
        try (client)
        {
            waitingFor(interrupted).interrupt();
            assertInstanceOf(
                InterruptedException.class, assertThrows(ExecutionException.class, interrupted::get).getCause());
            assertEquals(ClusterAdmin.Reach.NOBODY, client.admin().status(Duration.ofMillis(100)).get(0).reach(),
                "the next call has its turn");
            waitingFor(closed);
        }
        assertInstanceOf(IllegalStateException.class, assertThrows(ExecutionException.class, closed::get).getCause());
    }

    private static Thread waitingFor(final Runnable call) throws InterruptedException
    {
        final Thread thread = new Thread(call);
        thread.start();
        TestCluster.await("the call", () -> thread.getState() == Thread.State.WAITING);
        return thread;
    }
}
