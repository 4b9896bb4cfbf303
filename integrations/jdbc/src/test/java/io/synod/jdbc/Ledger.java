// SPDX-License-Identifier: Apache-2.0
package io.synod.jdbc;

import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.sql.Connection;
import java.sql.DatabaseMetaData;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.function.UnaryOperator;

import javax.sql.DataSource;

import org.agrona.concurrent.IdleStrategy;
import org.agrona.concurrent.SleepingMillisIdleStrategy;
import org.mariadb.jdbc.MariaDbDataSource;
import org.postgresql.ds.PGSimpleDataSource;

import io.synod.Message;
import io.synod.testkit.TestDatabase;
import io.synod.topics.TopicRecord;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

/**
 * The tables that the tests write to. Entries have no unique key, so that a repeated record shows, and every batch
 * locks the same row of the total. The database rejects a text of more than 8 characters.
 */
final class Ledger
{
    static final Duration LONG = Duration.ofSeconds(60);

    private Ledger()
    {
    }

    static DataSource dataSource(final String url) throws SQLException
    {
        if (url.startsWith("jdbc:mariadb"))
        {
            return new MariaDbDataSource(url);
        }
        final PGSimpleDataSource postgres = new PGSimpleDataSource();
        postgres.setUrl(url);
        return postgres;
    }

    /** Returns a data source whose driver reports another product. */
    static DataSource renamed(final DataSource real, final String product)
    {
        return replacing(DataSource.class, real, "getConnection", connection ->
            replacing(Connection.class, (Connection)connection, "getMetaData", data ->
                replacing(DatabaseMetaData.class, (DatabaseMetaData)data, "getDatabaseProductName", name -> product)));
    }

    private static <T> T replacing(
        final Class<T> type, final T real, final String methodName, final UnaryOperator<Object> replacement)
    {
        return type.cast(Proxy.newProxyInstance(Ledger.class.getClassLoader(), new Class<?>[] {type},
            (proxy, method, args) ->
            {
                try
                {
                    final Object result = method.invoke(real, args);
                    return method.getName().equals(methodName) ? replacement.apply(result) : result;
                }
                catch (final InvocationTargetException ex)
                {
                    throw ex.getCause();
                }
            }));
    }

    static void create(final TestDatabase database) throws SQLException
    {
        database.execute("drop table if exists synod_offsets, entries, total",
            "create table entries (id serial, text varchar(8))", "create table total (entries bigint)",
            "insert into total values (0)");
    }

    static void writeMessages(final Connection connection, final List<Message<String>> messages) throws SQLException
    {
        write(connection, messages.stream().map(Message::value).toList());
    }

    static void writeRecords(final Connection connection, final List<TopicRecord<String>> records) throws SQLException
    {
        write(connection, records.stream().map(TopicRecord::value).toList());
    }

    static void write(final Connection connection, final List<String> texts) throws SQLException
    {
        try (Statement update = connection.createStatement();
            PreparedStatement insert = connection.prepareStatement("insert into entries (text) values (?)"))
        {
            update.executeUpdate("update total set entries = entries + " + texts.size());
            for (final String text : texts)
            {
                insert.setString(1, text);
                insert.addBatch();
            }
            insert.executeBatch();
        }
    }

    static List<String> entries(final TestDatabase database) throws SQLException
    {
        return database.column("select text from entries order by id");
    }

    static long total(final TestDatabase database) throws SQLException
    {
        return Long.parseLong(database.column("select entries from total").get(0));
    }

    static void assertHolds(final TestDatabase database, final List<String> texts) throws SQLException
    {
        assertEquals(texts, entries(database));
        assertEquals(texts.size(), total(database));
    }

    /** Polls at intervals, because most conditions open a database connection. */
    static void await(final Object what, final Callable<Boolean> condition) throws Exception
    {
        final IdleStrategy idle = new SleepingMillisIdleStrategy(20);
        final long deadlineNs = System.nanoTime() + LONG.toNanos();
        while (!condition.call())
        {
            assertTrue(System.nanoTime() - deadlineNs < 0, () -> "timed out waiting for " + what);
            idle.idle();
        }
    }
}
