// SPDX-License-Identifier: Apache-2.0
package io.synod.simulator;

import java.util.Collection;
import java.util.List;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

import io.synod.LogInfo;
import io.synod.catalog.Catalog;
import io.synod.catalog.CatalogAgent;
import io.synod.catalog.CatalogEntry;
import io.synod.catalog.CatalogMachine;
import io.synod.catalog.Replicas;
import io.synod.catalog.Site;
import io.synod.protocol.MemberSet;
import io.synod.simulator.check.Violation;
import io.synod.transport.client.MemberOrder;

/**
 * One node in the {@link WholeNodes} simulation. It keeps the directories of its replicas, and runs the production
 * {@link CatalogAgent}, which opens and deletes replicas as the catalog requires.
 */
final class CatalogNode implements Replicas
{
    private static final long TICK_NS = 20_000_000L;
    private static final long DISK_NS = 5_000_000L;

    final int id;
    /** The replicas' directories by log id, including the main log's. Empty if the node is not in use. */
    final NavigableMap<Integer, CatalogReplica> directories = new TreeMap<>();
    final CatalogSalvage salvage;

    /** The node's zone and priority; null if it reports none. */
    Site site;

    private final WholeNodes whole;
    private final SimNode node;
    private final Set<Integer> busy = new TreeSet<>();
    /** Null while the node is down. */
    private CatalogAgent agent;
    private NodeReadiness readiness;
    private LogClient client;
    private CatalogMachine machine;
    /** The ids of the logs that existed when the node last started. The node must not bootstrap any of them again. */
    private List<Integer> formedAtStart = List.of();
    private boolean isInUse;
    private boolean isCatalogChanged;
    private long agentStallNs;
    private long applierStallNs;
    private long applyLimit;
    private int crashes;
    private long dueNs;

    CatalogNode(final WholeNodes whole, final SimNode node)
    {
        this.whole = whole;
        this.node = node;
        id = node.memberId;
        salvage = new CatalogSalvage(whole, this);
        node.shutDown();
        node.catalogNode = this;
    }

    /**
     * Starts this node with an empty disk. {@code founders} is the set of the main log's initial members; a node that
     * is not among them does not start. If the set is empty, the node starts and asks to join the running cluster.
     */
    void install(final long founders)
    {
        if (founders == MemberSet.EMPTY || MemberSet.contains(founders, id))
        {
            isInUse = true;
            directories.put(WholeNodes.MAIN_LOG, new CatalogReplica(whole, id, WholeNodes.MAIN_LOG));
            directories.get(WholeNodes.MAIN_LOG).open(null, founders);
            // Delay the agent at random, as if named logs were enabled on each node at a different time.
            stall(true, founders == MemberSet.EMPTY ? 0 : whole.random.exponential(WholeNodes.SECOND_NS / 5));
            node.start();
        }
    }

    void erase()
    {
        isInUse = false;
        node.shutDown();
        directories.values().forEach(CatalogReplica::delete);
        directories.clear();
        salvage.erase();
        node.disk.erase();
    }

    void lose(final Collection<Integer> logIds)
    {
        node.shutDown();
        logIds.forEach(logId -> directories.remove(logId).delete());
        node.start();
    }

    void damage(final Collection<Integer> logIds)
    {
        logIds.forEach(logId -> directories.get(logId).damage(whole.random.chance(0.5)));
        node.shutDown();
        node.start();
    }

    void mend()
    {
        agentStallNs = 0;
        applierStallNs = 0;
        if (isInUse)
        {
            node.mend();
            node.members().forEach(SimMember::mend);
        }
    }

    /** Stalls the agent if {@code isAgent} is set, and otherwise the catalog's state machine. */
    void stall(final boolean isAgent, final long durationNs)
    {
        agentStallNs = isAgent ? whole.events.nowNs() + durationNs : agentStallNs;
        applierStallNs = isAgent ? applierStallNs : whole.events.nowNs() + durationNs;
    }

    boolean isRunning()
    {
        return agent != null;
    }

    /** Returns why the node's readiness probe fails; empty if it succeeds. */
    String unreadiness()
    {
        return isRunning() ? readiness.look(agent.catalog(), node.clock.localNs()) : "the node is down";
    }

    /** The nodes to which this node sends pulses (heartbeats that cover all logs). */
    long peers()
    {
        return directories.get(WholeNodes.MAIN_LOG).membership().members();
    }

