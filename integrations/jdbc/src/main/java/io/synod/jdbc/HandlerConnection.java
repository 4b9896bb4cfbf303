// SPDX-License-Identifier: Apache-2.0
package io.synod.jdbc;

import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.sql.Connection;
import java.sql.SQLException;

/**
 * Wraps the connection that the sink passes to the application's handler. The wrapper refuses to end the transaction,
 * because the handler's rows and the sink's offset must be committed together.
 */
record HandlerConnection(Connection connection) implements InvocationHandler
{
    /** The SQL state for an access rule violation, which never causes a record to be skipped. */
    private static final String NOT_ALLOWED = "42000";

    static Connection around(final Connection connection)
    {
        return (Connection)Proxy.newProxyInstance(HandlerConnection.class.getClassLoader(),
            new Class<?>[] {Connection.class}, new HandlerConnection(connection));
    }

    @Override
    @SuppressWarnings("ReferenceEquality")
    public Object invoke(final Object proxy, final Method method, final Object[] args) throws Throwable
    {
        final String name = method.getName();
        if (name.equals("commit") || name.equals("rollback") && args == null ||
            name.equals("setAutoCommit") && args[0].equals(true))
        {
            throw new SQLException("a handler must not call " + name + ": the sink commits when the handler returns, " +
                "and rolls back when it throws", NOT_ALLOWED);
        }
        try
        {
            return switch (name)
            {
                case "close" -> null;
                case "equals" -> proxy == args[0];
                default -> method.invoke(connection, args);
            };
        }
        catch (final InvocationTargetException ex)
        {
            throw ex.getCause();
        }
    }
}
