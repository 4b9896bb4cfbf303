// SPDX-License-Identifier: Apache-2.0
package io.synod.client.logs;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Function;
import java.util.function.UnaryOperator;

import io.synod.LogDescription;
import io.synod.LogInfo;
import io.synod.LogOptions;
import io.synod.LogSurvivors;
import io.synod.NamedLogs;
import io.synod.OrderedLog;
import io.synod.SynodException;
import io.synod.client.catalog.CatalogClient;
import io.synod.client.catalog.CatalogEntry;
import io.synod.client.catalog.CatalogLink;
import io.synod.client.catalog.LogNames;
import io.synod.client.loop.LogRoute;
import io.synod.failure.Reason;
import io.synod.protocol.MemberSet;
import io.synod.spi.ExistingLogs;
import io.synod.support.Causes;

/** Implements {@link NamedLogs} for one client or node, and caches the logs that it has opened. */
public final class ClusterLogs implements NamedLogs
{
    private static final long LOOKUP_TIMEOUT_S = 30;

    private final CatalogConnection connection;
    private final LogConnector connector;
    private final long nodes;
    private final AtomicBoolean wasDegraded = new AtomicBoolean();
    private final CatalogClient catalog;
    private final Function<NamedLogAccess, OrderedLog> views;
    private final Map<String, CachedLog> cache = new ConcurrentHashMap<>();

    /**
     * Does not connect yet. {@code nodes} is the set of configured members, and {@code views} creates the object that
     * the application gets for a log.
     */
    public ClusterLogs(final LogConnector connector, final long nodes, final Function<NamedLogAccess, OrderedLog> views)
    {
        this.connector = connector;
        this.nodes = nodes;
        this.views = views;
        connection = new CatalogConnection(connector, nodes);
        catalog = new CatalogClient(connection, connector.loop::nextRandom);
    }

    public CatalogLink link()
    {
        return connection;
    }

    /** Lists the logs from any member's replica of the catalog, which needs no leader but may be out of date. */
    public CompletableFuture<List<CatalogEntry>> listLocal(final String prefix)
    {
        return new CatalogClient(connection.local(), () -> 0).list(prefix);
    }

    /** Lists the logs with their placement. Waits for the catalog's leader. */
    public CompletableFuture<List<CatalogEntry>> listEntries(final String prefix)
    {
        return catalog.list(prefix);
    }

    /** Returns a revision of the catalog that includes every change that completed before this call. */
    public CompletableFuture<Long> catalogRevision()
    {
        return catalog.revision();
    }

    /** Describes the logs of these entries, without asking the catalog. */
    public CompletableFuture<List<LogDescription>> describeListed(final List<CatalogEntry> entries)
    {
        return new LogDescriber(connector, connection).describeListed(entries);
    }

    /** Returns the ids of the logs with this prefix on which a {@link io.synod.spi.Seal} is in effect everywhere. */
    public CompletableFuture<Set<Integer>> sealed(final String prefix)
    {
        return new LogDescriber(connector, connection).sealed(prefix);
    }

    /** Opens the log of a catalog entry without another lookup, and without caching it. */
    public OrderedLog openListed(final CatalogEntry entry)
    {
        final RouteTracker tracker = new RouteTracker(
            catalog, entry, gone -> gone.fail(Reason.NO_SUCH_LOG, "the log '" + gone.name() + "' was dropped"));
        return open(tracker.route, entry.options());
    }

    /** Opens the log that a route leads to. Its options decide how subscriptions read it. */
    public OrderedLog open(final LogRoute route, final LogOptions options)
    {
        return views.apply(connector.open(route, options, LogConnector.LINGER_NS));
    }

    @Override
    public OrderedLog log(final String name)
    {
        final OrderedLog cached = cached(name);
        if (cached != null)
        {
            return cached;
        }
        final CompletableFuture<CatalogClient.Found> lookup = catalog.lookUp(name);
        try
        {
            connector.loop.await(lookup, TimeUnit.SECONDS.toNanos(LOOKUP_TIMEOUT_S));
            return open(lookup.get(0, TimeUnit.SECONDS));
        }
        catch (final InterruptedException ex)
        {
            Thread.currentThread().interrupt();
            throw new SynodException(Reason.INTERRUPTED, "interrupted while looking up the log '" + name + "'", ex);
        }
        catch (final TimeoutException ex)
        {
            throw new SynodException(Reason.TIMED_OUT, "the log '" + name + "' was not found within " +
                LOOKUP_TIMEOUT_S + " s: run 'synod doctor' to check that a majority of the members is running", ex);
        }
        catch (final ExecutionException ex)
        {
            throw new SynodException(Causes.reasonOf(ex), ex.getCause().getMessage(), ex.getCause());
        }
        finally
        {
            lookup.cancel(false);
        }
    }

    @Override
    public CompletableFuture<OrderedLog> logAsync(final String name)
    {
        final OrderedLog cached = cached(name);
        return cached != null ?
            CompletableFuture.completedFuture(cached) : catalog.lookUp(name).thenApply(this::open);
    }