    /** Called each time the node starts, before its members do. */
    void onStart()
    {
        formedAtStart = whole.logs().stream().map(LogInfo::id).toList();
        client = new LogClient(whole, Catalog.ID, id, node);
        agent = new CatalogAgent(
            id, this, salvage, new FaultyCatalogLink(whole, client, true), this::wake, node.clock.localNs());
        readiness = new NodeReadiness(whole, this);
        dueNs = 0;
        node.after(0, this::tick);
    }

    void onCrash()
    {
        crashes++;
        agent = null;
        busy.clear();
        directories.values().forEach(CatalogReplica::onCrash);
        if (client != null)
        {
            client.crash();
        }
    }

    private void wake()
    {
        dueNs = 0;
        isCatalogChanged = true;
    }

    CatalogMachine newCatalog()
    {
        applyLimit = 0;
        readiness.onCatalogOpened();
        machine = agent.newMachine(kind -> false);
        return machine;
    }

    /** The last slot that the catalog's state machine may apply now. */
    long applyLimit()
    {
        return whole.isHealed ? Long.MAX_VALUE : applyLimit;
    }

    void afterStep(final int logId)
    {
        directories.get(logId).afterStep();
        if (logId == Catalog.ID && isCatalogChanged)
        {
            isCatalogChanged = false;
            whole.checker.onApplied(agent.catalog(), machine.digest());
        }
    }

    boolean mayRemove(final int nodeId)
    {
        return agent.mayRemove(nodeId);
    }

    private void tick()
    {
        node.after(whole.random.between(TICK_NS / 2, TICK_NS), this::tick);
        final int crashesBefore = crashes;
        for (final CatalogReplica directory : directories.values())
        {
            directory.seek();
            if (crashes != crashesBefore)
            {
                return;
            }
        }
        final long nowNs = whole.events.nowNs();
        final CatalogReplica own = directories.get(Catalog.ID);
        if (nowNs >= applierStallNs && own != null && own.isRunning())
        {
            // Apply only a few entries at a time, so that the agent sees the intermediate states of a replay.
            applyLimit = own.appliedThrough() + whole.random.pick(1, 3, 100);
        }
        if (nowNs >= dueNs && nowNs >= agentStallNs)
        {
            dueNs = nowNs + agent.work(node.clock.localNs());
        }
    }

    @Override
    public Local nodes()
    {
        return directories.get(WholeNodes.MAIN_LOG).local();
    }

    @Override
    public Site site()
    {
        return site;
    }

    @Override
    public Collection<Integer> ids()
    {
        return List.copyOf(directories.tailMap(Catalog.ID).keySet());
    }

    @Override
    public Local replica(final int logId)
    {
        if (busy.contains(logId))
        {
            return Local.BUSY;
        }
        return directories.containsKey(logId) ? directories.get(logId).local() : null;
    }

    @Override
    public void confirm(final int logId)
    {
        final int epoch = directories.get(logId).local().membership().epoch();
        final int firstEpoch = whole.checker.firstEpoch(logId);
        final boolean isKnown = agent.catalog().entry(logId).actual().epoch() >= firstEpoch;
        Violation.check(epoch == 0 || epoch >= firstEpoch || !isKnown, "C8",
            "node {} lets its replica of log {} accept commands, although a recovery has replaced it", id, logId);
    }

    @Override
    public void found(final CatalogEntry entry, final long founders)
    {
        Violation.check(!formedAtStart.contains(entry.id()), "C1",
            "log {} was already in use, but node {} created it as a founder", entry.id(), id);
        open(entry, founders);
    }

    private void open(final CatalogEntry entry, final long founders)
    {
        onDisk(entry.id(), () ->
        {
            directories.computeIfAbsent(entry.id(), logId -> new CatalogReplica(whole, id, logId))
                .open(entry, founders);
            whole.operator.onOpened(this);
        });
    }

    @Override
    public void join(final CatalogEntry entry)
    {
        open(entry, MemberSet.EMPTY);
    }

    @Override
    public void delete(final int logId)
    {
        onDisk(logId, () ->
        {
            final CatalogReplica deleted = directories.remove(logId);
            whole.checker.onDeleted(logId, id, deleted.digest);
            deleted.delete();
        });
    }

    void onDisk(final int logId, final Runnable change)
    {
        busy.add(logId);
        node.after(whole.random.exponential(DISK_NS), () ->
        {
            change.run();
            busy.remove(logId);
            dueNs = 0;
        });
    }

    @Override
    public void change(final int logId, final int epoch, final MemberOrder order)
    {
        whole.checker.onOrder(logId, epoch);
        node.after(whole.random.exponential(DISK_NS), () ->
        {
            if (directories.containsKey(logId))
            {
                directories.get(logId).change(epoch, order);
            }
        });
    }
}
