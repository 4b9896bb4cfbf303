// SPDX-License-Identifier: Apache-2.0
package io.synod.node;

import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;

import org.agrona.concurrent.YieldingIdleStrategy;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

import io.synod.Appender;
import io.synod.Codec;
import io.synod.Listener;
import io.synod.OrderedLog;
import io.synod.Start;
import io.synod.Subscription;
import io.synod.SynodException;
import io.synod.failure.Reason;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

final class BlockingPollTest
{
    private static final Duration FOREVER = Duration.ofSeconds(Long.MAX_VALUE);

    @TempDir
    private Path directory;
    private Bus bus;

    @BeforeEach
    void start()
    {
        bus = new Bus(directory);
    }

    @AfterEach
    void stop()
    {
        bus.close();
    }

    /** Starts a blocking poll on another thread, and waits until that thread has begun to wait. */
    private static Thread waitIn(final FutureTask<?> poll)
    {
        final Thread thread = new Thread(poll);
        thread.start();
        TestCluster.await("it waits", () ->
            Arrays.stream(thread.getStackTrace()).anyMatch(frame -> "await".equals(frame.getMethodName())));
        return thread;
    }

    private List<Subscription> subscribeInAllWays(final Bus.Side side)
    {
        final OrderedLog log = bus.log(side);
        return List.of(
            log.subscribe(Start.beginning(), Bus.IGNORE), log.subscribe(Start.beginning(), Bus.IGNORE),
            log.subscribe("n", Start.beginning(), Bus.IGNORE));
    }

    @ParameterizedTest
    @EnumSource
    void aCommandWakesAllThatWait(final Bus.Side side) throws Exception
    {
        final List<FutureTask<Integer>> polls = new ArrayList<>();
        for (final Subscription subscription : subscribeInAllWays(side))
        {
            assertEquals(0, subscription.poll(1, Duration.ofMillis(20)));
            assertEquals(0, subscription.poll(1, Duration.ofSeconds(Long.MIN_VALUE)));
            assertThrows(IllegalArgumentException.class, () -> subscription.poll(0, FOREVER));
            polls.add(new FutureTask<>(() -> subscription.poll(1, FOREVER)));
        }
        polls.forEach(BlockingPollTest::waitIn);

        bus.append("a", "b");

        for (final FutureTask<Integer> poll : polls)
        {
            assertEquals(1, Bus.get(poll));
        }
    }

    @ParameterizedTest
    @EnumSource
    void anInterruptEndsTheWaitAndCloseEndsTheSubscription(final Bus.Side side)
    {
        for (final Subscription subscription : subscribeInAllWays(side))
        {
            final FutureTask<Integer> interrupted = new FutureTask<>(() -> subscription.poll(1, FOREVER));
            waitIn(interrupted).interrupt();
            assertInstanceOf(InterruptedException.class, Bus.failureOf(interrupted));
            assertFalse(subscription.isClosed());

            final FutureTask<Integer> closed = new FutureTask<>(() -> subscription.poll(1, FOREVER));
            waitIn(closed);
            subscription.close();
            assertEquals(Reason.CLOSED, assertInstanceOf(SynodException.class, Bus.failureOf(closed)).reason());
            assertTrue(subscription.isClosed());
        }
    }

    @ParameterizedTest
    @EnumSource
    void anInterruptedThreadCanOpenPollAndCloseEverything(final Bus.Side side) throws Exception
    {
        final long last = bus.fill(300, 30_000);
        Thread.currentThread().interrupt();
        try
        {
            try (Subscription subscription = bus.log(side).subscribe("n", Start.beginning(), Bus.IGNORE);
                Appender appender = bus.log(side).newAppender())
            {
                TestCluster.append(appender, 1, 1, TestCluster.NOBODY);
                TestCluster.await("read", () -> subscription.poll(100) >= 0 && subscription.nextSequence() > last);
            }
        }
        finally
        {
            assertTrue(Thread.interrupted(), "the interrupt is kept");
        }
    }

