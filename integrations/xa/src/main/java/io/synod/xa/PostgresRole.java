// SPDX-License-Identifier: Apache-2.0
package io.synod.xa;

import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;

import javax.transaction.xa.Xid;

/**
 * The role that a connection had before it switched to the owner of a prepared branch.
 *
 * @param name null if the connection has not switched.
 */
record PostgresRole(Connection connection, String name)
{
    private static final String INSUFFICIENT_PRIVILEGE = "42501";
    private static final String OF_OTHER_ROLES =
        "SELECT gid, owner, current_setting('role') FROM pg_catalog.pg_prepared_xacts " +
        "WHERE owner <> current_user AND pg_has_role(session_user, owner, 'MEMBER') " +
        "AND current_setting('is_superuser') = 'off'";

    /** Switches roles if the branch belongs to another role, and the connection's user is a member of that role. */
    static PostgresRole switchToOwner(final Connection connection, final Xid xid) throws SQLException
    {
        final String wanted = Branch.textOf(xid);
        try (Statement statement = connection.createStatement();
            ResultSet rows = statement.executeQuery(OF_OTHER_ROLES))
        {
            while (rows.next())
            {
                if (PostgresXid.parse(rows.getString(1)).map(Branch::textOf).filter(wanted::equals).isPresent())
                {
                    final PostgresRole before = new PostgresRole(connection, rows.getString(3));
                    return trySet(connection, rows.getString(2)) ? before : new PostgresRole(connection, null);
                }
            }
        }
        return new PostgresRole(connection, null);
    }

    void restore() throws SQLException
    {
        if (name != null && !trySet(connection, name))
        {
            throw new SQLException("cannot switch back to the role " + name);
        }
    }

    /** Returns false if the user may not take the role, as after {@code GRANT ... WITH SET FALSE}. */
    private static boolean trySet(final Connection connection, final String role) throws SQLException
    {
        try (PreparedStatement statement = connection.prepareStatement("SELECT set_config('role', ?, false)"))
        {
            statement.setString(1, role);
            return statement.execute();
        }
        catch (final SQLException ex)
        {
            if (INSUFFICIENT_PRIVILEGE.equals(ex.getSQLState()))
            {
                return false;
            }
            throw ex;
        }
    }
}
