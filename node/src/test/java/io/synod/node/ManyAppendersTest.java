// SPDX-License-Identifier: Apache-2.0
package io.synod.node;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;

import org.agrona.concurrent.IdleStrategy;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

import io.synod.AckHandler;
import io.synod.Appender;
import io.synod.role.Limits;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** Appenders of one client share a connection, and do not notice it. */
@Timeout(value = 5, threadMode = Timeout.ThreadMode.SEPARATE_THREAD, unit = TimeUnit.MINUTES)
@Tag("long-node")
@Tag("once")
final class ManyAppendersTest
{
    private static final int SESSIONS = Boolean.getBoolean("synod.long") ? 10_000 : 200;
    private static final int THREADS = 3;

    @TempDir
    private Path directory;

    private final ExecutorService threads = Executors.newFixedThreadPool(THREADS);

    @AfterEach
    void endsThreads()
    {
        threads.shutdownNow();
    }

    private static NodeSetup withManySessions(final NodeSetup config)
    {
        final Limits limits = config.limits();
        return config.with(NodeOptions.MAX_CONNECTIONS, 1).with(Setups.limits(new Limits(
            limits.windowSlots(), limits.windowBytes(), limits.maxBatchLength(), limits.maxCommandLength(),
            2 * SESSIONS, 64, limits.fetchSlots(), limits.decidedMarkSlots())));
    }

    /** Appends so many commands, each after the acknowledgement of the one before. */
    private static void appendOneByOne(final Appender appender, final int count, final AtomicLong total)
    {
        final UnsafeBuffer command = new UnsafeBuffer(new byte[8]);
        final IdleStrategy idle = ProcessCluster.newIdle();
        final long[] acked = new long[1];
        final AckHandler handler = (requestId, sequence, durability) -> acked[0]++;
        for (int i = 0; i < count; i++)
        {
            final long startNs = System.nanoTime();
            while (appender.offer(command, 0, 8) < 0)
            {
                idle.idle(appender.poll(handler));
                assertTrue(System.nanoTime() - startNs < TestCluster.DEADLINE_NS, "offered within the deadline");
            }
            while (acked[0] <= i)
            {
                idle.idle(appender.poll(handler));
                assertTrue(System.nanoTime() - startNs < TestCluster.DEADLINE_NS, "acknowledged within the deadline");
            }
            total.incrementAndGet();
        }
    }

    @Test
    void appendersOfSeveralThreadsGoOnWhenTheLeaderIsKilled() throws Exception
    {
        final int each = 500;
        final AtomicLong total = new AtomicLong();
        try (ProcessCluster cluster = ProcessCluster.start(directory, 3);
            SynodClient client = SynodClient.builder(cluster.members()).connect())
        {
            final List<Future<?>> running = new ArrayList<>();
            for (int i = 0; i < THREADS; i++)
            {
                final Appender appender = client.newAppender();
                running.add(threads.submit(() -> appendOneByOne(appender, each, total)));
            }
            ProcessCluster.await("some are acknowledged", () -> total.get() > each / 2);
            cluster.kill(cluster.leader());
            for (final Future<?> one : running)
            {
                one.get();
            }
        }
        assertEquals(THREADS * each, total.get());
    }

    @Test
    void oneThatIsNotPolledAndOneWhoseHandlerBlocksHoldUpNobody() throws Exception
    {
        final UnsafeBuffer command = new UnsafeBuffer(new byte[8]);
        final CountDownLatch blocked = new CountDownLatch(1);
        final CountDownLatch released = new CountDownLatch(1);
        try (TestCluster cluster = new TestCluster(directory, 1, null, ManyAppendersTest::withManySessions);
            SynodClient client = SynodClient.builder(cluster.members()).connect())
        {
            final Appender silent = client.newAppender();
            final Appender blocking = client.newAppender();
            TestCluster.await("both are connected", () -> silent.poll(TestCluster.NOBODY) +
                blocking.poll(TestCluster.NOBODY) >= 0 && silent.isConnected() && blocking.isConnected());
            assertTrue(silent.offer(command, 0, 8) > 0);
            assertTrue(blocking.offer(command, 0, 8) > 0);
            final AtomicInteger handled = new AtomicInteger();
            final Future<?> stuck = threads.submit(() -> TestCluster.await("handled", () ->
            {
                blocking.poll((requestId, sequence, durability) ->
                {
                    blocked.countDown();
                    TestCluster.await(released);
                    handled.incrementAndGet();
                });
                return handled.get() == 1;
            }));
            blocked.await();

            final AtomicLong total = new AtomicLong();
            try (Appender other = client.newAppender())
            {
                appendOneByOne(other, 100, total);
            }
            assertEquals(100, total.get());

            released.countDown();
            stuck.get();
            final long[] acked = new long[1];
            TestCluster.await("the silent one has its answer", () -> silent.poll(
                (requestId, sequence, durability) -> acked[0]++) >= 0 && acked[0] == 1);
        }
    }

    @Test
    void othersAreOpenedAndClosedWhileOneAppends() throws Exception
    {
        final AtomicLong total = new AtomicLong();
        try (TestCluster cluster = new TestCluster(directory, 1, null, ManyAppendersTest::withManySessions);
            SynodClient client = SynodClient.builder(cluster.members()).connect())
        {
            final Appender lasting = client.newAppender();
            final Future<?> running = threads.submit(() -> appendOneByOne(lasting, 1_000, total));
            final AtomicLong ofOthers = new AtomicLong();
            int opened = 0;
            while (!running.isDone())
            {
                try (Appender other = client.newAppender())
                {
                    appendOneByOne(other, 5, ofOthers);
                }
                opened++;
            }
            running.get();
            assertEquals(5L * opened, ofOthers.get());
        }
        assertEquals(1_000, total.get());
    }

    /** The member takes a single client. With {@code -Dsynod.long=true} there are 10,000 sessions. */
    @Test
    void aMemberServesManySessionsOfOneClient()
    {
        final UnsafeBuffer command = new UnsafeBuffer(new byte[8]);
        try (TestCluster cluster = new TestCluster(directory, 1, null, ManyAppendersTest::withManySessions);
            SynodClient client = SynodClient.builder(cluster.members()).connect())
        {
            final List<Appender> appenders = new ArrayList<>();
            for (int i = 0; i < SESSIONS; i++)
            {
                appenders.add(client.newAppender());
            }
            final int[] offered = new int[1];
            final int[] acked = new int[1];
            final boolean[] hasOffered = new boolean[SESSIONS];
            TestCluster.await("each has appended", () ->
            {
                for (int i = 0; i < SESSIONS; i++)
                {
                    appenders.get(i).poll((requestId, sequence, durability) -> acked[0]++);
                    if (!hasOffered[i] && appenders.get(i).offer(command, 0, 8) > 0)
                    {
                        hasOffered[i] = true;
                        offered[0]++;
                    }
                }
                return acked[0] == SESSIONS;
            });
            assertEquals(SESSIONS, offered[0]);
        }
    }
}
