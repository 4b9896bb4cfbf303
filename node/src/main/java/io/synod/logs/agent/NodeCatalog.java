// SPDX-License-Identifier: Apache-2.0
package io.synod.logs.agent;

import java.util.Collection;
import java.util.List;
import java.util.concurrent.locks.LockSupport;

import io.synod.MachineKind;
import io.synod.catalog.Catalog;
import io.synod.catalog.CatalogAgent;
import io.synod.catalog.CatalogEntry;
import io.synod.catalog.LogMembership;
import io.synod.catalog.ReplicaCheck;
import io.synod.catalog.Site;
import io.synod.catalog.ZoneCheck;
import io.synod.client.logs.ClusterLogs;
import io.synod.logs.LogSurvey;
import io.synod.logs.NamedReplica;
import io.synod.logs.ReplicaManager;
import io.synod.member.metrics.Metric;
import io.synod.protocol.Ballot;
import io.synod.protocol.MemberSet;
import io.synod.support.Daemon;

/**
 * Starts the named logs of a node, and runs its {@link CatalogAgent} on a dedicated thread. The agent opens and deletes
 * the node's replicas to match the catalog.
 */
public final class NodeCatalog implements AutoCloseable
{
    private static final long UPKEEP_NS = 100_000_000L;

    private final int memberId;
    private final ReplicaManager manager;
    private final NamedMachines machines;
    private final ReplicaImports imports;
    private final LocalReplicas replicas;
    private final CatalogAgent agent;
    private final Thread thread;
    private ReplicaCheck check;
    private volatile boolean isClosed;

    public NodeCatalog(
        final int memberId,
        final Site site,
        final ReplicaManager manager,
        final ClusterLogs logs,
        final Collection<MachineKind> kinds)
    {
        this.memberId = memberId;
        this.manager = manager;
        machines = new NamedMachines(memberId, logs, manager, kinds);
        final Thread runner = new Daemon("synod-catalog-" + memberId).newThread(this::run);
        final Runnable wake = () -> LockSupport.unpark(runner);
        thread = runner;
        imports = new ReplicaImports(manager.context().node(), manager.heap(), logs, id -> catalog().isDropped(id),
            plan -> machines.hasTrait(plan, MachineKind::holdsStateInHeap));
        replicas = new LocalReplicas(memberId, site, manager, imports, logs, wake);
        agent = new CatalogAgent(memberId, replicas, replicas, logs.link(), wake, System.nanoTime());
    }

    public void start()
    {
        manager.nodesControl().removeOnlyIf(agent::mayRemove);
        imports.deleteIncomplete();
        manager.start(log ->
            log.plan().id() == Catalog.ID ? agent.newMachine(machines::hasReader) : machines.create(log));
        check = new ReplicaCheck(memberId, replicas);
        thread.start();
    }

    /** This node's copy of the catalog, which may be out of date. */
    public Catalog catalog()
    {
        return agent.catalog();
    }

    /** Compares this node's replicas with the catalog. Call this on the observer thread, after {@link #start}. */
    public LogSurvey.CatalogView view(final long nowNs)
    {
        final NamedReplica own = manager.log(Catalog.ID);
        final boolean isOpen = own != null && own.fault() == null;
        // Read the metrics before the catalog. The catalog is then at least as new as the metrics, or is empty because
        // its replica was reopened.
        final boolean hasCaughtUp =
            isOpen && own.metrics().get(Metric.CAUGHT_UP) == 1 && manager.nodes().get(Metric.CAUGHT_UP) == 1;
        final Catalog catalog = catalog();
        final boolean isCurrent = hasCaughtUp && catalog.entry(Catalog.ID).actual().epoch() > 0;
        final ReplicaCheck.Result result =
            check.check(catalog, isCurrent, isOpen && own.metrics().get(Metric.LEADER_BALLOT) != Ballot.NONE, nowNs);
        final List<CatalogEntry> entries = catalog.entries();
        final LogMembership nodes = replicas.nodes().membership();
        return new LogSurvey.CatalogView(entries.stream().skip(1).map(this::listed).toList(), result.notes(),
            result.unreadiness(), ZoneCheck.zonesOf(catalog.zones(), nodes),
            isCurrent ? ZoneCheck.risksOf(entries, catalog.zones(), nodes) : List.of());
    }

    private LogSurvey.Listed listed(final CatalogEntry entry)
    {
        final boolean isMissing = entry.actual().voters() != MemberSet.EMPTY &&
            MemberSet.contains(entry.wanted().voters(), memberId) && manager.log(entry.id()) == null;
        return new LogSurvey.Listed(entry.name(), entry.isSettled(), isMissing);
    }

    private void run()
    {
        try
        {
            long upkeptNs = System.nanoTime();
            while (!isClosed)
            {
                final long nowNs = System.nanoTime();
                final long waitNs = agent.work(nowNs);
                if (nowNs - upkeptNs >= UPKEEP_NS)
                {
                    upkeptNs = nowNs;
                    machines.upkeep();
                }
                // Clear any interrupt, which has no meaning for this thread and would keep it from sleeping.
                Thread.interrupted();
                LockSupport.parkNanos(waitNs);
            }
        }
        catch (final Throwable ex)
        {
            if (!isClosed)
            {
                manager.context().nodeFaults().accept(ex);
            }
        }
    }

    /**
     * Stops the thread after its current step. There is no need to wait for that step, because the closing {@link
     * ReplicaManager} rejects its requests.
     */
    @Override
    public void close()
    {
        isClosed = true;
        LockSupport.unpark(thread);
        imports.close();
    }
}
