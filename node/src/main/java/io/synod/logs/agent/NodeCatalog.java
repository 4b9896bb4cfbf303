// SPDX-License-Identifier: Apache-2.0
package io.synod.logs.agent;

import java.util.Collection;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Collectors;

import io.synod.MachineKind;
import io.synod.NamedLogs;
import io.synod.ReplicatedStateMachine;
import io.synod.catalog.Catalog;
import io.synod.catalog.CatalogAgent;
import io.synod.catalog.ReplicaCheck;
import io.synod.catalog.ZoneCheck;
import io.synod.client.catalog.CatalogEntry;
import io.synod.client.catalog.CatalogLink;
import io.synod.client.catalog.LogMembership;
import io.synod.client.catalog.Site;
import io.synod.environment.NodeEnvironment;
import io.synod.logs.LogSurvey;
import io.synod.logs.NamedReplica;
import io.synod.logs.ReplicaManager;
import io.synod.member.metrics.Metric;
import io.synod.protocol.Ballot;
import io.synod.protocol.MemberSet;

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
    private final Function<NamedReplica, ReplicatedStateMachine> factory;
    private final ReplicaImports imports;
    private final LocalReplicas replicas;
    private final CatalogAgent agent;
    private final NodeEnvironment.Loop loop;
    private ReplicaCheck check;
    private long upkeptNs;

    public NodeCatalog(
        final int memberId,
        final Site site,
        final ReplicaManager manager,
        final NamedLogs logs,
        final CatalogLink link,
        final Collection<MachineKind> kinds,
        final CatalogProbe probe)
    {
        this.memberId = memberId;
        this.manager = manager;
        machines = new NamedMachines(memberId, logs, manager, kinds);
        factory = probe.machines(machines::create);
        final NodeEnvironment environment = manager.context().node().environment();
        loop = environment.newLoop("synod-catalog-" + memberId, this::work, manager.context().nodeFaults());
        upkeptNs = environment.nanoTime();
        imports = new ReplicaImports(manager.context(), logs, id -> catalog().isDropped(id),
            plan -> machines.hasTrait(plan, MachineKind::holdsStateInHeap));
        replicas = new LocalReplicas(memberId, site, manager, imports, logs, loop::wake);
        agent = new CatalogAgent(
            memberId, probe.replicas(replicas), probe.salvage(replicas), link, loop::wake, upkeptNs);
    }

    public void start()
    {
        manager.nodesControl().removeOnlyIf(agent::mayRemove);
        imports.deleteIncomplete();
        manager.start(log ->
            log.plan().id() == Catalog.ID ? agent.newMachine(machines::hasReader) : factory.apply(log));
        check = new ReplicaCheck(memberId, replicas);
        loop.start();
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
            result.unreadiness(), entries.stream().map(entry -> entry.actual().voters()).collect(Collectors.toSet()),
            ZoneCheck.zonesOf(catalog.zones(), nodes),
            isCurrent ? ZoneCheck.risksOf(entries, catalog.zones(), nodes) : List.of());
    }

    private LogSurvey.Listed listed(final CatalogEntry entry)
    {
        final boolean isMissing = entry.actual().voters() != MemberSet.EMPTY &&
            MemberSet.contains(entry.wanted().voters(), memberId) && manager.log(entry.id()) == null;
        return new LogSurvey.Listed(entry.name(), entry.isSettled(), isMissing);
    }

    /**
     * Stops the thread after its current step. There is no need to wait for that step, because the closing {@link
     * ReplicaManager} rejects its requests.
     */
    @Override
    public void close()
    {
        loop.stop();
        imports.close();
    }

    private long work(final long nowNs)
    {
        final long waitNs = agent.work(nowNs);
        if (nowNs - upkeptNs >= UPKEEP_NS)
        {
            upkeptNs = nowNs;
            machines.upkeep();
        }

        return waitNs;
    }
}
