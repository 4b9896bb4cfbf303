// SPDX-License-Identifier: Apache-2.0
package io.synod.node;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;

import io.synod.LogOptions;
import io.synod.LogProducer;
import io.synod.ProducerOptions;
import io.synod.SynodException;
import io.synod.annotation.Internal;
import io.synod.client.AdminRequests;
import io.synod.client.ClientTimes;
import io.synod.client.aeron.AdminCall;
import io.synod.client.aeron.ClientConnection;
import io.synod.client.aeron.LogRoute;
import io.synod.client.aeron.RemoteClient;
import io.synod.client.aeron.SharedChannels;
import io.synod.client.futures.LogFutures;
import io.synod.transport.client.MemberStatus;
import io.synod.transport.client.RequestOutbox;
import io.synod.transport.keys.Party;

/**
 * Opens named logs over the channels and threads of one client or node. Thread-safe.
 *
 * @hidden
 */
@SuppressWarnings("InvalidBlockTag")
@Internal
public final class LogConnector
{
    /** A session costs two entries, so it outlasts short pauses. */
    private static final long LINGER_NS = TimeUnit.SECONDS.toNanos(5);
    private static final long NODE_SEARCH_NS = TimeUnit.MILLISECONDS.toNanos(200);

    /**
     * How a client or node connects.
     *
     * @param nearest       the member in this process, or {@link io.synod.client.Members#NOBODY}.
     * @param config        describes the client for {@link ClusterAdmin#config}.
     * @param refuseIfEnded throws if the client or node is closed, or has stopped.
     * @param fault         the fault that has stopped the node; null while it runs, and for a client.
     */
    record Owner(
        Party party,
        ClientTimes times,
        int nearest,
        int maxCommandLength,
        Supplier<ClientConfig> config,
        Runnable refuseIfEnded,
        Supplier<Throwable> fault)
    {
    }

    final Owner owner;
    final SharedChannels channels;
    final LogHandles handles;
    /** The futures of log 0. */
    final LogFutures futures;
    private final AtomicBoolean isSearching = new AtomicBoolean();

    LogConnector(final Owner owner, final SharedChannels channels, final LogHandles handles, final LogFutures futures)
    {
        this.owner = owner;
        this.channels = channels;
        this.handles = handles;
        this.futures = futures;
        channels.searchNodesWith(this::searchNodes);
    }

    /** Returns the connector of a client. */
    public static LogConnector of(final SynodClient client)
    {
        return client.connector();
    }

    /** Returns the connector of a node. */
    public static LogConnector of(final SynodNode node)
    {
        return node.connector();
    }

    /**
     * Returns a handle for a named log. This sends nothing and does not block. The handle ends with the client or node,
     * or when its route fails.
     */
    public NamedLog open(final LogRoute route)
    {
        return open(route, LINGER_NS);
    }

    /** Like {@link #open(LogRoute)}, for a log whose subscriptions depend on its kind of state machine. */
    NamedLog open(final LogRoute route, final LogOptions options)
    {
        return open(route, options.machine().orElse(null), LINGER_NS);
    }

    NamedLog open(final LogRoute route, final long lingerNs)
    {
        return open(route, null, lingerNs);
    }

    private NamedLog open(final LogRoute route, final String machine, final long lingerNs)
    {
        route.belongTo(channels);
        return new NamedLog(this, route, machine, lingerNs);
    }

    /** Opens a producer for the log that the connections go to. */
    CompletableFuture<LogProducer> openProducer(
        final String name, final ProducerOptions options, final Supplier<ClientConnection> connections)
    {
        owner.refuseIfEnded().run();
        return futures.openProducer(name, options, () -> handles.keep(RemoteClient.over(connections.get().carried(),
            owner.times(), owner.nearest(), owner.maxCommandLength(), handles::remove, owner.fault())), LINGER_NS);
    }

    /** Asks log 0 for a status, which comes with the list of nodes. The channels then connect to the new ones. */
    @SuppressWarnings("FutureReturnValueIgnored") // The search is repeated for as long as a node is unknown.
    private void searchNodes()
    {
        if (!isSearching.compareAndSet(false, true))
        {
            return;
        }
        final long startNs = System.nanoTime();
        try
        {
            futures.call(new AdminCall(
                requests -> requests.ask(AdminRequests.ALL, NODE_SEARCH_NS, RequestOutbox::sendAskStatus,
                MemberStatus.class, (memberId, status) -> true),
                client -> !client.core().admin().isWaiting() || System.nanoTime() - startNs >= NODE_SEARCH_NS))
                .whenComplete((nothing, failure) -> isSearching.set(false));
        }
        catch (final SynodException ex)
        {
            // The client is closing, and needs no nodes.
        }
    }

    /** Runs a request to any log on its client's I/O thread, as {@link NamedLog#call} does. */
    public static CompletableFuture<Void> call(final FutureLog log, final AdminCall call)
    {
        return log.futures().call(call);
    }
}
