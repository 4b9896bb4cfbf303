// SPDX-License-Identifier: Apache-2.0
package io.synod.client.logs;

import java.util.Comparator;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Function;

import io.synod.Consistency;
import io.synod.LogOptions;
import io.synod.SynodException;
import io.synod.client.catalog.CatalogLink;
import io.synod.client.futures.FutureClient;
import io.synod.client.futures.Outcome;
import io.synod.client.futures.Request;
import io.synod.client.loop.LogRoute;
import io.synod.failure.Reason;
import io.synod.protocol.ConfigException;
import io.synod.protocol.MemberSet;
import io.synod.transport.client.MemberStatus;

/** Connects a client or node to the catalog: the log that lists the named logs, with a replica on every node. */
final class CatalogConnection implements CatalogLink
{
    private final LogConnector connector;
    private final AtomicBoolean isSearching = new AtomicBoolean();
    private long nodes;
    /** Null before the first request. */
    private NamedLogAccess log;

    CatalogConnection(final LogConnector connector, final long nodes)
    {
        this.connector = connector;
        this.nodes = nodes;
    }

    @Override
    public CompletableFuture<byte[]> submit(final byte[] command)
    {
        return send(client -> client.commands().tryAdd(Request.command(command, Outcome.ANSWER).asUpkeep()));
    }

    @Override
    public CompletableFuture<byte[]> query(final byte[] query, final Consistency consistency)
    {
        return send(client -> client.queries().tryAdd(Request.query(query, consistency, Outcome.ANSWER)));
    }

    /** Sends a request without checking the rights to append and read. The catalog checks each request itself. */
    private CompletableFuture<byte[]> send(final Function<FutureClient, CompletableFuture<byte[]>> request)
    {
        try
        {
            connector.refuseIfEnded();
            connector.owner.party().requireNamedLogs();
            return request.apply(log().futures().client());
        }
        catch (final SynodException | ConfigException ex)
        {
            return CompletableFuture.failedFuture(ex);
        }
    }

    /** The formation id of the catalog that responded last. It changes when another cluster replaces this one. */
    synchronized long formation()
    {
        return log == null ? 0 : log.route().lastFormation();
    }

    private synchronized NamedLogAccess log()
    {
        if (log == null || log.route().hasFailed())
        {
            final LogRoute route =
                new LogRoute(CatalogLink.NAME, () -> connector.askNodes(isSearching, this::onStatuses));
            route.outliveCluster();
            route.update(CatalogLink.ID, nodes);
            log = connector.open(route, LogOptions.defaults(), LogConnector.LINGER_NS);
        }
        return log;
    }

    /** Updates the route from the main log's statuses. They are requested while the catalog has no known leader. */
    private synchronized void onStatuses(final Map<Integer, MemberStatus> statuses)
    {
        final MemberStatus newest =
            statuses.values().stream().max(Comparator.comparingInt(status -> status.epoch)).orElse(null);
        if (newest == null)
        {
            return;
        }
        nodes = newest.voters | newest.learners();
        log.route().update(CatalogLink.ID, nodes);
        final long without = newest.voters & statuses.keySet().stream().filter(id -> statuses.get(id).namedLogs == null)
            .mapToLong(MemberSet::of).reduce(MemberSet.EMPTY, (some, others) -> some | others);
        final boolean hasLogs =
            statuses.values().stream().anyMatch(status -> status.namedLogs != null && status.namedLogs.logs() > 0);
        if (without != MemberSet.EMPTY && !hasLogs)
        {
            log.route().fail(Reason.NAMED_LOGS_DISABLED, "named logs are not enabled: set namedLogs=true on every " +
                "member, and restart " + MemberSet.describe(without));
        }
    }
}
