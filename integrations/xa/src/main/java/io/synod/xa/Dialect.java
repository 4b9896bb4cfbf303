// SPDX-License-Identifier: Apache-2.0
package io.synod.xa;

import java.lang.System.Logger.Level;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;

/** Database-specific SQL for operations that XA lacks. Each method needs a connection that is outside a transaction. */
enum Dialect
{
    POSTGRES,
    MARIADB,
    /** An untested database, for which only the driver's {@code XAResource} is used. */
    OTHER;

    static Dialect of(final Connection connection) throws SQLException
    {
        return switch (String.valueOf(connection.getMetaData().getDatabaseProductName()))
        {
            case "PostgreSQL" -> POSTGRES;
            case "MariaDB" -> MARIADB;
            default -> OTHER;
        };
    }

    /**
     * Returns a text that identifies the database across restarts and changes of its address. MariaDB stores no unique
     * id, so its {@code server_id} is used. The schema's name is left out, because MariaDB lists the branches of all
     * schemas together.
     *
     * @return an empty string if the database cannot be identified.
     */
    String identify(final Connection connection)
    {
        try
        {
            return switch (this)
            {
                case POSTGRES -> "PostgreSQL " + value(connection,
                    "SELECT system_identifier || '/' || current_database() FROM pg_catalog.pg_control_system()")
                    .replace('\n', ' ');
                case MARIADB -> "MariaDB server_id " + value(connection, "SELECT @@global.server_id");
                case OTHER -> "";
            };
        }
        catch (final SQLException ex)
        {
            DecisionLog.LOG.log(Level.DEBUG, "cannot identify the database", ex);
            return "";
        }
    }

    /** Makes PostgreSQL cancel a running statement whose client has disconnected. Some platforms reject the setting. */
    void configure(final Connection connection)
    {
        if (this == POSTGRES)
        {
            try
            {
                value(connection, "SELECT set_config('client_connection_check_interval', '1s', false) " +
                    "WHERE current_setting('client_connection_check_interval', true) = '0'");
            }
            catch (final SQLException ex)
            {
                DecisionLog.LOG.log(Level.DEBUG, "cannot set client_connection_check_interval", ex);
            }
        }
    }

    /** Throws for a standby or replica, whose list of prepared branches is empty or out of date. */
    void checkPrimary(final Connection connection) throws SQLException
    {
        if (this == POSTGRES && "t".equals(value(connection, "SELECT left(pg_is_in_recovery()::text, 1)")))
        {
            throw new SQLException("the server is a standby, which lists no prepared transactions: connect to the " +
                "primary, for example with targetServerType=primary");
        }
        if (this == MARIADB && !List.of("0", "OFF").contains(value(connection, "SELECT @@global.read_only")))
        {
            throw new SQLException("the server is read-only, probably a replica: connect to the primary");
        }
    }

    /** Adds the branches that PostgreSQL's driver hides: those of other users and of other databases. */
    void addHidden(final Connection connection, final Listing listing) throws SQLException
    {
        if (this != POSTGRES)
        {
            return;
        }
        try (Statement statement = connection.createStatement(); ResultSet rows = statement.executeQuery(
            "SELECT gid, database, database = current_database() FROM pg_catalog.pg_prepared_xacts"))
        {
            while (rows.next())
            {
                final String database = rows.getString(2);
                final boolean isHere = rows.getBoolean(3);
                PostgresXid.parse(rows.getString(1))
                    .ifPresent(isHere ? listing::add : xid -> listing.addElsewhere(xid, database));
            }
        }
    }

    private static String value(final Connection connection, final String query) throws SQLException
    {
        try (Statement statement = connection.createStatement(); ResultSet rows = statement.executeQuery(query))
        {
            return rows.next() ? String.valueOf(rows.getString(1)) : "";
        }
    }
}
