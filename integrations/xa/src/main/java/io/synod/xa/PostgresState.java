// SPDX-License-Identifier: Apache-2.0
package io.synod.xa;

import java.lang.System.Logger.Level;
import java.lang.reflect.Method;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;

/**
 * Detects a PostgreSQL transaction in which a statement has failed. On PREPARE TRANSACTION or COMMIT, the server rolls
 * such a transaction back without an error, and the driver reports success.
 */
final class PostgresState implements GuardedResource.Link
{
    private final Connection connection;
    /** The unwrapped connection, on which {@code transactionState} is invoked; null with a non-standard driver. */
    private Object inner;
    private Method transactionState;

    PostgresState(final Connection connection)
    {
        this.connection = connection;
        try
        {
            final Class<?> type =
                Class.forName("org.postgresql.core.BaseConnection", false, connection.getClass().getClassLoader());
            inner = connection.unwrap(type);
            transactionState = type.getMethod("getTransactionState");
        }
        catch (final ReflectiveOperationException | SQLException ex)
        {
            DecisionLog.LOG.log(Level.DEBUG, "each commit will cost a query for the transaction's state", ex);
        }
    }

    @Override
    public boolean hasFailed()
    {
        try
        {
            if (transactionState != null)
            {
                return transactionState.invoke(inner) instanceof Enum<?> state && "FAILED".equals(state.name());
            }
            try (Statement statement = connection.createStatement())
            {
                statement.execute("SELECT 1");
                return false;
            }
        }
        catch (final ReflectiveOperationException | SQLException ex)
        {
            return true;
        }
    }
}
