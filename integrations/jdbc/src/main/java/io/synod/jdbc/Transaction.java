// SPDX-License-Identifier: Apache-2.0
package io.synod.jdbc;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.UUID;

/**
 * The transaction of one batch. MariaDB implicitly commits an ordinary transaction before DDL and many other
 * statements, which would store the offset without the rows. Inside an XA transaction it rejects those statements
 * instead. So the sink uses an XA transaction on MariaDB, and commits it in one phase: it is never prepared, and needs
 * neither a privilege nor recovery.
 *
 * @param xid the quoted id of the XA transaction; null for an ordinary transaction.
 */
record Transaction(Connection connection, String xid)
{
    /** MariaDB's "not supported yet", with which a Galera cluster rejects XA. */
    private static final int NOT_SUPPORTED = 1235;

    static Transaction begin(final Connection connection, final Dialect dialect, final boolean allowsUntested)
        throws SQLException
    {
        connection.setAutoCommit(false);
        if (dialect == Dialect.MARIADB)
        {
            final String xid = "'synod-sink-" + UUID.randomUUID() + "'";
            try
            {
                Dialect.execute(connection, "xa start " + xid);
                return new Transaction(connection, xid);
            }
            catch (final SQLException ex)
            {
                if (ex.getErrorCode() != NOT_SUPPORTED)
                {
                    throw ex;
                }
                if (!allowsUntested)
                {
                    throw Dialect.untested("a server that rejects XA, such as a Galera cluster");
                }
            }
        }
        return new Transaction(connection, null);
    }

    void commit() throws SQLException
    {
        if (xid != null)
        {
            Dialect.execute(connection, "xa end " + xid);
            Dialect.execute(connection, "xa commit " + xid + " one phase");
        }
        connection.commit();
    }

    void rollback() throws SQLException
    {
        if (xid != null)
        {
            executeUnlessEnded("xa end " + xid);
            executeUnlessEnded("xa rollback " + xid);
        }
        connection.rollback();
    }

    /**
     * Runs one statement of a rollback, and ignores XA errors. The server may already have rolled back, after a
     * deadlock or a failed commit.
     */
    private void executeUnlessEnded(final String sql) throws SQLException
    {
        try
        {
            Dialect.execute(connection, sql);
        }
        catch (final SQLException ex)
        {
            if (ex.getSQLState() == null || !ex.getSQLState().startsWith("XA"))
            {
                throw ex;
            }
        }
    }
}
