// SPDX-License-Identifier: Apache-2.0
package io.synod.node;

import java.lang.management.ManagementFactory;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.function.UnaryOperator;

import org.agrona.LangUtil;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

import io.synod.Codec;
import io.synod.DecodingException;
import io.synod.Listener;
import io.synod.LogTruncatedException;
import io.synod.Message;
import io.synod.ReplicatedStateMachine;
import io.synod.Start;
import io.synod.StateMachineFault;
import io.synod.SynodException;
import io.synod.failure.Reason;
import io.synod.retention.RetentionConfig;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

@Tag("slow")
final class ListenerTest
{
    private final List<String> heard = new CopyOnWriteArrayList<>();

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

    private void hear(final Message<String> message)
    {
        heard.add(message.value());
    }

    @ParameterizedTest
    @EnumSource
    void hearsOldAndNewCommandsAndEndsWithItsLog(final Bus.Side side) throws Exception
    {
        bus.append("a", "b");
        final Listener listener = bus.log(side).listen(Start.beginning(), Codec.utf8(), this::hear);
        assertTrue(listener.awaitHandled(2, Bus.LONG));
        assertFalse(listener.awaitHandled(3, Duration.ofMillis(10)));
        assertTrue(listener.awaitHandled(bus.append("c"), Duration.ofSeconds(Long.MAX_VALUE)));
        assertEquals(List.of("a", "b", "c"), heard);
        assertEquals(4, listener.nextSequence());
        TestCluster.await("served", listener::isServed);

        bus.log(side).close();

        assertNull(Bus.get(listener.completion()));
        assertFalse(listener.isServed());
        assertEquals(Reason.CLOSED,
            assertThrows(SynodException.class, () -> listener.awaitHandled(4, Bus.LONG)).reason());
    }

    @ParameterizedTest
    @EnumSource
    void aNamedListenerStopsAtWhatItsHandlerThrowsAndResumesThere(final Bus.Side side) throws Exception
    {
        bus.append("a", "b", "c", "d", "e");
        final List<Throwable> failures = List.of(new IllegalArgumentException("bad"), new StackOverflowError(),
            new SynodException(Reason.CLOSED, "other"), new InterruptedException());
        for (int i = 0; i < failures.size(); i++)
        {
            final Throwable failure = failures.get(i);
            final long failing = i + 2L;
            final Listener listener = bus.log(side).listen("billing", Start.beginning(), Codec.utf8(), message ->
            {
                if (message.sequence() == failing)
                {
                    LangUtil.rethrowUnchecked(failure);
                }
                hear(message);
            });
            assertSame(failure, Bus.failureOf(listener.completion()));
            assertEquals(failing, listener.nextSequence());
            assertSame(failure,
                assertThrows(SynodException.class, () -> listener.awaitHandled(failing, Bus.LONG)).getCause());
            // On a busy machine, closing may give up before the leader has saved the position.
            assertEquals(List.of("a", "b", "c", "d").subList(0, i + 1), heard.stream().distinct().toList());
        }
        try (Listener listener = bus.log(side).listen("billing", Start.beginning(), Codec.utf8(), this::hear))
        {
            assertTrue(listener.awaitHandled(5, Bus.LONG));
        }
        assertEquals(List.of("a", "b", "c", "d", "e"), heard.stream().distinct().toList());
    }

    @ParameterizedTest
    @EnumSource
    void anIdleNamedListenerSavesItsPosition(final Bus.Side side) throws Exception
    {
        try (Listener listener = bus.log(side).listen("billing", Start.beginning(), Codec.utf8(), this::hear))
        {
            assertTrue(listener.awaitHandled(bus.append("a"), Bus.LONG));
            assertTrue(listener.awaitHandled(bus.append("b"), Bus.LONG));
            TestCluster.await("saved", () -> savedPosition() == 3);
        }
        heard.clear();
        try (Listener listener = bus.log(side).listen("billing", Start.beginning(), Codec.utf8(), this::hear))
        {
            assertTrue(listener.awaitHandled(2, Bus.LONG), "passed before it started");
            assertTrue(listener.awaitHandled(bus.append("c"), Bus.LONG));
        }
        assertEquals(List.of("c"), heard);
    }

    private long savedPosition()
    {
        return assertDoesNotThrow(() -> bus.node.admin().subscriptions(Bus.LONG)).orElseThrow().get(0).nextSequence();
    }

    @ParameterizedTest
    @EnumSource
    void stopsAtACommandThatCannotBeDecoded(final Bus.Side side) throws Exception
    {
        bus.append("a");
        Bus.get(bus.node.append(new byte[] { -1 }));
        bus.append("c");

        final Listener listener = bus.log(side).listen(Start.beginning(), Codec.utf8(), this::hear);

        assertEquals(2, assertInstanceOf(DecodingException.class, Bus.failureOf(listener.completion())).sequence());
        assertEquals(List.of("a"), heard);
    }

