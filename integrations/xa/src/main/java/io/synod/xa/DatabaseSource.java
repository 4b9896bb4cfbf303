// SPDX-License-Identifier: Apache-2.0
package io.synod.xa;

import java.lang.System.Logger.Level;
import java.sql.SQLException;
import java.sql.SQLFeatureNotSupportedException;

import javax.sql.XADataSource;
import javax.transaction.xa.XAException;
import javax.transaction.xa.XAResource;
import javax.transaction.xa.Xid;

/**
 * The connection through which recovery accesses a database. It does not come from the pool, because blocked
 * transactions may have exhausted the pool.
 */
final class DatabaseSource implements Recovery.Source
{
    private static final int TIMEOUT_MS = 30_000;
    private static final long SETTLE_MS = 200;

    private final XADataSource source;
    private PooledConnection open;

    DatabaseSource(final XADataSource source)
    {
        this.source = source;
    }

    @Override
    public XAResource open() throws SQLException
    {
        open = PooledConnection.open(source);
        try
        {
            open.connection.setNetworkTimeout(Runnable::run, TIMEOUT_MS);
        }
        catch (final SQLFeatureNotSupportedException ex)
        {
            DecisionLog.LOG.log(Level.DEBUG, "recovery has no timeout with this driver", ex);
        }
        return open.resource;
    }

    @Override
    public Listing list(final XAResource resource) throws SQLException, XAException
    {
        open.dialect.checkPrimary(open.connection);
        final Listing listing = Listing.scan(resource, open.database());
        open.dialect.addHidden(open.connection, listing);
        return listing;
    }

    /** PostgreSQL lets only a branch's owner finish it. A member of the owner's role must switch to that role first. */
    @Override
    public void finish(final XAResource resource, final Xid xid, final boolean isCommit) throws XAException
    {
        if (open.dialect != Dialect.POSTGRES)
        {
            Recovery.Source.super.finish(resource, xid, isCommit);
            return;
        }
        try
        {
            final PostgresRole own = PostgresRole.switchToOwner(open.connection, xid);
            try
            {
                Recovery.Source.super.finish(resource, xid, isCommit);
            }
            finally
            {
                own.restore();
            }
        }
        catch (final SQLException ex)
        {
            // The connection may still have the other role. The next scan fails, and recovery connects again.
            open.discard();
            final XAException failure = new XAException(XAException.XAER_RMFAIL);
            failure.initCause(ex);
            throw failure;
        }
    }

    /**
     * Makes recovery wait before it finishes a branch, except on PostgreSQL. MariaDB can lose a commit or rollback that
     * arrives while it is detaching the branch from a closed connection.
     */
    @Override
    public long settleMs()
    {
        return open.dialect == Dialect.POSTGRES ? 0 : SETTLE_MS;
    }

    @Override
    public void close()
    {
        if (open != null)
        {
            open.close();
            open = null;
        }
    }
}
