// SPDX-License-Identifier: Apache-2.0
package io.synod.node;

import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.UnaryOperator;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.api.io.TempDir;

import io.synod.Codec;
import io.synod.CommandHandler;
import io.synod.DecodingException;
import io.synod.Listener;
import io.synod.LogTruncatedException;
import io.synod.Message;
import io.synod.OrderedLog;
import io.synod.Start;
import io.synod.Subscription;
import io.synod.SynodException;
import io.synod.client.logs.Starts;
import io.synod.failure.Reason;
import io.synod.retention.RetentionConfig;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** Start positions and typed commands, on real members and clients. */
@Timeout(value = 3, threadMode = Timeout.ThreadMode.SEPARATE_THREAD, unit = TimeUnit.MINUTES)
@Tag("once")
@Tag("slow")
final class StartPositionsTest
{
    private static final int SEGMENT_LENGTH = 4 << 20;
    private static final String SKIPPED = "starts without commands 1 to ";

    @TempDir
    private Path directory;

    private final List<Message<byte[]>> read = new ArrayList<>();
    private final CommandHandler handler = Codec.bytes().handler(read::add);

    private static SynodClient connect(final TestCluster cluster)
    {
        return SynodClient.builder(cluster.members()).connect();
    }

    private static long append(final OrderedLog log) throws Exception
    {
        return log.append("order", Codec.utf8()).get();
    }

    /** Reads one command, and closes the subscription. */
    private Message<byte[]> first(final Subscription subscription)
    {
        read.clear();
        try (subscription)
        {
            TestCluster.await("a command", () -> subscription.poll(1) == 1);
        }
        assertEquals(1, read.size());
        return read.get(0);
    }

    private long firstFrom(final OrderedLog log, final Start start)
    {
        return first(log.subscribe(start, handler)).sequence();
    }

    private static void assertFails(final Reason reason, final Executable call)
    {
        assertEquals(reason, assertThrows(SynodException.class, call).reason());
    }

    @Test
    void nowAndTimesOnEachMemberAndOnAClient() throws Exception
    {
        try (TestCluster cluster = new TestCluster(directory, 3, null); SynodClient client = connect(cluster))
        {
            for (final OrderedLog log : List.of(cluster.node(0), cluster.node(1), cluster.node(2), client))
            {
                final long before = append(client);
                final Subscription now = log.subscribe(Start.now(), handler);
                assertEquals(before + 1, append(client), "appended before the first poll");
                final Message<byte[]> second = first(now);
                assertEquals(before + 1, second.sequence());

                append(client);
                assertEquals(before + 1, firstFrom(log, Start.time(second.time())));
                assertEquals(before + 2, firstFrom(log, Start.time(second.time().plusNanos(1))));
                assertEquals(1, firstFrom(log, Start.time(Instant.MIN)));
            }

            final Instant last = first(client.subscribe(Start.sequence(12), handler)).time();
            for (int id = 0; id < 3; id++)
            {
                assertEquals(12, firstFrom(cluster.node(id), Start.sequence(12)));
            }
            final int leader = cluster.leader();
            cluster.stop(leader);
            try (Subscription now = client.subscribe(Start.now(), handler))
            {
                assertEquals(13, now.nextSequence(), "asked during a failover");
            }
            cluster.stop((leader + 1) % 3);
            final SynodNode alone = cluster.node((leader + 2) % 3);
            try (Subscription since = client.subscribe(Start.time(last), handler))
            {
                assertEquals(12, since.nextSequence(), "found without a leader, and without reading the log");
            }
            final Starts impatient = new Starts(alone, alone.starts().access(), 0, Duration.ofMillis(300));
            assertTrue(assertThrows(SynodException.class, () -> impatient.subscribe(Start.now(), handler))
                .isRetrySafe());
        }
    }

    @Test
    void aFutureTimeDeliversNothingEarlier() throws Exception
    {
        try (TestCluster cluster = new TestCluster(directory, 1, null))
        {
            final SynodNode node = cluster.node(0);
            final Instant soon = Instant.now().plusMillis(300);
            try (Subscription never = node.subscribe(Start.time(Instant.MAX), handler);
                Subscription later = node.subscribe(Start.time(soon), handler))
            {
                while (later.poll(1, Duration.ofMillis(20)) == 0)
                {
                    append(node);
                }
                final long sequence = read.get(0).sequence();
                assertFalse(read.get(0).time().isBefore(soon));
                TestCluster.await("all are dropped", () -> never.poll(100) == 0 && never.nextSequence() > sequence);
                assertEquals(1, read.size());
                assertTrue(sequence == 1 || first(node.subscribe(Start.sequence(sequence - 1), handler)).time()
                    .isBefore(soon));
            }
        }
    }

