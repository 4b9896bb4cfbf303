// SPDX-License-Identifier: Apache-2.0
package io.synod.logs.agent;

import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

import io.synod.LogDescription;
import io.synod.LogInfo;
import io.synod.LogOptions;
import io.synod.catalog.Catalog;
import io.synod.client.catalog.CatalogEntry;
import io.synod.client.logs.ClusterLogs;
import io.synod.spi.LocalCatalog;

/** Shows a node's copy of the {@link Catalog} to gateways. */
public final class CatalogCopy implements LocalCatalog
{
    private final Supplier<Catalog> copy;
    private final LongSupplier leaderBallot;
    private final ClusterLogs logs;

    /** {@code copy} returns null until the member has started its named logs. */
    public CatalogCopy(final Supplier<Catalog> copy, final LongSupplier leaderBallot, final ClusterLogs logs)
    {
        this.copy = copy;
        this.leaderBallot = leaderBallot;
        this.logs = logs;
    }

    private Optional<CatalogEntry> entry(final int logId)
    {
        return Optional.ofNullable(copy.get()).map(catalog -> catalog.entry(logId));
    }

    @Override
    public long revision()
    {
        final Catalog catalog = copy.get();
        return catalog == null ? 0 : catalog.revision();
    }

    @Override
    public CompletableFuture<Long> latestRevision()
    {
        return logs.catalogRevision();
    }

    @Override
    public long leaderBallot()
    {
        return leaderBallot.getAsLong();
    }

    @Override
    public List<LogInfo> list(final String prefix)
    {
        final Catalog catalog = copy.get();
        return catalog == null ? List.of() : catalog.list(prefix).stream().map(CatalogEntry::info).toList();
    }

    @Override
    public Optional<LogInfo> log(final int logId)
    {
        return entry(logId).map(CatalogEntry::info);
    }

    @Override
    public Optional<LogOptions> options(final int logId)
    {
        return entry(logId).map(CatalogEntry::options);
    }

    @Override
    public Optional<Integer> wantedLeader(final int logId)
    {
        return entry(logId).map(entry -> entry.wanted().leader());
    }

    @Override
    public CompletableFuture<List<LogDescription>> describe(final List<Integer> logIds)
    {
        final List<CatalogEntry> entries = logIds.stream().flatMap(id -> entry(id).stream()).toList();
        return entries.isEmpty() ? CompletableFuture.completedFuture(List.of()) : logs.describeListed(entries);
    }
}
