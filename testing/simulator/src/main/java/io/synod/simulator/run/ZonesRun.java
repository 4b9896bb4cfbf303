// SPDX-License-Identifier: Apache-2.0
package io.synod.simulator.run;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;

import io.synod.catalog.Catalog;
import io.synod.catalog.ZoneCheck;
import io.synod.client.catalog.CatalogEntry;
import io.synod.client.catalog.LogMembership;
import io.synod.client.catalog.Site;
import io.synod.protocol.MemberSet;
import io.synod.simulator.catalog.AlteringUser;
import io.synod.simulator.catalog.CatalogNode;
import io.synod.simulator.catalog.WholeNodes;
import io.synod.simulator.check.Violation;
import io.synod.simulator.cluster.SimReport;
import io.synod.simulator.environment.EventQueue;
import io.synod.simulator.plan.NodeSettings;
import io.synod.simulator.plan.SimRandom;

/**
 * A run of five or six {@link WholeNodes} in three zones. Operators alter the options of logs while nodes fail. Once
 * all replicas are placed as planned, a whole zone fails, and every log must continue, led by a surviving node with the
 * best priority.
 */
public final class ZonesRun
{
    private static final long SECOND_NS = WholeNodes.SECOND_NS;
    private static final long FAULTS_NS = 12 * SECOND_NS;
    private static final long OUTAGE_NS = 60 * SECOND_NS;
    private static final long CHECK_INTERVAL_NS = SECOND_NS / 50;
    private static final int ZONES = 3;

    private final WholeNodes whole;
    private final SimRandom random;
    private final List<AlteringUser> users = new ArrayList<>();
    private final Map<Integer, CatalogEntry> seen = new HashMap<>();

    private ZonesRun(final WholeNodes whole, final SimRandom random)
    {
        this.whole = whole;
        this.random = random;
    }

    public static SimReport run(final long seed)
    {
        return run(seed, null);
    }

    /** Runs a seed. {@code lines} receives the trace, unless it is null. */
    static SimReport run(final long seed, final Consumer<String> lines)
    {
        final SimRandom random = new SimRandom(seed, "zones");
        final NodeSettings settings = new NodeSettings(5, 64, 4 << 10, random.chance(0.3), false);
        final WholeNodes whole =
            new WholeNodes(seed, settings, new EventQueue(), log -> memberId -> (command, reply) -> {}, lines);
        return whole.nodes.report(seed, SimRun.failureOf(() -> new ZonesRun(whole, random).play(seed % 2 == 0)));
    }

    /**
     * Runs the scenario. With {@code isFixed}, the zones are known before the first log is created, and no node is
     * added or removed.
     */
    private void play(final boolean isFixed)
    {
        for (final CatalogNode node : whole.machines)
        {
            final Site site = new Site("zone" + node.id % ZONES, random.pick(0, 1, 1, 2));
            node.site = isFixed ? site : new Site("", 0);
            whole.events.after(random.between(0, FAULTS_NS), () -> node.site = site);
        }
        if (isFixed)
        {
            await("V2", this::unreportedZone);
            watchPlacements();
        }
        IntStream.range(0, random.between(2, 5)).forEach(i -> users.add(new AlteringUser(whole, random, "log-" + i)));
        for (int i = random.between(0, 8); i > 0; i--)
        {
            final int nodeId = random.between(0, whole.machines.size() - 1);
            whole.events.after(random.between(0, FAULTS_NS), () -> whole.operator.strike(nodeId));
        }
        for (int i = isFixed ? 0 : random.between(0, 3); i > 0; i--)
        {
            whole.events.after(random.between(0, FAULTS_NS - 1), whole.operator::act);
        }
        whole.events.runFor(FAULTS_NS);
        whole.settle(this::pending);
        checkWarnings();
        loseZone("zone" + random.between(0, ZONES - 1));
    }

    private String unreportedZone()
    {
        return nodesIn(whole.membership().voters())
            .filter(node -> !node.site.equals(whole.checker.zones.siteOf(node.id)))
            .map(node -> "node " + node.id + " has not reported its zone").findFirst().orElse(null);
    }

    /** Checks rule Z1: moving a replica never concentrates a log in one zone. */
    private void watchPlacements()
    {
        whole.events.after(CHECK_INTERVAL_NS, this::watchPlacements);
        for (final CatalogEntry entry : logs())
        {
            final CatalogEntry before = seen.put(entry.id(), entry);
            Violation.check(before == null || !before.options().equals(entry.options()) ||
                MemberSet.size(before.wanted().voters()) != MemberSet.size(entry.wanted().voters()) ||
                mostInOneZone(entry.wanted().voters()) <= mostInOneZone(before.wanted().voters()),
                "Z1", "a move put more replicas of log {} into one zone than before", entry.id());
        }
    }

