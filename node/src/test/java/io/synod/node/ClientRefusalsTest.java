// SPDX-License-Identifier: Apache-2.0
package io.synod.node;

import java.nio.file.Path;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;

import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

import io.synod.Appender;
import io.synod.handle.Handle;
import io.synod.journal.Durability;
import io.synod.role.Limits;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** What a client that is refused is told. */
@Timeout(value = 2, threadMode = Timeout.ThreadMode.SEPARATE_THREAD, unit = TimeUnit.MINUTES)
@Tag("slow")
final class ClientRefusalsTest
{
    private static final UnsafeBuffer COMMAND = new UnsafeBuffer(new byte[16 << 10]);

    private final String members = TestCluster.membersOn(TestCluster.freePorts(1));
    private final Queue<Future<Long>> attempts = new ConcurrentLinkedQueue<>();
    private SynodNode node;

    @TempDir
    private Path directory;

    private NodeSetup config()
    {
        return Setups.of(0, members, directory.resolve("member"))
            .with(NodeOptions.SEGMENT_LENGTH, 4 << 20)
            .with(NodeOptions.DURABILITY, Durability.WRITTEN);
    }

    @AfterEach
    void closes()
    {
        node.close();
    }

    private static void awaitObstacle(final Appender appender, final long obstacle)
    {
        TestCluster.await("obstacle " + obstacle, () ->
        {
            appender.poll(TestCluster.NOBODY);
            return appender.obstacle() == obstacle;
        });
        assertEquals(obstacle == 0, appender.isConnected());
    }

    /** By a client of its own: one that stayed would compete for the place that becomes free. */
    private void assertFutureNames(final String option) throws InterruptedException
    {
        try (SynodClient third = SynodClient.builder(members).connect())
        {
            final CompletableFuture<Long> future = third.append(new byte[8]);
            final ExecutionException error = assertThrows(ExecutionException.class, future::get);
            assertTrue(error.getCause().getMessage().contains(option), () -> error.getCause().toString());
        }
    }

    private void assertNextIsRefused(final long obstacle, final String option) throws InterruptedException
    {
        try (SynodClient first = SynodClient.builder(members).connect();
            SynodClient second = SynodClient.builder(members).connect())
        {
            final Appender served = first.newAppender();
            awaitObstacle(served, 0);

            final Appender refused = second.newAppender();
            awaitObstacle(refused, obstacle);
            assertEquals(obstacle, refused.offer(COMMAND, 0, 8));
            assertFutureNames(option);

            served.close();
            awaitObstacle(refused, 0);
        }
    }

    @Test
    void aClientAboveTheLimitOfConnectionsIsToldWhichOptionItIs() throws InterruptedException
    {
        node = Nodes.start(config().with(NodeOptions.MAX_CONNECTIONS, 1));
        assertNextIsRefused(Appender.CONNECTION_LIMIT, "maxConnections");
    }

    @Test
    void theMembersOwnConnectionToTheCatalogTakesNoClientsPlace() throws InterruptedException
    {
        node = SynodNode.builder(config().with(NodeOptions.MAX_CONNECTIONS, 1)).option("namedLogs", "true").start();
        node.logs().list("").join();
        assertNextIsRefused(Appender.CONNECTION_LIMIT, "maxConnections");
    }

    private void launchWithOneSession()
    {
        final Limits limits = config().limits();
        node = Nodes.start(config().with(Setups.limits(new Limits(
            limits.windowSlots(), limits.windowBytes(), limits.maxBatchLength(), limits.maxCommandLength(), 1,
            limits.rememberedRequests(), limits.fetchSlots(), limits.decidedMarkSlots()))));
    }

    @Test
    void aClientAboveTheLimitOfSessionsIsToldWhichOptionItIs() throws InterruptedException
    {
        launchWithOneSession();
        assertNextIsRefused(Appender.SESSION_LIMIT, "limits.maxSessions");
    }

    /** A log that closes first asks for the end of all its sessions, and then closes one appender after the other. */
    @Test
    void anIdleAppenderOpensNoNewSessionWhileItsLogIsClosing()
    {
        launchWithOneSession();
        try (SynodClient client = SynodClient.builder(members).connect())
        {
            final Appender closing = client.newAppender();
            awaitObstacle(closing, 0);

            ((Handle)closing).prepareClose();

            for (int i = 0; i < 5; i++)
            {
                try (Appender other = client.newAppender())
                {
                    TestCluster.await("the caretaker has opened the only session", () -> other.obstacle() == 0);
                }
            }
        }
    }

    /** Who tries again as soon as it is refused must not keep the client from noticing that there is room by now. */
    @Test
    void aFutureThatIsTriedAgainWhenItIsRefusedSucceedsInTheEnd() throws Exception
    {
        node = Nodes.start(config().with(NodeOptions.MAX_CONNECTIONS, 1));
        try (SynodClient first = SynodClient.builder(members).connect();
            SynodClient second = SynodClient.builder(members).connect())
        {
            final Appender served = first.newAppender();
            awaitObstacle(served, 0);
            final CompletableFuture<Long> tried = new CompletableFuture<>();
            final CountDownLatch refused = new CountDownLatch(10);
            tryUntilTaken(second, tried, refused);
            TestCluster.await("refused often", () ->
            {
                served.poll(TestCluster.NOBODY);
                return refused.getCount() == 0;
            });

            served.close();
            assertEquals(1, tried.get());
        }
    }

    private void tryUntilTaken(
        final SynodClient client, final CompletableFuture<Long> tried, final CountDownLatch refused)
    {
        try
        {
            attempts.add(client.append(new byte[8]).whenComplete((final Long sequence, final Throwable reason) ->
            {
                if (reason == null)
                {
                    tried.complete(sequence);
                }
                else
                {
                    refused.countDown();
                    tryUntilTaken(client, tried, refused);
                }
            }));
        }
        catch (final InterruptedException ex)
        {
            tried.completeExceptionally(ex);
        }
    }

    @Test
    void aCommandThatFitsNoFrameOfTheClientIsRefusedAndTheNextGoesOn() throws Exception
    {
        node = Nodes.start(config());
        final ClientConfig defaults = SynodClient.builder(members).config();
        final int limit = (64 << 10) / 8 - 60;
        try (SynodClient client =
            defaults.withTransport(defaults.transport().withRequestTermLength(64 << 10)).connect())
        {
            final Appender appender = client.newAppender();
            awaitObstacle(appender, 0);
            assertEquals(limit, appender.maxCommandLength());
            assertEquals(Appender.TOO_LONG, appender.offer(COMMAND, 0, limit + 1));
            assertEquals(1, appender.offer(COMMAND, 0, limit));
            final long[] acknowledged = new long[1];
            TestCluster.await("acknowledged", () ->
            {
                appender.poll((requestId, sequence, durability) -> acknowledged[0] = sequence);
                return acknowledged[0] == 1;
            });

            final CompletableFuture<Long> refused = client.append(new byte[limit + 1]);
            final String message = assertThrows(ExecutionException.class, refused::get).getCause().getMessage();
            assertTrue(message.contains((limit + 1) + " bytes") && message.contains("=" + limit), message);
            assertTrue(message.contains("transport.requestTermLength"), message);
            assertEquals(2, client.append(new byte[limit]).get());
        }
    }
}
