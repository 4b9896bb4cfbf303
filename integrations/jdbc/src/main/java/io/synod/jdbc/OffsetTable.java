// SPDX-License-Identifier: Apache-2.0
package io.synod.jdbc;

import java.lang.System.Logger.Level;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Duration;
import java.util.HashSet;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.IntToLongFunction;

import javax.sql.DataSource;

import io.synod.jdbc.Dialect.Row;

/**
 * A sink's connection, and its rows in the table of offsets. A transaction updates its offset first. So it holds that
 * row lock whenever it holds any other, and a successor finds a stalled session through that row.
 */
final class OffsetTable
{
    static final Duration LOCK_WAIT = Duration.ofSeconds(1);
    private static final int PING_SECONDS = 5;

    /** The outcomes of {@link #begin}. Only the first leaves a transaction open. */
    enum Claim
    {
        WON, MOVED, LOCKED
    }

    private final DataSource dataSource;
    private final String table;
    private final SinkSettings<?> settings;
    /** Null while disconnected. */
    private volatile Connection connection;
    private Dialect dialect;

    OffsetTable(final DataSource dataSource, final String table, final SinkSettings<?> settings)
    {
        this.dataSource = dataSource;
        this.table = table;
        this.settings = settings;
    }

    /** Creates the table and the rows that are missing. Other instances may be doing the same. */
    void create(final int partitions, final IntToLongFunction firstSequences) throws SQLException
    {
        connect().setAutoCommit(true);
        Set<Integer> stored;
        try
        {
            stored = storedPartitions();
        }
        catch (final SQLException missing)
        {
            stored = createTable(missing);
        }
        for (int partition = 0; partition < partitions; partition++)
        {
            if (!stored.contains(partition))
            {
                insert(partition, firstSequences.applyAsLong(partition));
            }
        }
    }

    private Set<Integer> createTable(final SQLException missing) throws SQLException
    {
        try
        {
            dialect.createTable(connection, table);
            return Set.of();
        }
        catch (final SQLException notCreated)
        {
            try
            {
                return storedPartitions();
            }
            catch (final SQLException ex)
            {
                throw new SQLException(settings + " can neither read the table " + table + " (" + missing.getMessage() +
                    ") nor create it (" + notCreated.getMessage() + ")", notCreated.getSQLState(), ex);
            }
        }
    }

    private Set<Integer> storedPartitions() throws SQLException
    {
        try (PreparedStatement select = connection.prepareStatement(
            "select partition_id, next_sequence, last_time_ns, session_id from " + table + " where sink = '" +
            settings.name() + "'"); ResultSet rows = select.executeQuery())
        {
            final Set<Integer> partitions = new HashSet<>();
            while (rows.next())
            {
                partitions.add(rows.getInt(1));
            }
            return partitions;
        }
    }

    private void insert(final int partition, final long nextSequence) throws SQLException
    {
        try
        {
            Dialect.execute(connection, "insert into " + table + " (sink, partition_id, next_sequence, last_time_ns, " +
                "session_id) values ('" + settings.name() + "', " + partition + ", " + nextSequence + ", 0, 0)");
        }
        catch (final SQLException ex)
        {
            if (!storedPartitions().contains(partition))
            {
                throw ex;
            }
        }
    }

    /** Reads the committed offset. Outside of a transaction this takes no lock, at any isolation level. */
    Offset read(final int partition) throws SQLException
    {
        connect().setAutoCommit(true);
        try (PreparedStatement select =
            row(partition).prepare(connection, "select next_sequence, last_time_ns from " + table, "");
            ResultSet found = select.executeQuery())
        {
            if (!found.next())
            {
                throw new SQLException("the row of " + settings + " for partition " + partition +
                    " was deleted from " + table + ": restore the row, or start the sink again as a new one");
            }
            return new Offset(found.getLong(1), found.getLong(2));
        }
    }

