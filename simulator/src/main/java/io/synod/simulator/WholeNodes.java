// SPDX-License-Identifier: Apache-2.0
package io.synod.simulator;

import java.util.ArrayList;
import java.util.Arrays;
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
import io.synod.annotation.Internal;
import io.synod.catalog.Catalog;
import io.synod.catalog.CatalogEntry;
import io.synod.protocol.MemberSet;
import io.synod.protocol.Slot;
import io.synod.quorum.CurrentMembership;
import io.synod.quorum.Membership;
import io.synod.simulator.check.Violation;

/**
 * Simulates nodes with many logs. Each node runs a member of the main log, a replica of the catalog (the log that
 * lists the named logs), an agent that opens and deletes replicas, and the named logs placed on the node. All of these
 * share the node's scheduler, heartbeats and disk, and crash together. Callers add the clients and the state machines,
 * and choose when faults happen.
 */
@Internal
public final class WholeNodes
{
    /** The node id of a client that runs on no node and reaches all of them. */
    public static final int OUTSIDE = -1;
    static final int MAIN_LOG = 0;
    static final long SECOND_NS = 1_000_000_000L;

    private static final long HEALING_NS = 200 * SECOND_NS;

    final EventQueue events;
    final SimRandom random;
    final SimNodes nodes;
    final NodeSettings settings;
    final CatalogChecker checker = new CatalogChecker();
    final List<CatalogNode> machines = new ArrayList<>();
    final CatalogOperator operator = new CatalogOperator(this);
    boolean isHealed;
    /** Whether this run damages replicas, and recovers logs that have lost their majority. */
    boolean hasRepairs;

    private final SimOptions options;
    private final Function<LogInfo, MachineSource> sources;
    private final Consumer<String> lines;
    /**
     * The current {@link SimCluster} of each log, by id. A log gets a new one when it is bootstrapped again or
     * recovered.
     */
    private final Map<Integer, SimCluster> logs = new TreeMap<>();
    private int incarnations;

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
        this.settings = settings;
        this.events = events;
        this.sources = sources;
        this.lines = lines;
        random = new SimRandom(seed, "whole nodes");
        options = settings.draw(random);
        nodes = new SimNodes(options, events, true);
        nodes.all.forEach(node -> machines.add(new CatalogNode(this, node)));
        machines.forEach(machine -> machine.install(MemberSet.ofFirst(settings.nodes())));
    }

    int newIncarnation()
    {
        return ++incarnations;
    }

    /**
     * Creates the cluster of a log whose initial members have found each other. The caller then adds these members to
     * it. {@code entry} is null for the main log.
     */
    SimCluster form(final int logId, final CatalogEntry entry, final CurrentMembership founders)
    {
        final SimCluster log = addLog(logId, entry);
        log.chosen.restore(Slot.NONE, founders);
        logs.put(logId, log);
        checker.onFormed(logId, log, founders);
        return log;
    }

    /**
     * Creates a new cluster for a recovered log, with the old cluster's entries through {@code lastSlot}. The old
     * cluster keeps running until its replicas are retired.
     */
    SimCluster continueLog(
        final CatalogEntry entry, final SimCluster old, final long lastSlot, final CurrentMembership founder)
    {
        final SimCluster log = addLog(entry.id(), entry);
        log.chosen.copy(old.chosen);
        log.chosen.restore(lastSlot, founder);
        log.order.copy(old.order);
        log.order.restore(lastSlot);
        if (checker.onContinued(entry.id(), log, founder))
        {
            logs.put(entry.id(), log);
        }
        return log;
    }

    private SimCluster addLog(final int logId, final CatalogEntry entry)
    {
        final MachineSource source =
            logId == MAIN_LOG ? null : logId == Catalog.ID ? new CatalogMachines() : sources.apply(entry.info());
        final SimCluster log = nodes.addLog(logId, NodeSettings.ofLog(options, logId, entry), source,
            member -> machines.get(member.memberId).afterStep(logId), lines);
        if (isHealed)
        {
            calm(log);
        }
        else if (logId != MAIN_LOG)
        {
            // Stop the log's built-in clients, whose subscribers keep saving their positions, so that the log would
            // never become idle.
            log.clients.finish();
        }
        return log;
    }

    /** Returns the current cluster of a log; null until the log has been bootstrapped. */
    SimCluster log(final int logId)
    {
        return logs.get(logId);
    }

    /** The chosen membership of the main log, which is the list of nodes. */
    Membership membership()
    {
        return logs.containsKey(MAIN_LOG) ? log(MAIN_LOG).chosen.membership() : Membership.ofVoters(settings.nodes());
    }

    /**
     * Returns a log's replica on node {@code to}; null if that node has none, is down, or cannot be reached from node
     * {@code from}.
     */
    CatalogReplica reach(final int from, final int to, final int logId)
    {
        return nodes.all.get(to).isAlive() && isLinked(from, to) ? machines.get(to).directories.get(logId) : null;
    }

    boolean isLinked(final int from, final int to)
    {
        return from == OUTSIDE || nodes.network.isUp(from, to) && nodes.network.isUp(to, from);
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
        return log(logId).member(nodeId).leads();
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
        nodes.logs.forEach(this::calm);
        machines.forEach(CatalogNode::mend);
    }

    private void calm(final SimCluster log)
    {
        log.network.calm(options.membership().members());
        log.clients.finish();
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

    LogClient connect(final int logId)
    {
        return new LogClient(this, logId, OUTSIDE, events::after);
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
            if (node.ids().size() != replicas[node.id] || node.ids().stream()
                .anyMatch(id -> !node.directories.get(id).runsIn(log(id)) || !checker.entries.containsKey(id)) ||
                !checker.entries.keySet().containsAll(node.salvage.leftovers()))
            {
                return "node " + node.id + " has the directories " + node.ids() + " and " + node.salvage.leftovers();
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

    /** Each replica of the catalog gets its state machine from its node's agent. */
    private final class CatalogMachines implements MachineSource
    {
        @Override
        public ReplicatedStateMachine newMachine(final int memberId)
        {
            return machines.get(memberId).newCatalog();
        }

        @Override
        public long applyLimit(final int memberId)
        {
            return machines.get(memberId).applyLimit();
        }
    }
}
