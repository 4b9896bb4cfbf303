// SPDX-License-Identifier: Apache-2.0
package io.synod.jdbc;

import java.lang.System.Logger.Level;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.ResultSetMetaData;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.ToLongFunction;
import java.util.stream.Collectors;

import javax.sql.DataSource;

import io.synod.jdbc.Dialect.Row;

/**
 * Manages a sink's database connection, and reads and updates the sink's rows in the table of offsets. A transaction
 * updates its offset first, so a stalled transaction that holds any lock also holds the lock on the offset's row.
 * Through that row, another instance of the sink can find the stalled session and terminate it.
 */
final class OffsetTable
{
    static final Duration LOCK_WAIT = Duration.ofSeconds(1);
    private static final int PING_SECONDS = 5;

    /**
     * The outcomes of {@link #begin}: this instance has moved the offset ({@code WON}), another instance has moved it
     * ({@code MOVED}), or the row is locked ({@code LOCKED}). Only {@code WON} leaves a transaction open.
     */
    enum Claim
    {
        WON, MOVED, LOCKED
    }

    /** An offset change that an error message suggests to the operator. */
    record Move(int partition, Offset from, Offset to)
    {
    }

    private final DataSource dataSource;
    private final String table;
    private final SinkSettings<?> settings;
    /** Null while disconnected. */
    private volatile Connection connection;
    private Dialect dialect;
    /**
     * Whether the table had the column {@code log_position} at the last read. Writes can rely on this flag, because a
     * sink always reads first on a new connection.
     */
    private boolean hasPositionColumn;
    private boolean hasFilterColumn;
    /** The open transaction; null if there is none. */
    private Transaction transaction;
    /** Whether the last transaction got as far as sending its commit. */
    private boolean wasCommitSent;

    OffsetTable(final DataSource dataSource, final String table, final SinkSettings<?> settings)
    {
        this.dataSource = dataSource;
        this.table = table;
        this.settings = settings;
    }

    /**
     * Creates the table and the rows that are missing. Other instances may be doing the same. A new sink inserts the
     * row of its highest partition first. So even if that was interrupted, a partition above the highest existing row
     * must have been added to the topic since. {@link #add} creates the row of such a partition.
     *
     * @return the number of partitions, from 0 on, that have a row.
     */
    int create(final Source<?> source) throws SQLException, InterruptedException
    {
        final int partitions = source.partitions();
        connect().setAutoCommit(true);
        Dialect.requireSupport(connection, settings);
        Map<Integer, Offset> stored;
        try
        {
            stored = readAll();
        }
        catch (final SQLException missing)
        {
            stored = createTable(missing);
        }
        final int covered = stored.isEmpty() ? partitions : Math.min(partitions, Collections.max(stored.keySet()) + 1);
        for (int partition = covered - 1; partition >= 0; partition--)
        {
            if (!stored.containsKey(partition))
            {
                insert(partition, source.firstOffset(partition, settings.start()));
            }
        }
        requireFilter(source.filter());
        if (!hasPositionColumn)
        {
            SinkTask.LOGGER.log(Level.INFO, settings + " recognizes its log only by the time of the last record. To " +
                "store the log's id too, run: alter table " + table + " add " + Dialect.POSITION_COLUMN);
        }
        return covered;
    }

    private void requireFilter(final Optional<List<String>> patterns) throws SQLException
    {
        if (patterns.isPresent() && hasFilterColumn)
        {
            StoredFilter.require(connection, row(0), patterns.get());
        }
        else if (!patterns.orElse(List.of()).isEmpty())
        {
            throw StoredFilter.missingColumn(table);
        }
    }

    /** Creates the row of an added partition, if it is missing. Partitions must be added in ascending order. */
    void add(final int partition, final Offset first) throws SQLException
    {
        if (select(row(partition).where()).isEmpty())
        {
            insert(partition, first);
        }
    }

