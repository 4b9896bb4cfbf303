// SPDX-License-Identifier: Apache-2.0
package io.synod.node;

import org.agrona.concurrent.IdleStrategy;

import io.synod.Appender;
import io.synod.CommandHandler;
import io.synod.Querier;
import io.synod.Subscription;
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
 * A client for a cluster that runs in other processes. It has no threads: all appenders and subscriptions share one
 * connection, and whichever thread polls one of them does the work of the media driver. Handlers that block hold up
 * nobody else. Only {@link #append}, {@link #submit}, {@link #query} and {@link #admin} start threads. These are
 * daemons: the JVM ends when the program's own threads have ended, though the client is open. {@link AtExit} closes it
 * then.
 */
public final class SynodClient extends FutureLog
{
    private final ClientConfig config;
    private final Party party;
    private final PollingThreads threads;
    private final SharedChannels channels;
    private final LogHandles handles = new LogHandles("the client");
    private final LogFutures futures = new LogFutures(this::newClient, this::newIdleStrategy, handles::refuseIfClosed);
    /** Null until somebody wants it. */
    private ClusterAdmin admin;

    private SynodClient(final ClientConfig config)
    {
        this.config = config;
        party = KeyFile.partyOf(config.transport().keys());
        threads = PollingThreads.ofClient(config.transport());
        channels = new SharedChannels(
            config.transport(), config.members(), config.clientIdentity(), config.responseHost(), threads);
    }

    /**
     * Makes a client. It connects when an appender or a subscription is opened, or a command appended.
     *
     * @param config names the members.
     * @return a client; close it after use.
     * @throws io.synod.protocol.ConfigException if the JVM was started without a flag that is needed; the message names
     *                                           it.
     */
    public static SynodClient connect(final ClientConfig config)
    {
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
        return new RemoteQuerier(newClient());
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
     * Looks after the cluster over the connection that {@link #append}, {@link #submit} and {@link #query} use.
     *
     * @return always the same. It works until this client is closed; to close it does nothing.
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
     * Closes all appenders and subscriptions of this client. Waits until running handlers have returned, and some
     * seconds at most for those that another thread is closing. If a handler calls this, its own appender or
     * subscription closes when the handler returns.
     */
    @Override
    public void close()
    {
        handles.close(futures, null);
    }
}
