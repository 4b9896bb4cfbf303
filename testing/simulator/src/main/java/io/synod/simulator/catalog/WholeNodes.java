// SPDX-License-Identifier: Apache-2.0
package io.synod.simulator.catalog;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.IntStream;

import io.synod.LogInfo;
import io.synod.ReplicatedStateMachine;
import io.synod.backup.RestoreMark;
import io.synod.catalog.Catalog;
import io.synod.client.catalog.CatalogEntry;
import io.synod.member.membership.KnownMembers;
import io.synod.protocol.MemberSet;
import io.synod.protocol.Slot;
import io.synod.quorum.CurrentMembership;
import io.synod.quorum.Membership;
import io.synod.simulator.check.Violation;
import io.synod.simulator.cluster.ClientProcess;
import io.synod.simulator.cluster.MachineSource;
import io.synod.simulator.cluster.SimCluster;
import io.synod.simulator.cluster.SimDisk;
import io.synod.simulator.cluster.SimMember;
import io.synod.simulator.cluster.SimNodes;
import io.synod.simulator.cluster.WholeClient;
import io.synod.simulator.environment.EventQueue;
import io.synod.simulator.environment.SimClock;
import io.synod.simulator.plan.NodeSettings;
import io.synod.simulator.plan.SimOptions;
import io.synod.simulator.plan.SimRandom;

/**
 * Simulates nodes with many logs. Each node runs a member of the main log, a replica of the catalog (the log that
 * lists the named logs), an agent that opens and deletes replicas, and the named logs placed on the node. All of these
 * share the node's scheduler, heartbeats and disk, and crash together. Callers add the clients and the state machines,
 * and choose when faults happen.
 */
public final class WholeNodes
{
    /** The node id of a client that runs on no node and reaches all of them. */
    public static final int OUTSIDE = -1;
    public static final int MAIN_LOG = 0;
    public static final long SECOND_NS = 1_000_000_000L;

    private static final long HEALING_NS = 200 * SECOND_NS;

    public final EventQueue events;
    final SimRandom random;
    public final SimNodes nodes;
    public final NodeSettings settings;
    public final CatalogChecker checker = new CatalogChecker();
    public final List<CatalogNode> machines = new ArrayList<>();
    public final CatalogOperator operator = new CatalogOperator(this);
    boolean isHealed;
    /** Whether this run damages replicas, and recovers logs that have lost their majority. */
    public boolean hasRepairs;

    private final SimOptions options;
    private final Function<LogInfo, MachineSource> sources;
    private final Consumer<String> lines;
    private final List<WholeClient> clients = new ArrayList<>();
    /**
     * The current {@link SimCluster} of each log, by id. A log gets a new one when it is bootstrapped again or
     * recovered.
     */
    private final Map<Integer, SimCluster> logs = new TreeMap<>();
    /** All clusters that have existed, by log id and formation. */
    private final Map<List<Long>, SimCluster> formations = new HashMap<>();

    /**
     * Starts the nodes. They bootstrap the main log at once, and the catalog soon after.
     *
     * @param sources gives the state machines of a named log.
     * @param lines   receives the trace of all logs; may be null.
     */
    public WholeNodes(
        final long seed,
        final NodeSettings settings,
        final EventQueue events,
        final Function<LogInfo, MachineSource> sources,
        final Consumer<String> lines)
    {
        this(seed, settings, events, sources, lines, MemberSet.ofFirst(settings.nodes()));
    }

    /** Starts only some of the founders. */
    public WholeNodes(
        final long seed,
        final NodeSettings settings,
        final EventQueue events,
        final Function<LogInfo, MachineSource> sources,
        final Consumer<String> lines,
        final long started)
    {
        this.settings = settings;
        this.events = events;
        this.sources = sources;
        this.lines = lines;
        random = new SimRandom(seed, "whole nodes");
        options = settings.draw(random);
        nodes = new SimNodes(options, events);
        nodes.all.forEach(node -> machines.add(new CatalogNode(this, node)));
        machines.stream().filter(machine -> MemberSet.contains(started, machine.id))
            .forEach(machine -> machine.install(MemberSet.ofFirst(settings.nodes())));
    }

