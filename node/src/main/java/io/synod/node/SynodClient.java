// SPDX-License-Identifier: Apache-2.0
package io.synod.node;

import org.agrona.concurrent.IdleStrategy;

import io.synod.Appender;
import io.synod.CommandHandler;
import io.synod.NamedLogs;
import io.synod.OrderedLog;
import io.synod.Querier;
import io.synod.Subscription;
import io.synod.client.AdminRequests;
import io.synod.client.Members;
import io.synod.client.aeron.NamedSubscription;
import io.synod.client.aeron.PollingThreads;
import io.synod.client.aeron.RemoteClient;
import io.synod.client.aeron.RemoteQuerier;
import io.synod.client.aeron.RemoteSubscription;
import io.synod.client.aeron.SharedChannels;
import io.synod.client.futures.LogFutures;
import io.synod.transport.keys.KeyFile;
import io.synod.transport.keys.Party;
import io.synod.transport.keys.Party.Right;

/**
 * A client of a cluster that runs in other processes.
 * <p>
 * <b>Threads.</b> Appenders and subscriptions share one connection, and whichever thread polls one of them also runs
 * the media driver. A background thread takes over while they are not polled. A handler that blocks does not delay the
 * others. All threads of a client are daemon threads, so an open client does not keep the JVM alive; use {@link AtExit}
 * to close it on exit.
 */
public final class SynodClient extends FutureLog
{
    private final ClientConfig config;
    private final Party party;
    private final PollingThreads threads;
    private final SharedChannels channels;
    private final LogHandles handles = new LogHandles("the client");
    private final LogFutures futures = new LogFutures(this::newClient, this::newIdleStrategy, handles::refuseIfClosed);
    private final LogConnector connector;
    private final ClusterLogs logs;
    /** Created on first use. */
    private ClusterAdmin admin;

    private SynodClient(final ClientConfig config)
    {
        this.config = config;
        party = KeyFile.partyOf(config.transport().keys());
        threads = PollingThreads.ofClient(config.transport());
        channels = new SharedChannels(
            config.transport(), config.members(), config.clientIdentity(), config.responseHost(), threads);
        channels.probeSilentMembers(config.clusterName());
        connector = new LogConnector(new LogConnector.Owner(party, config.times(), Members.NOBODY,
            config.maxCommandLength(), () -> config, handles::refuseIfClosed, () -> null), channels, handles, futures);
        logs = new ClusterLogs(connector, config.members().members());
    }

    /**
     * Returns a builder, which is the usual way to create a client:
     * {@code SynodClient.builder(members).keys(file).connect()}.
     *
     * @param members the members, as {@code 0=host:port,1=host:port,...}.
     */
    public static ClientBuilder builder(final String members)
    {
        return new ClientBuilder(members);
    }

    /**
     * Creates a client from a configuration. It connects on first use.
     *
     * @param config lists the members.
     * @return a client that the caller must close.
     * @throws io.synod.protocol.ConfigException if the JVM was started without a required flag; the message names it.
     */
    public static SynodClient connect(final ClientConfig config)
    {
        LibraryVersions.check();
        JvmFlags.check();
        return new SynodClient(config);
    }

    @Override
    void require(final Right right)
    {
        party.require(right);
    }

    @Override
    public Appender newAppender()
    {
        party.requireLog(Right.APPEND);
        return newClient().asAppender();
    }

    @Override
    public Appender newSubmitter()
    {
        require(Right.APPEND);
        return newClient().asSubmitter();
    }

    @Override
    public Querier newQuerier()
    {
        require(Right.READ);
        return new RemoteQuerier(newClient().tended());
    }

    private IdleStrategy newIdleStrategy()
    {
        return IdleMode.BACKOFF.newStrategy(threads);
    }

    private RemoteClient newClient()
    {
        return handles.keep(RemoteClient.over(channels.newConnection(), config.times(), Members.NOBODY,
            config.maxCommandLength(), handles::remove, () -> null));
    }

    @Override
    Starts starts()
    {
        party.requireLog(Right.READ);
        return new Starts(this, this::newClient, AdminRequests.ALL, Starts.TIMEOUT);
    }

    @Override
    public Subscription subscribe(final long fromSequence, final CommandHandler handler)
    {
        SubscriptionNames.check(fromSequence);
        party.requireLog(Right.READ);
        return handles.keep(
            new RemoteSubscription(channels.newConnection(), config.times(), fromSequence, handler, handles::remove));
    }

    @Override
    public Subscription subscribe(final String name, final long fromSequence, final CommandHandler handler)
    {
        SubscriptionNames.check(name, fromSequence);
        party.requireLog(Right.READ);
        return handles.keep(new NamedSubscription(channels.newConnection(), config.times(), name, fromSequence,
            from -> subscribe(from, handler), null, handles::remove, () -> null));
    }

    /**
     * Returns an administration interface that shares the connection of {@link #append}, {@link #submit} and
     * {@link #query}.
     *
     * @return the same instance on every call. It works until this client is closed, and closing it has no effect.
     */
    public synchronized ClusterAdmin admin()
    {
        handles.refuseIfClosed();
        if (admin == null)
        {
            admin = new ClusterAdmin(config, futures);
        }
        return admin;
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
        return ((NamedLog)logs.log(logName)).admin();
    }

    @Override
    LogConnector connector()
    {
        return connector;
    }

    @Override
    LogFutures futures()
    {
        return futures;
    }

    /** False once {@link #close} has begun. */
    boolean isOpen()
    {
        return !handles.isClosed();
    }

    /**
     * Closes this client with all its appenders and subscriptions. Waits for running handlers to return, and at most a
     * few seconds for those that another thread is closing. If a handler calls this, its own appender or subscription
     * closes when the handler returns.
     */
    @Override
    public void close()
    {
        handles.close(futures, null);
    }
}