    @Test
    void aListenerStartsAtATimeAndEndsWithItsLog() throws Exception
    {
        final Listener listener;
        try (TestCluster cluster = new TestCluster(directory, 1, null); SynodClient client = connect(cluster))
        {
            append(client);
            final Instant first = first(client.subscribe(Start.beginning(), handler)).time();
            read.clear();
            listener = client.listen(Start.time(first.plusNanos(1)), handler);
            assertTrue(listener.awaitHandled(append(client), Duration.ofMinutes(1)));
        }
        listener.completion().get();
        assertEquals(List.of(2L), read.stream().map(Message::sequence).toList());
    }

    @Test
    void aNameUsesTheStartOnlyOnce() throws Exception
    {
        try (TestCluster cluster = new TestCluster(directory, 1, null); SynodClient client = connect(cluster))
        {
            final SynodNode node = cluster.node(0);
            client.subscribe("empty", Start.now(), handler).close();
            for (int i = 0; i < 5; i++)
            {
                append(node);
            }
            assertEquals(1, first(client.subscribe("empty", Start.now(), handler)).sequence(), "it was never polled");

            final Start third = Start.time(first(node.subscribe(Start.sequence(3), handler)).time());
            final Subscription now = node.subscribe("now", Start.now(), handler);
            append(node);
            append(node);
            assertEquals(6, first(now).sequence());
            assertEquals(7, first(client.subscribe("now", Start.beginning(), handler)).sequence());
            assertEquals(3, first(client.subscribe("time", third, handler)).sequence());
            assertEquals(4, first(node.subscribe("time", Start.time(Instant.MAX), handler)).sequence());
            assertEquals(2, first(client.subscribe("sequence", Start.sequence(2), handler)).sequence());
            assertEquals(3, first(node.subscribe("sequence", Start.sequence(6), handler)).sequence());

            final Subscription ahead = client.subscribe("ahead", Start.sequence(9), handler);
            append(node);
            append(node);
            assertEquals(9, first(ahead).sequence());
            assertThrows(IllegalArgumentException.class, () -> client.subscribe("a b", Start.now(), handler));
        }
    }

    @Test
    void aNameKeepsAStartThatTheLogHasNotReached() throws Exception
    {
        try (TestCluster cluster = new TestCluster(directory, 1, null); SynodClient client = connect(cluster))
        {
            final SynodNode node = cluster.node(0);
            append(client);
            final Instant soon = Instant.now().plusSeconds(3).truncatedTo(ChronoUnit.MICROS);
            client.subscribe("sequence", Start.sequence(3), handler).close();
            node.listen("time", Start.time(soon), handler).close();
            append(client);
            append(client);
            assertEquals(3, first(node.subscribe("sequence", Start.beginning(), handler)).sequence());

            final Subscription resumed = client.subscribe("time", Start.beginning(), handler);
            TestCluster.await("the time has come", () -> Instant.now().isAfter(soon.plusMillis(100)));
            append(client);
            final Message<byte[]> message = first(resumed);
            assertFalse(message.time().isBefore(soon));
            assertEquals(firstFrom(node, Start.time(soon)), message.sequence());
        }
    }

    @Test
    void aNameKeepsTheBeginningIfItIsClosedAtOnce() throws Exception
    {
        try (TestCluster cluster = new TestCluster(directory, 1, null);
            SynodClient client = NamedSubscriptionTest.patientClient(cluster))
        {
            append(client);
            client.subscribe("polled", Start.beginning(), handler).close();
            client.listen("listening", Start.beginning(), (sequence, timeNs, session, buffer, offset, length) ->
            {
                throw new IllegalStateException("the command is not handled");
            }).close();
            for (final String name : List.of("polled", "listening"))
            {
                final Subscription again = client.subscribe(name, Start.now(), handler);
                append(client);
                assertEquals(1, first(again).sequence(), name);
            }
        }
    }

