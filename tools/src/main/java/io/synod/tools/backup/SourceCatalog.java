// SPDX-License-Identifier: Apache-2.0
package io.synod.tools.backup;

import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

import io.synod.LogInfo;
import io.synod.NamedLogs;
import io.synod.client.catalog.CatalogEntry;
import io.synod.client.logs.ClusterLogs;
import io.synod.client.logs.NamedLogAccess;
import io.synod.download.BackupClient;
import io.synod.node.FutureLog;
import io.synod.node.SynodClient;
import io.synod.transport.keys.Party;
import io.synod.transport.keys.Party.Right;

/** Finds the named logs to back up. If the catalog has no leader, it asks one member's replica of the catalog. */
final class SourceCatalog
{
    private final ClusterLogs logs;
    private final Party party;
    private final long timeoutNs;
    private final long bytesPerSecond;
    private final Map<Integer, SourceLog> opened = new HashMap<>();
    private boolean isLocal;

    SourceCatalog(final SynodClient client, final Party party, final long timeoutNs, final long bytesPerSecond)
    {
        logs = (ClusterLogs)client.logs();
        this.party = party;
        this.timeoutNs = timeoutNs;
        this.bytesPerSecond = bytesPerSecond;
    }

    /** Whether a list came from a member's local replica, and so may be out of date. */
    boolean isLocal()
    {
        return isLocal;
    }

    /**
     * Returns the logs that have one of these names, or a name under one, as {@code orders/0} is under {@code orders}.
     * An empty list selects all logs.
     *
     * @throws ExecutionException if no member lists the logs.
     */
    List<SourceLog> select(final List<String> names) throws IOException, InterruptedException, ExecutionException
    {
        final Map<String, SourceLog> selected = new TreeMap<>();
        for (final String name : names.isEmpty() ? List.of("") : names)
        {
            final List<CatalogEntry> found = entries(List.of(name));
            if (found.isEmpty() && !name.isEmpty())
            {
                throw new IOException("there is no log or topic '" + name + "': 'synod log list' shows the names");
            }
            found.forEach(log -> selected.put(log.name(), sourceOf(log)));
        }
        return List.copyOf(selected.values());
    }

    /** Like {@link #select}, but opens nothing, and accepts a name without logs. */
    List<CatalogEntry> entries(final List<String> names) throws InterruptedException, ExecutionException
    {
        final List<CatalogEntry> found = new ArrayList<>();
        for (final String name : names.isEmpty() ? List.of("") : names)
        {
            list(name).stream()
                .filter(log -> name.isEmpty() || log.name().equals(name) || log.name().startsWith(name + "/"))
                .filter(log -> log.info().state() != LogInfo.State.CREATING).forEach(found::add);
        }
        return found;
    }

    /** Whether the credentials have the rights to back up a log. */
    boolean mayCopy(final String name)
    {
        return party.reaches(name) && party.on(name).may(Right.ADMINISTER) && party.on(name).may(Right.READ);
    }

    Optional<SourceLog> find(final String name) throws InterruptedException, ExecutionException
    {
        return entries(List.of(name)).stream().filter(log -> log.name().equals(name)).findAny().map(this::sourceOf);
    }

    NamedLogs logs()
    {
        return logs;
    }

    private SourceLog sourceOf(final CatalogEntry entry)
    {
        return opened.computeIfAbsent(entry.id(), id -> open(entry)).with(entry.options());
    }

    private List<CatalogEntry> list(final String prefix) throws InterruptedException, ExecutionException
    {
        try
        {
            return (isLocal ? logs.listLocal(prefix) : logs.listEntries(prefix)).get(timeoutNs, TimeUnit.NANOSECONDS);
        }
        catch (final TimeoutException ex)
        {
            if (isLocal)
            {
                throw new ExecutionException(new IOException("no replica of the catalog responds", ex));
            }
            isLocal = true;
            return list(prefix);
        }
    }

    private SourceLog open(final CatalogEntry entry)
    {
        party.on(entry.name()).require(Right.ADMINISTER);
        party.on(entry.name()).require(Right.READ);
        final FutureLog log = (FutureLog)logs.openListed(entry);
        final NamedLogAccess access = (NamedLogAccess)FutureLog.accessOf(log);
        return new SourceLog(entry.id(), entry.name(), entry.options(), log, access.route()::replicas,
            () -> new BackupClient(access.connectForBackup(), bytesPerSecond));
    }
}
