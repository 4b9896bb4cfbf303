// SPDX-License-Identifier: Apache-2.0
package io.synod.client.logs;

import java.util.concurrent.CompletableFuture;

import io.synod.Appender;
import io.synod.CommandHandler;
import io.synod.LogProducer;
import io.synod.OrderedLog;
import io.synod.ProducerOptions;
import io.synod.Start;
import io.synod.Subscription;
import io.synod.client.AdminRequests;
import io.synod.client.Members;
import io.synod.client.aeron.AdminCall;
import io.synod.client.aeron.ClientConnection;
import io.synod.client.aeron.NamedSubscription;
import io.synod.client.aeron.RemoteClient;
import io.synod.client.aeron.RemoteSubscription;
import io.synod.client.futures.FutureProducer;
import io.synod.client.futures.LogFutures;
import io.synod.client.sharing.SharedSources;
import io.synod.support.SubjectFilter;
import io.synod.transport.keys.Party;
import io.synod.transport.keys.Party.Right;

/**
 * Opens the appenders, queriers and subscriptions of one log, after checking that the process has the required rights.
 * They are closed with the client or node. This class is for the main log, {@link NamedLogAccess} for named logs.
 */
public sealed class LogAccess permits NamedLogAccess
{
    final LogConnector connector;
    private final SharedSources sources = newSources(null);
    private final OwnSessions sessions = new OwnSessions();

    LogAccess(final LogConnector connector)
    {
        this.connector = connector;
    }

    public LogConnector connector()
    {
        return connector;
    }

    public LogFutures futures()
    {
        return connector.futures;
    }

    /** This process's rights on the log. Throws if it has none. */
    public Party party()
    {
        return connector.owner.party();
    }

    public boolean hasCredentials()
    {
        return connector.owner.hasCredentials();
    }

    public void require(final Right right)
    {
        party().require(right);
    }

    /** Throws if the client or node has ended, or the log no longer exists. */
    void refuseIfGone()
    {
        connector.refuseIfEnded();
    }

    ClientConnection connect()
    {
        refuseIfGone();
        return connector.channels.newConnection();
    }

    /** Opens a connection that the application polls. */
    ClientConnection connectHandle()
    {
        return connect();
    }

    /** The member whose journal this process reads directly, or {@link AdminRequests#ALL} if there is none. */
    int localMember()
    {
        final int nearest = connector.owner.nearest();
        return nearest == Members.NOBODY ? AdminRequests.ALL : nearest;
    }

    public RemoteClient newClient()
    {
        return newClient(connectHandle());
    }

    private RemoteClient newClient(final ClientConnection connection)
    {
        final RemoteClient client = connector.newClient(connection);
        client.core().onSession(sessions::add);
        return client;
    }

    /** See {@link OrderedLog#isOwn}. */
    public boolean isOwn(final long sessionId)
    {
        return sessions.contains(replacedBy(), sessionId);
    }

    /** The formation id of the log that has replaced the first one at these addresses; 0 if none is known. */
    long replacedBy()
    {
        return connector.channels.replacedBy();
    }

    public Appender newAppender()
    {
        party().requireLog(Right.APPEND);
        return newClient().asAppender();
    }

    public CompletableFuture<LogProducer> openProducer(final String name, final ProducerOptions options)
    {
        require(Right.APPEND);
        connector.refuseIfEnded();
        return new FutureProducer(name, options, connector.futures, this::newChildClient, LogConnector.LINGER_NS)
            .open();
    }

    /** Opens a connection for a producer's or named log's futures. The I/O thread of the main log polls it. */
    RemoteClient newChildClient()
    {
        return newClient(connect().withoutSharedWork());
    }

    /** Returns a factory for subscriptions whose start must be looked up. Throws if the log may not be read. */
    public Starts starts(final OrderedLog log)
    {
        party().requireLog(Right.READ);
        return new Starts(log, this::newClient, localMember(), Starts.TIMEOUT);
    }

    /** The filter is null for all commands. */
    public Subscription subscribe(
        final OrderedLog log, final long fromSequence, final SubjectFilter filter, final CommandHandler handler)
    {
        SubscriptionNames.check(fromSequence);
        party().requireLog(Right.READ);
        refuseIfGone();
        final CommandHandler reader = readerOf(log, handler);
        return connector.register(sourcesFor(filter).subscribe(fromSequence, reader, connector::remove));
    }

    /** Returns the handler that receives the stored commands, and passes them on to the application's handler. */
    CommandHandler readerOf(final OrderedLog log, final CommandHandler handler)
    {
        return handler;
    }

    /** Opens a named subscription that reads {@code log}. On a node, it can also read from other members. */
    public Subscription subscribe(
        final OrderedLog log,
        final String name,
        final long fromSequence,
        final SubjectFilter filter,
        final CommandHandler handler)
    {
        SubscriptionNames.check(name);
        SubscriptionNames.check(fromSequence);
        party().requireLog(Right.READ);
        return connector.register(new NamedSubscription(connectHandle(), connector.owner.times(), name,
            fromSequence, filter == null ? SubjectFilter.NO_FILTER_ID : filter.id(),
            from -> log.subscribe(Start.sequence(from), handler),
            localMember() == AdminRequests.ALL ? null :
                from -> sourcesFor(filter).subscribe(from, handler, closed -> {}),
            connector::remove, connector.owner.fault()));
    }

    /** A filtered subscription shares its stream with no other. */
    private SharedSources sourcesFor(final SubjectFilter filter)
    {
        return filter == null ? sources : newSources(filter);
    }

    private SharedSources newSources(final SubjectFilter filter)
    {
        return new SharedSources((from, formation, handler) ->
            new RemoteSubscription(connectHandle(), connector.owner.times(), from, formation, filter, handler));
    }

    /** Runs a request on the client's I/O thread, and does not wait. Cancelling the future ends the request. */
    public CompletableFuture<Void> call(final AdminCall call)
    {
        connector.refuseIfEnded();
        return futures().client().call(call);
    }
}
