// SPDX-License-Identifier: Apache-2.0
package io.synod.jdbc;

import java.io.InputStream;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.CyclicBarrier;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicInteger;

import javax.sql.DataSource;

import com.zaxxer.hikari.HikariDataSource;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import io.synod.Codec;
import io.synod.Message;
import io.synod.SynodException;
import io.synod.failure.Reason;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** The behavior that depends on the database or its driver. */
abstract class AnyDatabaseTests extends SinkFixture
{
    private static final String TOO_LONG = "far too long";

    @Test
    void resumesAtItsOffset() throws Exception
    {
        final Set<Integer> sizes = ConcurrentHashMap.newKeySet();
        for (int run = 0; run < 2; run++)
        {
            append(500);
            try (JdbcSink sink = builder().batchSize(100).start(dataSource, (connection, messages) ->
            {
                sizes.add(messages.size());
                Ledger.writeMessages(connection, messages);
            }))
            {
                assertWritesAll(sink);
            }
        }
        assertTrue(sizes.stream().allMatch(size -> size >= 1 && size <= 100), sizes::toString);
        assertTrue(sizes.stream().anyMatch(size -> size > 1), sizes::toString);
    }

    @Test
    void survivesCommitsWithAnUnknownOutcomeAndACrashOfTheDatabase() throws Exception
    {
        append(100);
        final AtomicInteger commits = new AtomicInteger();
        try (JdbcSink sink = builder().batchSize(20).attempts(1).start(breakingAt(commits), Ledger::writeMessages))
        {
            assertWritesAll(sink);
            database.crash();
            append(100);
            Ledger.await("the failure", () -> sink.obstacle().isPresent());
            database.start();
            assertWritesAll(sink);
            Ledger.await("the recovery", () -> sink.obstacle().isEmpty());
        }
    }

    /** The connection breaks just before the second commit, and just after the fourth. */
    private DataSource breakingAt(final AtomicInteger commits)
    {
        final ClassLoader loader = getClass().getClassLoader();
        return (DataSource)Proxy.newProxyInstance(loader, new Class<?>[] {DataSource.class}, (source, get, none) ->
        {
            final Connection real = dataSource.getConnection();
            return Proxy.newProxyInstance(loader, new Class<?>[] {Connection.class}, (proxy, method, args) ->
            {
                final boolean isLastCheck =
                    method.getName().equals("prepareStatement") && args[0].toString().startsWith("select 1 ");
                final boolean isLost = isLastCheck && commits.incrementAndGet() == 2;
                final boolean isUnconfirmed = method.getName().equals("commit") && commits.get() == 4;
                if (isUnconfirmed)
                {
                    real.commit();
                }
                if (isLost || isUnconfirmed)
                {
                    real.abort(Runnable::run);
                    throw new SQLException("no response to the commit");
                }
                try
                {
                    return method.invoke(real, args);
                }
                catch (final InvocationTargetException ex)
                {
                    throw ex.getCause();
                }
            });
        });
    }

    @Test
    void stopsAtTheRecordThatKeepsFailing() throws Exception
    {
        append(37);
        final long bad = append(TOO_LONG);
        append(20);
        final AtomicInteger attempts = new AtomicInteger();
        try (JdbcSink sink = builder().attempts(2).start(dataSource, (connection, messages) ->
        {
            attempts.addAndGet(messages.size() == 1 && messages.get(0).sequence() == bad ? 1 : 0);
            Ledger.writeMessages(connection, messages);
        }))
        {
            final SinkException failure = assertInstanceOf(SinkException.class, failureOf(sink));
            assertEquals(Reason.REJECTED, failure.reason());
            assertEquals(bad, failure.sequence());
            assertEquals(2, attempts.get());
            assertSame(failure,
                assertThrows(SynodException.class, () -> sink.awaitWritten(bad, Ledger.LONG)).getCause());
            Ledger.assertHolds(database, texts.subList(0, 37));
            follow(failure);
        }
        texts.remove(TOO_LONG);
        try (JdbcSink sink = builder().start(dataSource, Ledger::writeMessages))
        {
            assertWritesAll(sink);
        }
    }

    @Test
    void skipsBadRecordsIfAskedTo() throws Exception
    {
        append(10);
        append(TOO_LONG);
        texts.set(10, "REJECTED");
        client.append(new byte[] {(byte)0xff}).get();
        texts.add("no value");
        append(10);
        try (JdbcSink sink = builder().attempts(1).skipFailedRecords((connection, record, failure) ->
            Ledger.write(connection, List.of(record.isPresent() ? failure.reason().name() : "no value")))
            .start(dataSource, Ledger::writeMessages))
        {
            assertWritesAll(sink);
        }
    }

    @Test
    void skipsNothingBecauseOfAMissingTableOrAHandlerThatCommits() throws Exception
    {
        append(3);
        for (final BatchHandler<Message<String>> mistake : List.<BatchHandler<Message<String>>>of(
            (connection, messages) -> Dialect.execute(connection, "delete from missing"),
            (connection, messages) -> connection.commit(), (connection, messages) -> connection.setAutoCommit(true)))
        {
            try (JdbcSink sink = builder().attempts(1).skipFailedRecords((connection, record, failure) ->
                Ledger.write(connection, List.of("skipped"))).start(dataSource, mistake))
            {
                assertEquals(first, assertInstanceOf(SinkException.class, failureOf(sink)).sequence());
            }
        }
        Ledger.assertHolds(database, List.of());
    }

