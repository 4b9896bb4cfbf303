// SPDX-License-Identifier: Apache-2.0
package io.synod.node;

import io.synod.NamedLogs;
import io.synod.OrderedLog;
import io.synod.client.logs.ClusterLogs;
import io.synod.client.logs.LogAccess;
import io.synod.client.logs.LogConnector;
import io.synod.transport.aeron.Credentials;
import io.synod.transport.keys.Party;

/**
 * The common base of nodes and clients. Each acts as the cluster's main log, and gives access to the named logs.
 * <p>
 * Only Synod extends this class.
 */
public abstract class MainLog extends FutureLog
{
    final LogConnector connector;
    final ClusterLogs logs;
    /** Created on first use. */
    private ClusterAdmin admin;

    MainLog(final LogConnector connector, final long members)
    {
        this.connector = connector;
        logs = new ClusterLogs(connector, members, NamedLog::new);
    }

    abstract ClientConfig clientConfig();

    @Override
    public int logId()
    {
        return 0;
    }

    @Override
    public String logName()
    {
        return "@default";
    }

    @Override
    LogAccess access()
    {
        return connector.main();
    }

    /**
     * Returns an administration interface that shares the connection of {@link #append}, {@link #submit} and
     * {@link #query}.
     *
     * @return the same instance on every call. It works until this node or client is closed, and closing it has no
     *         effect.
     */
    public synchronized ClusterAdmin admin()
    {
        connector.refuseIfEnded();
        if (admin == null)
        {
            final ClientConfig config = clientConfig();
            final Party party = Credentials.party(config.transport());
            admin = new ClusterAdmin(
                party, party, new AdminCalls(config, new AdminPoller.Shared(connector.loop(), futures())));
        }
        return admin;
    }

    /**
     * Closes this node or client like {@link #close}, but does not wait for queued commands, and does not report them.
     * Their futures fail, and they may or may not be in the log.
     */
    public void abort()
    {
        connector.abandonCommands();
        close();
    }

    /** Returns the cluster's named logs, which need members with {@code namedLogs=true}. */
    public NamedLogs logs()
    {
        return logs;
    }

    /**
     * Returns a named log, like {@link NamedLogs#log}.
     *
     * @param name the log's name.
     */
    public OrderedLog log(final String name)
    {
        return logs.log(name);
    }

    /**
     * Returns an administration interface for a named log: its replicas' status, its snapshots and its named
     * subscriptions. Do not change the log's membership with it, because the cluster manages that.
     *
     * @param logName the log's name, which is looked up as by {@link NamedLogs#log}.
     */
    public ClusterAdmin admin(final String logName)
    {
        return ((NamedLog)logs.log(logName)).admin(clientConfig());
    }
}
