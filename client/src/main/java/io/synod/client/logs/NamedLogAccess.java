// SPDX-License-Identifier: Apache-2.0
package io.synod.client.logs;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;

import io.synod.Appender;
import io.synod.CommandHandler;
import io.synod.OrderedLog;
import io.synod.SynodException;
import io.synod.client.AdminRequests;
import io.synod.client.catalog.CatalogLink;
import io.synod.client.futures.LogFutures;
import io.synod.client.loop.AdminCall;
import io.synod.client.loop.LogEndpoint;
import io.synod.client.loop.LogRoute;
import io.synod.client.loop.LoopTask;
import io.synod.client.loop.RemoteAppender;
import io.synod.client.loop.RemoteClient;
import io.synod.protocol.Ballot;
import io.synod.support.Causes;
import io.synod.transport.keys.Party;
import io.synod.transport.keys.Party.Right;

/**
 * The {@link LogAccess} of a named log. It has no thread, and no connection while it is not in use. Subscriptions read
 * from any replica, even if this process is a node.
 */
public final class NamedLogAccess extends LogAccess
{
    /** Whether a member has said that the kind of the state machine has a reader. */
    volatile boolean needsReader;

    private final LogRoute route;
    private final LogFutures futures;
    /** The kind of the log's state machine; null if the log has none. */
    private final String machine;
    /** This process's rights on the log; null until they are needed. */
    private volatile Party party;

    NamedLogAccess(final LogConnector connector, final LogRoute route, final String machine, final long lingerNs)
    {
        super(connector);
        this.machine = machine;
        this.route = route;
        futures = connector.futures.newChild(this::connect, lingerNs);
    }

    @Override
    public LogRoute route()
    {
        return route;
    }

    @Override
    public LogFutures futures()
    {
        return futures;
    }

    @Override
    public Party party()
    {
        if (party == null)
        {
            super.party().requireNamedLogs();
            party = route.id() == CatalogLink.ID ? super.party().onAllLogs() : super.party().on(route.name());
        }
        return party;
    }

    @Override
    public void require(final Right right)
    {
        connector.refuseIfEnded();
        if (route.id() == CatalogLink.ID)
        {
            // The catalog's state machine checks the rights of each request.
            super.party().requireNamedLogs();
        }
        else
        {
            party().require(right);
        }
    }

    @Override
    void refuseIfGone()
    {
        super.refuseIfGone();
        party();
        route.refuseIfFailed();
    }

    @Override
    public RemoteClient connect(final LoopTask task)
    {
        followNodes();
        return super.connect(task);
    }

    @Override
    LogEndpoint endpoint()
    {
        followNodes();
        return super.endpoint();
    }

    /** Opens the connection to the main log, because only that connection learns when the nodes change. */
    private void followNodes()
    {
        connector.futures.client();
    }

    /** Returns what a backup connects to. */
    public LogEndpoint connectForBackup()
    {
        party().require(Right.ADMINISTER);
        party().require(Right.READ);
        return endpoint();
    }

    @Override
    int localMember()
    {
        return AdminRequests.ALL;
    }

    @Override
    long replacedBy()
    {
        return route.lastFormation();
    }

    @Override
    public Appender newAppender()
    {
        require(Right.APPEND);
        return open(RemoteAppender.Kind.APPENDER);
    }

    @Override
    CommandHandler readerOf(final OrderedLog log, final CommandHandler handler)
    {
        return KindReaders.of(machine, needsReader, log, handler);
    }

    /** Waits until the log has a leader. This opens no session, so it writes nothing to the log and needs no right. */
    public boolean awaitLeader(final Duration timeout) throws InterruptedException
    {
        try (LogFutures calls = newCalls(client -> client))
        {
            final CompletableFuture<Void> found = calls.client().call(
                new AdminCall(requests -> {}, client -> client.core().members().leaderBallot() != Ballot.NONE));
            if (!connector.loop.await(found, TimeUnit.NANOSECONDS.convert(timeout)))
            {
                return false;
            }
            refuseIfGone();
            found.join();
            return true;
        }
        catch (final CompletionException ex)
        {
            throw new SynodException(Causes.reasonOf(ex), ex.getCause().getMessage(), ex.getCause());
        }
    }
}