    /**
     * Returns the cluster that a new directory belongs to. The first directory of a formation creates it.
     *
     * @param survivor the cluster whose entries the directory has, if it was restored. That one keeps running until
     *     its replicas are retired.
     */
    SimCluster clusterOf(final int logId, final KnownMembers initial, final SimDisk disk, final SimCluster survivor)
    {
        return formations.computeIfAbsent(List.of((long)logId, initial.formation()), key ->
        {
            final SimCluster log = addLog(logId);
            final CurrentMembership founders = initial.newMembership();
            final long nextSlot = RestoreMark.read(disk.node.disks.directoryOf(logId)).nextSlot();
            if (nextSlot == Slot.NONE)
            {
                log.chosen.restore(Slot.NONE, founders);
                checker.onFormed(logId, log, founders);
            }
            else
            {
                log.continueFrom(survivor, disk.memory().records(), nextSlot - 1, founders);
            }
            if (nextSlot == Slot.NONE || checker.onContinued(logId, log, founders))
            {
                logs.put(logId, log);
            }
            return log;
        });
    }

    MachineSource sourceOf(final int logId)
    {
        return logId == MAIN_LOG ? null :
            logId == Catalog.ID ? new CatalogMachines() : sources.apply(checker.everListed.get(logId).info());
    }

    private SimCluster addLog(final int logId)
    {
        final CatalogEntry entry = logId == Catalog.ID ? new Catalog().entry(logId) : checker.everListed.get(logId);
        final SimCluster log = nodes.addLog(logId, NodeSettings.ofLog(options, logId, entry), sourceOf(logId), lines);
        if (isHealed || logId != MAIN_LOG)
        {
            // Stop the log's built-in clients, whose subscribers keep saving their positions, so that the log would
            // never become idle.
            log.clients.finish();
        }
        return log;
    }

    /** Returns the current cluster of a log; null until the log has been bootstrapped. */
    public SimCluster log(final int logId)
    {
        return logs.get(logId);
    }

    /** The chosen membership of the main log, which is the list of nodes. */
    public Membership membership()
    {
        return logs.containsKey(MAIN_LOG) ? log(MAIN_LOG).chosen.membership() : Membership.ofVoters(settings.nodes());
    }

    /** Returns the named logs that can be used, according to the newest state of any replica of the catalog. */
    public List<LogInfo> logs()
    {
        return checker.entries.values().stream().filter(entry -> entry.id() != Catalog.ID).map(CatalogEntry::info)
            .filter(info -> info.state() != LogInfo.State.CREATING).toList();
    }

    /** Returns whether any replica of the catalog has applied the drop of a log. */
    public boolean isDropped(final int logId)
    {
        return checker.isDropped(logId);
    }

    /** Call this before a client asks to drop a log. Otherwise the loss of its commands fails the run. */
    public void onDropping(final String name)
    {
        checker.onDropping(name);
    }

    /** Returns whether a node's replica of a log believes that it leads. */
    public boolean leads(final int logId, final int nodeId)
    {
        return logs.containsKey(logId) && log(logId).member(nodeId).leads();
    }

    /** Returns whether any replica of a log leads, and is in touch with a quorum. */
    public boolean hasLeader(final int logId)
    {
        return logs.containsKey(logId) && log(logId).leader().filter(SimMember::isLeaderAlive).isPresent();
    }

    /** Returns the sequence of the last command that any replica of a log knows to be decided. */
    public long lastSequence(final int logId)
    {
        return log(logId).order.commandCount();
    }

    public NodeFaults faults()
    {
        return new NodeFaults(this);
    }

    /** Ends all faults. Links still reorder messages. */
    public void heal()
    {
        isHealed = true;
        nodes.network.calm(options.membership().members());
        nodes.logs.forEach(log -> log.clients.finish());
        clients.forEach(WholeClient::calm);
        machines.forEach(CatalogNode::mend);
    }

