// SPDX-License-Identifier: Apache-2.0
package io.synod.node;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Stream;

import org.agrona.CloseHelper;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.api.function.ThrowingConsumer;
import org.junit.jupiter.api.io.TempDir;

import io.synod.Appender;
import io.synod.Listener;
import io.synod.Start;
import io.synod.Subscription;
import io.synod.SynodException;
import io.synod.transport.driver.EndpointSuppliers;
import io.synod.transport.driver.LossyEndpoints;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

/** A virtual thread that gets no carrier thread delays no platform thread of the same client. */
@Tag("jdk25-quick")
@Tag("slow")
final class BusyCarriersTest
{
    private static final int ROUNDS = 10;
    private static final Duration PATIENCE = Duration.ofSeconds(10);

    @TempDir
    private Path directory;
    private ExecutorService virtual;
    private Bus bus;

    @BeforeEach
    void start() throws ReflectiveOperationException
    {
        assumeTrue(Runtime.version().feature() >= 25, "a virtual thread may keep its carrier on this JDK");
        virtual = (ExecutorService)Executors.class.getMethod("newVirtualThreadPerTaskExecutor").invoke(null);
        bus = new Bus(directory);
    }

    @AfterEach
    void stop()
    {
        if (virtual != null)
        {
            virtual.shutdownNow();
        }
        CloseHelper.close(bus);
    }

    private void whileCarriersAreBusy(final Executable action) throws Throwable
    {
        final int carriers = Runtime.getRuntime().availableProcessors();
        final CountDownLatch running = new CountDownLatch(carriers);
        final AtomicBoolean isOver = new AtomicBoolean();
        for (int i = 0; i < carriers; i++)
        {
            virtual.execute(() ->
            {
                running.countDown();
                while (!isOver.get())
                {
                    // Stands for a long computation. A yield would free the carrier.
                }
            });
        }
        try
        {
            assertTrue(running.await(Bus.LONG.toSeconds(), TimeUnit.SECONDS));
            action.execute();
        }
        finally
        {
            isOver.set(true);
        }
    }

    @Test
    void aWaitingVirtualThreadDoesNotHoldTheSharedStream() throws Throwable
    {
        final List<Subscription> all =
            Stream.generate(() -> bus.client.subscribe(Start.beginning(), Bus.IGNORE)).limit(3).toList();
        all.get(0).close();
        for (int round = 0; round < ROUNDS; round++)
        {
            final Future<Integer> waiting = virtual.submit(() -> all.get(1).poll(1, Bus.LONG));
            whileCarriersAreBusy(() ->
            {
                bus.append("command");
                assertEquals(1, all.get(2).poll(1, PATIENCE));
            });
            assertEquals(1, Bus.get(waiting));
        }
    }

    @Test
    void aSubscribingVirtualThreadDoesNotHoldTheTransport() throws Throwable
    {
        final Listener listener = bus.client.listen(Start.sequence(1), Bus.IGNORE);
        for (int round = 1; round <= ROUNDS; round++)
        {
            final long from = 1000L * round;
            final Future<Subscription> opening =
                virtual.submit(() -> bus.client.subscribe(Start.sequence(from), Bus.IGNORE));
            whileCarriersAreBusy(() -> assertTrue(listener.awaitHandled(bus.append("command"), PATIENCE)));
            assertEquals(from, Bus.get(opening).nextSequence());
        }
    }

    /** Whatever runs the transport may block, for example to reopen it. */
    @Test
    void aPollingVirtualThreadDoesNotRunTheTransport() throws Exception
    {
        final Set<Thread> senders = ConcurrentHashMap.newKeySet();
        LossyEndpoints.install(port -> () -> false, () ->
        {
            senders.add(Thread.currentThread());
            return false;
        });
        try (SynodClient client = SynodClient.builder(bus.cluster.members()).connect();
            Appender appender = client.newAppender())
        {
            Bus.get(virtual.submit(() -> TestCluster.append(appender, 1, ROUNDS, TestCluster.NOBODY)));
        }
        finally
        {
            EndpointSuppliers.DEFAULT.install();
        }
        assertFalse(senders.isEmpty());
        assertEquals(List.of(), senders.stream().filter(thread -> !thread.getName().startsWith("synod-")).toList());
    }

    @Test
    void aCommandAnInterruptOrACloseEndsTheWaitOfALoneVirtualThread() throws Exception
    {
        final Subscription only = bus.client.subscribe(Start.beginning(), Bus.IGNORE);
        final List<Object> results = new CopyOnWriteArrayList<>();
        final List<ThrowingConsumer<Thread>> events =
            List.of(thread -> bus.append("command"), Thread::interrupt, thread -> only.close());
        for (final ThrowingConsumer<Thread> event : events)
        {
            final CompletableFuture<Thread> started = new CompletableFuture<>();
            final Future<?> poll = virtual.submit(() ->
            {
                started.complete(Thread.currentThread());
                try
                {
                    results.add(only.poll(1, Duration.ofHours(1)));
                }
                catch (final InterruptedException | SynodException ex)
                {
                    results.add(ex.getClass());
                }
            });
            final Thread thread = Bus.get(started);
            TestCluster.await("it waits", () -> thread.getState() != Thread.State.RUNNABLE);
            assertDoesNotThrow(() -> event.accept(thread));
            Bus.get(poll);
        }
        assertEquals(List.of(1, InterruptedException.class, SynodException.class), results);
    }
}
