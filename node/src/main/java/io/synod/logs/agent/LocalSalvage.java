// SPDX-License-Identifier: Apache-2.0
package io.synod.logs.agent;

import java.util.Collection;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.CompletableFuture;

import io.synod.NamedLogs;
import io.synod.SynodException;
import io.synod.catalog.Catalog;
import io.synod.catalog.CatalogEntry;
import io.synod.catalog.Salvage;
import io.synod.failure.Reason;
import io.synod.logs.LogPlan;
import io.synod.logs.NamedReplica;
import io.synod.logs.ReplicaManager;
import io.synod.protocol.MemberSet;

/**
 * Lets the catalog's agent repair and recover the logs of a {@link ReplicaManager}. Used only by the agent's thread.
 */
final class LocalSalvage implements Salvage
{
    private final int memberId;
    private final ReplicaManager manager;
    private final LocalReplicas replicas;
    private final NamedLogs logs;
    /**
     * The pending reads that test whether a log is serving, by log id. A read waits as long as its log has no leader.
     */
    private final Map<Integer, CompletableFuture<?>> probes = new HashMap<>();

    LocalSalvage(final int memberId, final ReplicaManager manager, final LocalReplicas replicas, final NamedLogs logs)
    {
        this.memberId = memberId;
        this.manager = manager;
        this.replicas = replicas;
        this.logs = logs;
    }

    @Override
    public boolean isDamaged(final int id)
    {
        final NamedReplica log = manager.log(id);
        return log != null && log.isDamaged();
    }

    @Override
    public boolean isServing(final CatalogEntry entry)
    {
        final CompletableFuture<?> probe = probes.computeIfAbsent(entry.id(), id -> probe(entry));
        return probe.isDone() && probes.remove(entry.id(), probe) && !probe.isCompletedExceptionally();
    }

    private CompletableFuture<?> probe(final CatalogEntry entry)
    {
        // Any lookup is a linearizable read of the catalog.
        return entry.id() == Catalog.ID ? logs.find("any") : logs.logAsync(entry.name()).thenCompose(log ->
            log.logId() == entry.id() ? log.endSequence() :
            CompletableFuture.failedFuture(new SynodException(Reason.NO_SUCH_LOG, "the log was dropped")));
    }

    @Override
    public void setAside(final int id, final String cause)
    {
        replicas.await(id, manager.salvage().setAside(id, cause));
    }

    @Override
    public Collection<Integer> leftovers()
    {
        return manager.salvage().leftovers();
    }

    @Override
    public void discardLeftovers(final int id)
    {
        if (!replicas.isBusy(id))
        {
            replicas.await(id, manager.salvage().discardLeftovers(id));
        }
    }

    @Override
    public void stop(final int id, final String cause)
    {
        manager.log(id).fail(new SynodException(Reason.CLUSTER_REPLACED, cause));
    }

    @Override
    public CompletableFuture<Contents> inspect(final int id)
    {
        return manager.salvage().inspect(id,
            survivor -> new Contents(survivor.chainBallot(), survivor.lastSequence(), survivor.certainSequence()));
    }

    @Override
    public void continueAlone(final CatalogEntry entry, final int epoch)
    {
        replicas.await(entry.id(), manager.salvage().continueAlone(
            new LogPlan(entry.id(), entry.name(), MemberSet.of(memberId), false, entry.options()), epoch));
    }
}
