// SPDX-License-Identifier: Apache-2.0
package io.synod.simulator.run;

import java.util.Collections;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

import io.synod.machine.Divergence;
import io.synod.protocol.MemberSet;
import io.synod.simulator.check.Violation;
import io.synod.simulator.cluster.FaultInjector;
import io.synod.simulator.cluster.SimCluster;
import io.synod.simulator.cluster.SimMember;
import io.synod.simulator.cluster.SimReport;
import io.synod.simulator.plan.Fault;
import io.synod.simulator.plan.MachinePlan;
import io.synod.simulator.plan.MachineSettings;
import io.synod.simulator.plan.Shapes;
import io.synod.simulator.plan.SimRandom;
import io.synod.simulator.workload.FaultyMachine;
import io.synod.simulator.workload.FaultyMachines;
import io.synod.simulator.workload.SimProber;

/**
 * A run in which state machines block, fall behind and diverge. It begins with crashes and network faults, during which
 * correct members must not be reported. Then it heals the cluster, and injects one fault of the state machines after
 * the other, in a busy or an idle log. The invariants {@code H1} to {@code H7} are in {@code
 * docs/internals/machine-health.md}.
 */
public final class MachineFaultsRun
{
    private static final long SECOND_NS = 1_000_000_000L;
    /** The time within which a fault of a state machine must be handled. */
    private static final long LIMIT_NS = 10 * SECOND_NS;
    private static final long SETTLE_NS = 60 * SECOND_NS;
    private static final int EPISODES = 3;

    private final SimRandom random;
    private final MachinePlan plan;
    private final FaultyMachines machines;
    private final SimCluster cluster;
    private final SimProber client;
    private final long all;

    private MachineFaultsRun(final long seed, final Consumer<String> lines)
    {
        random = new SimRandom(seed, "machine faults");
        final int size = random.pick(3, 3, 5);
        all = MemberSet.ofFirst(size);
        plan = new MachinePlan(seed, new MachineSettings(size, true, true, true, false, false), Long.BYTES,
            List.of(Collections.emptyList()), List.of(), 0);
        machines = new FaultyMachines(size);
        cluster = new SimCluster(plan.options(), machines, lines);
        // Only then do heartbeats say who is ready to lead.
        cluster.network.measure();
        client = new SimProber(cluster.clients, new SimRandom(seed, "prober"));
    }

    public static SimReport run(final long seed)
    {
        return run(seed, null);
    }

    /** Runs a seed. {@code lines} receives the trace, unless it is null. */
    static SimReport run(final long seed, final Consumer<String> lines)
    {
        final MachineFaultsRun run = new MachineFaultsRun(seed, lines);
        return run.cluster.report(SimRun.failureOf(run::play));
    }

    private void play()
    {
        injectAndHeal(plan, cluster, client);
        for (int episode = 0; episode < EPISODES; episode++)
        {
            settle();
            switch (random.between(0, 5))
            {
                case 0 -> stallLeader();
                case 1 -> blockAll();
                case 2 -> corruptOne();
                case 3 -> corruptWhileCutOff();
                case 4 -> corruptByCommand();
                default -> restartCorrupt();
            }
        }
        settle();
        corruptAll();
    }

    /** Sends commands during the crashes and network faults of a plan, and then heals the cluster. */
    static void injectAndHeal(final MachinePlan plan, final SimCluster cluster, final SimProber client)
    {
        final FaultInjector injector = new FaultInjector(cluster);
        plan.faults().forEach(fault -> cluster.events.after(fault.timeNs(), () -> injector.inject(fault)));
        client.load = SimProber.Load.COMMANDS;
        final long endNs = plan.faults().stream().mapToLong(Fault::timeNs).max().orElse(0) + SECOND_NS;
        cluster.events.runUntil(Math.max(endNs, cluster.options.safetyNs()));
        cluster.network.calm(MemberSet.ofFirst(plan.settings().members()));
        cluster.members.forEach(SimMember::mend);
        cluster.clients.finish();
    }

