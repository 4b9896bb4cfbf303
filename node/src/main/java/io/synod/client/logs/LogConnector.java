// SPDX-License-Identifier: Apache-2.0
package io.synod.client.logs;

import java.time.Duration;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

import org.agrona.concurrent.IdleStrategy;

import io.synod.LogOptions;
import io.synod.SynodException;
import io.synod.client.AdminRequests;
import io.synod.client.ClientTimes;
import io.synod.client.aeron.AdminCall;
import io.synod.client.aeron.ClientConnection;
import io.synod.client.aeron.LogRoute;
import io.synod.client.aeron.RemoteClient;
import io.synod.client.aeron.SharedChannels;
import io.synod.client.futures.LogFutures;
import io.synod.failure.Reason;
import io.synod.protocol.Ballot;
import io.synod.transport.client.MemberStatus;
import io.synod.transport.client.RequestOutbox;
import io.synod.transport.keys.Party;

/** The channels, threads and open handles of one client or node, which all of its logs share. Thread-safe. */
public final class LogConnector
{
    /** How long an idle connection stays open. Closing and reopening its session would cost two log entries. */
    static final long LINGER_NS = TimeUnit.SECONDS.toNanos(5);
    private static final long SEARCH_NS = TimeUnit.MILLISECONDS.toNanos(200);

    /**
     * The settings of the client or node that owns the connector.
     *
     * @param name the name of the client or node in error messages.
     * @param nearest the member in this process, or {@link io.synod.client.Members#NOBODY}.
     * @param fault   the fault that has stopped the node; null while it runs, and for a client.
     */
    public record Owner(
        String name, Party party, ClientTimes times, int nearest, int maxCommandLength, Supplier<Throwable> fault)
    {
    }

    final Owner owner;
    final SharedChannels channels;
    final LogHandles handles;
    /** The futures of the main log. */
    final LogFutures futures;
    private final LogAccess main = new LogAccess(this);
    private final AtomicBoolean isSearching = new AtomicBoolean();

    /** {@code idleStrategies} is for the thread that polls the futures' connections. */
    public LogConnector(final Owner owner, final SharedChannels channels, final Supplier<IdleStrategy> idleStrategies)
    {
        this.owner = owner;
        this.channels = channels;
        handles = new LogHandles(owner.name());
        futures = new LogFutures(main::newClient, idleStrategies, this::refuseIfEnded);
        // Search by requesting statuses. Each one lists the nodes, and the channels then connect to the new nodes.
        channels.searchNodesWith(() -> askNodes(isSearching, statuses -> {}));
    }

    public LogAccess main()
    {
        return main;
    }

    public LogHandles handles()
    {
        return handles;
    }

    /**
     * Opens a named log without sending anything. The log is usable until the client or node closes, or its route
     * fails. The connection that serves its futures closes after {@code lingerNs} without a request.
     */
    public NamedLogAccess open(final LogRoute route, final LogOptions options, final long lingerNs)
    {
        route.belongTo(channels);
        return new NamedLogAccess(this, route, options.machine().orElse(null), lingerNs);
    }

    RemoteClient newClient(final ClientConnection connection)
    {
        return handles.register(RemoteClient.over(
            connection, owner.times(), owner.nearest(), owner.maxCommandLength(), handles::remove, owner.fault()));
    }

    /** Waits until {@code leaderBallot} is not {@link Ballot#NONE}. Returns false if the timeout expires first. */
    public boolean awaitLeader(final LongSupplier leaderBallot, final Duration timeout) throws InterruptedException
    {
        final long timeoutNs = TimeUnit.NANOSECONDS.convert(timeout);
        final long startNs = System.nanoTime();
        refuseIfEnded();
        while (leaderBallot.getAsLong() == Ballot.NONE)
        {
            if (System.nanoTime() - startNs >= timeoutNs)
            {
                return false;
            }
            TimeUnit.MILLISECONDS.sleep(1);
            refuseIfEnded();
        }
        return true;
    }

    /** Throws if the client or node is closed, or has stopped. */
    public void refuseIfEnded()
    {
        handles.refuseIfClosed();
        final Throwable fault = owner.fault().get();
        if (fault != null)
        {
            throw new SynodException(
                Reason.FAULTED, owner.name() + " has stopped because of a fault: " + fault.getMessage(), fault);
        }
    }

    /**
     * Asks the members of the main log for their status, unless the caller's previous request is still running.
     *
     * @param isAsking   true while the caller's request is running.
     * @param onStatuses gets the statuses that have arrived after a short time, by member id.
     */
    void askNodes(final AtomicBoolean isAsking, final Consumer<Map<Integer, MemberStatus>> onStatuses)
    {
        if (!isAsking.compareAndSet(false, true))
        {
            return;
        }
        final Map<Integer, MemberStatus> statuses = new ConcurrentSkipListMap<>();
        final long startNs = System.nanoTime();
        try
        {
            final CompletableFuture<Void> unused = futures.client().call(new AdminCall(
                requests -> requests.ask(AdminRequests.ALL, SEARCH_NS, RequestOutbox::sendAskStatus,
                    MemberStatus.class, (memberId, status) ->
                    {
                        statuses.put(memberId, status);
                        return true;
                    }),
                client -> !client.core().admin().isWaiting() || System.nanoTime() - startNs >= SEARCH_NS))
                .whenComplete((nothing, failure) ->
                {
                    isAsking.set(false);
                    onStatuses.accept(statuses);
                });
        }
        catch (final SynodException ex)
        {
            // The client is closing, which ends its requests.
        }
    }

    /** Closes all handles and futures, once, and then {@code rest}, which may be null. */
    public void close(final AutoCloseable rest)
    {
        handles.close(futures, rest);
    }
}
