// SPDX-License-Identifier: Apache-2.0
package io.synod.xa;

import java.lang.System.Logger.Level;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;

import javax.sql.XAConnection;
import javax.sql.XADataSource;
import javax.transaction.xa.XAResource;

/** A physical connection to a database. */
final class PooledConnection implements GuardedResource.Link
{
    private static final long VALIDATE_AFTER_IDLE_NS = TimeUnit.MILLISECONDS.toNanos(500);
    private static final int VALIDATION_SECONDS = 5;

    final Connection connection;
    final XAResource resource;
    final Dialect dialect;
    /** The application's open handles of this connection, whose statements may be running. */
    final Set<ConnectionHandle> handles = ConcurrentHashMap.newKeySet();
    private final XAConnection physical;
    private final String database;
    private final GuardedResource.Link state;
    private volatile boolean isDiscarded;
    private volatile boolean hasSettings;
    private long idleSinceNs;

    private PooledConnection(final XAConnection physical) throws SQLException
    {
        this.physical = physical;
        connection = physical.getConnection();
        resource = physical.getXAResource();
        dialect = Dialect.of(connection);
        dialect.configure(connection);
        database = dialect.identify(connection);
        state = dialect == Dialect.POSTGRES ? new PostgresState(connection) : GuardedResource.Link.NONE;
    }

    static PooledConnection open(final XADataSource source) throws SQLException
    {
        final XAConnection physical = source.getXAConnection();
        try
        {
            return new PooledConnection(physical);
        }
        catch (final SQLException | RuntimeException ex)
        {
            close(physical);
            throw ex;
        }
    }

    @Override
    public String database()
    {
        return database;
    }

    @Override
    public boolean alwaysPrepares()
    {
        return dialect == Dialect.POSTGRES;
    }

    @Override
    public boolean hasFailed()
    {
        return state.hasFailed();
    }

    /** Called when the application changes a setting that the connection's next user would not expect. */
    void onSetting()
    {
        hasSettings = true;
    }

    /** Resets the connection for its next user. Returns false if it cannot be reused. */
    boolean reset()
    {
        try
        {
            if (isDiscarded || hasSettings || connection.isClosed())
            {
                return false;
            }
            if (!connection.getAutoCommit())
            {
                connection.rollback();
                connection.setAutoCommit(true);
            }
            idleSinceNs = System.nanoTime();
            return true;
        }
        catch (final SQLException | RuntimeException ex)
        {
            return false;
        }
    }

    boolean isUsable()
    {
        try
        {
            return System.nanoTime() - idleSinceNs < VALIDATE_AFTER_IDLE_NS || connection.isValid(VALIDATION_SECONDS);
        }
        catch (final SQLException | RuntimeException ex)
        {
            return false;
        }
    }

    /**
     * Closes the connection while another thread may be running a statement. The statement is cancelled first, because
     * the server would otherwise keep the session's locks until the statement ends. The connection is then aborted,
     * because a plain close would wait for the statement.
     */
    @Override
    public boolean discard()
    {
        if (!isDiscarded)
        {
            isDiscarded = true;
            handles.forEach(ConnectionHandle::cancel);
            try
            {
                connection.abort(Runnable::run);
            }
            catch (final SQLException | RuntimeException ex)
            {
                DecisionLog.LOG.log(Level.DEBUG, "cannot abort a connection", ex);
            }
            close(physical);
        }
        return true;
    }

    /** Closes a connection that is not in use. */
    void close()
    {
        if (!isDiscarded)
        {
            isDiscarded = true;
            close(physical);
        }
    }

    private static void close(final XAConnection physical)
    {
        try
        {
            physical.close();
        }
        catch (final SQLException | RuntimeException ex)
        {
            DecisionLog.LOG.log(Level.DEBUG, "cannot close a connection", ex);
        }
    }
}