    @ParameterizedTest
    @EnumSource
    void interruptsAtAnyMomentDoNotDisturbOthers(final Bus.Side side) throws Exception
    {
        final OrderedLog log = bus.log(side);
        final AtomicLong heard = new AtomicLong();
        try (Listener bystander = log.listen(Start.beginning(),
            (sequence, timeNs, sessionId, buffer, offset, length) -> assertEquals(heard.incrementAndGet(), sequence)))
        {
            for (int round = 1; round <= 5; round++)
            {
                final CompletableFuture<Long> appended = log.append(new byte[1]);
                final FutureTask<Void> reader = new FutureTask<>(() -> readOne(log), null);
                final Thread thread = new Thread(reader);
                thread.start();
                final long[] dueNs = { System.nanoTime() };
                TestCluster.await("read despite interrupts", () ->
                {
                    if (System.nanoTime() - dueNs[0] >= 0)
                    {
                        thread.interrupt();
                        dueNs[0] = System.nanoTime() + 200_000;
                    }
                    YieldingIdleStrategy.INSTANCE.idle();
                    return reader.isDone();
                });
                Bus.get(reader);
                assertEquals(round, Bus.get(appended));
                assertTrue(bystander.awaitHandled(round, Bus.LONG));
            }
        }
        assertNull(bus.node.fault());
    }

    private static void readOne(final OrderedLog log)
    {
        try (Subscription subscription = log.subscribe(Start.beginning(), Bus.IGNORE))
        {
            TestCluster.await("a command", () -> subscription.poll(1) > 0);
        }
    }

    /** There are more virtual threads than carriers, so a wait that spins or pins would starve the others. */
    @ParameterizedTest
    @EnumSource
    void worksOnVirtualThreads(final Bus.Side side) throws Exception
    {
        Assumptions.assumeTrue(Runtime.version().feature() >= 21, "this JDK has no virtual threads");
        final ExecutorService threads =
            (ExecutorService)Executors.class.getMethod("newVirtualThreadPerTaskExecutor").invoke(null);
        final OrderedLog log = bus.log(side);
        final int count = Math.min(16, 2 * Runtime.getRuntime().availableProcessors() + 1);
        final CountDownLatch handling = new CountDownLatch(count);
        final CountDownLatch release = new CountDownLatch(1);
        final List<Future<?>> tasks = new ArrayList<>();
        try
        {
            for (int i = 0; i < count; i++)
            {
                final Subscription subscription =
                    Bus.get(threads.submit(() -> log.subscribe(Start.beginning(), (s, t, id, b, o, l) ->
                {
                    handling.countDown();
                    TestCluster.await(release);
                })));
                tasks.add(threads.submit(() -> subscription.poll(1, FOREVER)));
                tasks.add(threads.submit(() ->
                {
                    TestCluster.await(handling);
                    subscription.close();
                }));
            }
            assertTrue(Bus.get(threads.submit(() -> appendAndListen(log))));
            assertTrue(handling.await(Bus.LONG.toSeconds(), TimeUnit.SECONDS));
            assertTrue(Bus.get(threads.submit(() -> appendAndListen(log))), "while others wait in close");
        }
        finally
        {
            release.countDown();
            threads.shutdown();
        }
        for (final Future<?> task : tasks)
        {
            Bus.get(task);
        }
    }

    private static boolean appendAndListen(final OrderedLog log) throws Exception
    {
        final FlowRecorder<byte[]> flow = new FlowRecorder<>();
        log.publisher(Start.beginning(), Codec.bytes()).subscribe(flow);
        try (Listener listener = log.listen(Start.beginning(), Bus.IGNORE))
        {
            final long sequence = Bus.get(log.append(new byte[1]));
            Bus.get(flow.subscription).request(1);
            assertEquals(1, flow.next().sequence());
            Bus.get(flow.subscription).cancel();
            return listener.awaitHandled(sequence, Bus.LONG);
        }
    }
}