    private OrderedLog cached(final String name)
    {
        final CachedLog log = name == null ? null : cache.get(name);
        if (log == null)
        {
            LogNames.check(name);
        }
        return log == null || log.route.hasFailed() || connector.isClosed() ? null : log.log;
    }

    private OrderedLog open(final CatalogClient.Found found)
    {
        final CatalogEntry entry = found.entry();
        // Replace a cached log whose route has failed, which means that its cluster was replaced. (A dropped log's
        // route fails too, but such a log is no longer in the cache.)
        return cache.compute(entry.name(), (name, old) ->
            old == null || old.route.hasFailed() || old.forgetIfBefore(entry.id()) ? new CachedLog(found) : old).log;
    }

    @Override
    public CompletableFuture<LogInfo> create(final String name, final LogOptions options)
    {
        return catalog.create(name, options, false).thenApply(this::created);
    }

    @Override
    public CompletableFuture<LogInfo> createIfAbsent(final String name, final LogOptions options)
    {
        return createOrFind(name, options).thenApply(log -> ExistingLogs.require(options, log));
    }

    @Override
    public CompletableFuture<LogInfo> createOrFind(final String name, final LogOptions options)
    {
        return catalog.create(name, options, true).thenApply(this::created);
    }

    @Override
    public CompletableFuture<LogInfo> alter(final String name, final UnaryOperator<LogOptions> change)
    {
        return catalog.alter(name, change).thenApply(this::seen);
    }

    @Override
    public CompletableFuture<LogSurvivors> findSurvivors(final String name)
    {
        return catalog.recoveries().findSurvivors(name);
    }

    @Override
    public CompletableFuture<LogInfo> recover(final String name, final int survivor)
    {
        final CachedLog before = name == null ? null : cache.get(name);
        return catalog.recoveries().recover(name, survivor).thenApply(entry ->
        {
            if (before != null)
            {
                // Invalidate the cached log now. Otherwise the caller's next request would use it, and fail.
                before.route.onReplaced();
            }
            return seen(entry);
        });
    }

    @Override
    public CompletableFuture<Void> drop(final String name)
    {
        return catalog.drop(name).thenAccept(entry -> forgetBefore(name, entry.id() + 1));
    }

    @Override
    public CompletableFuture<Optional<LogInfo>> find(final String name)
    {
        final CachedLog before = name == null ? null : cache.get(name);
        return catalog.find(name).thenApply(found ->
        {
            if (found.isEmpty() && before != null)
            {
                forgetBefore(name, before.route.id() + 1);
            }
            return found.map(this::seen);
        });
    }

    @Override
    public CompletableFuture<List<LogInfo>> list(final String prefix)
    {
        return catalog.list(prefix).thenApply(entries -> entries.stream().map(this::seen).toList());
    }

    @Override
    public CompletableFuture<LogDescription> describe(final String name)
    {
        return new LogDescriber(connector, connection).describe(name);
    }

    @Override
    public CompletableFuture<List<LogDescription>> describeAll(final String prefix)
    {
        return new LogDescriber(connector, connection).describeAll(prefix);
    }

    /** Warns of the first log that a member's absence leaves with too few replicas. A topic may have a thousand. */
    private LogInfo created(final CatalogEntry entry)
    {
        final int replicas = MemberSet.size(entry.nodes());
        final boolean isDegraded = replicas < Math.min(entry.options().replicas(), MemberSet.size(nodes));
        if (!wasDegraded.getAndSet(isDegraded) && isDegraded)
        {
            System.getLogger("io.synod").log(System.Logger.Level.WARNING, "the log '" + entry.name() + "' has only " +
                replicas + " of " + entry.options().replicas() + " replicas, and tolerates fewer failures until more " +
                "members are available: run 'synod doctor'");
        }
        return seen(entry);
    }

    private LogInfo seen(final CatalogEntry entry)
    {
        forgetBefore(entry.name(), entry.id());
        return entry.info();
    }

    /** Evicts the cached log of this name if its id is below {@code id}. Ids only grow, so that log was dropped. */
    private void forgetBefore(final String name, final int id)
    {
        cache.computeIfPresent(name, (key, log) -> log.forgetIfBefore(id) ? null : log);
    }

    private final class CachedLog
    {
        private final LogRoute route;
        private final OrderedLog log;
        private final long catalogFormation = connection.formation();

        CachedLog(final CatalogClient.Found found)
        {
            final CatalogEntry entry = found.entry();
            route = new RouteTracker(catalog, entry, gone -> forgetBefore(gone.name(), gone.id() + 1)).route;
            final NamedLogAccess access = connector.open(route, entry.options(), LogConnector.LINGER_NS);
            access.needsReader = found.needsReader();
            log = views.apply(access);
        }

        boolean forgetIfBefore(final int id)
        {
            if (route.id() < id && catalogFormation != connection.formation())
            {
                route.onReplaced();
            }
            else if (route.id() < id)
            {
                route.fail(Reason.NO_SUCH_LOG, "the log '" + route.name() + "' was dropped: if it is created " +
                    "again, call log(\"" + route.name() + "\") to use the new one");
            }
            return route.id() < id;
        }
    }
}
