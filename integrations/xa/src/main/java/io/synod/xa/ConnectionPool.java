// SPDX-License-Identifier: Apache-2.0
package io.synod.xa;

import java.io.PrintWriter;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.SQLFeatureNotSupportedException;
import java.sql.SQLTransientConnectionException;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;

import javax.sql.DataSource;
import javax.sql.XADataSource;
import javax.transaction.xa.XAResource;

import jakarta.transaction.RollbackException;
import jakarta.transaction.Status;
import jakarta.transaction.Synchronization;
import jakarta.transaction.SystemException;
import jakarta.transaction.Transaction;

/**
 * A bounded connection pool for one XA database. A connection that is taken inside a transaction joins the calling
 * thread's transaction. Within a transaction, all connections from this pool share one physical connection.
 */
final class ConnectionPool implements DataSource
{
    private static final int DEFAULT_WAIT_SECONDS = 30;

    private final String name;
    private final XADataSource source;
    private final boolean allowsUntested;
    private final int size;
    private final Function<PooledConnection, XAResource> resourceOf;
    private final Semaphore permits;
    private final Map<Transaction, Loan> loans = new ConcurrentHashMap<>();
    /** The unused connections. The lock of this deque also guards {@code isClosed}. */
    private final Deque<PooledConnection> idle = new ArrayDeque<>();
    private boolean isClosed;
    private volatile int waitSeconds = DEFAULT_WAIT_SECONDS;

    /** A physical connection that is reserved for a transaction until the transaction completes. */
    private final class Loan implements Synchronization
    {
        private final Transaction transaction;
        private final PooledConnection pooled;
        private boolean isOver;

        Loan(final Transaction transaction, final PooledConnection pooled)
        {
            this.transaction = transaction;
            this.pooled = pooled;
        }

        synchronized Connection newHandle() throws SQLException
        {
            if (isOver)
            {
                throw new SQLException("the transaction has ended, probably by its timeout", "25000");
            }
            return new ConnectionHandle(pooled, () -> {}).proxy();
        }

        @Override
        public void beforeCompletion()
        {
        }

        @Override
        public synchronized void afterCompletion(final int status)
        {
            if (!isOver)
            {
                isOver = true;
                loans.remove(transaction);
                pooled.handles.forEach(ConnectionHandle::close);
                giveBack(pooled);
            }
        }
    }

    ConnectionPool(
        final String name,
        final XADataSource source,
        final boolean allowsUntested,
        final int size,
        final Function<PooledConnection, XAResource> resourceOf)
    {
        this.name = name;
        this.source = source;
        this.allowsUntested = allowsUntested;
        this.size = size;
        this.resourceOf = resourceOf;
        permits = new Semaphore(size, true);
    }

    @Override
    public Connection getConnection() throws SQLException
    {
        try
        {
            final Transaction transaction = Narayana.manager().getTransaction();
            if (transaction == null)
            {
                final PooledConnection pooled = take();
                return new ConnectionHandle(pooled, () -> giveBack(pooled)).proxy();
            }
            final Loan loan = loans.get(transaction);
            return (loan != null ? loan : enlist(transaction)).newHandle();
        }
        catch (final RollbackException | SystemException | IllegalStateException ex)
        {
            throw new SQLException(name + " cannot join the transaction, which has failed or timed out", "25000", ex);
        }
    }

    private Loan enlist(final Transaction transaction) throws SQLException, RollbackException, SystemException
    {
        final Loan loan = new Loan(transaction, take());
        loans.put(transaction, loan);
        boolean isEnlisted = false;
        try
        {
            // Use an interposed synchronization, which can still be registered during the flush before a commit. A JPA
            // provider may ask for its first connection only then.
            Narayana.registry().registerInterposedSynchronization(loan);
            isEnlisted = transaction.enlistResource(resourceOf.apply(loan.pooled));
        }
        finally
        {
            if (!isEnlisted)
            {
                loan.pooled.discard();
                loan.afterCompletion(Status.STATUS_ROLLEDBACK);
            }
        }
        if (!isEnlisted)
        {
            throw new SQLTransientConnectionException(name + " cannot start its branch, probably because the " +
                "connection broke; retry the transaction", "08006");
        }
        return loan;
    }