    /** Starts a transaction by moving an offset, if it has the expected value. */
    Claim begin(final int partition, final Offset expected, final Offset next) throws SQLException
    {
        connect().setAutoCommit(false);
        dialect.limitLockWaits(connection, TimeUnit.NANOSECONDS.toMillis(settings.stallTimeoutNs()));
        Claim claim;
        try (PreparedStatement move = row(partition).prepare(connection,
            "update " + table + " set next_sequence = ?, last_time_ns = ?, session_id = " + dialect.sessionId,
            " and next_sequence = ? and last_time_ns = ?"))
        {
            move.setLong(1, next.nextSequence());
            move.setLong(2, next.lastTimeNs());
            move.setLong(3, expected.nextSequence());
            move.setLong(4, expected.lastTimeNs());
            move.setQueryTimeout((int)LOCK_WAIT.toSeconds());
            claim = move.executeUpdate() == 1 ? Claim.WON : Claim.MOVED;
        }
        catch (final SQLException ex)
        {
            if (!SqlFailures.isTimeout(ex))
            {
                throw ex;
            }
            claim = Claim.LOCKED;
        }
        if (claim != Claim.WON)
        {
            connection.rollback();
        }
        return claim;
    }

    boolean isLocked(final int partition, final Offset offset) throws SQLException
    {
        final Claim claim = begin(partition, offset, offset);
        connection.rollback();
        return claim == Claim.LOCKED;
    }

    Connection forHandler()
    {
        return HandlerConnection.around(connection);
    }

    /**
     * Commits, if the transaction is still the one that moved the offset. A handler may have swallowed an error: then
     * PostgreSQL would roll back on commit, and after a deadlock MariaDB would commit only the later statements.
     */
    void commit(final int partition, final Offset next) throws SQLException
    {
        try (PreparedStatement select = row(partition).prepare(
            connection, "select 1 from " + table, " and next_sequence = ? and session_id = " + dialect.sessionId))
        {
            select.setLong(1, next.nextSequence());
            try (ResultSet found = select.executeQuery())
            {
                if (!found.next())
                {
                    throw new SQLException("the transaction was rolled back, but the handler returned normally");
                }
            }
        }
        connection.commit();
    }

    /** Returns false if the connection is broken, so that the outcome of a commit is unknown. */
    boolean tryRollback()
    {
        try
        {
            connection.rollback();
            return connection.isValid(PING_SECONDS);
        }
        catch (final SQLException ex)
        {
            return false;
        }
    }

    /** Judges the failure of one of this class's statements. Every failure to connect is transient. */
    boolean isTransient(final SQLException failure)
    {
        try
        {
            return connection == null || SqlFailures.isTransient(failure) || !connection.isValid(PING_SECONDS);
        }
        catch (final SQLException ex)
        {
            return true;
        }
    }

    boolean endLockHolder(final int partition, final Offset offset) throws SQLException
    {
        connect().setAutoCommit(true);
        return dialect.endLockHolder(connection, row(partition), offset.nextSequence());
    }

    /** The statement with which an operator moves an offset. */
    String sqlToMove(final int partition, final Object nextSequence)
    {
        return "update " + table + " set next_sequence = " + nextSequence + ", last_time_ns = 0" +
            row(partition).where();
    }

    /** Rolls back first, because some drivers and pools commit on close. */
    void disconnect()
    {
        try (Connection old = connection)
        {
            connection = null;
            if (old != null && !old.getAutoCommit())
            {
                old.rollback();
            }
        }
        catch (final SQLException ex)
        {
            SinkLoop.LOGGER.log(Level.DEBUG, settings + " has dropped a broken connection", ex);
        }
    }

    /** Any thread may call this. */
    void abort()
    {
        final Connection current = connection;
        try
        {
            if (current != null)
            {
                current.abort(Runnable::run);
            }
        }
        catch (final SQLException ex)
        {
            SinkLoop.LOGGER.log(Level.WARNING, settings + " cannot abort its connection", ex);
        }
    }

    private Connection connect() throws SQLException
    {
        if (connection == null)
        {
            connection = dataSource.getConnection();
            dialect = Dialect.of(connection);
        }
        return connection;
    }

    private Row row(final int partition)
    {
        return new Row(table, settings.name(), partition);
    }
}