    private Map<Integer, Offset> createTable(final SQLException missing) throws SQLException
    {
        try
        {
            dialect.createTable(connection, table);
            return readAll();
        }
        catch (final SQLException notCreated)
        {
            try
            {
                return readAll();
            }
            catch (final SQLException ex)
            {
                throw new SQLException(settings + " can neither read the table " + table + " (" + missing.getMessage() +
                    ") nor create it (" + notCreated.getMessage() + ")", notCreated.getSQLState(), ex);
            }
        }
    }

    private void insert(final int partition, final Offset first) throws SQLException
    {
        try
        {
            Dialect.execute(connection, "insert into " + table + " (sink, partition_id, next_sequence, last_time_ns, " +
                "session_id" + (hasPositionColumn ? ", log_position" : "") + ") values ('" + settings.name() + "', " +
                partition + ", " + first.nextSequence() + ", " + first.lastTimeNs() + ", 0" +
                (hasPositionColumn ? ", '" + first.text() + "'" : "") + ")");
        }
        catch (final SQLException ex)
        {
            if (!readAll().containsKey(partition))
            {
                throw ex;
            }
        }
    }

    /** Reads the committed offset. Outside of a transaction this takes no lock, at any isolation level. */
    Offset read(final int partition) throws SQLException
    {
        final Offset offset = select(row(partition).where()).get(partition);
        if (offset == null)
        {
            throw new SQLException("the row of " + settings + " for partition " + partition +
                " was deleted from " + table + ": restore the row, or start the sink again as a new one");
        }
        return offset;
    }

    Map<Integer, Offset> readAll() throws SQLException
    {
        return select(" where sink = '" + settings.name() + "'");
    }

    private Map<Integer, Offset> select(final String where) throws SQLException
    {
        connect().setAutoCommit(true);
        try (Statement select = connection.createStatement();
            ResultSet rows = select.executeQuery("select * from " + table + where))
        {
            final ResultSetMetaData columns = rows.getMetaData();
            hasPositionColumn = false;
            hasFilterColumn = false;
            for (int column = 1; column <= columns.getColumnCount(); column++)
            {
                hasPositionColumn |= columns.getColumnLabel(column).equalsIgnoreCase("log_position");
                hasFilterColumn |= columns.getColumnLabel(column).equalsIgnoreCase(StoredFilter.COLUMN);
            }
            final Map<Integer, Offset> offsets = new HashMap<>();
            while (rows.next())
            {
                offsets.put(rows.getInt("partition_id"), Offset.of(rows.getLong("next_sequence"),
                    rows.getLong("last_time_ns"), hasPositionColumn ? rows.getString("log_position") : null));
            }
            return offsets;
        }
    }

    /** Starts a transaction by moving an offset, if it has the expected value. */
    Claim begin(final int partition, final Offset expected, final Offset next) throws SQLException
    {
        connect();
        wasCommitSent = false;
        transaction = Transaction.begin(connection, dialect, settings.allowsUntested());
        dialect.limitLockWaits(connection, TimeUnit.NANOSECONDS.toMillis(settings.stallTimeoutNs()));
        try
        {
            if (move(partition, expected, next))
            {
                dialect.onRowLocked(connection, row(partition));
                return Claim.WON;
            }
        }
        catch (final SQLException ex)
        {
            if (!SqlFailures.isTimeout(ex))
            {
                throw ex;
            }
            if (!tryRollback())
            {
                // Some pools close a connection after a timeout, but the row is still locked.
                disconnect();
            }
            return Claim.LOCKED;
        }
        rollback();
        return Claim.MOVED;
    }

    private boolean move(final int partition, final Offset expected, final Offset next) throws SQLException
    {
        try (PreparedStatement move = row(partition).prepare(connection,
            "update " + table + " set next_sequence = ?, last_time_ns = ?, session_id = " + dialect.sessionId +
            (hasPositionColumn ? ", log_position = ?" : ""), " and next_sequence = ? and last_time_ns = ?"))
        {
            int index = 1;
            move.setLong(index++, next.nextSequence());
            move.setLong(index++, next.lastTimeNs());
            if (hasPositionColumn)
            {
                move.setString(index++, next.text());
            }
            move.setLong(index++, expected.nextSequence());
            move.setLong(index, expected.lastTimeNs());
            move.setQueryTimeout((int)LOCK_WAIT.toSeconds());
            return move.executeUpdate() == 1;
        }
    }

