// SPDX-License-Identifier: Apache-2.0
package io.synod.node;

import java.io.IOException;
import java.lang.management.BufferPoolMXBean;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;

import org.agrona.concurrent.IdleStrategy;
import org.agrona.concurrent.SleepingMillisIdleStrategy;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

import io.synod.Append;
import io.synod.Appender;
import io.synod.CommandHandler;
import io.synod.Listener;
import io.synod.OrderedLog;
import io.synod.Start;

import static io.synod.node.TestCluster.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** What listeners and appenders cost while they have nothing to do. */
@Tag("slow")
@Tag("once")
class IdleHandlesTest
{
    private static final int BURST = 4000;
    private static final int LENGTH = 1000;
    private static final long WITHOUT_TIMER_NS = TimeUnit.MILLISECONDS.toNanos(4);

    @TempDir
    private Path directory;
    private Bus bus;

    @BeforeEach
    void start()
    {
        bus = new Bus(directory, null,
            setup -> setup.with(NodeOptions.DRIVER_DIRECTORY, directory.resolve("driver").toString()));
    }

    @AfterEach
    void stop()
    {
        bus.close();
    }

    private long publish(final String subject, final int count) throws Exception
    {
        CompletableFuture<Long> last = null;
        for (int i = 0; i < count; i++)
        {
            last = bus.client.publish(Append.to(subject, new byte[LENGTH]));
        }
        return Bus.get(last);
    }

    private long streamsOfMember() throws IOException
    {
        try (Stream<Path> files = Files.list(directory.resolve("driver/publications")))
        {
            return files.count();
        }
    }

    private static long wakeUpsOf(final Set<Thread> threads)
    {
        return threads.stream()
            .mapToLong(thread -> ManagementFactory.getThreadMXBean().getThreadInfo(thread.getId()).getWaitedCount())
            .sum();
    }

    private static long directBytes()
    {
        return ManagementFactory.getPlatformMXBeans(BufferPoolMXBean.class).stream()
            .filter(pool -> pool.getName().equals("direct")).mapToLong(BufferPoolMXBean::getMemoryUsed).sum();
    }

    @ParameterizedTest
    @EnumSource
    void theThreadsOfIdleListenersDoNotWake(final Bus.Side side) throws Exception
    {
        final OrderedLog log = bus.log(side);
        final Set<Thread> threads = ConcurrentHashMap.newKeySet();
        final List<Listener> listeners = new ArrayList<>();
        for (final OrderedLog view : List.of(log, log, log, log.filter("a"), log.filter("a*")))
        {
            final CommandHandler handler =
                (sequence, timeNs, id, buffer, offset, length) -> threads.add(Thread.currentThread());
            listeners.add(view.listen(Start.beginning(), handler));
            listeners.add(view.listen("name" + listeners.size(), Start.beginning(), handler));
        }
        final long last = publish("a", 1);
        for (final Listener listener : listeners)
        {
            assertTrue(listener.awaitHandled(last, Bus.LONG));
        }
        assertEquals(listeners.size(), threads.size());

        final IdleStrategy longerThanAnyTimer = new SleepingMillisIdleStrategy(2500);
        await("the listeners sleep", () ->
        {
            final long before = wakeUpsOf(threads);
            longerThanAnyTimer.idle();
            return wakeUpsOf(threads) == before;
        });
        listeners.forEach(listener -> assertTrue(listener.isServed()));
    }

    @Test
    void filteredListenersShareAStreamThatASlowOneDoesNotHoldUp() throws Exception
    {
        final int count = 50;
        final CountDownLatch resume = new CountDownLatch(1);
        final AtomicInteger slowCount = new AtomicInteger();
        final Listener slow = bus.client.filter("bulk").listen(Start.beginning(), (sequence, timeNs, id, b, at, n) ->
        {
            await(resume);
            slowCount.incrementAndGet();
        });
        try
        {
            assertTrue(slow.awaitHandled(publish("other", 1), Bus.LONG));
            final long streams = streamsOfMember();
            final CountDownLatch handled = new CountDownLatch(count);
            for (int i = 0; i < count; i++)
            {
                bus.client.filter("item." + i)
                    .listen(Start.beginning(), (sequence, timeNs, id, buffer, offset, length) -> handled.countDown());
            }
            publish("bulk", 2 * BURST);
            for (int i = 0; i < count; i++)
            {
                publish("item." + i, 1);
            }
            await(handled);
            assertTrue(streamsOfMember() <= streams, streamsOfMember() + " streams, after " + streams);
        }
        finally
        {
            resume.countDown();
        }
        assertTrue(slow.awaitCaughtUp(Bus.LONG));
        assertEquals(2 * BURST, slowCount.get());
    }

    /** A busy machine delays some rounds, but a timer would delay all of them. */
    @ParameterizedTest
    @EnumSource
    void openingCatchingUpAndClosingWaitsForNoTimer(final Bus.Side side) throws Exception
    {
        publish("a", 1);
        for (final OrderedLog log : List.of(bus.log(side), bus.log(side).filter("b")))
        {
            long leastNs = Long.MAX_VALUE;
            for (int round = 0; round < 2000 && leastNs >= WITHOUT_TIMER_NS; round++)
            {
                final long startNs = System.nanoTime();
                try (Listener listener = log.listen(Start.now(), Bus.IGNORE))
                {
                    assertTrue(listener.awaitCaughtUp(Bus.LONG));
                }
                leastNs = Math.min(leastNs, System.nanoTime() - startNs);
            }
            assertTrue(leastNs < WITHOUT_TIMER_NS, "the fastest round took " + leastNs + " ns");
        }
    }

    @Test
    void idleAndClosedAppendersFreeTheirMemory() throws Exception
    {
        publish("a", 1);
        final long before = heapBytes() + directBytes();
        final List<Appender> appenders = Stream.generate(this::appendBurst).limit(8).toList();
        appenders.subList(0, 4).forEach(Appender::close);

        final IdleStrategy betweenCollections = new SleepingMillisIdleStrategy(500);
        await("the appenders free their buffers", () ->
        {
            betweenCollections.idle();
            return heapBytes() + directBytes() - before < BURST * LENGTH;
        });
        appenders.forEach(appender -> assertEquals(0, appender.inFlight()));
    }

    private static long heapBytes()
    {
        System.gc();
        return ManagementFactory.getMemoryMXBean().getHeapMemoryUsage().getUsed();
    }

    private Appender appendBurst()
    {
        final Appender appender = bus.client.newAppender();
        final UnsafeBuffer command = new UnsafeBuffer(new byte[LENGTH]);
        final AtomicInteger offered = new AtomicInteger();
        await("the burst is acknowledged", () ->
        {
            while (offered.get() < BURST && appender.offer(command, 0, LENGTH) > 0)
            {
                offered.incrementAndGet();
            }
            appender.poll((requestId, sequence, durability) -> {});
            return offered.get() == BURST && appender.inFlight() == 0;
        });
        return appender;
    }
}
