// SPDX-License-Identifier: Apache-2.0
package io.synod.jdbc;

import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.sql.SQLFeatureNotSupportedException;
import java.sql.SQLTransientException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicInteger;

import javax.sql.DataSource;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import io.synod.Append;
import io.synod.Codec;
import io.synod.LogPosition;
import io.synod.Message;
import io.synod.Start;
import io.synod.Subscription;
import io.synod.SynodException;
import io.synod.failure.Reason;
import io.synod.node.SynodClient;
import io.synod.testing.LocalCluster;
import io.synod.testkit.Postgres;
import io.synod.testkit.TestDatabase;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

/** Also has the tests that do not depend on the database. */
@Tag("slow")
@Tag("once")
class PostgresSinkTest extends AnyDatabaseTests
{
    @Override
    TestDatabase launch()
    {
        assumeTrue(Postgres.isInstalled(), Postgres.NEEDS);
        return Postgres.launch();
    }

    @Override
    String waitingUpdates()
    {
        return "select pid from pg_stat_activity where wait_event_type = 'Lock' and query like 'update total%'";
    }

    @Test
    void aTransientErrorIsNoAttemptButAFailedCommitIs() throws Exception
    {
        database.execute("alter table entries add unique (text) deferrable initially deferred");
        append("twice");
        append("twice");
        final AtomicInteger calls = new AtomicInteger();
        try (JdbcSink sink = builder().attempts(1).batchSize(1).start(dataSource, (connection, messages) ->
        {
            if (calls.incrementAndGet() == 1)
            {
                throw new IllegalStateException(new SQLTransientException("not now"));
            }
            Ledger.writeMessages(connection, messages);
        }))
        {
            assertEquals(last, assertInstanceOf(SinkException.class, failureOf(sink)).sequence());
            Ledger.assertHolds(database, List.of("twice"));
        }
    }

    @Test
    void takesOverWhenTheDriverSetsSavepoints() throws Exception
    {
        assertTakesOver(Ledger.dataSource(database.url() + "&autosave=always&cleanupSavepoints=true"));
    }

    @Test
    void stopsIfAFailedHandlerHasCommittedTheOffset() throws Exception
    {
        append(3);
        try (JdbcSink sink = builder().start(dataSource, (connection, messages) ->
        {
            Dialect.execute(connection, "commit");
            throw new SQLTransientException("not now");
        }))
        {
            follow(assertInstanceOf(SinkException.class, failureOf(sink)));
        }
        try (JdbcSink sink = builder().start(dataSource, Ledger::writeMessages))
        {
            assertWritesAll(sink);
        }
    }

    @Test
    void skipsAMalformedValueButNotAMalformedStatement() throws Exception
    {
        append("a & b");
        append("a & & b");
        append("c");
        try (JdbcSink sink = skipping().start(dataSource,
            (connection, messages) -> Dialect.execute(connection, "select 1 1 to_tsquery")))
        {
            assertEquals(first, assertInstanceOf(SinkException.class, failureOf(sink)).sequence());
        }
        texts.set(1, "skipped");
        try (JdbcSink sink = skipping().start(dataSource, (connection, messages) ->
        {
            try (PreparedStatement insert = connection.prepareStatement("update total set entries = entries + " +
                "0 * numnode(?::tsquery)"))
            {
                for (final Message<String> message : messages)
                {
                    insert.setString(1, message.value());
                    insert.addBatch();
                }
                insert.executeBatch();
            }
            Ledger.writeMessages(connection, messages);
        }))
        {
            assertWritesAll(sink);
        }
    }

    @Test
    void stopsSkippingAfterALongRunOfFailures() throws Exception
    {
        for (final String text : List.of("bad", "bad", "good", "bad", "bad", "bad", "good"))
        {
            append(text.equals("bad") ? "far too long" : text);
        }
        try (JdbcSink sink = skipping().maxConsecutiveSkips(2).start(dataSource, Ledger::writeMessages))
        {
            final SinkException failure = assertInstanceOf(SinkException.class, failureOf(sink));
            assertEquals(last - 1, failure.sequence());
            assertTrue(failure.getMessage().contains("maxConsecutiveSkips"), failure::getMessage);
        }
        Ledger.assertHolds(database, List.of("skipped", "skipped", "good", "skipped", "skipped"));
    }

    @Test
    void usesAnUntestedDatabaseOnlyIfAllowedAndNeverSkipsThere() throws Exception
    {
        final DataSource unknown = Ledger.renamed(dataSource, "Microsoft SQL Server");
        assertTrue(assertThrows(SQLFeatureNotSupportedException.class,
            () -> builder().start(unknown, Ledger::writeMessages).close()).getMessage().contains("allowUntested"));
        final String message = assertThrows(SQLFeatureNotSupportedException.class,
            () -> skipping().allowUntestedDatabase().start(unknown, Ledger::writeMessages).close()).getMessage();
        assertTrue(message.contains("skipFailedRecords") && message.contains("Microsoft SQL Server"), message);
        append(3);
        try (JdbcSink sink = builder().allowUntestedDatabase().start(unknown, Ledger::writeMessages))
        {
            assertWritesAll(sink);
        }
    }