    boolean isLocked(final int partition, final Offset offset) throws SQLException
    {
        final Claim claim = begin(partition, offset, offset);
        rollback();
        return claim == Claim.LOCKED;
    }

    Connection forHandler()
    {
        return HandlerConnection.around(connection);
    }

    /**
     * Commits, if the transaction is still the one that moved the offset. The check is needed because a handler may
     * have swallowed an error. PostgreSQL would then silently roll back on commit, and after a deadlock MariaDB would
     * commit only the later statements.
     */
    void commit(final int partition, final Offset next) throws SQLException
    {
        if (!isMovedByThisSession(partition, next))
        {
            throw new SQLException("the transaction was rolled back, but the handler returned normally");
        }
        wasCommitSent = true;
        transaction.commit();
        transaction = null;
    }

    /** After a rollback, returns whether a statement of the handler had already committed this offset. */
    boolean wasCommitted(final int partition, final Offset next) throws SQLException
    {
        connection.setAutoCommit(true);
        // Dialect.OTHER has no session id, so it cannot rule out that another instance committed the offset.
        return !wasCommitSent && dialect != Dialect.OTHER && isMovedByThisSession(partition, next);
    }

    private boolean isMovedByThisSession(final int partition, final Offset next) throws SQLException
    {
        try (PreparedStatement select = row(partition).prepare(
            connection, "select 1 from " + table, " and next_sequence = ? and session_id = " + dialect.sessionId))
        {
            select.setLong(1, next.nextSequence());
            try (ResultSet found = select.executeQuery())
            {
                return found.next();
            }
        }
    }

    /** Rolls back. Returns false if the connection is broken, in which case the outcome of a commit is unknown. */
    boolean tryRollback()
    {
        try
        {
            rollback();
            return connection.isValid(PING_SECONDS);
        }
        catch (final SQLException ex)
        {
            return false;
        }
    }

    private void rollback() throws SQLException
    {
        if (transaction != null)
        {
            transaction.rollback();
            transaction = null;
        }
    }

    /** Whether a failure of this class's own SQL is transient. A failure to connect always is. */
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

    /** Returns the statement with which an operator can move offsets. It skips any offset that has moved meanwhile. */
    String sqlToMove(final List<Move> moves)
    {
        return "update " + table + " set next_sequence = " + byPartition(moves, move -> move.to().nextSequence()) +
            ", last_time_ns = " + byPartition(moves, move -> move.to().lastTimeNs()) + " where sink = '" +
            settings.name() + "' and partition_id in " +
            moves.stream().map(move -> Integer.toString(move.partition())).collect(Collectors.joining(", ", "(", ")")) +
            " and next_sequence = " + byPartition(moves, move -> move.from().nextSequence()) +
            " and last_time_ns = " + byPartition(moves, move -> move.from().lastTimeNs());
    }

    private static String byPartition(final List<Move> moves, final ToLongFunction<Move> value)
    {
        if (moves.stream().mapToLong(value).distinct().count() == 1)
        {
            return Long.toString(value.applyAsLong(moves.get(0)));
        }
        return moves.stream().map(move -> " when " + move.partition() + " then " + value.applyAsLong(move))
            .collect(Collectors.joining("", "case partition_id", " end"));
    }

    /** Closes the connection. Rolls back first, because some drivers and pools commit on close. */
    void disconnect()
    {
        try (Connection old = connection)
        {
            connection = null;
            if (old != null)
            {
                rollback();
            }
        }
        catch (final SQLException ex)
        {
            SinkTask.LOGGER.log(Level.DEBUG, settings + " has dropped a broken connection", ex);
        }
        transaction = null;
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
            SinkTask.LOGGER.log(Level.WARNING, settings + " cannot abort its connection", ex);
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