    @Test
    void noticesThatAHandlerHasHiddenARollback() throws Exception
    {
        append(5);
        final AtomicInteger calls = new AtomicInteger();
        try (JdbcSink sink = builder().start(dataSource, (connection, messages) ->
        {
            if (calls.incrementAndGet() == 1)
            {
                Dialect.execute(connection, "rollback");
            }
            Ledger.writeMessages(connection, messages);
            connection.close();
            Thread.currentThread().interrupt();
        }))
        {
            assertWritesAll(sink);
        }
    }

    @Test
    void instancesThatStartTogetherWriteEachRecordOnce() throws Exception
    {
        append(300);
        final CyclicBarrier start = new CyclicBarrier(2);
        final List<FutureTask<Void>> instances = new ArrayList<>();
        while (instances.size() < start.getParties())
        {
            instances.add(new FutureTask<>(() ->
            {
                start.await();
                try (JdbcSink sink = builder().batchSize(10).start(dataSource, Ledger::writeMessages))
                {
                    assertWritesAll(sink);
                }
                return null;
            }));
        }
        instances.forEach(instance -> new Thread(instance).start());
        for (final FutureTask<Void> instance : instances)
        {
            instance.get();
        }
    }

    @Test
    void takesOverFromAPausedAndFromAKilledProcess(@TempDir final Path directory) throws Exception
    {
        append(50);
        append(SinkProcess.STALL);
        append(50);
        try (SinkProcess paused = new SinkProcess(directory, cluster.members(), database.url(), first))
        {
            paused.awaitStalled();
            paused.pause();
            try (JdbcSink sink = builder().stallTimeout(Duration.ofSeconds(1)).start(dataSource, Ledger::writeMessages))
            {
                assertWritesAll(sink);
            }
            paused.resume();
            paused.release();
            append(50);
            Ledger.await(paused, () -> Ledger.total(database) >= texts.size());
            Ledger.assertHolds(database, texts);

            // It is killed while its transaction, with the offset already moved, waits for this lock.
            try (Connection blocker = database.connect(); Statement statement = blocker.createStatement())
            {
                blocker.setAutoCommit(false);
                statement.executeUpdate("update total set entries = entries + 1");
                append(50);
                Ledger.await(paused, () -> !database.column(waitingUpdates()).isEmpty());
                paused.kill();
                assertTrue(paused.awaitEnd(60));
                blocker.rollback();
            }
        }
        try (JdbcSink sink = builder().start(dataSource, Ledger::writeMessages))
        {
            assertWritesAll(sink);
        }
    }

    @Test
    void takesOverThroughAPoolThatClosesAConnectionAfterATimeout() throws Exception
    {
        try (HikariDataSource pool = new HikariDataSource())
        {
            pool.setDataSource(dataSource);
            pool.setMaximumPoolSize(2);
            assertTakesOver(pool);
        }
    }

    /** One instance stalls inside its transaction, and a second one has to end that session. */
    final void assertTakesOver(final DataSource source) throws Exception
    {
        append(3);
        final CountDownLatch stalled = new CountDownLatch(1);
        final CountDownLatch released = new CountDownLatch(1);
        try (JdbcSink stalling = builder().start(source, (connection, messages) ->
        {
            Ledger.writeMessages(connection, messages);
            stalled.countDown();
            released.await();
        }))
        {
            stalled.await();
            try (JdbcSink sink = builder().stallTimeout(Duration.ofSeconds(1)).start(source, Ledger::writeMessages))
            {
                assertWritesAll(sink);
            }
            finally
            {
                released.countDown();
            }
            assertWritesAll(stalling);
        }
    }

    @Test
    void usesATableWithoutThePositionAndIgnoresAStalePosition() throws Exception
    {
        database.execute("drop table if exists synod_offsets");
        try (InputStream sql = getClass().getResourceAsStream(
            "/released/" + database.toString().toLowerCase(Locale.ROOT) + "-0.1.0.sql"))
        {
            database.execute(new String(sql.readAllBytes(), StandardCharsets.UTF_8).strip().split(";", 2));
        }
        try (JdbcSink sink = builder().start(dataSource, Ledger::writeMessages))
        {
            // The row is from another cluster.
            assertEquals(4, assertInstanceOf(SinkException.class, failureOf(sink)).sequence());
        }
        moveWithoutPosition();
        append(3);
        try (JdbcSink sink = builder().start(dataSource, Ledger::writeMessages))
        {
            assertWritesAll(sink);
            database.execute("alter table synod_offsets add log_position varchar(64)");
            Ledger.await("the new column", () -> sink.awaitWritten(append("more"), Ledger.LONG) &&
                database.column("select log_position from synod_offsets").get(0) != null);
            assertTrue(database.column("select log_position from synod_offsets").get(0).startsWith(last + 1 + "@0/"));
        }
        // What such a move leaves in the position column is outdated, and may even name another log.
        database.execute("update synod_offsets set log_position = replace(log_position, '@0/', '@7/')");
        last = client.append("old", Codec.utf8()).get();
        moveWithoutPosition();
        append(3);
        try (JdbcSink sink = builder().start(dataSource, Ledger::writeMessages))
        {
            assertWritesAll(sink);
        }
    }

    /** Moves the offset past the last command, and sets only the sequence and the time. */
    private void moveWithoutPosition() throws SQLException
    {
        database.execute("update synod_offsets set next_sequence = " + (last + 1) + ", last_time_ns = " +
            Positions.before(client, last + 1).lastTimeNs() + ", session_id = 1 where sink = 'ledger'");
    }

    /** A query for the sessions that are running the handler's update of the total. */
    abstract String waitingUpdates();
}
