// SPDX-License-Identifier: Apache-2.0
package io.synod.logs.agent;

import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

import io.synod.LogDescription;
import io.synod.annotation.Internal;
import io.synod.catalog.Catalog;
import io.synod.catalog.CatalogEntry;
import io.synod.client.logs.ClusterLogs;

/** A member's copy of the catalog, for gateways that answer from memory. The copy may lag. No method blocks. */
@Internal
public final class LocalCatalog
{
    private final Supplier<Catalog> copy;
    private final ClusterLogs logs;

    /** {@code copy} returns null until the member has started its named logs. */
    public LocalCatalog(final Supplier<Catalog> copy, final ClusterLogs logs)
    {
        this.copy = copy;
        this.logs = logs;
    }

    /** Returns the revision of the copy. It goes back while the member's replica of the catalog is reopened. */
    public long revision()
    {
        final Catalog catalog = copy.get();
        return catalog == null ? 0 : catalog.revision();
    }

    /** Whether this member knows of one whose version of the protocol between members is lower. */
    public boolean hasMemberBefore(final int version)
    {
        final Catalog catalog = copy.get();
        final int lowest = catalog == null ? 0 : catalog.clusterVersion();
        return lowest > 0 && lowest < version;
    }

    /** Asks the catalog's leader which revision includes every change that completed before this call. */
    public CompletableFuture<Long> latestRevision()
    {
        return logs.catalogRevision();
    }

    /** Lists the logs whose names start with a prefix, in the order of the names. */
    public List<CatalogEntry> list(final String prefix)
    {
        final Catalog catalog = copy.get();
        return catalog == null ? List.of() : catalog.list(prefix);
    }

    public Optional<CatalogEntry> entry(final int logId)
    {
        return Optional.ofNullable(copy.get()).map(catalog -> catalog.entry(logId));
    }

    /** Asks the replicas of these logs for their state. This wakes idle logs. */
    public CompletableFuture<List<LogDescription>> describe(final List<CatalogEntry> entries)
    {
        return logs.describeListed(entries);
    }
}
