// SPDX-License-Identifier: Apache-2.0
package io.synod.xa;

import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

import javax.sql.XADataSource;

import org.mariadb.jdbc.MariaDbDataSource;
import org.postgresql.xa.PGXADataSource;

import io.synod.testkit.MariaDb;
import io.synod.testkit.Postgres;
import io.synod.testkit.TestDatabase;

import static org.junit.jupiter.api.Assumptions.assumeTrue;

/** Accounts in PostgreSQL and in MariaDB. A transfer moves 1 from an account in the former to its twin. */
final class Bank implements AutoCloseable
{
    static final String POSTGRES = "postgres";
    static final String MARIADB = "mariadb";
    static final int OPENING_BALANCE = 100;

    final TestDatabase postgres;
    final TestDatabase mariaDb;
    private int accounts;

    /** Supplies connections that belong to the current transaction. */
    interface Connections
    {
        Connection to(String database) throws Exception;
    }

    Bank(final boolean isDurable) throws SQLException
    {
        postgres = isDurable ? Postgres.launch("fsync=on") : Postgres.launch();
        try
        {
            mariaDb = isDurable ? MariaDb.launch("innodb-flush-log-at-trx-commit=1") : MariaDb.launch();
        }
        catch (final RuntimeException ex)
        {
            postgres.close();
            throw ex;
        }
        for (final TestDatabase database : both())
        {
            database.execute("CREATE TABLE accounts (id INT PRIMARY KEY, balance BIGINT NOT NULL)");
        }
    }

    static Bank forTest() throws SQLException
    {
        assumeTrue(Postgres.isInstalled(), Postgres.NEEDS);
        assumeTrue(MariaDb.isInstalled(), MariaDb.NEEDS);
        return new Bank(false);
    }

    List<TestDatabase> both()
    {
        return List.of(postgres, mariaDb);
    }

    static XADataSource source(final String url) throws SQLException
    {
        if (url.startsWith("jdbc:mariadb:"))
        {
            return new MariaDbDataSource(url);
        }
        final PGXADataSource source = new PGXADataSource();
        source.setUrl(url);
        return source;
    }

    /** Opens new accounts, and returns the id of the first. */
    int open(final int count) throws SQLException
    {
        final int first = accounts;
        accounts += count;
        final String rows = IntStream.range(first, accounts).mapToObj(id -> "(" + id + "," + OPENING_BALANCE + ")")
            .collect(Collectors.joining(","));
        for (final TestDatabase database : both())
        {
            database.execute("INSERT INTO accounts VALUES " + rows);
        }
        return first;
    }

    /** Even accounts prepare and commit in PostgreSQL first, odd ones in MariaDB. */
    static void transfer(final Connections connections, final int account) throws Exception
    {
        for (final String database : account % 2 == 0 ? List.of(POSTGRES, MARIADB) : List.of(MARIADB, POSTGRES))
        {
            try (Connection connection = connections.to(database))
            {
                add(connection, account, POSTGRES.equals(database) ? -1 : 1);
            }
        }
    }

    static void add(final Connection connection, final int account, final int amount) throws SQLException
    {
        try (PreparedStatement update =
            connection.prepareStatement("UPDATE accounts SET balance = balance + ? WHERE id = ?"))
        {
            update.setInt(1, amount);
            update.setInt(2, account);
            update.executeUpdate();
        }
    }

    /** How many transfers each of some accounts has seen in one database. */
    List<Long> transfers(final TestDatabase database, final int first, final int count) throws SQLException
    {
        return database.column(
            "SELECT balance FROM accounts WHERE id >= " + first + " AND id < " + (first + count) + " ORDER BY id")
            .stream().map(balance -> Math.abs(Long.parseLong(balance) - OPENING_BALANCE)).toList();
    }

    /** The same, after checking that both databases agree, which makes the total exact. */
    List<Long> transfers(final int first, final int count) throws SQLException
    {
        final List<Long> debits = transfers(postgres, first, count);
        final List<Long> credits = transfers(mariaDb, first, count);
        if (!debits.equals(credits))
        {
            throw new AssertionError("the total is wrong: debits " + debits + ", credits " + credits);
        }
        return debits;
    }

    long transfers(final int account) throws SQLException
    {
        return transfers(account, 1).get(0);
    }

    int prepared(final TestDatabase database) throws SQLException
    {
        return database.column(database.equals(postgres) ? "SELECT gid FROM pg_prepared_xacts" : "XA RECOVER").size();
    }

    int prepared() throws SQLException
    {
        return prepared(postgres) + prepared(mariaDb);
    }

    /** Waits until MariaDB has noticed that a connection was closed. */
    void awaitDropped(final String connectionId) throws Exception
    {
        Await.until(() -> !mariaDb.column("SHOW PROCESSLIST").contains(connectionId), () -> "still connected");
    }

    @Override
    public void close()
    {
        try
        {
            postgres.close();
        }
        finally
        {
            mariaDb.close();
        }
    }
}
