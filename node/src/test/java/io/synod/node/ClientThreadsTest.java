// SPDX-License-Identifier: Apache-2.0
package io.synod.node;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;

import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

import io.synod.Appender;
import io.synod.LogOptions;
import io.synod.OrderedLog;
import io.synod.Start;
import io.synod.Subscription;
import io.synod.client.aeron.LoopThread;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** Which thread runs a client's loop. */
@Timeout(value = 2, threadMode = Timeout.ThreadMode.SEPARATE_THREAD, unit = TimeUnit.MINUTES)
final class ClientThreadsTest
{
    @TempDir
    private Path directory;

    private static Set<Thread> ioThreads()
    {
        return Thread.getAllStackTraces().keySet().stream()
            .filter(thread -> LoopThread.NAME.equals(thread.getName())).collect(Collectors.toSet());
    }

    private static void useHandlesAndFutures(final OrderedLog log) throws Exception
    {
        final List<Long> read = new ArrayList<>();
        try (Appender appender = log.newAppender();
            Subscription plain = log.subscribe(Start.now(), (sequence, timeNs, session, buffer, offset, length) ->
                read.add(sequence));
            Subscription named = log.subscribe("reader", Start.beginning(), Bus.IGNORE))
        {
            TestCluster.append(appender, 1, 100, TestCluster.NOBODY);
            assertEquals(101, Bus.get(log.append(new byte[1])));
            while (read.size() < 101)
            {
                assertTrue(plain.poll(1000, Bus.LONG) > 0);
            }
            assertTrue(named.poll(1, Bus.LONG) > 0);
            assertTrue(named.savePosition(Bus.LONG));
        }
    }

    @Test
    void withoutAnIoThreadHandlesAndFuturesWork() throws Exception
    {
        try (Bus bus = new Bus(directory, null, setup -> setup.with(NodeOptions.NAMED_LOGS, true)))
        {
            Bus.get(bus.node.logs().create("orders", LogOptions.defaults()));
            try (SynodClient client = SynodClient.builder(bus.cluster.members()).withoutIoThread().connect())
            {
                useHandlesAndFutures(client);
                useHandlesAndFutures(client.log("orders"));
                assertTrue(client.admin().leader(Bus.LONG).isPresent());
            }
        }
    }

    @Test
    void withoutAnIoThreadFuturesCompleteAlthoughNobodyPolls() throws Exception
    {
        final Set<Thread> before = ioThreads();
        try (Bus bus = new Bus(directory);
            SynodClient client = SynodClient.builder(bus.cluster.members()).withoutIoThread().connect();
            Appender appender = client.newAppender())
        {
            for (int round = 1; round <= 2; round++)
            {
                TestCluster.append(appender, 1, 10, TestCluster.NOBODY);
                assertTrue(before.containsAll(ioThreads()), "an appender needs no thread");

                final CompletableFuture<Long> derived = client.append(new byte[1]).thenApply(sequence -> -sequence);
                assertEquals(-11L * round, Bus.get(derived));
                assertEquals(Long.toString(11L * round + 1), Bus.get(client.endSequence().thenApply(Object::toString)));
                TestCluster.await("the thread has ended", () -> before.containsAll(ioThreads()));
            }
        }
    }

    @Test
    void aConnectionForAdministrationStartsNoThread() throws Exception
    {
        final Set<Thread> before = ioThreads();
        try (Bus bus = new Bus(directory);
            ClusterAdmin admin = SynodClient.builder(bus.cluster.members()).connectAdmin())
        {
            assertTrue(admin.leader(Bus.LONG).isPresent());
            assertTrue(before.containsAll(ioThreads()));
        }
    }

    @Test
    void theIoThreadRunsOnlyWhileTheClientHasConnections()
    {
        final Set<Thread> before = ioThreads();
        try (Bus bus = new Bus(directory))
        {
            for (int round = 0; round < 2; round++)
            {
                try (Appender appender = bus.client.newAppender())
                {
                    TestCluster.await("connected without a poll", appender::isConnected);
                    assertEquals(1, appender.offer(new UnsafeBuffer(new byte[1]), 0, 1));
                    TestCluster.assertDecided(round + 1, bus.node);
                }
                TestCluster.await("the thread has ended", () -> before.containsAll(ioThreads()));
            }
        }
    }

    @Test
    void rarePollsGetMoreAndMoreCommands() throws Exception
    {
        try (Bus bus = new Bus(directory);
            Subscription subscription = bus.client.subscribe(Start.beginning(), Bus.IGNORE))
        {
            final long last = bus.fill(20_000, 1000);
            final Executor timer = CompletableFuture.delayedExecutor(300, TimeUnit.MILLISECONDS);
            int most = 0;
            while (most < 2000 && subscription.nextSequence() <= last)
            {
                most = Math.max(most, Bus.get(CompletableFuture.supplyAsync(
                    () -> subscription.poll(Integer.MAX_VALUE), timer)));
            }
            assertTrue(most >= 2000, "at most " + most + " commands in a poll");
        }
    }
}