    /** Ends the last fault, and waits until the log is idle and no member reports a difference. */
    private void settle()
    {
        machines.blocked = MemberSet.EMPTY;
        machines.lagging = MemberSet.EMPTY;
        machines.outvoted = MemberSet.EMPTY;
        client.load = SimProber.Load.NONE;
        client.order(FaultyMachine.PLAIN);
        await("V2", "the cluster does not recover", SETTLE_NS, () -> client.isIdle() && cluster.leader().isPresent() &&
            cluster.setOf(member -> member.isAlive() && member.isLeaderAlive() && member.hasAppliedAll()) ==
            all);
        cluster.events.runFor(random.between(2 * SECOND_NS, 4 * SECOND_NS));
        await("H6", "a difference is reported, although all states are equal", LIMIT_NS,
            () -> cluster.setOf(member -> member.isAlive() && divergenceOf(member) == null) == all);
        client.corruptAnswers = 0;
    }

    /** Stalls the leader's machine, and in some runs those of all but one of the others. */
    private void stallLeader()
    {
        final int leader = leader().memberId;
        final long stalled = random.chance(0.5) ? MemberSet.of(leader) : MemberSet.without(all, otherThan(leader));
        final boolean isBlocked = random.chance(0.7);
        machines.blocked = isBlocked ? stalled : MemberSet.EMPTY;
        machines.lagging = isBlocked ? MemberSet.EMPTY : stalled;
        client.load = isBlocked && random.chance(0.5) ? SimProber.Load.LINEARIZABLE_QUERIES : SimProber.Load.COMMANDS;
        final long before = client.answers;
        await("H1", "requests fail, although only members " + MemberSet.toString(stalled) +
            (isBlocked ? " are blocked" : " lag"), LIMIT_NS,
            () -> client.answers > before + 2);
    }

    private void blockAll()
    {
        machines.blocked = all;
        client.load = SimProber.Load.COMMANDS;
        // A member with a better priority may still take over, until it has noticed that it is stuck.
        cluster.events.runFor(2 * SECOND_NS);
        final long ballot = leader().replica().leaderBallot();
        cluster.events.runFor(LIMIT_NS);
        Violation.check(leader().replica().leaderBallot() == ballot, "H2",
            "leadership moved from ballot {} to {}, although all state machines are stuck", ballot,
            leader().replica().leaderBallot());
    }

    private void corruptOne()
    {
        startAnyLoad();
        final int victim = otherThan(MemberSet.NOBODY);
        machines.corrupt(victim);
        awaitOutvoted(victim);
    }

    private void corruptByCommand()
    {
        client.load = SimProber.Load.COMMANDS;
        cluster.events.runFor(random.between(SECOND_NS, 2 * SECOND_NS));
        final int victim = otherThan(MemberSet.NOBODY);
        machines.corruptFrom(victim, leader().replica().timeNs() + 1);
        if (victim != leader().memberId && random.chance(0.5))
        {
            // The peers' digests of that command are lost.
            cluster.network.shape(Shapes.ISOLATE, victim);
            cluster.events.runFor(random.between(SECOND_NS, 3 * SECOND_NS));
            cluster.network.healAll();
        }
        awaitOutvoted(victim);
        final long named = cluster.member(victim).node.divergedAt;
        Violation.check(named == machines.lastOnCorrectState, "H7",
            "a member names command {}, although command {} corrupted it", named, machines.lastOnCorrectState);
    }

    /** The samples that a member sends while it is cut off are lost. */
    private void corruptWhileCutOff()
    {
        final int victim = otherThan(leader().memberId);
        cluster.network.shape(Shapes.ISOLATE, victim);
        cluster.events.runFor(2 * cluster.options.timing().leaderTimeoutNs());
        machines.corrupt(victim);
        cluster.events.runFor(2 * SECOND_NS);
        cluster.network.healAll();
        awaitOutvoted(victim);
    }