    @ParameterizedTest
    @EnumSource
    void aHandlerMayCloseItsListenerButNotWaitForIt(final Bus.Side side) throws Exception
    {
        final long last = bus.fill(1000, 1);
        final CompletableFuture<Listener> own = new CompletableFuture<>();
        final Listener listener = bus.log(side).listen("once", Start.beginning(), Codec.utf8(), message ->
        {
            hear(message);
            Thread.currentThread().interrupt();
            if (message.sequence() == 100)
            {
                assertTrue(Thread.interrupted());
                assertEquals(Reason.MISUSE,
                    assertThrows(SynodException.class, () -> own.join().awaitHandled(last, Bus.LONG)).reason());
                own.join().close();
            }
        });
        own.complete(listener);

        assertNull(Bus.get(listener.completion()));
        assertEquals(100, heard.size());
        assertEquals(101, listener.nextSequence());
    }

    @ParameterizedTest
    @EnumSource
    void closeWaitsForTheCurrentCommandOnlyAndABlockedHandlerDelaysNobody(final Bus.Side side) throws Exception
    {
        bus.fill(1000, 1);
        final CountDownLatch release = new CountDownLatch(1);
        final Listener blocked = bus.log(side).listen(Start.beginning(), Codec.utf8(), message ->
        {
            hear(message);
            if (message.sequence() == 100)
            {
                TestCluster.await(release);
            }
        });
        try (Listener other = bus.log(side).listen(Start.beginning(), Bus.IGNORE))
        {
            assertTrue(blocked.awaitHandled(99, Bus.LONG));
            TestCluster.await("blocked", () -> heard.size() == 100);
            assertTrue(other.awaitHandled(bus.append("later"), Bus.LONG));
            final Thread closer = new Thread(blocked::close);
            closer.start();
            TestCluster.await("it waits", () -> closer.getState() == Thread.State.TIMED_WAITING);
            assertFalse(blocked.completion().isDone());
            release.countDown();
            closer.join();
        }
        finally
        {
            release.countDown();
        }
        assertTrue(blocked.completion().isDone());
        assertEquals(100, heard.size());
    }

    @Test
    void aHandlerMayCloseItsClient() throws Exception
    {
        bus.append("a");
        final Listener listener = bus.client.listen("last", Start.beginning(), Codec.utf8(), any -> bus.client.close());

        assertNull(Bus.get(listener.completion()));
    }

    @Test
    void reportsTheFaultThatStopsItsNode() throws Exception
    {
        final ReplicatedStateMachine failing = (command, reply) ->
        {
            throw new IllegalArgumentException("cannot read this command");
        };
        try (Bus other = new Bus(directory.resolve("other"), failing, UnaryOperator.identity()))
        {
            final Listener listener = other.node.listen(Start.beginning(), Bus.IGNORE);
            // The fault may stop the node before it acknowledges the command.
            final CompletableFuture<Long> unused = other.node.append(new byte[1]);

            final SynodException failure = assertInstanceOf(SynodException.class, Bus.failureOf(listener.completion()));
            assertEquals(Reason.FAULTED, failure.reason());
            assertInstanceOf(StateMachineFault.class, failure.getCause());
        }
    }

    @Test
    void reportsTruncation() throws Exception
    {
        final int length = 4 << 20;
        try (Bus other = new Bus(directory.resolve("other"), null,
            config -> config.with(Setups.retention(new RetentionConfig(length, RetentionConfig.ALL, length)))))
        {
            while (Statuses.of(other.node.admin()).get(0).log.firstSequence() <= 1)
            {
                other.fill(100, 30_000);
            }
            for (final Bus.Side side : Bus.Side.values())
            {
                final Listener late = other.log(side).listen(Start.beginning(), Bus.IGNORE);
                assertEquals(1,
                    assertInstanceOf(LogTruncatedException.class, Bus.failureOf(late.completion())).wantedSequence());
                try (Listener oldest = other.log(side).listen(Start.oldest(), Bus.IGNORE))
                {
                    // Retention may overtake it, which is a gap too.
                    TestCluster.await("reading", () -> oldest.nextSequence() > 1);
                }
            }
        }
    }

    @ParameterizedTest
    @EnumSource
    void allocatesNothingPerCommand(final Bus.Side side) throws Exception
    {
        final int count = 50_000;
        final long last = bus.fill(2 * count, 8);
        final com.sun.management.ThreadMXBean threads =
            (com.sun.management.ThreadMXBean)ManagementFactory.getThreadMXBean();
        final long[] allocated = new long[2];
        try (Listener listener = bus.log(side).listen(Start.beginning(), (sequence, time, id, buffer, offset, length) ->
        {
            if (sequence % count == 0)
            {
                allocated[(int)(sequence / count) - 1] = threads.getCurrentThreadAllocatedBytes();
            }
        }))
        {
            assertTrue(listener.awaitHandled(last, Bus.LONG));
        }
        // The smallest object has 16 bytes.
        assertTrue(allocated[1] - allocated[0] < 16L * count, () -> allocated[1] - allocated[0] + " bytes");
    }
}
