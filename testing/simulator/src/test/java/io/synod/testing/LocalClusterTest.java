// SPDX-License-Identifier: Apache-2.0
package io.synod.testing;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;

import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;

import io.synod.ReplicatedStateMachine;
import io.synod.SynodException;
import io.synod.failure.Reason;
import io.synod.node.SynodClient;
import io.synod.node.SynodNode;
import io.synod.protocol.ConfigException;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

@Tag("slow")
@Tag("once")
final class LocalClusterTest
{
    private static final byte[] COMMAND = {1};

    /** Replies with the number of commands that it has applied. */
    private static final class Counter implements ReplicatedStateMachine
    {
        private byte count;

        @Override
        public void onCommand(final Command command, final Reply reply)
        {
            count++;
            reply.reply(new UnsafeBuffer(new byte[]{count}), 0, 1);
        }
    }

    private static <T> T resultOf(final CompletableFuture<T> future) throws Exception
    {
        return future.get(1, TimeUnit.MINUTES);
    }

    private static void assertFails(final Reason reason, final Executable call)
    {
        assertEquals(reason, assertThrows(SynodException.class, call).reason());
    }

    @Test
    void survivesTheLossOfItsLeaderAndLeavesNoFiles() throws Exception
    {
        final Path directory;
        final SynodClient client;
        final LocalCluster cluster = LocalCluster.start(3);
        try (cluster)
        {
            directory = cluster.node(0).setup().dataDirectory().getParent();
            assertNotEquals(-1, cluster.node(2).leaderMemberId());
            client = cluster.newClient();
            assertEquals(1, resultOf(client.append(COMMAND)));

            final int leader = cluster.awaitLeader();
            cluster.stop(leader);
            cluster.stop(leader);
            assertFails(Reason.CLOSED, () -> cluster.node(leader));
            assertNotEquals(leader, cluster.awaitLeader());
            assertEquals(2, resultOf(client.append(COMMAND)));

            assertEquals(3, resultOf(cluster.restart(leader).append(COMMAND)));
            assertTrue(Files.isDirectory(directory));
        }
        assertFalse(Files.exists(directory));
        assertFails(Reason.CLOSED, client::newAppender);
        assertFails(Reason.CLOSED, () -> cluster.restart(0));
        cluster.close();
    }

    @Test
    void aRestartedMemberRebuildsItsStateAndClientsGetTheClusterName() throws Exception
    {
        try (LocalCluster cluster =
            LocalCluster.builder(1).stateMachine(Counter::new).option("clusterName", "orders").start())
        {
            assertEquals(1, resultOf(cluster.newClient().submit(COMMAND))[0]);
            final SynodNode restarted = cluster.restart(0);
            assertEquals(2, resultOf(restarted.submit(COMMAND))[0]);
        }
    }

    @Test
    void aFailedStartupStopsTheMembersThatHadStarted()
    {
        final long before = nodeThreads();
        final AtomicInteger created = new AtomicInteger();
        final LocalCluster.Builder builder =
            LocalCluster.builder(2).stateMachine(() -> created.incrementAndGet() == 1 ? new Counter() : null);

        assertThrows(NullPointerException.class, builder::start);

        assertTrue(nodeThreads() <= before);
    }

    private static long nodeThreads()
    {
        return Thread.getAllStackTraces().keySet().stream()
            .filter(thread -> !thread.isDaemon() && thread.getName().contains("replica")).count();
    }

    @Test
    void rejectsBadInput()
    {
        assertThrows(IllegalArgumentException.class, () -> LocalCluster.start(0));
        assertThrows(ConfigException.class, () -> LocalCluster.builder(1).option("durabilty", "WRITTEN").start());
    }
}
