// SPDX-License-Identifier: Apache-2.0
package io.synod.xa;

import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;

/** The {@link Connection} that an application gets. Closing it closes its statements, but not the physical one. */
final class ConnectionHandle implements InvocationHandler
{
    private static final int PRUNE_AT = 64;

    private final PooledConnection pooled;
    private final Runnable onClose;
    private final List<Statement> statements = new ArrayList<>();
    private final AtomicBoolean isClosed = new AtomicBoolean();

    ConnectionHandle(final PooledConnection pooled, final Runnable onClose)
    {
        this.pooled = pooled;
        this.onClose = onClose;
    }

    Connection proxy()
    {
        return (Connection)Proxy.newProxyInstance(
            ConnectionHandle.class.getClassLoader(), new Class<?>[]{Connection.class}, this);
    }

    @Override
    public Object invoke(final Object proxy, final Method method, final Object[] args) throws Throwable
    {
        return switch (method.getName())
        {
            case "close" ->
            {
                close();
                yield null;
            }
            case "isClosed" -> isClosed.get() || pooled.connection.isClosed();
            case "isValid" -> !isClosed.get() && pooled.connection.isValid((Integer)args[0]);
            case "equals" -> proxy == args[0];
            case "hashCode" -> System.identityHashCode(proxy);
            case "toString" -> "pooled " + pooled.connection;
            default -> forward(method, args);
        };
    }

    private Object forward(final Method method, final Object[] args) throws Throwable
    {
        if (isClosed.get())
        {
            throw new SQLException("the connection was closed, or its transaction has ended", "08003");
        }
        final String name = method.getName();
        if (name.startsWith("set") && !"setAutoCommit".equals(name) && !"setSavepoint".equals(name))
        {
            pooled.onSetting();
        }
        try
        {
            final Object result = method.invoke(pooled.connection, args);
            if (result instanceof Statement statement)
            {
                track(statement);
            }
            return result;
        }
        catch (final InvocationTargetException ex)
        {
            throw ex.getCause();
        }
    }

    private synchronized void track(final Statement statement) throws SQLException
    {
        if (statements.size() % PRUNE_AT == PRUNE_AT - 1)
        {
            for (int i = statements.size() - 1; i >= 0; i--)
            {
                if (statements.get(i).isClosed())
                {
                    statements.remove(i);
                }
            }
        }
        statements.add(statement);
    }

    boolean isClosed()
    {
        return isClosed.get();
    }

    void close()
    {
        if (isClosed.compareAndSet(false, true))
        {
            closeStatements();
            onClose.run();
        }
    }

    private synchronized void closeStatements()
    {
        try
        {
            for (final Statement statement : statements)
            {
                statement.close();
            }
        }
        catch (final SQLException | RuntimeException ex)
        {
            pooled.discard();
        }
    }
}