    private PooledConnection take() throws SQLException
    {
        acquire();
        try
        {
            for (PooledConnection next = nextIdle(); next != null; next = nextIdle())
            {
                if (next.isUsable())
                {
                    return next;
                }
                next.discard();
            }
            return open();
        }
        catch (final Throwable ex)
        {
            permits.release();
            throw ex;
        }
    }

    /** Recovery accepts any database, because the branches that it has prepared must be finished. */
    private PooledConnection open() throws SQLException
    {
        final PooledConnection opened = PooledConnection.open(source);
        if (opened.dialect == Dialect.OTHER && !allowsUntested)
        {
            opened.close();
            throw new SQLFeatureNotSupportedException("'" + name + "' is neither PostgreSQL nor MariaDB, and other " +
                "databases can lose half of a transaction without an error. Check the requirements in " +
                "docs/reference/xa.md, and then add it with untestedDatabase instead of database", "0A000");
        }
        return opened;
    }

    private void acquire() throws SQLException
    {
        try
        {
            if (!permits.tryAcquire(waitSeconds, TimeUnit.SECONDS))
            {
                throw new SQLTransientConnectionException("all " + size + " connections to " + name + " have been in " +
                    "use for " + waitSeconds + " s: close them sooner, or raise SynodXa.Builder.maxConnections");
            }
        }
        catch (final InterruptedException ex)
        {
            Thread.currentThread().interrupt();
            throw new SQLException("interrupted while waiting for a connection to " + name, ex);
        }
    }

    private PooledConnection nextIdle() throws SQLException
    {
        synchronized (idle)
        {
            if (isClosed)
            {
                throw new SQLException("SynodXa was closed", "08003");
            }
            return idle.pollFirst();
        }
    }

    private void giveBack(final PooledConnection pooled)
    {
        try
        {
            if (pooled.reset())
            {
                synchronized (idle)
                {
                    if (!isClosed)
                    {
                        idle.addFirst(pooled);
                        return;
                    }
                }
            }
            pooled.close();
        }
        finally
        {
            permits.release();
        }
    }

    /** Closes the idle connections now, and the others when they are returned. */
    void close()
    {
        final List<PooledConnection> all;
        synchronized (idle)
        {
            isClosed = true;
            all = List.copyOf(idle);
            idle.clear();
        }
        all.forEach(PooledConnection::close);
    }

    @Override
    public Connection getConnection(final String user, final String password) throws SQLException
    {
        throw new SQLFeatureNotSupportedException("set the user and password in the XADataSource: recovery needs them");
    }

    @Override
    public int getLoginTimeout()
    {
        return waitSeconds;
    }

    @Override
    public void setLoginTimeout(final int seconds)
    {
        waitSeconds = seconds > 0 ? seconds : DEFAULT_WAIT_SECONDS;
    }

    @Override
    public PrintWriter getLogWriter() throws SQLException
    {
        return source.getLogWriter();
    }

    @Override
    public void setLogWriter(final PrintWriter out) throws SQLException
    {
        source.setLogWriter(out);
    }

    @Override
    public java.util.logging.Logger getParentLogger() throws SQLFeatureNotSupportedException
    {
        return source.getParentLogger();
    }

    @Override
    public <T> T unwrap(final Class<T> type) throws SQLException
    {
        if (!isWrapperFor(type))
        {
            throw new SQLException("the data source " + name + " is no " + type.getName());
        }
        return type.cast(this);
    }

    @Override
    public boolean isWrapperFor(final Class<?> type)
    {
        return type.isInstance(this);
    }
}
