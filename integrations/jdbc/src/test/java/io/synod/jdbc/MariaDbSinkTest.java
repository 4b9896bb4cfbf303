// SPDX-License-Identifier: Apache-2.0
package io.synod.jdbc;

import java.sql.SQLException;
import java.util.List;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import io.synod.testkit.MariaDb;
import io.synod.testkit.TestDatabase;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

@Tag("slow")
@Tag("once")
class MariaDbSinkTest extends AnyDatabaseTests
{
    @Override
    TestDatabase launch()
    {
        assumeTrue(MariaDb.isInstalled(), MariaDb.NEEDS);
        return MariaDb.launch();
    }

    @Override
    String waitingUpdates()
    {
        return "select id from information_schema.processlist where info like 'update total%'";
    }

    @Test
    void anImplicitCommitCommitsNeitherTheOffsetNorRows() throws Exception
    {
        append(3);
        for (final String sql : List.of("create table if not exists other (id int)", "truncate table entries",
            "lock tables entries write", "start transaction", "set autocommit = 1", "commit"))
        {
            try (JdbcSink sink = skipping().start(dataSource, (connection, messages) ->
            {
                Ledger.writeMessages(connection, messages.subList(0, 1));
                Dialect.execute(connection, sql);
                throw new IllegalStateException("the rest of the batch has failed");
            }))
            {
                final SinkException failure = assertInstanceOf(SinkException.class, failureOf(sink), sql);
                assertEquals(first, failure.sequence(), sql);
                assertTrue(failure.getMessage().contains("DDL"), failure::getMessage);
            }
            Ledger.assertHolds(database, List.of());
        }
        try (JdbcSink sink = builder().start(dataSource, (connection, messages) ->
        {
            Dialect.execute(connection, "create or replace temporary table scratch (id int)");
            connection.rollback(connection.setSavepoint());
            Ledger.writeMessages(connection, messages);
        }))
        {
            assertWritesAll(sink);
        }
    }

    @Test
    void writesNothingTwiceAfterADeadlockThatTheHandlerHides() throws Exception
    {
        append(1);
        final FutureTask<Void> rival = new FutureTask<>(() ->
        {
            // InnoDB rolls back the smaller transaction.
            database.execute("begin", "insert into entries (text) select 'rival' from seq_1_to_100",
                "update total set entries = entries + 1", "select * from synod_offsets for update", "rollback");
            return null;
        });
        final AtomicInteger calls = new AtomicInteger();
        final AtomicReference<String> hidden = new AtomicReference<>();
        try (JdbcSink sink = builder().start(dataSource, (connection, messages) ->
        {
            if (calls.incrementAndGet() == 1)
            {
                new Thread(rival).start();
                Ledger.await("the rival", () -> !database.column(
                    "select id from information_schema.processlist where info like 'select * from synod%'").isEmpty());
                hidden.set(assertThrows(SQLException.class, () -> Ledger.writeMessages(connection, messages))
                    .getSQLState());
            }
            Ledger.writeMessages(connection, messages);
        }))
        {
            assertWritesAll(sink);
            rival.get();
            assertEquals("40001", hidden.get());
        }
    }

    @Test
    void retriesAConflictUnderSnapshotIsolation() throws Exception
    {
        assumeTrue(!database.column("show variables like 'innodb_snapshot_isolation'").isEmpty(), "needs 10.11.8");
        append(1);
        final AtomicInteger calls = new AtomicInteger();
        try (JdbcSink sink = skipping().start(
            Ledger.dataSource(database.url() + "&sessionVariables=innodb_snapshot_isolation=ON"),
            (connection, messages) ->
            {
                if (calls.incrementAndGet() == 1)
                {
                    Dialect.execute(connection, "select * from total");
                    database.execute("update total set entries = 1", "update total set entries = 0");
                }
                Ledger.writeMessages(connection, messages);
            }))
        {
            assertWritesAll(sink);
            assertEquals(2, calls.get());
        }
    }

    @Test
    void skipsNothingBecauseOfANewColumnWithoutADefault() throws Exception
    {
        database.execute("alter table entries add extra int not null");
        append(3);
        try (JdbcSink sink = builder().attempts(1).skipFailedRecords((connection, record, failure) -> texts.clear())
            .start(dataSource, Ledger::writeMessages))
        {
            assertEquals(first, assertInstanceOf(SinkException.class, failureOf(sink)).sequence());
        }
    }
}
