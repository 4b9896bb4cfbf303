// SPDX-License-Identifier: Apache-2.0
package io.synod.simulator.run;

import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.stream.IntStream;

import io.synod.protocol.MemberSet;
import io.synod.quorum.CurrentMembership;
import io.synod.simulator.catalog.AlteringUser;
import io.synod.simulator.catalog.CatalogNode;
import io.synod.simulator.catalog.WholeNodes;
import io.synod.simulator.check.Violation;
import io.synod.simulator.cluster.SimMember;
import io.synod.simulator.cluster.SimReport;
import io.synod.simulator.environment.EventQueue;
import io.synod.simulator.plan.NodeSettings;
import io.synod.simulator.plan.SimRandom;

/**
 * A run that tests the readiness probes, with an operator who trusts them as Kubernetes does. As soon as all nodes of
 * {@link WholeNodes} are ready, one of them is restarted, loses replicas, or gets an empty disk. No log may lose its
 * majority.
 */
public final class RestartsRun
{
    private static final long SECOND_NS = WholeNodes.SECOND_NS;
    private static final long PROBE_INTERVAL_NS = SECOND_NS / 100;
    private static final long READINESS_TIMEOUT_NS = 120 * SECOND_NS;

    private final WholeNodes whole;
    private final SimRandom random;
    private final List<CatalogNode> nodes;

    private RestartsRun(final WholeNodes whole, final SimRandom random)
    {
        this.whole = whole;
        this.random = random;
        nodes = whole.machines.subList(0, whole.settings.nodes());
    }

    public static SimReport run(final long seed)
    {
        return run(seed, null);
    }

    /** Runs a seed. {@code lines} receives the trace, unless it is null. */
    static SimReport run(final long seed, final Consumer<String> lines)
    {
        final SimRandom random = new SimRandom(seed, "restarts");
        final NodeSettings settings = new NodeSettings(random.pick(3, 3, 4, 5), 64, 4 << 10, false, false);
        final WholeNodes whole =
            new WholeNodes(seed, settings, new EventQueue(), log -> memberId -> (command, reply) -> {}, lines);
        return whole.nodes.report(seed, SimRun.failureOf(() -> new RestartsRun(whole, random).play()));
    }

    private void play()
    {
        final List<AlteringUser> users = IntStream.range(0, random.between(2, 6))
            .mapToObj(i -> new AlteringUser(whole, random, "log-" + i)).toList();
        whole.events.runFor(2 * SECOND_NS);
        whole.settle(() -> users.stream().map(AlteringUser::pending).filter(Objects::nonNull).findFirst().orElse(null));
        for (int round = random.between(3, 8); round > 0; round--)
        {
            awaitReadiness();
            for (final AlteringUser user : users)
            {
                final CompletableFuture<?> unused = user.append();
            }
            evict(random.pick(nodes));
        }
        awaitReadiness();
        final List<CompletableFuture<?>> appends =
            users.stream().<CompletableFuture<?>>map(AlteringUser::append).toList();
        whole.settle(() -> appends.stream().allMatch(CompletableFuture::isDone) ? null : "a log accepts no command");
    }

    private void evict(final CatalogNode node)
    {
        final List<Integer> some = node.ids().stream().filter(id -> random.chance(0.6)).toList();
        switch (random.between(0, 4))
        {
            case 0 -> node.lose(List.of());
            case 1 -> node.lose(some);
            case 2 -> node.damage(some);
            default -> whole.operator.replace(node);
        }
        // Stall a random node's catalog agent. If it is this node's or a leader's, replicas stay missing for longer.
        random.pick(nodes).stall(true, random.exponential(SECOND_NS / 2));
    }

    /**
     * Waits until all nodes are ready (rule R2), then checks that each log would survive the loss of any node (rule
     * R1). Each round calls every node's probe, even after one has failed, because probes have state.
     */
    private void awaitReadiness()
    {
        final long limitNs = whole.events.nowNs() + READINESS_TIMEOUT_NS;
        List<String> reasons;
        do
        {
            whole.events.runFor(PROBE_INTERVAL_NS);
            reasons = nodes.stream().map(CatalogNode::unreadiness).toList();
            Violation.check(whole.events.nowNs() < limitNs, "R2", "the nodes did not become ready in time: " + reasons);
        }
        while (!reasons.stream().allMatch(String::isEmpty));
        whole.checker.entries.keySet().forEach(this::checkSurvivesEachNode);
    }

    private void checkSurvivesEachNode(final int logId)
    {
        final CurrentMembership membership = whole.checker.membershipOf(logId);
        final long intact = nodes.stream().filter(node -> votes(node, logId, membership)).count();
        Violation.check(2 * (intact - 1) > MemberSet.size(membership.voters()),
            "R1",
            "all nodes report ready, but log {} would not survive a restart: its voter set {} has {} intact replicas",
            logId, membership.voters(), intact);
    }

    private static boolean votes(final CatalogNode node, final int logId, final CurrentMembership membership)
    {
        final SimMember member = node.running(logId);
        return member != null && membership.isVoter(node.id) && membership.digest(node.id) == member.origin.digest();
    }
}