    /** A member restarts with a wrong state, and tries to lead. In some runs, its peers are slow to compare. */
    private void restartCorrupt()
    {
        final SimMember victim = cluster.member(otherThan(MemberSet.NOBODY));
        client.load = random.pick(List.of(SimProber.Load.values()));
        machines.corruptAtStart = MemberSet.of(victim.memberId);
        victim.crash(random.between(0, SECOND_NS));
        await("V2", "a member does not restart", LIMIT_NS, victim::isAlive);
        if (random.chance(0.7))
        {
            machines.blocked = MemberSet.without(all, victim.memberId);
            cluster.events.after(SECOND_NS, () -> machines.blocked = MemberSet.EMPTY);
        }
        cluster.events.runFor(random.between(0, cluster.options.timing().heartbeatIntervalNs()));
        if (machines.outvoted == MemberSet.EMPTY)
        {
            victim.input(() -> victim.replica().campaign());
        }
        awaitOutvoted(victim.memberId);
        cluster.events.runFor(SECOND_NS);
        Violation.check(client.corruptAnswers == 0, "H5",
            "member {} answered a client from the corrupt state that it started with", victim.memberId);
    }

    private void corruptAll()
    {
        if (startAnyLoad())
        {
            final long timeNs = leader().replica().timeNs() + 1;
            cluster.members.forEach(member -> machines.corruptFrom(member.memberId, timeNs));
        }
        else
        {
            final long slot = cluster.members.stream().mapToLong(SimMember::appliedThrough).min().orElseThrow();
            cluster.members.forEach(member -> machines.corrupt(member.memberId));
            cluster.events.runFor(3 * SECOND_NS / 2);
            if (cluster.chosen.chosenThrough() > slot)
            {
                // A majority may have moved on with intact samples of that slot, and rightly outvotes the others.
                cluster.events.runFor(LIMIT_NS);
                Violation.check(2 * MemberSet.size(machines.outvoted) < MemberSet.size(all), "H4",
                    "a majority stopped as diverged: the member set {}", machines.outvoted);
                return;
            }
        }
        await("H4", "states that all differ are not reported by every member", LIMIT_NS, () -> cluster.setOf(member ->
            member.isAlive() && divergenceOf(member) != null && !divergenceOf(member).isBacked() &&
            divergenceOf(member).peers() == MemberSet.without(all, member.memberId)) == all);
        // An outvoted member stops after a second.
        cluster.events.runFor(2 * SECOND_NS);
        Violation.check(machines.outvoted == MemberSet.EMPTY, "H4",
            "the member set {} stopped as diverged, although no majority has a different state", machines.outvoted);
        final long answers = client.answers;
        client.load = random.pick(List.of(SimProber.Load.COMMANDS, SimProber.Load.LOCAL_QUERIES));
        cluster.events.runFor(SECOND_NS);
        Violation.check(client.answers == answers, "H4", "a member answers, although no majority has its state");
    }

    /** Starts commands, queries, a periodic timer, or nothing. Returns whether that keeps the log growing. */
    private boolean startAnyLoad()
    {
        final boolean isTicking = random.chance(0.3);
        if (isTicking)
        {
            client.order(FaultyMachine.TICK);
        }
        else
        {
            client.load = random.pick(List.of(SimProber.Load.values()));
        }
        cluster.events.runFor(random.between(SECOND_NS, 2 * SECOND_NS));
        return isTicking || client.load == SimProber.Load.COMMANDS;
    }

    private void awaitOutvoted(final int memberId)
    {
        await("H3", "a member that differs from the majority keeps running", LIMIT_NS,
            () -> MemberSet.contains(machines.outvoted, memberId));
    }

    private void await(final String invariant, final String what, final long limitNs, final BooleanSupplier isDone)
    {
        final long endNs = cluster.events.nowNs() + limitNs;
        while (!isDone.getAsBoolean())
        {
            if (cluster.events.nowNs() >= endNs)
            {
                throw new Violation(invariant, what + "; differences: " + cluster.members.stream()
                    .map(member -> member.isAlive() ? divergenceOf(member) : null).toList() + "; " +
                    cluster.describe(all));
            }
            cluster.events.runFor(cluster.options.timing().heartbeatIntervalNs() / 8);
        }
    }

    private static Divergence divergenceOf(final SimMember member)
    {
        return member.parts.host.mailbox().health().divergence();
    }

    private SimMember leader()
    {
        await("V1", "there is no leader", LIMIT_NS, () -> cluster.leader().isPresent());
        return cluster.leader().orElseThrow();
    }

    private int otherThan(final int memberId)
    {
        return random.pick(cluster.members.stream().filter(member -> member.memberId != memberId).toList()).memberId;
    }
}
