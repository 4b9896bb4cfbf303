// SPDX-License-Identifier: Apache-2.0
package io.synod.xa;

import java.lang.System.Logger.Level;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.Iterator;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicBoolean;

/** The {@link Connection} proxy that the pool lends. Closing it closes its statements, not the physical connection. */
final class ConnectionHandle implements InvocationHandler
{
    private static final int PRUNE_AT = 64;

    private final PooledConnection pooled;
    private final Runnable onClose;
    /** The open statements. Not locked, because {@link #cancel} must not wait for a thread blocked in the driver. */
    private final Queue<Statement> statements = new ConcurrentLinkedQueue<>();
    private final AtomicBoolean isClosed = new AtomicBoolean();
    private int created;

    ConnectionHandle(final PooledConnection pooled, final Runnable onClose)
    {
        this.pooled = pooled;
        this.onClose = onClose;
    }

    Connection proxy()
    {
        pooled.handles.add(this);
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
        if (++created % PRUNE_AT == 0)
        {
            final Iterator<Statement> all = statements.iterator();
            while (all.hasNext())
            {
                if (all.next().isClosed())
                {
                    all.remove();
                }
            }
        }
        statements.add(statement);
    }

    /** Cancels the statement that another thread is running, if there is one. */
    void cancel()
    {
        for (final Statement statement : statements)
        {
            try
            {
                if (!statement.isClosed())
                {
                    statement.cancel();
                }
            }
            catch (final SQLException | RuntimeException ex)
            {
                DecisionLog.LOG.log(Level.DEBUG, "cannot cancel a statement", ex);
            }
        }
    }

    void close()
    {
        if (isClosed.compareAndSet(false, true))
        {
            closeStatements();
            pooled.handles.remove(this);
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