    @Test
    void theOldestFollowsTruncationButTheBeginningAndAGapFail() throws Exception
    {
        final RetentionConfig none = new RetentionConfig(0, RetentionConfig.ALL, SEGMENT_LENGTH, 0);
        final UnaryOperator<NodeSetup> setup =
            config -> config.with(NodeOptions.SEGMENT_LENGTH, SEGMENT_LENGTH).with(Setups.retention(none));
        try (TestCluster cluster = new TestCluster(directory, 1, null, setup); SynodClient client = connect(cluster);
            LoggedLines logged = new LoggedLines())
        {
            final SynodNode node = cluster.node(0);
            client.subscribe("early", Start.now(), handler).close();
            append(node);
            final Subscription slow = node.subscribe(Start.oldest(), handler);
            TestCluster.await("the first command", () -> slow.poll(1) == 1);
            assertEquals(0, logged.count(SKIPPED), "no command is missing yet");
            while (firstFrom(node, Start.oldest()) <= 2)
            {
                CompletableFuture<Long> last = null;
                for (int i = 0; i < 100; i++)
                {
                    last = node.append(new byte[10_000]);
                }
                last.get();
            }
            final long oldest = assertThrows(LogTruncatedException.class, () -> slow.poll(1)).firstSequence();

            for (final OrderedLog log : List.of(node, client))
            {
                final long warnings = logged.count(SKIPPED);
                final long sequence = firstFrom(log, Start.oldest());
                assertTrue(logged.count(SKIPPED) > warnings);
                assertTrue(sequence >= oldest);
                assertThrows(LogTruncatedException.class, () -> firstFrom(node, Start.sequence(sequence - 1)));
                assertThrows(LogTruncatedException.class, () -> firstFrom(log, Start.time(Instant.EPOCH)));
                assertTrue(firstFrom(log.allowGaps(gap -> {}), Start.time(Instant.EPOCH)) >= oldest);
                for (final Start start : List.of(Start.now(), Start.beginning()))
                {
                    assertThrows(LogTruncatedException.class, () -> first(log.subscribe("early", start, handler)));
                }
            }
            assertThrows(
                LogTruncatedException.class, () -> first(client.subscribe("old", Start.time(Instant.EPOCH), handler)));
            for (final OrderedLog log : List.of(node, client))
            {
                final String name = log.getClass().getSimpleName();
                assertThrows(LogTruncatedException.class, () -> first(log.subscribe(name, Start.beginning(), handler)));
                assertThrows(LogTruncatedException.class, () -> first(log.subscribe(name, 1, handler)));
                assertTrue(first(log.subscribe(name, Start.oldest(), handler)).sequence() >= oldest);
                assertTrue(logged.count("the subscription '" + name + "' " + SKIPPED) > 0);
                assertThrows(LogTruncatedException.class, () -> firstFrom(log, Start.beginning()));
            }
        }
    }

    @Test
    void aLookupEndsWithAnInterruptACloseOrItsTimeout() throws Exception
    {
        final SynodClient client = SynodClient.builder(TestCluster.membersOn(TestCluster.freePorts(1))).connect();
        try (client)
        {
            final Starts impatient = new Starts(client, client.starts().access(), 0, Duration.ofMillis(100));
            assertFails(Reason.UNREACHABLE, () -> impatient.subscribe("a", Start.now(), handler));

            assertEquals(Reason.INTERRUPTED, reasonAfter(client, waiter ->
            {
                waiter.interrupt();
                return true;
            }));
            assertEquals(Reason.CLOSED, reasonAfter(client, waiter ->
            {
                client.close();
                return false;
            }));
        }
    }

    /** {@code action} gets the thread that waits in a lookup, and returns whether that must end up interrupted. */
    private Reason reasonAfter(final OrderedLog log, final Function<Thread, Boolean> action) throws Exception
    {
        final boolean[] isInterrupted = new boolean[1];
        final FutureTask<Reason> lookup = new FutureTask<>(() ->
        {
            final Reason reason =
                assertThrows(SynodException.class, () -> log.subscribe(Start.now(), handler)).reason();
            isInterrupted[0] = Thread.interrupted();
            return reason;
        });
        final Thread waiter = new Thread(lookup);
        waiter.start();
        TestCluster.await("the lookup waits", () -> waiter.getState() == Thread.State.TIMED_WAITING);
        final boolean staysInterrupted = action.apply(waiter);
        final Reason reason = lookup.get();
        assertEquals(staysInterrupted, isInterrupted[0]);
        return reason;
    }

    @Test
    void anUndecodableCommandStopsASubscriptionUntilTheApplicationPassesIt() throws Exception
    {
        try (TestCluster cluster = new TestCluster(directory, 1, null); SynodClient client = connect(cluster))
        {
            final byte[] malformed = {(byte)0xC3};
            client.append("gr\u00FC\u00DF", Codec.utf8()).get();
            client.append(malformed).get();
            client.append("last", Codec.utf8()).get();
            for (final OrderedLog log : List.of(cluster.node(0), client))
            {
                final String name = log.getClass().getSimpleName();
                final List<Object> seen = new ArrayList<>();
                try (Subscription strict =
                    log.subscribe(name, Start.beginning(), Codec.utf8().handler(m -> seen.add(m.value()))))
                {
                    for (int i = 0; i < 2; i++)
                    {
                        final DecodingException failure = assertThrows(DecodingException.class,
                            () -> TestCluster.await("the failure", () -> strict.poll(10) < 0));
                        assertEquals(2, failure.sequence());
                        assertArrayEquals(malformed, failure.command());
                        assertEquals(2, strict.nextSequence());
                    }
                    assertTrue(strict.savePosition(Duration.ofMinutes(1)));
                }
                try (Subscription lenient = log.subscribe(name, Start.beginning(),
                    Codec.utf8().handler(m -> seen.add(m.value()), failure -> seen.add(failure.sequence()))))
                {
                    TestCluster.await("the rest", () -> lenient.poll(10) >= 0 && lenient.nextSequence() == 4);
                }
                assertEquals(List.of("gr\u00FC\u00DF", 2L, "last"), seen);
            }
        }
    }
}