    private String pending()
    {
        final long voters = whole.membership().voters();
        for (final CatalogEntry entry : logs())
        {
            final long placed = entry.wanted().voters();
            if (!survivesEachZone(placed) && hasSafePlacement(voters, MemberSet.size(placed)))
            {
                return "a zone has the majority of " + entry;
            }
            final int pinned = entry.options().leader().orElse(MemberSet.NOBODY);
            if (MemberSet.contains(voters, pinned) ? entry.wanted().leader() != pinned :
                !isPreferred(entry.wanted().leader(), placed))
            {
                return "another node should lead " + entry;
            }
        }
        return users.stream().map(AlteringUser::pending).filter(Objects::nonNull).findFirst()
            .orElseGet(this::unreportedZone);
    }

    /** Checks rule Z5: the warnings name exactly the logs that would not survive the loss of a zone. */
    private void checkWarnings()
    {
        final LogMembership nodes = new LogMembership(1, whole.membership().voters(), MemberSet.EMPTY);
        final List<String> named = ZoneCheck.risksOf(logs(), whole.checker.zones, nodes).stream()
            .flatMap(risk -> risk.examples().stream()).toList();
        logs().forEach(entry -> Violation.check(
            named.contains(entry.name()) != survivesEachZone(whole.checker.membershipOf(entry.id()).voters()),
            "Z5", "log {} must have a warning exactly if it would not survive the loss of a zone", entry.id()));
    }

    /** Shuts down a zone. Checks that logs still accept commands (Z2), under a leader with the best priority (Z3). */
    private void loseZone(final String zone)
    {
        final long voters = whole.membership().voters();
        if (!survivesEachZone(voters))
        {
            return;
        }
        final long lost = nodesIn(voters).filter(node -> node.site.zone().equals(zone))
            .mapToLong(node -> MemberSet.of(node.id)).sum();
        nodesIn(lost).forEach(node -> whole.nodes.all.get(node.id).shutDown());
        for (final CatalogEntry entry : logs())
        {
            if (hasSafePlacement(voters, MemberSet.size(entry.wanted().voters())))
            {
                final AlteringUser user = users.stream().filter(one -> one.name.equals(entry.name())).findFirst()
                    .orElseThrow();
                final CompletableFuture<?> appended = user.append();
                await("Z2", () -> appended.isDone() ? null : entry + " accepts no command without " + zone);
                final long left = entry.wanted().voters() & ~lost;
                final boolean staysLeader = MemberSet.contains(left, entry.wanted().leader());
                await("Z3", () -> staysLeader ||
                    nodesIn(left).anyMatch(node -> whole.leads(entry.id(), node.id) && isPreferred(node.id, left)) ?
                    null : "a node with a better priority should lead " + entry);
            }
        }
    }

    private void await(final String rule, final Supplier<String> pending)
    {
        final long limitNs = whole.events.nowNs() + OUTAGE_NS;
        for (String reason = pending.get(); reason != null; reason = pending.get())
        {
            Violation.check(whole.events.nowNs() < limitNs, rule, reason);
            whole.events.runFor(SECOND_NS / 4);
        }
    }

    private List<CatalogEntry> logs()
    {
        return whole.checker.entries.values().stream().filter(entry -> entry.id() != Catalog.ID).toList();
    }

    private Stream<CatalogNode> nodesIn(final long nodes)
    {
        return whole.machines.stream().filter(node -> MemberSet.contains(nodes, node.id));
    }

    private boolean isPreferred(final int nodeId, final long nodes)
    {
        return MemberSet.contains(nodes, nodeId) &&
            nodesIn(nodes).allMatch(node -> node.site.priority() >= whole.machines.get(nodeId).site.priority());
    }

    private long mostInOneZone(final long nodes)
    {
        return nodesIn(nodes).collect(Collectors.groupingBy(node -> node.site.zone(), Collectors.counting()))
            .values().stream().reduce(0L, Math::max);
    }

    private boolean survivesEachZone(final long voters)
    {
        return 2 * mostInOneZone(voters) < MemberSet.size(voters);
    }

    /**
     * Whether some placement of the replicas survives the loss of any one zone. Tries every placement, so as not to
     * rely on the production planner.
     */
    private boolean hasSafePlacement(final long nodes, final int replicas)
    {
        return LongStream.rangeClosed(1, nodes)
            .anyMatch(set -> (set & ~nodes) == 0 && MemberSet.size(set) == replicas && survivesEachZone(set));
    }
}
