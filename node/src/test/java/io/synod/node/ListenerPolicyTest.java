// SPDX-License-Identifier: Apache-2.0
package io.synod.node;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.atomic.AtomicBoolean;

import org.agrona.LangUtil;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

import io.synod.Codec;
import io.synod.DeadLetter;
import io.synod.ErrorPolicy;
import io.synod.Listener;
import io.synod.ListenerStatus;
import io.synod.ListenerStatus.State;
import io.synod.Message;
import io.synod.Start;
import io.synod.SynodException;
import io.synod.failure.Reason;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** The error policy of a log's listener. The log is: "a", "bad", "c", a command that is not UTF-8, and "e". */
@Tag("slow")
final class ListenerPolicyTest
{
    private static final Duration MOMENT = Duration.ofMillis(1);
    private static final byte[] NOT_UTF8 = { -1 };

    private static Bus bus;

    private final List<String> heard = new CopyOnWriteArrayList<>();
    private final RuntimeException failure = new IllegalArgumentException("bad order");
    private final AtomicBoolean isFixed = new AtomicBoolean();

    @BeforeAll
    static void start(@TempDir final Path directory) throws Exception
    {
        bus = new Bus(directory);
        bus.append("a", "bad", "c");
        Bus.get(bus.node.append(NOT_UTF8));
        bus.append("e");
    }

    @AfterAll
    static void stop()
    {
        bus.close();
    }

    private void hear(final Message<String> message)
    {
        heard.add(message.value());
        if (message.value().equals("bad") && !isFixed.get())
        {
            throw failure;
        }
    }

    private Listener listen(final Bus.Side side, final ErrorPolicy policy)
    {
        return bus.log(side).listen(Start.beginning(), Codec.utf8(), policy.withBackoff(MOMENT, MOMENT), this::hear);
    }

    @ParameterizedTest
    @EnumSource
    void skipsAfterItsRetries(final Bus.Side side) throws Exception
    {
        try (Listener listener = listen(side, ErrorPolicy.skip().withRetries(2)))
        {
            assertTrue(listener.awaitHandled(5, Bus.LONG));
            assertEquals(List.of("a", "bad", "bad", "bad", "c", "e"), heard);
            assertEquals(new ListenerStatus(State.RUNNING, Optional.empty(), List.of(), 4, 2, 0, 0), listener.status());
        }
    }

    @ParameterizedTest
    @EnumSource
    void stopsAfterItsRetries(final Bus.Side side)
    {
        final Listener listener = listen(side, ErrorPolicy.stop().withRetries(1).confinedToPartition());

        assertSame(failure, Bus.failureOf(listener.completion()));
        assertEquals(List.of("a", "bad", "bad"), heard);
        assertEquals(2, listener.nextSequence());
        assertEquals(new ListenerStatus(State.FAILED, Optional.of(failure),
            List.of(new ListenerStatus.Failure(0, 2, 2, true, failure.toString())), 1, 0, 0, 0), listener.status());
        assertFalse(listener.status().isHealthy());
    }

    @ParameterizedTest
    @EnumSource
    void retriesUntilTheHandlerSucceeds(final Bus.Side side) throws Exception
    {
        try (Listener listener = listen(side, ErrorPolicy.retry()))
        {
            TestCluster.await("retried", () -> listener.status().retries() > 3);
            assertEquals(State.RETRYING, listener.status().state());
            assertTrue(listener.status().isHealthy());
            assertFalse(listener.awaitHandled(2, Duration.ZERO));
            isFixed.set(true);
            assertTrue(listener.awaitHandled(3, Bus.LONG));
            assertEquals(List.of("a", "bad", "c"), heard.stream().distinct().toList());
        }
    }

    @ParameterizedTest
    @EnumSource
    void aCloseEndsTheBackoffAndKeepsThePosition(final Bus.Side side) throws Exception
    {
        final Duration day = Duration.ofDays(1);
        final ErrorPolicy patient = ErrorPolicy.skip().withRetries(1).withBackoff(day, day);
        final Listener first = bus.log(side).listen("n" + side, Start.beginning(), Codec.utf8(), patient, this::hear);
        TestCluster.await("failed", () -> first.status().state() == State.RETRYING);
        first.close();
        assertNull(Bus.get(first.completion()));
        assertEquals(List.of(State.CLOSED, 2L), List.of(first.status().state(), first.nextSequence()));

        isFixed.set(true);
        heard.clear();
        try (Listener next = bus.log(side).listen("n" + side, Start.beginning(), Codec.utf8(), patient, this::hear))
        {
            assertTrue(next.awaitHandled(3, Bus.LONG));
        }
        assertTrue(heard.contains("bad"), heard::toString);
    }

    @ParameterizedTest
    @EnumSource
    void passesACommandOnlyAfterItsDeadLetterIsStored(final Bus.Side side) throws Exception
    {
        final BlockingQueue<DeadLetter> letters = new LinkedBlockingQueue<>();
        final CompletableFuture<Void> stored = new CompletableFuture<>();
        final AtomicBoolean isAvailable = new AtomicBoolean();
        try (Listener listener = listen(side, ErrorPolicy.deadLetter(letter ->
        {
            if (!isAvailable.getAndSet(true))
            {
                throw new SynodException(Reason.TIMED_OUT, "no leader");
            }
            letters.add(letter);
            return stored;
        })))
        {
            final DeadLetter first = letters.take();
            assertFalse(listener.awaitHandled(2, Duration.ofMillis(20)));
            stored.complete(null);
            assertTrue(listener.awaitHandled(5, Bus.LONG));

            assertEquals(List.of("@default", OptionalInt.empty(), 2L, 1, false, failure), List.of(first.source(),
                first.partition(), first.sequence(), first.attempts(), first.isUndecodable(), first.cause()));
            final DeadLetter second = letters.remove();
            assertTrue(second.isUndecodable());
            assertArrayEquals(NOT_UTF8, second.command());
            assertEquals(List.of("a", "bad", "c", "e"), heard);
            assertEquals(List.of(2L, 0), List.of(listener.status().deadLetters(), letters.size()));
        }
    }

    @Test
    void stopsIfTheDeadLetterIsRejected()
    {
        final Listener listener = listen(Bus.Side.CLIENT,
            ErrorPolicy.deadLetter(letter -> CompletableFuture.failedFuture(new IllegalStateException("no table"))));

        final String message = Bus.failureOf(listener.completion()).getMessage();
        assertTrue(message.contains("dead letter of command 2") && message.contains("no table") &&
            message.contains("bad order"), message);
        assertEquals(2, listener.nextSequence());
    }

    @Test
    void neverSkipsForAFailureThatIsNotTheCommandsFault()
    {
        for (final Throwable fatal : List.of(new StackOverflowError(), new InterruptedException(),
            new IllegalStateException(new InterruptedException()), new SynodException(Reason.CLOSED, "closed")))
        {
            final Listener listener = bus.client.listen(
                Start.beginning(), Codec.utf8(), ErrorPolicy.skip(), message -> LangUtil.rethrowUnchecked(fatal));
            assertSame(fatal, Bus.failureOf(listener.completion()));
            assertEquals(1, listener.nextSequence());
        }
    }
}
