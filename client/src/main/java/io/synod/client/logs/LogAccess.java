// SPDX-License-Identifier: Apache-2.0
package io.synod.client.logs;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.UnaryOperator;

import io.synod.Appender;
import io.synod.CommandHandler;
import io.synod.LogProducer;
import io.synod.OrderedLog;
import io.synod.ProducerOptions;
import io.synod.Start;
import io.synod.Subscription;
import io.synod.client.AdminRequests;
import io.synod.client.Members;
import io.synod.client.futures.FutureProducer;
import io.synod.client.futures.LogFutures;
import io.synod.client.loop.AdminCall;
import io.synod.client.loop.LogEndpoint;
import io.synod.client.loop.LogRoute;
import io.synod.client.loop.LoopTask;
import io.synod.client.loop.NamedSubscription;
import io.synod.client.loop.RemoteAppender;
import io.synod.client.loop.RemoteClient;
import io.synod.client.loop.RemoteSubscription;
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
    private final SharedSources sources;
    private final OwnSessions sessions = new OwnSessions();
    private final AtomicReference<LogFutures> spareLookups = new AtomicReference<>();

    LogAccess(final LogConnector connector)
    {
        this.connector = connector;
        sources = newSources(null);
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

    /** Null for the main log. */
    LogRoute route()
    {
        return null;
    }

    /** Gives a task of the loop its connection. */
    public RemoteClient connect(final LoopTask task)
    {
        refuseIfGone();
        final RemoteClient client = new RemoteClient(
            connector.loop.connect(task, route()), connector.owner.nearest(), connector.owner.maxCommandLength());
        client.core().onSession(sessions::add);
        return client;
    }

    /** Returns what a new handle connects to. */
    LogEndpoint endpoint()
    {
        refuseIfGone();
        return new LogEndpoint(connector.loop, route(), this::connect, connector.owner.maxCommandLength());
    }

    /** The member whose journal this process reads directly, or {@link AdminRequests#ALL} if there is none. */
    int localMember()
    {
        final int nearest = connector.owner.nearest();
        return nearest == Members.NOBODY ? AdminRequests.ALL : nearest;
    }

    /** Opens an appender or a querier, without checking rights. */
    public RemoteAppender open(final RemoteAppender.Kind kind)
    {
        return connector.registerConnected(new RemoteAppender(endpoint(), kind, connector::remove));
    }

    /** See {@link OrderedLog#isOwn}. */
    public boolean isOwn(final long sessionId)
    {
        return sessions.contains(replacedBy(), sessionId);
    }

    /** The formation id of the log that has replaced the first one at these addresses; 0 if none is known. */
    long replacedBy()
    {
        return connector.loop.replacedBy();
    }

    public Appender newAppender()
    {
        party().requireLog(Right.APPEND);
        return open(RemoteAppender.Kind.APPENDER);
    }

    public CompletableFuture<LogProducer> openProducer(final String name, final ProducerOptions options)
    {
        require(Right.APPEND);
        connector.refuseIfEnded();
        return new FutureProducer(name, options, connector.futures, this::connect, LogConnector.LINGER_NS).open();
    }

    /** Returns futures with a separate connection, so that a waiting call delays no other. The caller closes them. */
    LogFutures newCalls(final UnaryOperator<RemoteClient> purpose)
    {
        refuseIfGone();
        return connector.futures.newChild(task -> purpose.apply(connect(task)), LogConnector.LINGER_NS);
    }

    /** As {@link #newCalls}, for a {@link StartLookup}. The last one's connection saves a round trip. */
    LogFutures takeLookups()
    {
        refuseIfGone();
        final LogFutures spare = spareLookups.getAndSet(null);
        return spare != null ? spare : newCalls(RemoteClient::asLookup);
    }

    /** Keeps futures without a call for the next lookup. Returns false if the caller must close them instead. */
    boolean offerLookups(final LogFutures lookups)
    {
        return spareLookups.compareAndSet(null, lookups);
    }

    /** Returns a factory for subscriptions whose start must be looked up. Throws if the log may not be read. */
    public Starts starts(final OrderedLog log)
    {
        party().requireLog(Right.READ);
        return new Starts(log, this, localMember(), Starts.TIMEOUT);
    }

    /** The filter is null for all commands. */
    public Subscription subscribe(
        final OrderedLog log, final long fromSequence, final SubjectFilter filter, final CommandHandler handler)
    {
        SubscriptionNames.check(fromSequence);
        party().requireLog(Right.READ);
        refuseIfGone();
        final CommandHandler reader = readerOf(log, handler);
        return connector.registerConnected(sourcesFor(filter).subscribe(fromSequence, reader, connector::remove));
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
        return connector.registerConnected(new NamedSubscription(endpoint(), name,
            fromSequence, filter == null ? SubjectFilter.NO_FILTER_ID : filter.id(),
            from -> log.subscribe(Start.sequence(from), handler),
            localMember() == AdminRequests.ALL ? null :
                from -> sourcesFor(filter).subscribe(from, handler, closed -> {}),
            connector.futures::execute, connector::remove));
    }

    /** A filtered subscription shares its source with no other. */
    private SharedSources sourcesFor(final SubjectFilter filter)
    {
        return filter == null ? sources : newSources(filter);
    }

    private SharedSources newSources(final SubjectFilter filter)
    {
        return new SharedSources((from, formation, handler) ->
            new RemoteSubscription(endpoint(), from, formation, filter, handler), connector.rings,
            connector.loop::nanoTime);
    }

    /** Runs a request on the client's loop, and does not wait. Cancelling the future ends the request. */
    public CompletableFuture<Void> call(final AdminCall call)
    {
        connector.refuseIfEnded();
        return futures().client().call(call);
    }
}