    @Test
    void anIdleSinkStopsAtAnOffsetBeyondTheEnd() throws Exception
    {
        append(1);
        try (JdbcSink sink = builder().start(dataSource, Ledger::writeMessages))
        {
            assertWritesAll(sink);
            // Each call allows the cluster only a second.
            Ledger.await("a confirmation without a timeout", () -> sink.awaitWritten(last, Duration.ZERO));
            database.execute("update synod_offsets set next_sequence = next_sequence + 5");
            final Throwable failure =
                assertThrows(SynodException.class, () -> sink.awaitWritten(last + 1, Ledger.LONG)).getCause();
            assertTrue(failure.getMessage().contains("beyond the end"), failure::getMessage);
            follow(failure);
        }
        append(1);
        try (JdbcSink sink = builder().start(dataSource, Ledger::writeMessages))
        {
            assertWritesAll(sink);
        }
    }

    @Test
    void stopsAtAGapAndAtAnotherLog() throws Exception
    {
        try (LocalCluster other = LocalCluster.builder(1).option("segmentLength", "1m").option("retention.bytes", "1m")
            .option("limits.maxBatchLength", "64k").option("limits.maxCommandLength", "32k").start())
        {
            final SynodClient log = other.newClient();
            JdbcSink.ofLog("early", log, Codec.utf8()).from(Start.oldest()).start(dataSource, Ledger::writeMessages)
                .close();
            assertEquals(List.of("1"), database.column("select next_sequence from synod_offsets"));
            append(1);
            try (JdbcSink sink = builder().start(dataSource, Ledger::writeMessages))
            {
                assertWritesAll(sink);
            }
            while (log.append("other", Codec.utf8()).get() <= last)
            {
                fill(log, 100, 1);
            }
            assertEquals(Reason.CLUSTER_REPLACED, stopOf(log).reason());

            Ledger.await("truncation", () -> oldestAfter(fill(log, 30, 30_000), log) > last + 1);
            final SinkException gap = stopOf(log);
            assertEquals(Reason.TRUNCATED, gap.reason());
            assertEquals(last + 1, gap.sequence());
            assertTrue(gap.getMessage().contains("run: update synod_offsets set next_sequence"), gap::getMessage);
            assertOnlyANewSinkFromTheOldestPassesTheGap(log);
            Ledger.assertHolds(database, texts);
        }
    }

    private void assertOnlyANewSinkFromTheOldestPassesTheGap(final SynodClient log) throws Exception
    {
        // Release 1.1.0 stores 0 for a sink that has written nothing.
        database.execute("insert into synod_offsets (sink, partition_id, next_sequence, last_time_ns, session_id) " +
            "values ('old', 0, 0, 0, 0)");
        for (final SinkBuilder<Message<byte[]>> builder : List.of(JdbcSink.ofLog("new", log, Codec.bytes()),
            JdbcSink.ofLog("early", log, Codec.bytes()).from(Start.oldest()),
            JdbcSink.ofLog("old", log, Codec.bytes()).from(Start.oldest())))
        {
            try (JdbcSink sink = builder.start(dataSource, (connection, messages) -> {}))
            {
                assertEquals(Reason.TRUNCATED, assertInstanceOf(SinkException.class, failureOf(sink)).reason());
            }
        }
        try (JdbcSink sink =
            JdbcSink.ofLog("late", log, Codec.bytes()).from(Start.oldest()).start(dataSource, (connection, all) -> {}))
        {
            assertTrue(sink.awaitWritten(log.append(new byte[1]).get(), Ledger.LONG));
        }
    }

    @Test
    void anIdleSinkOnAFilteredLogPassesWhatItDidNotGet() throws Exception
    {
        try (JdbcSink sink = filtered("shown").start(dataSource, Ledger::writeMessages))
        {
            final long hidden = client.publish(Append.to("hidden", "hidden", Codec.utf8())).get();
            assertTrue(sink.awaitWritten(hidden, Ledger.LONG));
            assertEquals(List.of(Positions.before(client, hidden + 1).text()),
                database.column("select log_position from synod_offsets"));
        }
        texts.add("shown");
        last = client.publish(Append.to("shown", "shown", Codec.utf8())).get();
        try (JdbcSink sink = filtered("shown").start(dataSource, Ledger::writeMessages))
        {
            assertWritesAll(sink);
        }
    }

    @Test
    void aSinkRemembersItsFilter() throws Exception
    {
        filtered("a", "b").start(dataSource, Ledger::writeMessages).close();
        filtered("b", "a").start(dataSource, Ledger::writeMessages).close();
        final SinkBuilder<Message<String>> wrapped = JdbcSink.ofLog(
            "ledger", client.filter("a", "b").allowGaps(gap -> {}), Codec.utf8()).from(Start.sequence(first));
        wrapped.start(dataSource, Ledger::writeMessages).close();
        assertThrows(SQLException.class, () -> builder().start(dataSource, Ledger::writeMessages));
        follow(assertThrows(SQLException.class, () -> filtered("c").start(dataSource, Ledger::writeMessages)));
        filtered("c").start(dataSource, Ledger::writeMessages).close();

        // The table of release 1.1.0.
        database.execute("alter table synod_offsets drop log_filter");
        builder().start(dataSource, Ledger::writeMessages).close();
        follow(assertThrows(SQLException.class, () -> filtered("d").start(dataSource, Ledger::writeMessages)));
        filtered("d").start(dataSource, Ledger::writeMessages).close();
        assertThrows(SQLException.class, () -> filtered("c").start(dataSource, Ledger::writeMessages));
    }

