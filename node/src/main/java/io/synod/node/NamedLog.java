// SPDX-License-Identifier: Apache-2.0
package io.synod.node;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

import io.synod.Appender;
import io.synod.CommandHandler;
import io.synod.Querier;
import io.synod.Subscription;
import io.synod.annotation.Internal;
import io.synod.client.AdminRequests;
import io.synod.client.ClientCore;
import io.synod.client.aeron.AdminCall;
import io.synod.client.aeron.BackupClient;
import io.synod.client.aeron.ClientConnection;
import io.synod.client.aeron.LogRoute;
import io.synod.client.aeron.NamedSubscription;
import io.synod.client.aeron.RemoteClient;
import io.synod.client.aeron.RemoteQuerier;
import io.synod.client.aeron.RemoteSubscription;
import io.synod.client.futures.LogFutures;
import io.synod.handle.Dependent;
import io.synod.logs.LogPlan;
import io.synod.transport.keys.Party;
import io.synod.transport.keys.Party.Right;

/**
 * A named log, as a client or node uses it. It has no thread, and no connection while it is not in use. Its appenders
 * and subscriptions are closed with the client or node. Subscriptions read from any replica, also on a node.
 *
 * @hidden
 */
@SuppressWarnings("InvalidBlockTag")
@Internal
public final class NamedLog extends FutureLog
{
    private final LogConnector connector;
    private final LogConnector.Owner owner;
    private final LogHandles handles;
    private final LogRoute route;
    private final LogFutures futures;
    /** The kind of its state machine; null if it has none. */
    private final String machine;
    /** Null until it is needed. */
    private volatile Party party;

    NamedLog(final LogConnector connector, final LogRoute route, final String machine, final long lingerNs)
    {
        this.machine = machine;
        this.connector = connector;
        this.route = route;
        owner = connector.owner;
        handles = connector.handles;
        futures = connector.futures.newGuest(() -> newClient(connect().carried()), lingerNs);
    }

    /** The route to the log's replicas. */
    public LogRoute route()
    {
        return route;
    }

    @Override
    public int logId()
    {
        return route.id();
    }

    @Override
    public String logName()
    {
        return route.name();
    }

    /** Makes the client or node close this before anything else. Returns the action that undoes that. */
    public Runnable closeFirst(final Dependent dependent)
    {
        return handles.closeFirst(dependent);
    }

    @Override
    void require(final Right right)
    {
        owner.refuseIfEnded().run();
        if (isCatalog())
        {
            // Its state machine checks the rights of each request.
            owner.party().requireNamedLogs();
        }
        else
        {
            party().require(right);
        }
    }

    private boolean isCatalog()
    {
        return route.id() == LogPlan.CATALOG;
    }

    /** The client's rights on this log. Throws if it has none. */
    private Party party()
    {
        if (party == null)
        {
            owner.party().requireNamedLogs();
            party = isCatalog() ? owner.party().onAllLogs() : owner.party().on(route.name());
        }
        return party;
    }

    private ClientConnection connect()
    {
        owner.refuseIfEnded().run();
        party();
        route.refuseIfFailed();
        return connector.channels.newConnection(route);
    }

    /** Opens a connection that the application polls. Only the connection to log 0 learns of changes to the nodes. */
    private ClientConnection connectHandle()
    {
        connector.futures.connect();
        return connect();
    }

    private RemoteClient newClient(final ClientConnection connection)
    {
        return handles.keep(RemoteClient.over(
            connection, owner.times(), owner.nearest(), owner.maxCommandLength(), handles::remove, owner.fault()));
    }

    @Override
    public Appender newAppender()
    {
        require(Right.APPEND);
        return newClient(connectHandle()).asAppender();
    }

    @Override
    public Appender newSubmitter()
    {
        require(Right.APPEND);
        return newClient(connectHandle()).asSubmitter();
    }

    @Override
    public Querier newQuerier()
    {
        require(Right.READ);
        return new RemoteQuerier(newClient(connectHandle()).tended());
    }

    @Override
    Starts starts()
    {
        party().requireLog(Right.READ);
        return new Starts(this, () -> newClient(connectHandle()), AdminRequests.ALL, Starts.TIMEOUT);
    }

    @Override
    public Subscription subscribe(final long fromSequence, final CommandHandler handler)
    {
        SubscriptionNames.check(fromSequence);
        party().requireLog(Right.READ);
        final CommandHandler reader = KindReaders.of(machine, this, handler);
        return handles.keep(
            new RemoteSubscription(connectHandle(), owner.times(), fromSequence, reader, handles::remove));
    }

    @Override
    public Subscription subscribe(final String name, final long fromSequence, final CommandHandler handler)
    {
        SubscriptionNames.check(name, fromSequence);
        party().requireLog(Right.READ);
        return handles.keep(new NamedSubscription(connectHandle(), owner.times(), name, fromSequence,
            from -> subscribe(from, handler), null, handles::remove, owner.fault()));
    }

    /** Opens no session, so it writes nothing to the log and needs no right. */
    @Override
    public boolean awaitLeader(final Duration timeout) throws InterruptedException
    {
        try (RemoteClient client = newClient(connectHandle()))
        {
            return LeaderWait.await(
                () -> pollLeaderBallot(client), owner.refuseIfEnded(), TimeUnit.NANOSECONDS.convert(timeout));
        }
    }

    private static long pollLeaderBallot(final RemoteClient client)
    {
        client.poll(ClientCore.NO_COMMANDS);
        return client.core().members().leaderBallot();
    }

    /** Returns an administration interface for this log. Closing it has no effect. */
    public ClusterAdmin admin()
    {
        owner.refuseIfEnded().run();
        return new ClusterAdmin(owner.config().get(), futures, party(), owner.party());
    }

    /** Runs a request on the client's I/O thread, and does not wait. Cancelling the future ends the request. */
    public CompletableFuture<Void> call(final AdminCall call)
    {
        owner.refuseIfEnded().run();
        return futures.call(call);
    }

    /** Opens a connection for backups, which the caller must close. */
    public BackupClient newBackupClient(final long bytesPerSecond)
    {
        party().require(Right.ADMINISTER);
        party().require(Right.READ);
        return new BackupClient(connectHandle(), bytesPerSecond);
    }

    @Override
    LogConnector connector()
    {
        return connector;
    }

    @Override
    ClientConnection newConnection()
    {
        return connect();
    }

    @Override
    LogFutures futures()
    {
        return futures;
    }

    /** Has no effect, because all users of the client or node share this object. */
    @Override
    public void close()
    {
        // An unused log holds no resources.
    }

    @Override
    public String toString()
    {
        return "log '" + route.name() + "'";
    }
}