    /**
     * Heals the nodes, and runs until every log has its planned replicas and leader, and all clients are served.
     *
     * @param pendingOfClients returns what the caller's clients still wait for, or returns null if they wait for
     *     nothing.
     */
    public void settle(final Supplier<String> pendingOfClients)
    {
        heal();
        final long limitNs = events.nowNs() + HEALING_NS;
        final Supplier<String> anyPending = () -> Objects.requireNonNullElseGet(pendingOfClients.get(), this::pending);
        for (String pending = anyPending.get(); !pending.isEmpty(); pending = anyPending.get())
        {
            Violation.check(events.nowNs() < limitNs, "V2", pending + "; nodes " + membership());
            events.runFor(SECOND_NS / 4);
        }
        log(MAIN_LOG).clients.checkEnd();
    }

    /** Starts a client outside the cluster. */
    public LogsClient connect(final ClientProcess process)
    {
        return new LogsClient(this, WholeClient.outside(nodes, random, new SimClock(options, events, random), process));
    }

    void add(final WholeClient client)
    {
        clients.removeIf(WholeClient::isDead);
        clients.add(client);
        if (isHealed)
        {
            client.calm();
        }
    }

    /** Describes what the healed nodes have yet to achieve; empty if they have settled. */
    private String pending()
    {
        if (operator.isBusy || checker.entries.isEmpty())
        {
            return "the list of nodes is still changing: " + checker.entries.values();
        }
        if (!log(MAIN_LOG).clients.isSatisfied())
        {
            return "the main log has " + log(MAIN_LOG).describe(membership().members());
        }
        final long voters = membership().voters();
        final int[] replicas = new int[machines.size()];
        for (final CatalogEntry entry : checker.entries.values())
        {
            final int size = entry.id() == Catalog.ID ? machines.size() : entry.options().replicas();
            if (!entry.isSettled() || (entry.nodes() & ~voters) != MemberSet.EMPTY ||
                MemberSet.size(entry.nodes()) != Math.min(size, MemberSet.size(voters)) ||
                entry.id() != Catalog.ID && !leads(entry.id(), Math.max(0, entry.wanted().leader())))
            {
                return "a log's replicas are not where the catalog wants them: " + entry +
                    (logs.containsKey(entry.id()) ? "; " + log(entry.id()).describe(entry.nodes()) : "");
            }
            Arrays.setAll(replicas, node -> replicas[node] + (MemberSet.contains(entry.nodes(), node) ? 1 : 0));
        }
        for (final CatalogNode node : machines)
        {
            final List<Integer> ids = node.ids();
            final Collection<Integer> leftovers =
                node.isRunning() ? node.node.running.manager().salvage().leftovers() : List.of();
            if (ids.size() != replicas[node.id] || !checker.entries.keySet().containsAll(leftovers) ||
                !ids.stream().allMatch(id -> checker.entries.containsKey(id) && log(id).member(node.id).isAlive()))
            {
                return "node " + node.id + " has the directories " + ids + " and " + leftovers;
            }
            // Spreading replicas over zones has priority over an even load.
            if (node.site == null && MemberSet.contains(voters, node.id) && couldRelieveAnother(node.id, replicas))
            {
                return "the replicas are uneven: " + Arrays.toString(replicas);
            }
        }
        return "";
    }

    /**
     * Whether a node could take a replica from one that has at least two more. The replica on the node that a log's
     * option {@code leader} names must stay there.
     */
    private boolean couldRelieveAnother(final int to, final int[] replicas)
    {
        return checker.entries.values().stream().filter(entry -> !MemberSet.contains(entry.nodes(), to))
            .anyMatch(entry -> IntStream.range(0, replicas.length).anyMatch(from ->
            MemberSet.contains(entry.nodes(), from) && replicas[from] - replicas[to] > 1 &&
            entry.options().leader().orElse(MemberSet.NOBODY) != from));
    }

    /** Limits how far each node's replica of the catalog applies its log. */
    private final class CatalogMachines implements MachineSource
    {
        @Override
        public ReplicatedStateMachine newMachine(final int memberId)
        {
            throw new UnsupportedOperationException("the agent creates it");
        }

        @Override
        public long applyLimit(final int memberId)
        {
            return machines.get(memberId).applyLimit();
        }
    }
}
