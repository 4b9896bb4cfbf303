// SPDX-License-Identifier: Apache-2.0
package io.synod.testing;

import java.lang.management.ManagementFactory;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

import com.sun.management.ThreadMXBean;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import io.synod.AckHandler;
import io.synod.Acknowledged;
import io.synod.Append;
import io.synod.Appender;
import io.synod.Codec;
import io.synod.CommandHandler;
import io.synod.ConflictException;
import io.synod.Listener;
import io.synod.LogOptions;
import io.synod.LogTruncatedException;
import io.synod.Message;
import io.synod.OrderedLog;
import io.synod.Start;
import io.synod.Subscription;
import io.synod.SynodException;
import io.synod.failure.Reason;
import io.synod.node.ClusterAdmin;
import io.synod.node.SynodClient;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** Subjects, filters and conditions on three members: through a node and a client, on the main log and a named one. */
@Tag("slow")
@Timeout(value = 2, unit = TimeUnit.MINUTES, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class SubjectsTest
{
    private static final Duration PATIENCE = Duration.ofSeconds(30);
    private static final Codec<String> TEXT = Codec.utf8();

    private static LocalCluster cluster;
    private static SynodClient client;
    private static SynodClient stranger;

    @BeforeAll
    static void start() throws Exception
    {
        cluster = LocalCluster.builder(3).namedLogs().start();
        client = cluster.newClient();
        stranger = cluster.newClient();
        client.logs().create("named", LogOptions.defaults()).get();
    }

    @AfterAll
    static void stop()
    {
        cluster.close();
    }

    private static OrderedLog log(final String kind)
    {
        return "node".equals(kind) ? cluster.node(0) : "client".equals(kind) ? client : client.log(kind);
    }

    private static long publish(final OrderedLog log, final String subject, final String value) throws Exception
    {
        return log.publish(Append.to(subject, value, TEXT)).get();
    }

    private static SynodException failureOf(final OrderedLog log, final Append append)
    {
        return (SynodException)assertThrows(ExecutionException.class, () -> log.publish(append).get()).getCause();
    }

    private static long winnerOver(final OrderedLog log, final Append append)
    {
        return assertInstanceOf(ConflictException.class, failureOf(log, append)).sequence();
    }

    /** Reads to the end of the log, and returns each command as subject=value. */
    private static List<String> read(final OrderedLog log, final Start start) throws Exception
    {
        final List<String> read = new ArrayList<>();
        try (Listener listener = log.listen(start, TEXT, each -> read.add(each.subject() + "=" + each.value())))
        {
            assertTrue(listener.awaitCaughtUp(PATIENCE));
            assertEquals(0, listener.lag().get());
        }
        return read;
    }

    @ParameterizedTest
    @ValueSource(strings = {"node", "client", "named"})
    void readersGetTheSubjectsThatTheyAskFor(final String kind) throws Exception
    {
        final OrderedLog log = log(kind);
        final String longest = "\u00e9".repeat(127) + "!";
        final String large = "x".repeat(500_000);
        final Start start = Start.sequence(publish(log, "a.1", "one"));
        log.append("plain", TEXT).get();
        log.publish(Append.all(List.of(Append.to("a.12", "", TEXT), Append.to(longest, "two", TEXT)))).get();
        publish(log, "b", large);

        assertEquals(List.of("a.1=one", "=plain", "a.12=", longest + "=two", "b=" + large), read(log, start));
        assertEquals(List.of("a.1=one"), read(log.filter("a.1"), start));
        assertEquals(List.of("a.1=one", "a.12=", "b=" + large), read(log.filter("b", "a.*"), start));
        assertEquals(4, read(log.filter("*"), start).size());
        assertEquals(List.of(), read(log.filter("a"), start));
        assertEquals(List.of(), read(log.filter("a.*"), Start.now()));
    }

    @Test
    void subscriptionsThatShareAStreamAllGetTheSubject() throws Exception
    {
        final List<String> read = new ArrayList<>();
        final long next = client.endSequence().get();
        final CommandHandler handler = TEXT.handler(each -> read.add(each.subject() + each.value().length()));
        try (Subscription one = client.subscribe(Start.sequence(next), handler); Subscription two =
            client.subscribe(Start.sequence(next), handler))
        {
            publish(client, "short", "1");
            publish(client, "long", "x".repeat(1_000_000));
            while (read.size() < 4)
            {
                one.poll(10, Duration.ofMillis(1));
                two.poll(10);
            }
        }
        assertEquals(List.of("long1000000", "long1000000", "short1", "short1"), read.stream().sorted().toList());
    }

    @ParameterizedTest
    @ValueSource(strings = {"node", "client", "named"})
    void aQuietSubjectKeepsItsSavedPositionAtTheEnd(final String kind) throws Exception
    {
        final OrderedLog log = log(kind);
        final List<Message<String>> read = new CopyOnWriteArrayList<>();
        final long last;
        try (Listener listener = log.filter("quiet").listen("quiet-" + kind, Start.now(), TEXT, read::add))
        {
            publish(log, "quiet", "only");
            for (int i = 0; i < 20_000; i++)
            {
                final Future<?> unused = log.publish(Append.to("busy", new byte[100]));
            }
            last = publish(log, "busy", "last");
            assertTrue(listener.awaitHandled(last, PATIENCE));
        }
        assertEquals(List.of("only"), read.stream().map(Message::value).toList());
        try (ClusterAdmin admin = "named".equals(kind) ? client.admin(kind) : client.admin())
        {
            assertEquals(List.of(last + 1), admin.subscriptions(PATIENCE).orElseThrow().stream()
                .filter(saved -> saved.name().equals("quiet-" + kind)).map(saved -> saved.nextSequence()).toList());
        }
        try (Subscription all = log.subscribe(Start.sequence(publish(log, "busy", "later")), TEXT.handler(read::add)))
        {
            all.poll(1, PATIENCE);
        }
        // The command before this position does not match the filter.
        publish(log, "quiet", "again");
        assertEquals(List.of("quiet=again"), read(log.filter("quiet"), Start.position(read.get(1).position(log))));
    }

    @ParameterizedTest
    @ValueSource(strings = {"node", "client", "named"})
    void aLoserLearnsTheWinnerAndIsNotInTheLog(final String kind) throws Exception
    {
        final OrderedLog log = log(kind);
        final long seen = publish(log, "x", "first");
        final long winner = log.publish(Append.to("x", "won", TEXT).unlessSubjectAfter(seen)).get();
        final Append y = Append.to("y", "y", TEXT);

        assertEquals(winner, winnerOver(log, Append.to("x", "lost", TEXT).unlessSubjectAfter(seen)));
        assertEquals(winner, winnerOver(log, y.unlessAnyAfter(seen)));
        final Append both = Append.all(List.of(y, Append.to("x", "", TEXT)));
        assertEquals(winner, winnerOver(log, both.unlessSubjectAfter(seen)));
        assertEquals(Reason.INVALID_POSITION, failureOf(log, y.unlessSubjectAfter(winner + 1)).reason());
        assertEquals(winner + 1, log.publish(Append.all(List.of(y, y)).unlessSubjectAfter(seen)).get());
        assertEquals(winner + 3, log.publish(Append.of(new byte[]{'z'}).unlessAnyAfter(winner + 2)).get());
        assertEquals(List.of("x=first", "x=won", "y=y", "y=y", "=z"), read(log, Start.sequence(seen)));
    }

    @ParameterizedTest
    @ValueSource(strings = {"node", "client", "named"})
    void aReaderTellsItsOwnCommands(final String kind) throws Exception
    {
        final OrderedLog log = log(kind);
        final long first = publish(log, "own", "mine");
        publish("named".equals(kind) ? stranger.log(kind) : stranger, "own", "theirs");
        final List<Boolean> areOwn = new ArrayList<>();
        try (Listener listener = log.listen(
            Start.sequence(first), TEXT, each -> areOwn.add(log.isOwn(each.sessionId()))))
        {
            assertTrue(listener.awaitCaughtUp(PATIENCE));
        }
        assertEquals(List.of(true, false), areOwn);
    }

    @Test
    void aBlockedListenerReportsItsLag() throws Exception
    {
        final Semaphore permits = new Semaphore(0);
        final long first = publish(client, "lag", "1");
        publish(client, "lag", "2");
        try (Listener listener = client.listen(Start.sequence(first), TEXT, each -> permits.acquireUninterruptibly()))
        {
            try
            {
                assertEquals(2, listener.lag().get());
                assertFalse(listener.awaitCaughtUp(Duration.ofMillis(50)));
            }
            finally
            {
                permits.release(2);
            }
            assertTrue(listener.awaitCaughtUp(PATIENCE));
        }
    }

    @Test
    void aFilteredListenerHasPassedWhatItDoesNotGet() throws Exception
    {
        final Semaphore permits = new Semaphore(0);
        final long first = publish(client, "dropped", "1");
        final long second = publish(client, "passed", "2");
        try (Listener listener = client.filter("passed")
            .listen(Start.sequence(first), TEXT, each -> permits.acquireUninterruptibly()))
        {
            try
            {
                assertTrue(listener.awaitHandled(first, PATIENCE));
                assertEquals(second, listener.nextSequence());
            }
            finally
            {
                permits.release();
            }
        }
    }

    @Test
    void anAppenderReportsConflictsInOrderAndOffersWithoutAllocation() throws Exception
    {
        final UnsafeBuffer command = new UnsafeBuffer(new byte[8]);
        final long[] conflicts = new long[3];
        final long[] acknowledged = new long[2];
        final AckHandler handler = new AckHandler()
        {
            @Override
            public void onAck(final long requestId, final long sequence, final Acknowledged durability)
            {
                assertEquals(0, (requestId - 1) % 2);
                acknowledged[0] = requestId;
                acknowledged[1] = sequence;
            }

            @Override
            public void onConflict(final long requestId, final long sequence)
            {
                conflicts[0]++;
                conflicts[1] = sequence;
                conflicts[2] = requestId;
            }
        };
        final ThreadMXBean threads = (ThreadMXBean)ManagementFactory.getThreadMXBean();
        try (Appender appender = client.newAppender())
        {
            while (!appender.isConnected())
            {
                appender.poll(handler);
            }
            assertThrows(IllegalArgumentException.class, () -> appender.offer("a*", command, 0, 8));
            conflicts[1] = client.endSequence().get() - 1;
            long least = Long.MAX_VALUE;
            for (int i = 0; i < 300; i++)
            {
                final long before = threads.getCurrentThreadAllocatedBytes();
                final long seen = conflicts[1];
                final long won = appender.offerUnlessSubjectAfter(seen, "raw", command, 0, 8);
                final long lost = appender.offerUnlessSubjectAfter(seen, "raw", command, 0, 8);
                least = Math.min(least, threads.getCurrentThreadAllocatedBytes() - before);
                while (appender.inFlight() > 0)
                {
                    appender.poll(handler);
                }
                assertEquals(won, acknowledged[0]);
                assertEquals(conflicts[1], acknowledged[1]);
                assertEquals(lost, conflicts[2]);
            }
            assertEquals(300, conflicts[0]);
            assertEquals(0, least);
        }
    }

    @Test
    void badInputIsRefusedAtTheCall()
    {
        for (final String subject : List.of("", "x".repeat(256), "a*", "a\n", "\ud800"))
        {
            assertTrue(assertThrows(IllegalArgumentException.class, () -> Append.to(subject, new byte[0]))
                .getMessage().contains("a subject has 1 to 255 bytes of UTF-8"));
        }
        final Append plain = Append.of(new byte[0]);
        assertThrows(IllegalArgumentException.class, () -> plain.unlessSubjectAfter(1));
        assertThrows(IllegalArgumentException.class, () -> plain.unlessAnyAfter(-1));
        assertThrows(IllegalArgumentException.class, () -> plain.unlessAnyAfter(1).unlessAnyAfter(2));
        assertThrows(IllegalStateException.class, () -> client.filter("a").filter("b"));
        assertEquals(Reason.TOO_LONG, SynodException.failureOf(assertThrows(ExecutionException.class,
            () -> client.publish(Append.to("a", new byte[1 << 20])).get())).orElseThrow().reason());
    }

    @Test
    void aCommandWithoutASubjectOrConditionMayBeAsLongAsAnyOther() throws Exception
    {
        final long sequence = client.publish(Append.of(new byte[1 << 20])).get();
        assertEquals(sequence + 1, client.endSequence().get());
    }

    @Test
    void theLimitOfAFilterIsAsItsMessageSays()
    {
        final String[] patterns = new String[256];
        Arrays.fill(patterns, "x".repeat(15));
        patterns[0] += "x";
        assertNotNull(client.filter(patterns));
        patterns[1] += "x";
        assertTrue(assertThrows(IllegalArgumentException.class, () -> client.filter(patterns)).getMessage()
            .contains("at most 4096 bytes in all, with one byte between patterns"));
    }

    @Test
    void aNewLeaderFindsOldSubjectsUntilItsTableIsFull() throws Exception
    {
        // The table has 2 MiB / 128 subjects in each of its two generations.
        try (LocalCluster small = LocalCluster.builder(3).option("limits.windowBytes", "2m").start())
        {
            final OrderedLog log = small.newClient();
            final long old = publish(log, "old", "");
            small.stop(small.awaitLeader());
            assertEquals(old, winnerOver(log, Append.to("old", "", TEXT).unlessSubjectAfter(0)));

            for (int i = 0; i < 2 * 16_384; i++)
            {
                final Future<?> unused = log.publish(Append.to("new." + i, new byte[0]));
            }
            final long last = publish(log, "new.0", "");
            publish(log, "last", "");
            final Append again = Append.to("old", "", TEXT);
            assertEquals(Reason.CONDITION_TOO_OLD, failureOf(log, again.unlessSubjectAfter(old)).reason());
            assertEquals(last + 2, log.publish(again.unlessSubjectAfter(last - 16_000)).get());
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aCacheIsToldOfAGapAndContinues(final boolean isNamed) throws Exception
    {
        final String name = "short-" + isNamed;
        client.logs().create(name, LogOptions.defaults().withRetentionAge(Duration.ofSeconds(1))).get();
        final OrderedLog log = client.log(name);
        publish(log, "a", "lost");
        boolean isTruncated = false;
        while (!isTruncated)
        {
            try (Subscription probe =
                log.subscribe(Start.beginning(), (sequence, timeNs, session, buffer, offset, length) -> {}))
            {
                probe.poll(1, PATIENCE);
                probe.poll(1, Duration.ofMillis(200));
            }
            catch (final LogTruncatedException ex)
            {
                isTruncated = true;
            }
        }
        final BlockingQueue<String> events = new LinkedBlockingQueue<>();
        final OrderedLog cache =
            log.allowGaps(gap -> events.add(gap.wantedSequence() + " to " + gap.firstSequence())).filter("a");
        final Consumer<Message<String>> handler = each -> events.add(each.value());
        try (Listener listener = isNamed ? cache.listen("cache", Start.sequence(1), TEXT, handler) :
            cache.listen(Start.sequence(1), TEXT, handler))
        {
            assertEquals("1 to 2", events.take());
            publish(log, "b", "other");
            assertTrue(listener.awaitHandled(publish(log, "a", "kept"), PATIENCE));
            assertEquals(List.of("kept"), List.copyOf(events));
        }
    }
}