    private SinkBuilder<Message<String>> filtered(final String... patterns)
    {
        return JdbcSink.ofLog("ledger", client.filter(patterns), Codec.utf8()).from(Start.sequence(first));
    }

    private SinkException stopOf(final SynodClient log) throws Exception
    {
        try (JdbcSink sink = JdbcSink.ofLog("ledger", log, Codec.utf8()).start(dataSource, Ledger::writeMessages))
        {
            return assertInstanceOf(SinkException.class, failureOf(sink));
        }
    }

    private static long fill(final SynodClient log, final int count, final int length) throws Exception
    {
        CompletableFuture<Long> appended = null;
        for (int i = 0; i < count; i++)
        {
            appended = log.append(new byte[length]);
        }
        return appended.get();
    }

    private static long oldestAfter(final long end, final SynodClient log) throws InterruptedException
    {
        final long[] oldest = {end};
        try (Subscription subscription =
            log.subscribe(Start.oldest(), Codec.bytes().handler(message -> oldest[0] = message.sequence())))
        {
            subscription.poll(1, Ledger.LONG);
        }
        return oldest[0];
    }

    @Test
    void anErrorStopsItAndRollsBack() throws Exception
    {
        append(1);
        final Error error = new AssertionError("from the handler");
        try (JdbcSink sink = builder().start(dataSource, (connection, messages) ->
        {
            Ledger.writeMessages(connection, messages);
            throw error;
        }))
        {
            assertSame(error, failureOf(sink));
        }
        Ledger.assertHolds(database, List.of());
    }

    @Test
    void aHandlerMayCloseItsSinkButNotWaitForIt() throws Exception
    {
        final CompletableFuture<JdbcSink> self = new CompletableFuture<>();
        self.complete(builder().from(Start.now()).start(dataSource, (connection, messages) ->
        {
            assertEquals(Reason.MISUSE, assertThrows(SynodException.class,
                () -> self.get().awaitWritten(Long.MAX_VALUE, Duration.ofSeconds(Long.MAX_VALUE))).reason());
            self.get().close();
            Ledger.writeMessages(connection, messages);
        }));
        assertFalse(self.get().awaitWritten(first, Duration.ofSeconds(Long.MIN_VALUE)));
        append(1);
        self.get().completion().get();
        Ledger.assertHolds(database, texts);
    }

    @Test
    void closeEndsAStatementThatHangs() throws Exception
    {
        append(1);
        final CountDownLatch inHandler = new CountDownLatch(1);
        try (Connection blocker = database.connect())
        {
            Dialect.execute(blocker, "select pg_advisory_lock(1)");
            final JdbcSink sink = builder().stallTimeout(Duration.ofSeconds(1)).start(dataSource, (connection, all) ->
            {
                inHandler.countDown();
                Dialect.execute(connection, "set local lock_timeout = 0; select pg_advisory_xact_lock(1)");
            });
            inHandler.await();
            sink.close();
            sink.completion().get();
        }
    }

    @Test
    void closingTheLogStopsIt() throws Exception
    {
        append(1);
        final SynodClient log = cluster.newClient();
        try (JdbcSink sink = JdbcSink.ofLog("ledger", log, Codec.utf8()).from(Start.sequence(first))
            .table("public.other_offsets").start(dataSource, Ledger::writeMessages))
        {
            assertWritesAll(sink);
            log.close();
            sink.completion().get();
        }
    }

    @Test
    void rejectsBadSettings()
    {
        assertThrows(IllegalArgumentException.class, () ->
            builder().from(Start.time(Instant.now().plusSeconds(600))).start(dataSource, Ledger::writeMessages));
        assertThrows(IllegalArgumentException.class, () -> JdbcSink.ofLog("it's", client, Codec.utf8()));
        assertThrows(IllegalArgumentException.class, () -> JdbcSink.ofLog("a\\", client, Codec.utf8()));
        assertThrows(IllegalArgumentException.class, () -> builder().table("a; b"));
        assertThrows(IllegalArgumentException.class, () -> builder().batchSize(0));
        assertThrows(IllegalArgumentException.class, () -> builder().from(Start.position(LogPosition.ofSequence(1))));
        assertThrows(IllegalArgumentException.class, () -> builder().stallTimeout(Duration.ofSeconds(Long.MAX_VALUE)));
        final String message = assertThrows(SQLException.class,
            () -> builder().table("total").start(dataSource, Ledger::writeMessages)).getMessage();
        assertTrue(message.contains("can neither read the table total"), message);
    }
}
