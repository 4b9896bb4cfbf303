// SPDX-License-Identifier: Apache-2.0
package io.synod.simulator.catalog;

import java.nio.file.Files;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;

import io.synod.ReplicatedStateMachine;
import io.synod.catalog.Catalog;
import io.synod.catalog.CatalogMachine;
import io.synod.catalog.Replicas;
import io.synod.catalog.Salvage;
import io.synod.client.catalog.Site;
import io.synod.logs.NamedReplica;
import io.synod.logs.agent.CatalogProbe;
import io.synod.logs.agent.NodeCatalog;
import io.synod.member.config.StartRules;
import io.synod.member.membership.KnownMembers;
import io.synod.protocol.MemberSet;
import io.synod.simulator.cluster.CatalogHooks;
import io.synod.simulator.cluster.MemberOrigin;
import io.synod.simulator.cluster.NodeDisks;
import io.synod.simulator.cluster.SimCluster;
import io.synod.simulator.cluster.SimDisk;
import io.synod.simulator.cluster.SimMember;
import io.synod.simulator.cluster.SimNode;
import io.synod.simulator.cluster.WholeClient;

/**
 * One node of {@link WholeNodes}. It runs the production {@link NodeCatalog}, and has the faults of its directories.
 */
public final class CatalogNode implements CatalogProbe, CatalogHooks
{
    public final int id;
    public final SimNode node;
    final WholeNodes whole;
    /** By log id, the cluster of the replica from which this node was last told to recover that log. */
    final Map<Integer, SimCluster> survivors = new HashMap<>();
    /** The node's zone and priority; null if it reports none. */
    public Site site;
    /** The client of the current or last process; null before the first. */
    public LogsClient client;
    /** Null while the node is down. */
    NodeCatalog catalog;
    private CheckedReplicas replicas;
    private long applierStallNs;
    private long applyLimit;
    private long seenRevision;

    CatalogNode(final WholeNodes whole, final SimNode node)
    {
        this.whole = whole;
        this.node = node;
        id = node.memberId;
        node.catalogNode = this;
    }

    /**
     * Starts this node with an empty disk. {@code founders} is the set of the main log's initial members; a node that
     * is not among them does not start. If the set is empty, the node starts and asks to join the running cluster.
     */
    void install(final long founders)
    {
        install(founders, new StartRules(founders == MemberSet.EMPTY, false, false, 0));
    }

    public void install(final long founders, final StartRules rules)
    {
        final boolean isJoining = rules.isJoining();
        if (isJoining || MemberSet.contains(founders, id))
        {
            node.configuredMembers = isJoining ? node.options.membership().members() : founders;
            node.startRules = rules;
            node.disks.at(node.disks.directory.resolve("journal"));
            // Delay the agent at random, as if named logs were enabled on each node at a different time.
            stall(true, isJoining ? 0 : whole.random.exponential(WholeNodes.SECOND_NS / 5));
            node.start();
        }
    }

    public void erase()
    {
        node.shutDown();
        node.disks.delete(WholeNodes.MAIN_LOG);
    }

    public void lose(final Collection<Integer> logIds)
    {
        node.shutDown();
        logIds.forEach(node.disks::delete);
        node.start();
    }

    /** Damages replicas so that they cannot start. A recovery can still read half of them. */
    public void damage(final Collection<Integer> logIds)
    {
        node.shutDown();
        for (final int logId : logIds)
        {
            final SimDisk disk = node.disks.at(node.disks.directoryOf(logId).resolve("journal"));
            disk.isLost = true;
            NodeDisks.io(() -> Files.writeString(node.disks.directoryOf(logId).resolve("membership"), "damaged"));
            if (whole.random.chance(0.5) && disk.storage.exists("identity"))
            {
                disk.storage.flip("identity", whole.random.between(0, 31), 1);
            }
        }
        node.start();
    }

    void mend()
    {
        node.disks.loopsStalledUntilNs = 0;
        node.mend();
        node.members().forEach(SimMember::mend);
    }

