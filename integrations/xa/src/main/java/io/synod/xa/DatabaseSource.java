// SPDX-License-Identifier: Apache-2.0
package io.synod.xa;

import java.lang.System.Logger.Level;
import java.sql.SQLException;
import java.sql.SQLFeatureNotSupportedException;

import javax.sql.XADataSource;
import javax.transaction.xa.XAResource;

/** Recovery's connection to a database. It is outside the pool, which blocked transactions may have exhausted. */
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

    /** MariaDB can lose a commit or rollback that arrives while it detaches the branch from its connection. */
    @Override
    public long settleMs()
    {
        return open.isPostgres() ? 0 : SETTLE_MS;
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
