// SPDX-License-Identifier: Apache-2.0
package io.synod.xa;

import java.lang.System.Logger.Level;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.concurrent.TimeUnit;

import javax.sql.XAConnection;
import javax.sql.XADataSource;
import javax.transaction.xa.XAResource;

/** A physical connection to a database. */
final class PooledConnection implements GuardedResource.Link
{
    private static final long TRUST_NS = TimeUnit.MILLISECONDS.toNanos(500);
    private static final int VALIDATION_SECONDS = 5;

    final Connection connection;
    final XAResource resource;
    private final XAConnection physical;
    private final GuardedResource.Link state;
    private volatile boolean isDiscarded;
    private volatile boolean hasSettings;
    private long idleSinceNs;

    private PooledConnection(final XAConnection physical) throws SQLException
    {
        this.physical = physical;
        connection = physical.getConnection();
        resource = physical.getXAResource();
        state = "PostgreSQL".equals(connection.getMetaData().getDatabaseProductName()) ?
            new PostgresState(connection) : GuardedResource.Link.NONE;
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

    boolean isPostgres()
    {
        return state instanceof PostgresState;
    }

    @Override
    public boolean hasFailed()
    {
        return state.hasFailed();
    }

    /** The application has changed a setting that the next user would not expect. */
    void onSetting()
    {
        hasSettings = true;
    }

    /** Prepares for the next user. Returns false if the connection cannot have one. */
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
            return System.nanoTime() - idleSinceNs < TRUST_NS || connection.isValid(VALIDATION_SECONDS);
        }
        catch (final SQLException | RuntimeException ex)
        {
            return false;
        }
    }

    /** Aborts first, because a close waits for a statement that another thread is running. */
    @Override
    public boolean discard()
    {
        if (!isDiscarded)
        {
            isDiscarded = true;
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