    /** Stalls the agent if {@code isAgent} is set, and otherwise the catalog's state machine. */
    public void stall(final boolean isAgent, final long durationNs)
    {
        if (isAgent)
        {
            node.disks.loopsStalledUntilNs = whole.events.nowNs() + durationNs;
        }
        else
        {
            applierStallNs = whole.events.nowNs() + durationNs;
        }
    }

    public boolean isRunning()
    {
        return catalog != null;
    }

    /** Returns why the node's readiness probe fails; empty if it succeeds. */
    public String unreadiness()
    {
        return isRunning() ? Objects.requireNonNullElse(node.running.core.unreadiness(), "") : "the node is down";
    }

    @Override
    public void onStart()
    {
        client = new LogsClient(whole, WholeClient.inside(node, whole.random, node));
        // Only imports and the upkeep of limited state machines would use the node's own client of named logs.
        final NodeCatalog starting = new NodeCatalog(id, new Site("", 0), node.running.manager(), null,
            new FaultyCatalogLink(whole, client.catalog(), node, true), List.of(CatalogUser.KIND), this);
        starting.start();
        node.running.core.startSurvey(starting::view, (level, line) -> {});
        catalog = starting;
    }

    @Override
    public void onCrash()
    {
        catalog = null;
        applyLimit = 0;
        if (client != null)
        {
            client.crash();
        }
    }

    @Override
    public SimMember onAdmitted(final int logId, final SimDisk disk, final KnownMembers initial)
    {
        return whole.clusterOf(logId, initial, disk, survivors.get(logId))
            .admit(new MemberOrigin(id, disk.incarnation, initial.description(), initial.fromSlot(), null), disk);
    }

    /** The last slot that the catalog's state machine may apply now. */
    long applyLimit()
    {
        return whole.isHealed ? Long.MAX_VALUE : applyLimit;
    }

    @Override
    public void afterStep(final SimMember member)
    {
        whole.checker.onMembership(member.logId, member.cluster, member.replica().view().currentMembership());
    }

    @Override
    public void afterRound()
    {
        final SimMember own = isRunning() && catalog.catalog().revision() != seenRevision ? running(Catalog.ID) : null;
        if (own != null)
        {
            seenRevision = catalog.catalog().revision();
            whole.checker.onApplied(catalog.catalog(), ((CatalogMachine)own.parts.host.machine()).digest());
        }
    }

    @Override
    public void tick()
    {
        final SimMember own = running(Catalog.ID);
        if (own == null)
        {
            applyLimit = 0;
        }
        else if (!own.hasAppliedAll() && (whole.isHealed || whole.events.nowNs() >= applierStallNs))
        {
            // Apply only a few entries at a time, so that the agent sees the intermediate states of a replay.
            applyLimit = own.appliedThrough() + whole.random.pick(1, 3, 100);
            own.parts.host.mailbox().applier().wake();
        }
    }

    /** Returns the member of a log that runs on this node; null if none does. */
    public SimMember running(final int logId)
    {
        for (final SimMember member : node.members())
        {
            if (member.logId == logId)
            {
                return member;
            }
        }
        return null;
    }

    /** The ids of the named logs that have a directory here. */
    public List<Integer> ids()
    {
        return node.disks.ids();
    }

    public boolean mayRemove(final int nodeId)
    {
        return node.running.core.main().member().control().mayRemove(nodeId);
    }

    @Override
    public Replicas replicas(final Replicas local)
    {
        replicas = new CheckedReplicas(this, local, (Salvage)local);
        return replicas;
    }

    @Override
    public Salvage salvage(final Salvage local)
    {
        return replicas;
    }

    @Override
    public Function<NamedReplica, ReplicatedStateMachine> machines(
        final Function<NamedReplica, ReplicatedStateMachine> registered)
    {
        return replica -> replica.plan().options().machine().equals(Optional.of(CatalogUser.KIND.name())) ?
            registered.apply(replica) : node.running.newMachine(whole.sourceOf(replica.plan().id()), replica);
    }
}
