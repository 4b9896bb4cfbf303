// SPDX-License-Identifier: Apache-2.0
package io.synod.node;

import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

import io.synod.OrderedLog;
import io.synod.journal.Durability;
import io.synod.transport.aeron.DriverMode;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** A log whose futures live on the event loop of an application. */
@Timeout(value = 1, threadMode = Timeout.ThreadMode.SEPARATE_THREAD, unit = TimeUnit.MINUTES)
@Tag("slow")
final class LoopLogTest
{
    /** Commands that may be under way at once. */
    private static final int ROOM = 1 << 12;

    /** Looks for nothing by itself: it has to be woken. */
    private static final class Loop extends ScheduledThreadPoolExecutor
    {
        private Loop()
        {
            super(1);
        }

        @Override
        public ScheduledFuture<?> scheduleWithFixedDelay(
            final Runnable task, final long initialDelay, final long delay, final TimeUnit unit)
        {
            return schedule(task, initialDelay, unit);
        }
    }

    private final Loop loop = new Loop();
    private SynodNode node;
    private OrderedLog log;

    @TempDir
    private Path directory;

    @BeforeEach
    void launches() throws Exception
    {
        node = Nodes.start(
            Setups.of(0, TestCluster.membersOn(TestCluster.freePorts(1)), directory.resolve("member"))
                .with(NodeOptions.SEGMENT_LENGTH, 4 << 20)
                .with(NodeOptions.DURABILITY, Durability.WRITTEN));
        log = LoopLog.on(node, loop);
        assertTrue(node.awaitLeader(Duration.ofSeconds(30)));
        // Nobody wakes the loop while it connects, but each command does.
        final CompletableFuture<Long> first = append();
        while (!first.isDone())
        {
            append().completeOnTimeout(0L, 1, TimeUnit.MILLISECONDS).join();
        }
    }

    @AfterEach
    void closes()
    {
        log.close();
        node.close();
        loop.shutdownNow();
    }

    private CompletableFuture<Long> append()
    {
        try
        {
            return log.append(new byte[8]);
        }
        catch (final InterruptedException ex)
        {
            throw new AssertionError(ex);
        }
    }

    @Test
    void answersWakeTheLoopAndCallbacksRunThere() throws Exception
    {
        final Set<Thread> threads = ConcurrentHashMap.newKeySet();
        for (int i = 0; i < 1000; i++)
        {
            append().thenRun(() -> threads.add(Thread.currentThread())).get();
        }
        threads.remove(Thread.currentThread());
        assertEquals(Set.of(loop.submit(Thread::currentThread).get()), threads);
    }

    @Test
    void theLoopWorksWhileItWaitsForRoom() throws Exception
    {
        final AtomicInteger underWay = new AtomicInteger();
        final List<CompletableFuture<Void>> ends = new ArrayList<>();
        final List<CompletableFuture<Long>> futures = loop.submit(() ->
        {
            final List<CompletableFuture<Long>> all = new ArrayList<>();
            for (int i = 0; i < 3 * ROOM; i++)
            {
                all.add(append());
                assertTrue(underWay.incrementAndGet() <= ROOM, "with that many it may run out of memory");
                ends.add(all.get(i).thenRun(underWay::decrementAndGet));
            }
            return all;
        }).get();
        CompletableFuture.allOf(ends.toArray(CompletableFuture[]::new)).get();
        long last = 0;
        for (final CompletableFuture<Long> future : futures)
        {
            assertTrue(future.get() > last);
            last = future.get();
        }
    }

    @Test
    void aClosedLogRefusesAndTheNodeGoesOn() throws Exception
    {
        log.close();
        assertInstanceOf(IllegalStateException.class, failureOf(append()));
        for (int i = 0; i < 10; i++)
        {
            // It looks a few times more.
            CompletableFuture.runAsync(() -> {}, loop).get();
        }
        final long tasks = loop.getTaskCount();
        for (int i = 0; i < 100; i++)
        {
            assertTrue(node.append(new byte[8]).get() > 0);
        }
        assertEquals(tasks, loop.getTaskCount(), "the loop is still woken");
        try (OrderedLog another = LoopLog.on(node, loop))
        {
            assertTrue(another.append(new byte[8]).get() > 0);
        }
    }

    @Test
    void itWorksIfTheMediaDriverHasItsOwnThread() throws Exception
    {
        final NodeSetup config = Setups.of(
            0, TestCluster.membersOn(TestCluster.freePorts(1)), directory.resolve("another"));
        try (SynodNode another = Nodes.start(config.with(NodeOptions.SEGMENT_LENGTH, 4 << 20)
            .with(NodeOptions.DRIVER_MODE, DriverMode.SHARED)))
        {
            try (OrderedLog unwoken = LoopLog.on(another, loop))
            {
                assertTrue(unwoken.append(new byte[8]).get() > 0);
            }
            assertTrue(another.append(new byte[8]).get() > 0, "the node goes on");
        }
    }

    @Test
    void theNodeClosesItAlsoIfTheLoopDoesIt() throws Exception
    {
        append().thenRun(node::close).get();
        assertInstanceOf(IllegalStateException.class, failureOf(append()));
        assertThrows(IllegalStateException.class, () -> LoopLog.on(node, loop));
    }

    @Test
    void itCanBeClosedBehindItsLoop() throws Exception
    {
        loop.shutdownNow();
        assertTrue(loop.awaitTermination(30, TimeUnit.SECONDS));
        final CompletableFuture<Long> left = append();
        final CompletableFuture<Long> callback = left.thenApply(sequence -> sequence);
        log.close();
        assertTrue(callback.getNow(0L) > 0);
    }

    private static Throwable failureOf(final CompletableFuture<Long> future)
    {
        return assertThrows(ExecutionException.class, future::get).getCause();
    }
}
