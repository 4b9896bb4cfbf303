// SPDX-License-Identifier: Apache-2.0
package io.synod.jdbc;

import java.sql.Connection;
import java.sql.DatabaseMetaData;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.SQLFeatureNotSupportedException;
import java.sql.Statement;

/** The SQL that a {@link JdbcSink} needs for its table of offsets and that differs between databases. */
enum Dialect
{
    POSTGRESQL("pg_backend_pid()", "", "")
    {
        @Override
        void limitLockWaits(final Connection connection, final long timeoutMs) throws SQLException
        {
            execute(connection, "set local lock_timeout = " + timeoutMs);
        }

        /**
         * Takes an advisory lock, through which {@link #endLockHolder} can find this session in {@code pg_locks}. The
         * lock's key is the id of the (sub)transaction that changed the row. With the driver's option {@code autosave},
         * that id is a subtransaction's, which no system view otherwise maps to its session.
         */
        @Override
        void onRowLocked(final Connection connection, final Row row) throws SQLException
        {
            execute(connection, "select pg_try_advisory_xact_lock_shared(" + ADVISORY_KEY +
                ", xmin::text::bigint::bit(32)::integer) from " + row.table() + row.where());
        }

        /** Finds the session by the row's {@code xmax}: the id of the (sub)transaction that has locked the row. */
        @Override
        boolean endLockHolder(final Connection connection, final Row row, final long nextSequence) throws SQLException
        {
            try (PreparedStatement end = row.prepare(connection, "select pg_terminate_backend(l.pid) from " +
                row.table() + " o join pg_locks l on l.granted and (l.transactionid = o.xmax and " +
                "l.mode = 'ExclusiveLock' or l.locktype = 'advisory' and l.classid = " + ADVISORY_KEY +
                " and l.objid::text = o.xmax::text)", " and next_sequence = " + nextSequence + " limit 1");
                ResultSet ended = end.executeQuery())
            {
                return ended.next() && ended.getBoolean(1);
            }
        }
    },

    MARIADB("connection_id()", " character set ascii collate ascii_bin", " engine = InnoDB")
    {
        /** Finds the lock holder with a dirty read, because InnoDB's list of locks needs the PROCESS privilege. */
        @Override
        boolean endLockHolder(final Connection connection, final Row row, final long nextSequence) throws SQLException
        {
            final int isolation = connection.getTransactionIsolation();
            final Long holder;
            connection.setTransactionIsolation(Connection.TRANSACTION_READ_UNCOMMITTED);
            try
            {
                holder = sessionIf(connection, row, " and next_sequence > " + nextSequence);
            }
            finally
            {
                connection.setTransactionIsolation(isolation);
            }
            if (holder == null || sessionIf(connection, row, " and next_sequence = " + nextSequence) == null)
            {
                return false;
            }
            execute(connection, "kill connection " + holder);
            return true;
        }
    },

    OTHER("0", "", "");

    /** The definition of the optional column for the log position. An existing table may lack it. */
    static final String POSITION_COLUMN = "log_position varchar(64)";

    /** The first key of the sink's advisory locks in PostgreSQL: "Synd" in ASCII. */
    private static final int ADVISORY_KEY = 0x53796e64;

    /** One row of the table of offsets. */
    record Row(String table, String sink, int partition)
    {
        PreparedStatement prepare(final Connection connection, final String statement, final String conditions)
            throws SQLException
        {
            return connection.prepareStatement(statement + where() + conditions);
        }

        /** Returns the WHERE clause that selects this row. A valid sink name needs no escaping. */
        String where()
        {
            return " where sink = '" + sink + "' and partition_id = " + partition;
        }
    }

    /** The SQL expression that yields the id of the current database session. */
    final String sessionId;
    private final String nameOptions;
    private final String tableOptions;

    Dialect(final String sessionId, final String nameOptions, final String tableOptions)
    {
        this.sessionId = sessionId;
        this.nameOptions = nameOptions;
        this.tableOptions = tableOptions;
    }

    static Dialect of(final Connection connection) throws SQLException
    {
        return switch (connection.getMetaData().getDatabaseProductName())
        {
            case "PostgreSQL" -> POSTGRESQL;
            case "MariaDB", "MySQL" -> MARIADB;
            default -> OTHER;
        };
    }

    /**
     * Throws for an untested database, unless the settings allow it. They cannot allow skipping there: without the
     * error codes, the sink would blame an error such as a missing table on each record in turn, and skip them all.
     */
    static void requireSupport(final Connection connection, final SinkSettings<?> settings) throws SQLException
    {
        final DatabaseMetaData database = connection.getMetaData();
        final String product = database.getDatabaseProductName();
        // MySQL's driver calls a MariaDB server "MySQL" too. Only the version string distinguishes the two.
        final boolean isUntested = of(connection) == OTHER ||
            product.equals("MySQL") && !database.getDatabaseProductVersion().contains("MariaDB");
        if (isUntested && !settings.allowsUntested())
        {
            throw untested(product);
        }
        if (isUntested && settings.skipHandler() != null)
        {
            throw new SQLFeatureNotSupportedException("skipFailedRecords supports only PostgreSQL and MariaDB. On " +
                product + ", the sink cannot distinguish a bad record from a missing table or privilege, and could " +
                "skip every record. Remove the option, and handle bad records in the handler", "0A000");
        }
    }

    static SQLException untested(final String database)
    {
        return new SQLFeatureNotSupportedException("the sink is tested with PostgreSQL and MariaDB, not with " +
            database + ", where a statement that commits can lose a batch without an error. Check 'Databases' in " +
            "docs/reference/jdbc-sink.md, and then call SinkBuilder.allowUntestedDatabase()", "0A000");
    }

    void createTable(final Connection connection, final String table) throws SQLException
    {
        execute(connection, "create table " + table + " (sink varchar(255)" + nameOptions + " not null, " +
            "partition_id integer not null, next_sequence bigint not null, last_time_ns bigint not null, " +
            "session_id bigint not null, " + POSITION_COLUMN + ", " + StoredFilter.DEFINITION +
            ", primary key (sink, partition_id))" + tableOptions);
    }

    /** Makes sure that no statement of the open transaction waits for a lock forever. */
    void limitLockWaits(final Connection connection, final long timeoutMs) throws SQLException
    {
        // InnoDB limits lock waits by default.
    }

    /** Lets {@link #endLockHolder} find this session later. Called when the open transaction has changed the row. */
    void onRowLocked(final Connection connection, final Row row) throws SQLException
    {
        // The row already contains the session id.
    }

    /**
     * Terminates the session that has locked a row, if the row's committed offset is still {@code nextSequence}. The
     * connection must be in auto-commit mode. Returns whether there was such a session.
     */
    boolean endLockHolder(final Connection connection, final Row row, final long nextSequence) throws SQLException
    {
        return false;
    }

    /** Returns the row's session id if the row meets the conditions, or else null. */
    static Long sessionIf(final Connection connection, final Row row, final String conditions) throws SQLException
    {
        try (PreparedStatement select = row.prepare(connection, "select session_id from " + row.table(), conditions);
            ResultSet found = select.executeQuery())
        {
            return found.next() ? found.getLong(1) : null;
        }
    }

    static void execute(final Connection connection, final String sql) throws SQLException
    {
        try (Statement statement = connection.createStatement())
        {
            statement.execute(sql);
        }
    }
}
